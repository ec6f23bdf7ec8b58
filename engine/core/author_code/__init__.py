"""Adapts the engine to the code that a protocol's author wrote: its style, its libraries, its output and its errors."""
