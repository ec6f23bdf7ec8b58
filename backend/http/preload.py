"""What the processes of sessions share: the program, loaded once. The server itself does not import this."""

import gc
import os
import signal
from importlib import import_module

from backend.http import player

__all__ = ["player"]

# At shutdown all processes get SIGTERM. The fork server must stay to report the exit codes of its children.
signal.signal(signal.SIGTERM, signal.SIG_IGN)

os.environ["OPENBLAS_NUM_THREADS"] = "1"  # no engine needs its threads, and a copy would not have them
import_module("numpy")  # the engine imports it late, which would be half of the start of each session

gc.set_threshold(50_000, 2, 2)  # less often than usual, but old replays must not pile up
gc.collect()
gc.freeze()  # the garbage collector would touch, and thereby copy, the shared memory
