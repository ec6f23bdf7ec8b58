"""Describes how the copies of a publication divide the virtual ring, as in §4.2 of the PSVR paper."""
