"""Makes Linux look like macOS to Ringcast, in each process that has this folder on its PYTHONPATH.

Ringcast and platformdirs read "darwin" in `sys.platform`, and Ringcast finds no /proc and no /sys. Other packages
keep their code for Linux: they have their own for macOS. Calls that macOS lacks are gone, and two limits fail.
The imitation does not cover numba, Java or Spark on a Mac, or whether Apple's processors give the same digests.
"""

import errno
import os
import resource
import sys
from importlib import import_module
from types import ModuleType  # loaded later, it would take the class below for that of all modules

OURS = ("backend", "engine", "ringcast", "spark_batch")
MOST_FILES = 10_240
_setrlimit = resource.setrlimit


def _package(frame):
    """Return the name of the top-level package whose code a stack frame executes."""
    spec = frame.f_globals.get("__spec__")
    return spec.name.partition(".")[0] if spec else ""


class _System(ModuleType):
    """A class for the module `sys` that makes `sys.platform` depend on the caller."""

    def __getattribute__(self, name):
        """Python skips a module's property in code that runs often, but not this method."""
        if name == "platform":
            return "darwin" if _package(sys._getframe(1)) in (*OURS, "platformdirs") else "linux"
        return super().__getattribute__(name)

    def __reduce__(self):
        """New modules get the class of `sys`, and PySpark pickles only plain modules by their names."""
        return import_module, (self.__name__,)


def _hide_linux_folders(event, arguments):
    """Raise FileNotFoundError when Ringcast's code opens a path in /proc or /sys. This is an audit hook."""
    if event in ("open", "os.listdir", "os.scandir") and str(arguments[0]).startswith(("/proc", "/sys/")):
        frame = sys._getframe(1)
        while frame and _package(frame) in sys.stdlib_module_names:
            frame = frame.f_back
        if frame and _package(frame) in OURS:
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), arguments[0])


def _set_limit(kind, limits):
    """Act as `resource.setrlimit`, but refuse the limits that macOS refuses."""
    if kind == resource.RLIMIT_DATA or (kind == resource.RLIMIT_NOFILE and limits[0] > MOST_FILES):
        raise ValueError("current limit exceeds maximum limit")
    _setrlimit(kind, limits)


sys.__class__ = _System
sys.addaudithook(_hide_linux_folders)
_setrlimit(resource.RLIMIT_NOFILE, (256, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
resource.setrlimit = _set_limit
del resource.prlimit
for _name in ("sched_getaffinity", "sched_setaffinity", "pidfd_open", "memfd_create", "pipe2", "fdatasync"):
    vars(os).pop(_name, None)
os.process_cpu_count = os.cpu_count  # as without `sched_getaffinity`
