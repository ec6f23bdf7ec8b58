"""Loads the program once in the fork server, so that all session processes share it. The server does not import this."""

import gc
import os
import signal
from importlib import import_module

gc.disable()  # loading makes little garbage, and looking for it would take a fifth of the time

from backend import examples  # noqa: E402
from backend.http import session_program  # noqa: E402
from engine.interpreted.loop_fusion import fuse  # noqa: E402
from engine.registry import BUILT_IN  # noqa: E402

__all__ = ["session_program"]

# At shutdown all processes get SIGTERM. The fork server must stay to report the exit codes of its children.
signal.signal(signal.SIGTERM, signal.SIG_IGN)

os.environ["OPENBLAS_NUM_THREADS"] = "1"  # no engine needs its threads, and a copy would not have them
# Arrow's own allocator reserves a gigabyte, which would count against the memory limit.
os.environ["ARROW_DEFAULT_MEMORY_POOL"] = "system"
import_module("numpy")  # the engine imports it late, which would be half of the start of each session

# Fusing reads the handlers' source, which would be a third of opening a link. Other protocols share most of this work.
for layer in BUILT_IN[examples.scenario(examples.ORDER[0])["protocol"]["name"]].layers:
    for handler in layer.on.values():
        fuse(handler)

gc.set_threshold(50_000, 2, 2)  # less often than usual, but old replays must not pile up
gc.collect()
gc.freeze()  # the garbage collector would touch, and thereby copy, the shared memory
gc.enable()
