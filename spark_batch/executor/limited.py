"""Simulates a sweep's runs within a memory limit, in a child process that each of Spark's workers keeps for that."""

import gc
import json
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from engine.sweeps import Sweep
from engine.sweeps.rows import Rows
from spark_batch.executor.lifeline import clock
from spark_batch.executor.memory import LimitedProcess
from spark_batch.executor.play import NO_MEMORY, NO_RESULT, Player, Row
from spark_batch.executor.worker_state import parse_sweep

ATTEMPTS = 2
"""The second attempt gets a new process, so that no run fails because of what earlier runs have left behind."""

_children = dict[str, LimitedProcess]()
"""The child of this process, if it has one, by the limit and the plug-ins with which it was forked."""
_players = list[Player]()
"""In the child: the player of the current sweep."""


class LimitedPlayer:
    """Like `Player`, but a run that needs more than `memory_mb` megabytes fails. With None, runs stay in this process."""

    def __init__(self, sweep: Sweep, memory_mb: float | None) -> None:
        self._sweep, self._mb, self._player = sweep, memory_mb, Player(sweep, clock)
        self._child: LimitedProcess | None = None

    def row(self, run: int) -> Row:
        """Simulate the run with this number, and return its row."""
        if self._mb is None:
            return self._player.row(run)
        try:
            return self.call(_row, run)
        except MemoryError:
            error = (
                f"{NO_MEMORY}: this server allows {self._mb:,g} MB; take a smaller network or a shorter run"
            )
            return Rows(self._sweep).of(run, NO_RESULT | {"error": error})

    def call[T](self, function: Callable[..., T], *arguments: Any) -> T:
        """Return `function(player, *arguments)`, called where the runs are simulated. Raises: MemoryError"""
        if self._mb is None:
            return function(self._player, *arguments)
        for _ in range(ATTEMPTS):
            with suppress(MemoryError):
                if self._child is None or not self._child.is_alive:
                    self._child = _child_for(self._sweep, self._mb)
                    self._child.call(_begin, json.dumps(self._sweep.plain))
                result: T = self._child.call(_with_player, function, *arguments)
                return result
        raise MemoryError


def _child_for(sweep: Sweep, mb: float) -> LimitedProcess:
    """Return a child that has this limit and the sweep's plug-ins. The last child has its code loaded, so prefer it."""
    key = json.dumps([mb, sweep.plugin_states])
    if key not in _children or not _children[key].is_alive:
        while _children:
            _children.popitem()[1].end()
        _children[key] = LimitedProcess(mb)
    return _children[key]


def _begin(document: str) -> None:
    _players[:] = [Player(parse_sweep(document))]
    gc.collect()  # as Spark does in its workers after each task


def _with_player(function: Callable[..., Any], *arguments: Any) -> Any:
    return function(_players[0], *arguments)


def _row(player: Player, run: int) -> Row:
    row = player.row(run)
    if row["error"] == NO_MEMORY:
        raise MemoryError
    return row
