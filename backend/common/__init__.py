"""Contains what the command line and the Python API share: reading a user's files, and simulating a run to its end."""

PAGE = "http://127.0.0.1:8000/"
"""The default URL of the web UI, with which share links begin."""
