"""Implements ./run and ./test, using only the standard library."""
