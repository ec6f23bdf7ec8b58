"""Records what the web UI receives after random unsubscriptions and faults, and what the nodes' variables say.

`python -m tests.backend.live.leases_at_moments` prints them as JSON for frontend/src/routes/trueLeases.slow.test.ts.
"""

import json
import sys

from backend.live.wire.publications import Routes
from engine.registry import describe
from tests.backend.live.stories_at_moments import moment
from tests.engine.run.routes.lease_model import Model, random_document

SEEDS = {"psvr": range(10, 14), "ringps": range(10, 12), "psvr2": range(10, 12), "shen": range(10, 11)}
"""Each seed has two runs, with three unsubscriptions and two faults each."""


def case(protocol, seed, loss, nodes=None):
    document, times = random_document(protocol, seed, loss, nodes)
    model, moments = Model(document), []
    for t in times:
        described, truth = model.at(t)
        if described.ring or described.unsubscription:
            for entry in truth["entries"] or ():
                del entry["owners"]
            routes = Routes.model_construct(next_hops=None, **described._asdict()).model_dump(mode="json")
            moments.append(moment(model.run, 3) | {"routes": routes, "truth": truth})
    return {
        "title": f"{protocol} with seed {seed}, loss {loss} and {len(model.run.network.ids)} nodes",
        "scenario": document,
        "protocol": describe(model.run.protocol),
        "layers": model.run.layers,
        "samples": model.run.samples,
        "moments": moments,
    }


if __name__ == "__main__":
    cases = [
        case(name, seed, loss) for name, seeds in SEEDS.items() for seed in seeds for loss in (0.0, 0.05)
    ]
    sys.stdout.write(json.dumps([*cases, case("psvr", 1, 0.0, nodes=200)]))
