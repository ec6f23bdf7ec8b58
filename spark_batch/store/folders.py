"""Opens the result folder that a user names: a path, or an address in an object store."""

import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from engine.core.errors import ScenarioError
from engine.documents.locations import LOCAL, local_path
from engine.sweeps import Folder, Sweep
from engine.sweeps.stored_goal import GOAL_FILE
from engine.sweeps.versions import VERSIONS
from spark_batch.store import s3_address
from spark_batch.store.ownership import owned
from spark_batch.store.s3 import connect

ALLOWED = f"{LOCAL}, or {s3_address.FORM}"


def open_folder(given: str | os.PathLike[str], option: str = "out") -> Folder:
    """The folder at this path or address; it may not exist yet. Raises: ScenarioError, which names `option`."""
    name = os.fspath(given)
    if s3_address.is_s3(name):
        return Folder(connect(s3_address.parse(name, option, os.environ), option))
    allowed = ALLOWED if isinstance(given, str) else f"{ALLOWED} as a str, since Path drops a slash"
    return Folder(local_path(name, option, allowed))


@contextmanager
def claimed(folder: Folder, sweep: Sweep) -> Iterator[None]:
    """Lock the result folder, and reserve it for this sweep by writing sweep.json, while the `with` block runs.

    If the folder was unused and the sweep never gets a plan, the reservation is removed afterwards.

    Raises: ScenarioError, also if another writer owns the folder.
    """
    with owned(folder, "claim") as ownership:
        was_free = folder.claim(sweep)
        try:
            yield
        finally:
            with suppress(OSError, ScenarioError):  # do not hide the error that kept the sweep from starting
                if was_free and not folder.begun:
                    ownership.check()
                    folder.remove(GOAL_FILE)
                    folder.remove(VERSIONS)
                    folder.remove("sweep.json")
