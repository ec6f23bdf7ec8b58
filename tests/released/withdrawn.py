"""Lists what version 3.0.0 has withdrawn from the HTTP and WebSocket APIs. The released files still record it."""

from tests.backend.support import subscribers_in
from tests.released.support import without

WITHDRAWN = {
    "client reset": ("type",),
    "server welcome": ("selected",),
    "Figures": ("messages_per_publication",),
    "Proposal": ("selected",),
    "MeshProposal": ("unsuited", "stated", "params", "roles", "workload"),
    "server run": ("repair",),
    "server publication": ("expected", "out_of_reach", "on_its_way", "kept"),
    "GET /api/sessions/{id}/link": ("stay",),
}
"""The withdrawn fields of each message. A message that has lost its `type` is withdrawn as a whole."""
WITHDRAWN_WARNINGS = {"default-rate", "load-ended", "unused-role", "weak-routes"}
"""The kinds of warning in released files that no run has any more."""
PREVIEW_LISTS = {
    "missed": ("missed",),
    "kept": ("kept",),
    "on_its_way": ("on-its-way",),
    "out_of_reach": ("out-of-reach", "switched-off"),
    "switched_off": ("switched-off",),
}
"""The withdrawn lists of a preview's outcome, each with the states in `subscribers` that replace it."""


def without_withdrawn(messages):
    """Return the fields of each released message, without the withdrawn messages and fields."""
    return {
        name: [field for field in fields if field not in WITHDRAWN.get(name, ())]
        for name, fields in messages.items()
        if "type" not in WITHDRAWN.get(name, ())
    }


def without_withdrawn_of_mesh(then):
    """Return a recorded answer without the withdrawn fields of an upload's `mesh`."""
    gone = WITHDRAWN["MeshProposal"]
    if not isinstance(then["values"], dict) or not then["values"].get("mesh"):
        return then
    keys = [key for key in then["keys"] if not key.startswith(tuple(f".mesh.{name}" for name in gone))]
    mesh = {name: x for name, x in then["values"]["mesh"].items() if name not in gone}
    return then | {"keys": keys, "values": then["values"] | {"mesh": mesh}}


def without_withdrawn_figures(then):
    """Return a recorded answer without the withdrawn field of a session's metrics. Before 2.4.0, it is a list of keys."""
    (gone,) = WITHDRAWN["Figures"]
    if isinstance(then, list):
        return [key for key in then if not key.endswith(f".{gone}")]
    return then | {"keys": without_withdrawn_figures(then["keys"]), "values": without(then["values"], gone)}


def with_withdrawn_lists(outcome):
    """Add the withdrawn lists to a preview's outcome, so that the released values are compared with `subscribers`."""
    return outcome | {name: subscribers_in(outcome, *states) for name, states in PREVIEW_LISTS.items()}


def without_withdrawn_warnings(then):
    """Return a recorded answer with warnings by kind and subject, without the withdrawn kinds."""
    keys = [key for key in then["keys"] if key.split("/")[0].lstrip(".") not in WITHDRAWN_WARNINGS]
    values = {key: x for key, x in then["values"].items() if key.split("/")[0] not in WITHDRAWN_WARNINGS}
    return then | {"keys": keys, "values": values}
