"""Prints publications on every radio as JSON, for the web UI's test of what the map draws.

The frames come from a recorded run. The expected marks come from the report and the trace of a second, unobserved run.
"""

import json
import sys
from typing import Any

from backend.live.streaming.world_message import world_message
from engine.core.contents import publications_in
from engine.core.trace import AIRBORNE, DROP, FILTERED, RECV, SEND
from engine.registry import register
from engine.run.report import run_report
from engine.run.run import Run
from ringcast import Protocol, Publication, message
from tests.engine.run.air.test_air import RADIOS, placed, recorded
from tests.engine.support import document_of, play, publish, subscribe


class Relay(Protocol):
    """Unicasts a publication to the right and downwards on a grid of 3 by 3 nodes."""

    def start(self):
        self.seen = set()

    def publish(self, p: Publication):
        self.data(None, p)

    @message
    def data(self, sender, p: Publication):
        if p.id not in self.seen:
            self.seen.add(p.id)
            self.deliver(p)
            self.pass_on(int(self.id), p)

    def pass_on(self, v, p):
        for w in [v + 1] * (v % 3 < 2) + [v + 3] * (v < 6):
            self.to(w).data(p)


class Mixed(Relay):
    """Even nodes broadcast, and odd nodes unicast, except for node 3, which stays silent."""

    def pass_on(self, v, p):
        if v == 3:
            self.withhold(p, "{node} is shy")
        elif v % 2:
            super().pass_on(v, p)
        else:
            self.all.data(p)


def expected_of(run: Run) -> list[dict[str, Any]]:
    """Return the transmissions, first copies and needed losses of each publication."""
    trace, found = run.drain(), []
    takes_off = SEND if run.scenario.radio.kind in ("ideal", "measured") else AIRBORNE
    for p, reported in zip(run.publications, run_report(run)["publications"], strict=True):
        addressees = {r[2]: r[5] for r in trace if r[0] == SEND and p.number in publications_in(r[7])}
        records = [r for r in trace if r[0] in (takes_off, RECV, DROP) and r[2] in addressees]
        firsts = {r[3]: r for r in reversed(records) if r[0] == RECV and r[3] != p.node}
        drops = [r for r in records if r[0] == DROP and r[6] != FILTERED]
        found.append(
            {
                "sends": [(r[4], r[5]) for r in records if r[0] == takes_off],
                "firsts": [(r[4], w, addressees[r[2]] < 0) for w, r in firsts.items()],
                "losses": [(r[4], r[3]) for r in drops if r[3] not in (*firsts, p.node)],
                "reportedSenders": [int(send["from"]) for send in reported["sends"]],
                "delivered": [*map(int, reported["delivered"])],
            }
        )
    return found


def main() -> None:
    """Print one case for each protocol and radio."""
    cases = []
    links = [[str(v), str(w)] for v in range(9) for w in range(v) if v - w in (3, min(1, v % 3))]
    events = [*map(subscribe, "12345678"), *(publish("0", t) for t in (1, 1, 11, 21))]
    for protocol in ("managed-flooding", register(Relay)[0].name, register(Mixed)[0].name):
        for radio, (settings, step_m) in RADIOS.items():
            # The grid is bent, so that the direction of an arrow identifies its sender.
            places = {
                str(v): ((v % 3 + (v // 3) ** 2 / 20) * step_m, (v // 3 + (v % 3) ** 2 / 30) * step_m)
                for v in range(9)
            }
            document = document_of(
                protocol, placed(places, links), events, 40, radio={**settings, "loss": 0.4}
            )
            run, airs = recorded(document)
            cases.append(
                {
                    "protocol": protocol,
                    "radio": radio,
                    "world": world_message(run, 1).model_dump(),
                    "airs": airs,
                    "expected": expected_of(play(document)),
                }
            )
    json.dump(cases, sys.stdout)


if __name__ == "__main__":
    main()
