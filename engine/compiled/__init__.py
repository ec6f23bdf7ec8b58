"""The compiled engine simulates the same protocol files as the interpreted engine, translated to machine code by numba.

See docs/engine.md and docs/adr/0006.
"""
