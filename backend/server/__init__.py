"""Runs the application of `backend.http` on a port, for the command line and for the Python API."""
