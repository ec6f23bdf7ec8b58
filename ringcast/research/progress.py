"""Reports how much of a long measurement is done."""

from collections.abc import Callable, Iterable, Iterator

type OnProgress = Callable[[float], None]
"""Gets the share of the work that is done, from 0 to 1."""


def tracked[T](steps: Iterable[T], on_progress: OnProgress) -> Iterator[T]:
    """Yield the steps of a measurement, and report before each step which share of them is done."""
    listed = list(steps)
    for done, step in enumerate(listed):
        on_progress(done / len(listed))
        yield step
