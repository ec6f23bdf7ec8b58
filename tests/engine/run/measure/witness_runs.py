"""Simulates the small scenarios with which `witnesses.py` checks the metrics, on every radio model and MAC.

Distances and timers follow from the radio, so a new radio or MAC needs no entry here.
"""

import json
from functools import cache
from typing import Any, NamedTuple, get_args

from engine.radios.registry import Models, load_radio
from engine.registry import protocols
from engine.run.batch import results
from engine.run.measure.columns import with_ratios
from engine.run.measure.metrics import METRICS
from engine.run.measure.tables import TABLES
from engine.scenario.automatic.parameters import timers as automatic_timers
from tests.engine.support import document_of, play, publish, subscribe

BATTERY_MAH, FRAMES, LONE_S = 1000, 10, 100
FRAME_BYTES = 40
"""No frame with a publication is shorter."""
RADIOS = {
    f"{facts.kind} {facts.mac}".strip(): {"kind": facts.kind}
    | ({"mac": facts.mac} if facts.mac else {})
    | {
        name: x
        for name, x in (("battery_mah", BATTERY_MAH), ("shadowing_db", 0))
        if name in model.model_fields
    }
    for model in get_args(Models)
    for facts in model.facts()
}
WITH_CLIENTS = [name for name, spec in protocols().items() if spec.has_far_messages]
"""The protocols whose clients have a link of their own to their router."""
PAIR, LINE, SQUARE = [(0, 0), (1, 0)], [(0, 0), (1, 0), (2, 0)], [(0, 0), (1, 0), (1, 1), (0, 1)]


class Measured(NamedTuple):
    """A scenario with its row in a sweep, and the columns of its tables."""

    document: dict[str, Any]
    row: dict[str, Any]
    nodes: dict[str, list[Any]]
    deliveries: dict[str, list[Any]]


class Runs:
    """The runs on one radio. `distort` changes each row, and thus plants an error in a metric."""

    def __init__(self, name, distort=dict):
        self.name, self.radio, self._distort = name, load_radio(RADIOS[name]), distort
        # A period is long enough for the hellos of all nodes, however slow the radio is.
        self.period_s = max(self.radio.protocol_hints.period_factor, 2.0 * self.radio.hop_scale)

    def lone(self, frames=FRAMES, idle_s=0):
        """Node 0 broadcasts to its only neighbour, and nothing else is sent."""
        events = [subscribe("1"), *(publish("0", idle_s + k * LONE_S / frames) for k in range(frames))]
        params = {"hop_limit": 0, "slot_s": 0.0001}
        return self._measure("managed-flooding", PAIR, events, idle_s + LONE_S, params)

    def relayed(self, slot_s=0.0001):
        """A publication reaches a subscriber in one hop, and another subscriber through the first."""
        events, end_s = [subscribe("1"), subscribe("2"), publish("0", 1)], 100 * self.radio.time_scale
        return self._measure("managed-flooding", LINE, events, end_s, {"slot_s": slot_s})

    def clients(self, protocol):
        """Two clients of two routers exchange publications."""
        events = [subscribe("c1"), *(publish("c0", k * self.period_s) for k in (3, 4))]
        return self._measure(protocol, PAIR, events, 5 * self.period_s, clients={"count": 2})

    @property
    def fault_s(self):
        return 60 * self.period_s

    def cut(self, end_s=None):
        """The root of a tree loses the link to its subscriber, and publishes once in each period from then on."""
        events = [subscribe("1"), {"t": self.fault_s, "do": "fail-link", "link": ["0", "1"]}]
        events += [publish("0", self.fault_s + (k + 0.5) * self.period_s) for k in range(30)]
        return self._measure("single-tree", SQUARE, events, end_s or self.fault_s + 31 * self.period_s)

    def start_up(self, publish_s=None):
        """Two nodes find each other, and one of them may publish to the other."""
        events = [subscribe("1"), *([] if publish_s is None else [publish("0", publish_s)])]
        return self._measure("flooding", PAIR, events, 60 * self.period_s)

    def each(self):
        """Return a run of each kind."""
        return [self.lone(), self.relayed(), self.cut(), *map(self.clients, WITH_CLIENTS)]

    def _measure(self, protocol, cells, events, end_s, params=None, **more):
        spec, step_m = protocols()[protocol], 0.75 * (self.radio.range_m() or 30)
        stretch = self.period_s / self.radio.protocol_hints.period_factor
        timers = {
            p.name: p.default for p in spec.all_params() if p.unit == "s" and isinstance(p.default, float)
        }
        timers |= automatic_timers(spec, self.radio, {})
        limits = {p.name: p.hi for p in spec.all_params()}
        params = {name: min(limits[name], stretch * x) for name, x in timers.items()} | (params or {})
        nodes = [{"id": str(v), "x": step_m * x, "y": step_m * y} for v, (x, y) in enumerate(cells)]
        topology = {"kind": "explicit", "unit": "m", "nodes": nodes, "range_m": 1.2 * step_m}
        events = sorted((x for x in events if x["t"] <= end_s), key=lambda event: event["t"])
        document = document_of(
            protocol, topology, events, end_s, radio=RADIOS[self.name], params=params, warmup_s=0, **more
        )
        found = _measured(json.dumps(document))
        return found._replace(row=self._distort(found.row))


@cache
def _measured(text):
    run = play(document := json.loads(text), engine="interpreted", trace="none")
    row = with_ratios(results(run, [*(metric.name for metric in METRICS), "delay_s.p0", "delay_s.p100"]))
    return Measured(document, row, *(next(TABLES[name].parts(run), {}) for name in ("nodes", "deliveries")))
