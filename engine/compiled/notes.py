"""Lets the compiled engine note the frames of publications, and pause at the moments that a reader wants to see.

The kernel writes a row of `net.notes` for each frame, further target and outcome (see `kernel.note`). Python decodes only
the rows of the publications that it asks for, because decoding takes longer than simulating.
"""

from collections.abc import Callable, Collection, Iterable
from itertools import pairwise
from typing import Any

import numpy as np

from engine.compiled import arrays, kernel
from engine.compiled.codegen import Stack
from engine.core.declare import NONE
from engine.core.witness import scope_fields

type Note = tuple[int, int, int, float, int, int, int, int]
"""Publication, kind of message or OUTCOME or TARGET, sequence number, time, node, receiver or reason, and two values."""


class Notes:
    """The notes of one engine. `judges`: whether the compiled judges run at each moment.

    `on_moment` gets the number of the publication that is about to be made, or else 0. It returns the time after which a
    reception needs a new moment.
    """

    def __init__(
        self, stack: Stack, on_moment: Callable[[int], float], next_moment_s: float, *, judges: bool
    ) -> None:
        self._on_moment, self._next_moment_s = on_moment, next_moment_s
        self._limit, self._judges = 0, judges
        self._scopes = np.full((len(stack.kinds), kernel.SCOPE_LIST + 1), NONE, np.int64)
        for kind, message in enumerate(stack.spec.messages):
            names, row = scope_fields(message), self._scopes[kind]
            if message.shape == "subscription":
                row[kernel.SCOPE_ROLE] = kernel.SUBSCRIBES
            elif message.shape == "publication" and "publication" in stack.fields[kind]:
                row[kernel.SCOPE_ROLE] = kernel.CARRIES
                places = [stack.fields[kind].index(name) for name in names if name != stack.lists[kind]]
                row[kernel.SCOPE_FIELDS : kernel.SCOPE_FIELDS + len(places)] = places
                row[kernel.SCOPE_LIST] = stack.lists[kind] in names

    def prepared(self, net: Any) -> Any:
        """Return `net` with the settings for notes, and with room for all that two more rules may cause."""
        k = net.k
        room = 16 * int(k[kernel.NEED_FRAMES]) + int(k[kernel.NEED_LIST])
        net = arrays.doubled(net._replace(scopes=self._scopes), ("notes",), int(k[kernel.NOTED]) + 2 * room)
        k[kernel.NOTE_LIMIT] = self._limit = len(net.notes) - room
        k[kernel.NOTING], net.clock[kernel.NEXT_MOMENT_S] = 1, self._next_moment_s
        return net

    def survey_at_pause(self, is_truth_valid: bool) -> int:
        """Return the survey that the loop can take itself when it pauses, or 0."""
        return kernel.WITH_JUDGES * is_truth_valid if self._judges else kernel.WITHOUT_JUDGES

    def take_moment(self, net: Any) -> None:
        """Show the reader the moment at which the kernel has paused, and let the kernel go on."""
        k = net.k
        k[kernel.NOTE_LIMIT] = self._limit
        net.clock[kernel.NEXT_MOMENT_S] = self._next_moment_s = self._on_moment(k.item(kernel.MOMENT_OF))

    @staticmethod
    def take(net: Any, numbers: Collection[int]) -> tuple[Iterable[Note], Iterable[tuple[int, list[Any]]]]:
        """Return the notes about these publications, and discard all notes.

        The frames and their targets are in order. Apart from them, each sequence number comes with its outcomes.
        """
        rows, net.k[kernel.NOTED] = net.notes[: net.k[kernel.NOTED]], 0
        if not (numbers and len(rows)):
            return (), ()
        is_wanted, is_outcome = np.isin(rows[:, 0], list(numbers), kind="table"), rows[:, 1] == kernel.OUTCOME
        frames, ends = rows[is_wanted & ~is_outcome], rows[is_wanted & is_outcome]
        ends = ends[ends[:, 2].argsort(kind="stable")]
        seqs, starts = np.unique(ends[:, 2], return_index=True)
        outcomes = list(_decoded(ends, range(kernel.N_TIME, kernel.N_TIME + 3)))
        by_frame = [outcomes[a:b] for a, b in pairwise([*starts.tolist(), len(outcomes)])]
        return _decoded(frames, range(kernel.NOTE)), zip(seqs.tolist(), by_frame, strict=True)


def _decoded(rows: Any, columns: range) -> Iterable[Any]:
    """Return these columns of each note as a tuple of Python numbers."""
    typed = (rows[:, k].view(np.float64 if k == kernel.N_TIME else np.int64) for k in columns)
    return zip(*(column.tolist() for column in typed), strict=True)
