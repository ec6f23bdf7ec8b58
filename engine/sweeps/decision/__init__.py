"""Decides which choice of a sweep meets a goal best, and words the answer for the command line, Python and the web UI."""
