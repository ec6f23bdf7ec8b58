"""Names the top-level packages whose code never belongs to a plug-in."""

import sys

RINGCAST = {"backend", "engine", "ringcast"}
STANDARD_LIBRARY = sys.stdlib_module_names - {"__main__"}
