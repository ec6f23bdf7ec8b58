"""Tells the rewritten code of a protocol's class whether a run of that protocol is calling it."""

from collections.abc import Callable, Set
from contextvars import ContextVar
from functools import wraps
from typing import Any, Concatenate


class RunScope:
    """The names of the `modules` whose rewritten code has sorted sets and limited loops while a protocol runs.

    For any other caller, including the run of another protocol, that code behaves as it was written.
    """

    def __init__(self, modules: Set[str] = frozenset()) -> None:
        self.modules = modules

    def synchronise(self) -> None:
        """Exchange changes between the run and the author's program, whenever either takes over from the other."""

    def call[**P, T](self, function: Callable[P, T], /, *arguments: P.args, **keywords: P.kwargs) -> T:
        """Call a function that executes the protocol's code. This is the `current_scope()` of this thread meanwhile."""
        token = _current.set(self)
        try:
            self.synchronise()
            return function(*arguments, **keywords)
        finally:
            _current.reset(token)
            self.synchronise()


NO_SCOPE = RunScope()
_current: ContextVar[Any] = ContextVar("run scope", default=NO_SCOPE)
current_scope = _current.get


def in_run[**P, T](method: Callable[Concatenate[Any, P], T]) -> Callable[Concatenate[Any, P], T]:
    """Let a method run in the scope of the protocol `self.spec`."""

    @wraps(method)
    def scoped(self: Any, /, *arguments: P.args, **keywords: P.kwargs) -> T:
        scope: RunScope = self.spec.nodes.scope
        return scope.call(method, self, *arguments, **keywords)

    return scoped
