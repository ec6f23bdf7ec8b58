"""Compiles a function whose arguments always have the same types, and keeps its code current."""

from collections.abc import Callable
from typing import Any

from engine.compiled.cache import compiled
from engine.compiled.snapshot import Snapshot


class EntryPoint:
    """A function that is compiled at its first use, and again after a value that it reads has changed.

    `types` returns the numba types of its arguments. Determining them in each call would take numba a millisecond.
    """

    def __init__(
        self, function: Callable[..., Any], types: Callable[[], tuple[Any, ...]], *, vectorise: bool = True
    ) -> None:
        self._function, self._types, self._vectorise = function, types, vectorise
        self._made: tuple[Snapshot, Any] | None = None

    def current(self) -> Any:
        """Return the compiled function."""
        if self._made is None or not self._made[0].is_current():
            snapshot, types = Snapshot(self._function), self._types()
            function = compiled(snapshot.value, vectorise=self._vectorise, snapshot=snapshot, _nrt=False)
            function.compile(types)
            self._made = snapshot, function.get_overload(types)
        return self._made[1]
