"""Defines the type that the state of each bottom layer extends."""

from typing import Any, Protocol

from engine.core.declare import Env


class StackState(Protocol):
    """What the state of every stack has: the environment and the parameters. Each layer adds its own part."""

    @property
    def env(self) -> Env: ...
    @property
    def par(self) -> Any: ...
