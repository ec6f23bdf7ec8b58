"""Searches for a bad initial state: values of all variables from which the layers take long to become legitimate.

    result = worst(document, tries=300)
    result.rounds, result.document        # the scenario that replays it

An initial state is a list of `corrupt` events at one moment, each with a value that its field may hold. A third of the
tries are random. The others mutate the worst states so far: some nodes get new values, or their values from another bad
state. The same document, tries and seed give the same result, with any number of threads.
"""

from bisect import insort
from collections.abc import Callable, Iterator, Mapping
from copy import deepcopy
from dataclasses import dataclass
from math import inf
from typing import Any

from engine.commands.corrupt import why_not_corruptible
from engine.core.declare import Input, Kind, fields
from engine.core.errors import OutsideSubset, ScenarioError
from engine.core.rng import Stream
from engine.documents.wording import one_of
from engine.run.batch import run_batch
from engine.run.run import Run
from engine.scenario.scenario import Scenario, as_document, load_scenario

BATCH = 16  # tries simulated before the next ones are chosen
POOL = 6  # the worst states so far, which are mutated further

Start = dict[str, list[float]]
"""By node: the values of all its variables, in the order of their declaration."""


@dataclass(frozen=True)
class WorstStart:
    """The worst state found. rounds, seconds: until all layers (or the chosen one) were legitimate; None: longer.

    history: (tries, rounds) at every new worst state; at_random: the most rounds of the random tries.
    """

    document: dict[str, Any]
    rounds: int | None
    seconds: float | None
    tries: int
    history: list[tuple[int, int | None]]
    at_random: int | None


def worst(
    base: Mapping[str, Any],
    *,
    tries: int = 300,
    seed: int = 1,
    layer: str | None = None,
    threads: int = 1,
    on_progress: Callable[[int, int | None], None] | None = None,
) -> WorstStart:
    """Search for the initial state from which the scenario `base` needs the most rounds to become legitimate.

    The state is set at the time of the scenario's last fault.
    layer: count only this layer's rounds (None: until all layers are legitimate).
    on_progress: called with the number of tries done and the most rounds so far (None: one did not end in time).
    Raises: ScenarioError
    """
    scenario = load_scenario(dict(base))
    space = _SearchSpace(scenario, layer)
    stream = Stream(seed, "worst start")
    # The worst first: (-rounds, -seconds, number of the try, start).
    worst_states: list[tuple[float, float, int, Start]] = []
    history: list[tuple[int, int | None]] = []
    # The first third of the tries, rounded up, is random. The search ends early at a state that never recovers.
    done, at_random, random_tries = 0, None, -(-tries // 3)
    while done < tries and not (worst_states and worst_states[0][0] == -inf):
        tries_left = random_tries - done if done < random_tries else tries - done
        is_random = done < random_tries
        starts = [
            space.random(stream) if is_random else space.changed(stream, [b[3] for b in worst_states])
            for _ in range(min(BATCH, tries_left))
        ]
        for rounds, seconds, start in space.play(starts, threads):
            done += 1
            insort(worst_states, (-rounds, -seconds, done, start), key=lambda b: b[:3])
            # This try has become the worst state so far.
            if worst_states[0][2] == done:
                history.append((done, _whole(rounds)))
        del worst_states[POOL:]
        if is_random:
            at_random = _whole(-worst_states[0][0])
        if on_progress is not None:
            on_progress(done, _whole(-worst_states[0][0]))
    rounds, seconds, _, start = worst_states[0]
    recovery_s = None if seconds == -inf else -seconds
    return WorstStart(space.document(start), _whole(-rounds), recovery_s, done, history, at_random)


def _whole(rounds: float) -> int | None:
    """Return the rounds as an integer, or None if they are infinite."""
    return None if rounds == inf else int(rounds)


def _without_domains(run: Run) -> ScenarioError:
    """Return the error for an ordinary-Python protocol, whose attributes have no declared value ranges to search.

    A search of its lower layers alone would give a result that is too good.
    """
    spec = run.protocol
    problem = why_not_corruptible(spec) or (
        f"the search cannot choose values for the attributes of {spec.title}, and no judge tells when they are correct"
    )
    lower = (f"a search of only the layer {name}" for name in run.layers)
    allowed = ", or ".join(["a protocol with declared state and judges", *lower])
    return ScenarioError("protocol.name", spec.name, allowed, problem)


class _SearchSpace:
    """The variables that an initial state sets in a scenario, their value ranges, and the time at which it sets them."""

    def __init__(self, scenario: Scenario, layer: str | None) -> None:
        """Simulate up to the scenario's last fault, and list the working nodes and the variables that the search may set.

        `layer` is the only layer whose recovery counts, or None for all. Raises ScenarioError if no search is possible.
        """
        run = Run(scenario, trace="none", drawn=False)
        if not run.protocol.nodes.declares_state and layer not in run.layers:
            raise _without_domains(run)
        scenario = run.scenario
        self.t = run.last_fault_s(scenario.duration_s)
        if self.t >= scenario.duration_s:
            allowed = f"a duration_s beyond {self.t:g} s, when the last fault of the document happens"
            raise ScenarioError("duration_s", scenario.duration_s, allowed, "no time is left to stabilise")
        run.advance(self.t)
        sim = run.simulation.sim
        self.base = as_document(scenario)
        if layer is not None and layer not in run.layers:
            raise ScenarioError("layer", layer, one_of(layer, run.layers), "no layer that is judged")
        self.layers, self.env = run.layers if layer is None else [layer], sim.st.env
        self.kinds: list[tuple[str, str, Kind]] = [
            (layer.name, f.name, f.kind)
            for layer in run.protocol.layers
            for f in fields(layer.state)
            if not (isinstance(f.kind, Input) or f.kind.is_dormant(self.env))
        ]
        self.degree = {run.network.ids[v]: len(sim.peers[v]) for v in range(sim.n) if sim.alive[v]}
        self.nodes = list(self.degree)
        if not self.nodes or not self.layers:
            allowed = "a node that works, and a protocol with layers that are judged"
            raise ScenarioError(
                "scenario", f"{len(self.nodes)} nodes", allowed, "nothing can become legitimate"
            )
        self.engine = "compiled" if run.protocol.compiled else "interpreted"

    def random(self, stream: Stream) -> Start:
        """Draw a random initial state."""
        return {node: self._values(stream, node) for node in self.nodes}

    def changed(self, stream: Stream, bad: list[Start]) -> Start:
        """Mutate one of the `bad` states: some nodes get new values, or the values that they have in another bad state."""
        start = dict(bad[stream.below(len(bad))])
        other = bad[stream.below(len(bad))]
        # Make at least one mutation, and at most one for every six nodes.
        for _ in range(1 + stream.below(max(1, len(self.nodes) // 6))):
            node = self.nodes[stream.below(len(self.nodes))]
            match stream.below(3):
                case 0:
                    start[node] = self._values(stream, node)
                case 1:
                    start[node] = other[node]
                case _:  # one variable
                    k = stream.below(len(self.kinds))
                    values = list(start[node])
                    values[k] = self._value(stream, node, self.kinds[k][2])
                    start[node] = values
        return start

    def _values(self, stream: Stream, node: str) -> list[float]:
        """Draw random values for all variables of a node."""
        return [self._value(stream, node, kind) for _, _, kind in self.kinds]

    def _value(self, stream: Stream, node: str, kind: Kind) -> float:
        """Draw a random value for one of a node's variables."""
        return kind.draw(stream, self.env, self.degree[node])

    def _events(self, start: Start) -> Iterator[dict[str, Any]]:
        """Yield the scenario's events, followed by the `corrupt` events that set this initial state."""
        yield from self.base.get("events", ())
        for node, values in start.items():
            for (layer, name, _), value in zip(self.kinds, values, strict=True):
                where = {"node": node, "layer": layer, "field": name, "value": value}
                yield {"t": self.t, "do": "corrupt", **where}

    def document(self, start: Start) -> dict[str, Any]:
        """Return the scenario document that sets this initial state."""
        return {**deepcopy(self.base), "events": list(self._events(start))}

    def play(self, starts: list[Start], threads: int) -> Iterator[tuple[float, float, Start]]:
        """Simulate each initial state, and yield (rounds, seconds, state). The times are infinite without recovery."""
        runs = [{"events": list(self._events(start))} for start in starts]
        try:
            results = run_batch(self.base, runs, threads=threads, engine=self.engine)
        except OutsideSubset:
            # The protocol cannot be compiled, so this batch and all later batches are interpreted.
            self.engine = "interpreted"
            results = run_batch(self.base, runs, threads=threads, engine=self.engine)
        for k, start in enumerate(starts):
            if results["error"][k] is not None:
                raise ScenarioError(
                    "scenario",
                    results["error"][k],
                    "a start that can be simulated",
                    "a start cannot be simulated",
                )
            # The slowest layer determines the result. A layer that never became legitimate has None.
            layer_times = [
                (results[f"stabilised_rounds.{name}"][k], results[f"stabilised_s.{name}"][k])
                for name in self.layers
            ]
            yield (
                max(inf if rounds is None else rounds for rounds, _ in layer_times),
                max(inf if seconds is None else seconds for _, seconds in layer_times),
                start,
            )
