"""Describes the compiler: the versions of its parts, and the settings of numba that change machine code."""

import platform
import sys

import llvmlite.binding
import numba
import numpy as np

SETTINGS = (
    *(
        "BOUNDSCHECK",
        "OPT",
        "LOOP_VECTORIZE",
        "SLP_VECTORIZE",
        "DISABLE_INTEL_SVML",
        "USE_LEGACY_TYPE_SYSTEM",
    ),
    *("DEBUGINFO_DEFAULT", "EXTEND_VARIABLE_LIFETIMES", "DEBUG_JIT", "DEBUG_NRT", "JIT_COVERAGE"),
    *("LLVM_REFPRUNE_PASS", "LLVM_REFPRUNE_FLAGS"),
)
"""Names in `numba.config`. The settings that choose a processor are left to `machine_code`, which has a file for each."""


def versions() -> tuple[object, ...]:
    """Return the versions of Python and of the libraries that compile, and the operating system."""
    llvm = llvmlite.__version__, llvmlite.binding.llvm_version_info
    return platform.python_version(), numba.__version__, np.__version__, *llvm, sys.platform


def numba_settings() -> str:
    """Return the settings with which numba would compile now. It reads its environment variables again each time."""
    numba.config.reload_config()
    return repr([getattr(numba.config, name, None) for name in SETTINGS])
