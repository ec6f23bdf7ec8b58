"""Opens the result folder that a user names: a path, or an address in an object store."""

import os

from engine.documents.locations import LOCAL, local_path
from engine.sweeps import Folder
from spark_batch import s3_address
from spark_batch.s3 import connect

ALLOWED = f"{LOCAL}, or {s3_address.FORM}"


def open_folder(given: str | os.PathLike[str], option: str = "out") -> Folder:
    """The folder at this path or address; it may not exist yet. Raises: ScenarioError, which names `option`."""
    name = os.fspath(given)
    if s3_address.is_s3(name):
        return Folder(connect(s3_address.parse(name, option, os.environ), option))
    allowed = ALLOWED if isinstance(given, str) else f"{ALLOWED} as a str, since Path drops a slash"
    return Folder(local_path(name, option, allowed))
