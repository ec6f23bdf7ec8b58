"""This package is Ringcast's deterministic simulation engine.

It reads no clock, opens no socket, and draws random numbers only from its own seeded streams. It does use files: it
reads networks, plug-ins and the source of protocols, and it writes compiled code and the folders of sweeps.
"""

import sys

from engine.compat import MODULES
from engine.core.deprecation import MovedModules

ENGINE_VERSION = "2.4.0"

sys.meta_path.append(MovedModules(MODULES))
