"""Implements the debugger of a session: searches, line breakpoints, traced steps and messages in flight."""
