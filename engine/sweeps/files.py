"""Reads and writes the files of a result folder by their relative names, such as `rows/chunk=000042/part.parquet`."""

import os
import shutil
import uuid
from abc import ABC, abstractmethod
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path


class Files(ABC):
    """The storage of a result folder. `str` gives its path or address, without secrets.

    All methods may be called from several threads. They raise OSError, or ScenarioError if a remote store fails.
    """

    @abstractmethod
    def create(self) -> None:
        """Make the folder, if it is missing."""

    @abstractmethod
    def read(self, name: str) -> bytes:
        """Return the content of a file. Raises: FileNotFoundError"""

    @abstractmethod
    def write(self, name: str, data: bytes) -> None:
        """Write a file atomically, and create its parent folders."""

    @abstractmethod
    def exists(self, name: str) -> bool:
        """Whether there is a file or a folder of this name."""

    @abstractmethod
    def remove(self, name: str) -> None:
        """Delete a file, or a folder with its content, if it exists."""

    @abstractmethod
    def entries(self) -> list[str]:
        """Return the names of the files and folders at the top level."""

    @abstractmethod
    def names(self, under: str) -> Iterator[str]:
        """All files below a folder, at any depth and in no order. Names that begin with a dot are left out."""

    def write_once(self, name: str, data: bytes) -> None:
        """Write a file, unless it exists."""
        if not self.exists(name):
            self.write(name, data)

    def read_each(self, names: Iterable[str]) -> Iterator[bytes]:
        """Yield the contents of the files in the given order, with only a few of them in memory at a time."""
        return map(self.read, names)


class LocalFiles(Files):
    """A folder of this machine. Files are written under a temporary name with a dot, and then renamed."""

    def __init__(self, path: Path) -> None:
        self.path = path

    def __str__(self) -> str:
        return str(self.path)

    def create(self) -> None:
        self.path.mkdir(parents=True, exist_ok=True)

    def read(self, name: str) -> bytes:
        return (self.path / name).read_bytes()

    def write(self, name: str, data: bytes) -> None:
        """Write the data to a temporary file, flush it to the disk, and rename it, so that no reader sees half a file."""
        for parent in reversed(Path(name).parents[:-1]):  # not the folder itself: a deleted one stays deleted
            (self.path / parent).mkdir(exist_ok=True)
        path = self.path / name
        temporary = path.with_name(f".{path.name}.{uuid.uuid4().hex}")
        try:
            with temporary.open("wb") as file:
                file.write(data)
                file.flush()
                os.fsync(file.fileno())
            temporary.replace(path)
        except BaseException:
            temporary.unlink(missing_ok=True)
            raise

    def write_once(self, name: str, data: bytes) -> None:
        """Write a file unless it exists, and delete the temporary files that killed writers have left for it."""
        path = self.path / name
        try:
            super().write_once(name, data)
        except FileNotFoundError:
            if not path.exists():  # otherwise a second writer was faster, and deleted our temporary file
                raise
        for leftover in path.parent.glob(f".{path.name}.*"):
            leftover.unlink(missing_ok=True)

    def exists(self, name: str) -> bool:
        return (self.path / name).exists()

    def remove(self, name: str) -> None:
        path = self.path / name
        with suppress(FileNotFoundError):
            if path.is_dir() and not path.is_symlink():
                shutil.rmtree(path)
            else:
                path.unlink()

    def entries(self) -> list[str]:
        return os.listdir(self.path)

    def names(self, under: str) -> Iterator[str]:
        """Yield the relative names of all files below the subfolder `under`, skipping names that begin with a dot."""
        with suppress(FileNotFoundError), os.scandir(self.path / under) as entries:
            for entry in entries:
                if entry.name.startswith("."):
                    continue
                if entry.is_dir():
                    yield from self.names(f"{under}/{entry.name}")
                elif entry.is_file():
                    yield f"{under}/{entry.name}"
