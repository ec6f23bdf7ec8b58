"""Ringcast's protocol engine: pure Python, no I/O, deterministic."""

import sys

from engine.compat import MODULES
from engine.core.deprecation import MovedModules

ENGINE_VERSION = "2.1.0"

sys.meta_path.append(MovedModules(MODULES))
