"""Calls a function in a worker process, and carries its result or its error back to the server."""

import errno
import pickle
import traceback
from collections.abc import Callable, Iterator
from typing import Any

from backend.errors import Problem, Refusal
from backend.system.outputs import is_disk_full
from backend.system.work import next_part
from engine.core.errors import ScenarioError
from engine.registry import plugin_mistake
from engine.sweeps.damage import DamagedFile

_download: list[Iterator[bytes]] = []
"""The rest of the download that this process serves, if any."""


def carry_out(call: bytes) -> bytes:
    """Call a pickled function with its arguments, and return the pickled pair of its result and its error."""
    try:
        function, arguments = pickle.loads(call)  # noqa: S301 - from this process's own server
        return pickle.dumps((function(*arguments), None))
    except MemoryError:
        raise
    except Exception as error:
        return pickle.dumps((None, _for_server(error)))


def _for_server(error: Exception) -> Exception:
    """Return an error that can be pickled, and that gives the same response as this error."""
    if is_disk_full(error):  # pickle would drop the error's context
        return OSError(errno.ENOSPC, str(error))
    if isinstance(error, Refusal | DamagedFile | OSError | ModuleNotFoundError):  # the server acts on these
        return error
    if mistake := error if isinstance(error, ScenarioError) else plugin_mistake(error):
        return Refusal.of(422, Problem(**mistake.as_dict()))
    return RuntimeError("in a worker process:\n" + "".join(traceback.format_exception(error)))


def begin_download(function: Callable[..., Iterator[bytes]], *arguments: Any) -> None:
    """Call a function that returns the parts of a download, and keep them for `continue_download`."""
    _download[:] = [function(*arguments)]


def continue_download() -> bytes | None:
    """Return the next part of the download, or None at its end."""
    return next_part(_download[0])
