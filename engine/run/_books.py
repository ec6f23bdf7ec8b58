"""The books of a run: the state in which each pair of a publication and a subscriber ends, and the sums over them.

The delivery ratio is `delivered` ÷ `expected` over all publications, so no pair is left out because of its outcome or its
age. Counting pairs that are still on their way as lost would lower the ratio, and leaving them out would raise it, because
failures usually take longer than successes. A copy of the run therefore continues until no publication travels any more,
which also completes the counts of transmissions and duplicates.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from contextlib import redirect_stdout
from io import StringIO
from typing import Any
from weakref import WeakKeyDictionary

from engine.core.errors import ProtocolBug, ScenarioError
from engine.documents.wording import plural
from engine.run._untraced import why_untraced
from engine.run.deliveries import Publication, tally
from engine.run.delivery_states import DeliveryState, is_travelling, pending
from engine.run.state import RunState

FIRST_STEP_S, LONGEST_STEP_S = 0.125, 4.0
MOST_S = 300.0
"""How long a copy continues at most, in addition to the protocol's `deliver_s`."""
MOST_EVENTS, MOST_EVENTS_PER_NODE = 1_000_000, 1_000
"""A copy also stops after the step in which it exceeds this many events, as in a message storm."""

_latest: WeakKeyDictionary[RunState, tuple[tuple[int, int, float], Books]] = WeakKeyDictionary()


def books_of(run: RunState) -> Books:
    """The books of a run as it is now. The run itself does not change."""
    moment = len(run.applied), run.events, run.now
    if run not in _latest or _latest[run][0] != moment:
        _latest[run] = moment, Books(run)
    return _latest[run][1]


def delivery_counts(run: RunState, publications: Sequence[Publication]) -> dict[str, Any]:
    """The released `engine.run.delivery_states.delivery_counts`."""
    return books_of(run).sums(publications)


class Books:
    """`publications` are those of the run, with all that has happened to them in its continuation.

    `untraced` says why their hops and transmissions are unknown, and is empty if they are known.
    """

    def __init__(self, run: RunState) -> None:
        self._end_s = run.now
        self._unfinished = {
            p.number for p in run.publications if DeliveryState.ON_ITS_WAY in pending(run, p).values()
        }
        travelling = {p.number for p in run.publications if is_travelling(run, p)}
        later, self._stopped = _continued(run, travelling) if travelling else (run, "")
        self.publications = later.publications[: len(run.publications)]
        self._pending = {p.number: found for p in self.publications if (found := pending(later, p))}
        known = run._overflow_warnings()
        self._later_overflows = [
            text for kind, text in later._overflow_warnings().items() if kind not in known
        ]
        self.untraced = why_untraced(run.protocol, self.publications)

    def counts(self, publications: Sequence[Publication] | None = None) -> dict[str, Any]:
        """The pairs by their state, as in the report: of these publications of the run, by default of all."""
        chosen = self._chosen(publications)
        expected, out_of_reach, after_end = Counter[DeliveryState](), Counter[DeliveryState](), 0
        for p in chosen:
            waiting = self._pending.get(p.number, {})
            for states, subscribers in ((expected, p.expected), (out_of_reach, p.out_of_reach)):
                states[DeliveryState.ARRIVED] += len(subscribers & p.delivered.keys())
                states.update(waiting.get(v, DeliveryState.MISSED) for v in subscribers - p.delivered.keys())
            after_end += sum(t > self._end_s and v in p.expected for v, (t, _) in p.delivered.items())
        return {
            "publications": len(chosen),
            "unfinished": sum(p.number in self._unfinished for p in chosen),
            "expected": expected.total(),
            **_by_name(expected),
            "after_end": after_end,
            "out_of_reach": {"pairs": out_of_reach.total(), **_by_name(out_of_reach)},
        }

    def sums(self, publications: Sequence[Publication] | None = None) -> dict[str, Any]:
        """The counts and the `tally` as columns of a row. A sum that is unknown is None."""
        counts = self.counts(publications)
        unknown = dict.fromkeys(("hops", "transmissions") if self.untraced else ())
        pairs = counts["out_of_reach"]["pairs"]
        return tally(self._chosen(publications)) | counts | {"out_of_reach": pairs} | unknown

    def warnings(self) -> list[str]:
        """What a reader must know in order not to misread these numbers."""
        counts, found = self.counts(), [self.untraced] if self.untraced else []
        found += [
            f"While the simulation was continued after its end, {text}." for text in self._later_overflows
        ]
        expected, left_out = counts["expected"], counts["out_of_reach"]
        if left_out["pairs"] > expected:
            found.append(
                f"The delivery ratio covers only {expected:,} of {expected + left_out['pairs']:,} pairs of a publication "
                "and a subscriber, because the other subscribers had failed or were in another partition at the time. "
                f"Of those {left_out['pairs']:,} pairs, {left_out['delivered']:,} were delivered."
            )
        if counts["on_its_way"]:
            found.append(
                f"The delivery ratio may be too low, because it counts {plural(counts['on_its_way'], 'pair')} of a "
                f"publication and a subscriber as not delivered while a copy is still on its way. {self._stopped}".strip()
            )
        return found

    def _chosen(self, publications: Sequence[Publication] | None) -> Sequence[Publication]:
        if publications is None:
            return self.publications
        return [self.publications[p.number - 1] for p in publications]


def _by_name(states: Counter[DeliveryState]) -> dict[str, int]:
    return {
        "delivered": states[DeliveryState.ARRIVED],
        "kept": states[DeliveryState.KEPT],
        "on_its_way": states[DeliveryState.ON_ITS_WAY],
        "missed": states[DeliveryState.MISSED],
    }


def _continued(run: RunState, numbers: set[int]) -> tuple[RunState, str]:
    """A copy of the run in which these publications no longer travel, or else the reason why it stopped earlier."""
    if run.simulation.is_real:
        return run, "A run of real processes cannot be continued after its end."
    later, step_s = run, FIRST_STEP_S
    last_s = run.now + MOST_S + run.protocol.promised.deliver_s
    last_event = run.events + MOST_EVENTS + MOST_EVENTS_PER_NODE * len(run.network.ids)
    try:
        later = run._copy()
        while later.now < last_s and later.events < last_event:
            with redirect_stdout(StringIO()):  # what a plug-in prints here is not part of the user's run
                later.advance(later.now + step_s)
            published = later.publications
            numbers = {number for number in numbers if is_travelling(later, published[number - 1])}
            if not numbers:
                return later, ""
            step_s = min(2 * step_s, LONGEST_STEP_S)
    except (ScenarioError, ProtocolBug) as error:
        return later, f"The simulation could not be continued after its end: {error}"
    return later, f"The simulation was continued for {later.now - run.now:g} s after its end."
