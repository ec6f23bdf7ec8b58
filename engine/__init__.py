"""Ringcast's protocol engine: pure Python, no I/O, deterministic."""

ENGINE_VERSION = "2.1.0"
