"""What lessons can say, ask and wait for: measures of a run by name, and conditions on them.

`MEASURES` and `OF_NODE` are the whole vocabulary. A protocol's parameters are measures, too.
"""

import operator
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import TypeAlias

from engine.core.declare import NONE
from engine.core.errors import ScenarioError
from engine.documents.wording import one_of
from engine.run import views
from engine.run.deliveries import Publication
from engine.run.figures import figures
from engine.run.run import Run

Value: TypeAlias = float | str
PATIENCE_S = 5.0
"""Who has not got a publication by then has missed it; the page counts the same way."""


@dataclass(frozen=True)
class Moment:
    """A run as it is now.

    `begin`: when the step began; `since`: from when on publications count; `sent`: messages by name until the step began.
    """

    run: Run
    begin: float
    since: float
    sent: Mapping[str, int]

    @property
    def latest(self) -> Publication:
        """The latest publication; one that nobody waits for, if there is none."""
        found = self.run.publications[-1:]
        if found and found[0].t >= self.since:
            return found[0]
        return Publication(0, self.run.now, NONE, 0, None, set(), set())

    def names(self, nodes: set[int]) -> str:
        """Nodes in words: "a, b and c"."""
        return listed([self.run.network.names[v] for v in sorted(nodes)])


def listed(names: Sequence[str]) -> str:
    """Some words as a list in a sentence."""
    return " and ".join([", ".join(names[:-1]), names[-1]] if len(names) > 1 else names) or "nobody"


def _broken_s(now: Moment) -> float:
    """For how long there has been something wrong, without a pause."""
    right = next((t for t, wrong in reversed(now.run.samples) if not any(wrong)), 0.0)
    return now.run.now - max(right, now.begin)


def _missed(now: Moment) -> int:
    settled = [p for p in now.run.publications if now.since <= p.t <= now.run.now - PATIENCE_S]
    return sum(len(p.missing()) for p in settled)


def _healing_s(now: Moment) -> float:
    last = now.run.recoveries.last
    return (now.run.now if last.end is None else last.end) - last.t


def _faults(now: Moment) -> int:
    events = [now.run.event(index)[1] for index in now.run.applied]
    return sum(event.effect == "fault" and event.t >= now.begin for event in events)


def _last_s(now: Moment) -> float:
    return max((t for t, _ in now.latest.delivered.values()), default=now.latest.t) - now.latest.t


MEASURES: dict[str, tuple[str, Callable[[Moment], Value]]] = {
    "nodes": ("nodes that are up", lambda now: sum(now.run.simulation.sim.alive)),
    "links": ("links of the network", lambda now: len(now.run.network.links)),
    "wrong": (
        "wrong variables in all layers; 0: all correct",
        lambda now: sum(now.run.samples[-1][1]) if now.run.samples else 1,
    ),
    "time": ("seconds since the step began", lambda now: now.run.now - now.begin),
    "faults": ("faults since the step began", _faults),
    "healing": ("seconds from the latest fault until all was correct, or until now", _healing_s),
    "broken": ("seconds for which something has been wrong without a pause", _broken_s),
    "ring": ("numbers on the ring", lambda now: sum(map(len, views.positions(now.run.simulation)))),
    "subscribers": (
        "nodes that subscribe",
        lambda now: len(set[int]().union(*now.run.simulation.topics.subscribers.values())),
    ),
    "upkeep": (
        "messages a second but for publications, of all nodes together",
        lambda now: float(figures(now.run)["upkeep_per_s"] or 0),
    ),
    "publications": (
        "publications",
        lambda now: sum(p.t >= now.since for p in now.run.publications),
    ),
    "expected": ("subscribers of the latest publication", lambda now: len(now.latest.expected)),
    "delivered": (
        "how many of them have got it",
        lambda now: len(now.latest.expected & now.latest.delivered.keys()),
    ),
    "receivers": ("their names", lambda now: now.names(now.latest.expected)),
    "missing": ("names of those who have not got it", lambda now: now.names(now.latest.missing())),
    "missed": (f"subscribers who did not get a publication within {PATIENCE_S:g} s", _missed),
    "waiting": (
        "publications for subscribers who were out of reach, and have not got them yet",
        lambda now: sum(len(p.out_of_reach - p.delivered.keys()) for p in now.run.publications),
    ),
    "messages": ("messages of the latest publication", lambda now: now.latest.messages),
    "duplicates": ("how often somebody got it again", lambda now: now.latest.duplicates),
    "deliveries": (
        "how often it was delivered in all",
        lambda now: len(now.latest.delivered) + now.latest.duplicates,
    ),
    "quiet": ("seconds since anything happened to it", lambda now: now.run.now - now.latest.last),
    "delay": ("seconds until its last subscriber had it", _last_s),
}
"""By name: what it is, and how it is measured."""
SECONDS = ("time", "healing", "broken", "delay", "quiet")
"""Those in seconds."""


def _wrong_in(now: Moment, layer: int) -> Value:
    return now.run.samples[-1][1][layer] if now.run.samples else 1


def _sent(now: Moment, name: str) -> Value:
    return now.run.counts[name] - now.sent.get(name, 0)


def _positions(now: Moment, v: int) -> str:
    return listed([str(p) for p in views.positions(now.run.simulation)[v]])


def _parent(now: Moment, v: int) -> str:
    parent = now.run.simulation.parent(v)
    return now.run.network.names[parent] if parent != NONE else "nobody"


def _kept(now: Moment, v: int) -> int:
    kept = views.node_columns(now.run.simulation).get("kept")
    return 0 if kept is None else kept[v]


OF_NODE: dict[str, tuple[str, Callable[[Moment, int], Value]]] = {
    "positions": ("its numbers on the ring", _positions),
    "parent": ("its parent in the tree", _parent),
    "neighbours": ("how many nodes it reaches", lambda now, v: len(now.run.simulation.sim.peers[v])),
    "kept": ("publications that it keeps for others", _kept),
}
"""The same about a node: `positions d`."""
OF_LAYER = {"wrong": ("wrong variables in this layer", _wrong_in)}
"""About a layer of the protocol: `wrong tree`."""
OF_MESSAGE = {"sent": ("messages with this name since the step began", _sent)}
"""About a kind of message: `sent SUB`."""


def _of(names: Sequence[str], name: str, what: str) -> int:
    """The index of a name. Raises ScenarioError."""
    if name not in names:
        raise ScenarioError(what, name, one_of(name, names, 40), f"there is no such {what}")
    return names.index(name)


def measure(text: str, now: Moment) -> Value:
    """The value of a measure, such as `messages`, `positions d` or `lease_s`. Raises ScenarioError."""
    word, _, name = text.strip().partition(" ")
    run = now.run
    if name and word in OF_NODE:
        return OF_NODE[word][1](now, _of(run.network.ids, name, "node"))
    if name and word in OF_LAYER:
        return OF_LAYER[word][1](now, _of(run.layers, name, "layer"))
    if name and word in OF_MESSAGE:
        names = [message.name for message in run.protocol.messages]
        return OF_MESSAGE[word][1](now, names[_of(names, name, "message")])
    if not name and word in MEASURES:
        return MEASURES[word][1](now)
    if not name and word in run.params:
        value: Value = run.params[word]
        return value
    raise ScenarioError(
        text, text, one_of(text, [*vocabulary(), *run.params], 60), "there is no such measure"
    )


def vocabulary() -> dict[str, str]:
    """Every measure with what it means."""
    groups = ((MEASURES, ""), (OF_NODE, " NODE"), (OF_LAYER, " LAYER"), (OF_MESSAGE, " MESSAGE"))
    return {word + of: entry[0] for group, of in groups for word, entry in group.items()}


def in_words(value: Value) -> str:
    """A value as texts show it."""
    if isinstance(value, str):
        return value
    return f"{value:,.0f}" if value == int(value) or value >= 10 else f"{value:.1f}"


_OPERATORS: dict[str, Callable[[float, float], bool]] = {
    "=": operator.eq,
    "<=": operator.le,
    ">=": operator.ge,
    "<": operator.lt,
    ">": operator.gt,
}
_COMPARISON = re.compile(r"(.+?)\s*(<=|>=|<|>|=)\s*([\d.]+)")


def holds(condition: str, now: Moment) -> bool:
    """Whether `delivered = 2 and time < 30` is the case. Raises ScenarioError."""
    return all(_compare(part.strip(), now) for part in condition.split(" and "))


def _compare(text: str, now: Moment) -> bool:
    found = _COMPARISON.fullmatch(text)
    if found is None:
        raise ScenarioError(text, text, "a measure, one of = < > <= >=, and a number", "no condition")
    name, sign, number = found.groups()
    value = measure(name, now)
    if isinstance(value, str):
        raise ScenarioError(text, name, "a measure that is a number", "this is no number")
    return _OPERATORS[sign](value, float(number))
