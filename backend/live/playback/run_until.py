"""Detects when a run must pause: a layer breaks, a node receives or misses a publication, or a time is reached."""

from backend.live.wire.controls import Until
from engine.core.errors import ScenarioError
from engine.run.measure.delivery_states import missed
from engine.run.run import Run

LOOK_S = 0.01
"""The virtual time between two checks of the condition. A run may pause this much after the condition became true."""


class Breakpoint:
    """The condition of an `until` request, watched from now on. Raises ScenarioError for an unknown layer or node."""

    def __init__(self, run: Run, until: Until) -> None:
        """Prepare to watch the condition: look up the index of the named layer or node, or count the misses so far."""
        self.until = until
        self._since = run.now
        self._was_right = False
        if until.what == "layer":
            if until.name not in run.layers:
                raise ScenarioError("until.name", until.name, ", ".join(run.layers), "there is no such layer")
            self._index = run.layers.index(until.name)
        elif until.what == "receive":
            if until.name not in run.network:
                raise ScenarioError(
                    "until.name", until.name, "a node of this network", "there is no such node"
                )
            self._index = run.network.index(until.name)
        elif until.what == "miss":
            self._published = 0
            # For each publication that is not final: how many subscribers have missed it so far.
            self._missed: dict[int, int] = {}
            self._somebody_missed(run)

    def next_look(self, now: float) -> float:
        """Return the virtual time up to which the run may advance before the condition is checked again."""
        return self.until.t if self.until.what == "time" else now + LOOK_S

    def happened(self, run: Run) -> bool:
        """Return whether the condition has occurred since the last check."""
        if self.until.what == "time":
            return run.now >= self.until.t
        if self.until.what == "layer":
            return self._layer_broke(run)
        if self.until.what == "miss":
            return self._somebody_missed(run)
        # The remaining condition is that a node receives a publication. `delivered` maps a node to (time, hops).
        last_check_s, self._since = self._since, run.now
        return any(p.delivered.get(self._index, (0.0, 0))[0] > last_check_s for p in run.publications)

    def _somebody_missed(self, run: Run) -> bool:
        """Return whether another subscriber has definitely missed a publication since the last call.

        Only new publications, and earlier publications with deliveries that were still undecided, are examined.
        """
        published, has_new_miss = run.publications, False
        # Map the number of each publication to examine to its count of misses at the last call. Numbers start at 1.
        earlier_misses = self._missed | {p.number: 0 for p in published[self._published :]}
        self._published, self._missed = len(published), {}
        for p in (published[number - 1] for number in earlier_misses if number <= len(published)):
            misses = len(missed(run, p))
            has_new_miss = has_new_miss or misses > earlier_misses[p.number]
            # Some subscribers may still receive or miss this publication, so the next call examines it again.
            if misses < len(p.missing()):
                self._missed[p.number] = misses
        return has_new_miss

    def _layer_broke(self, run: Run) -> bool:
        """Return whether the watched protocol layer has wrong variables now, but had none at the previous call."""
        # A sample is a time and the number of wrong variables in each layer.
        is_wrong = bool(run.samples) and run.samples[-1][1][self._index] > 0
        broke = is_wrong and self._was_right
        self._was_right = not is_wrong
        return broke
