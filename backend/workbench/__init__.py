"""Edited code: load it, tell of its mistakes, and check it. Only the sandbox of the page runs it."""
