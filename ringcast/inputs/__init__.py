"""Reads the files that a user names, with their options, for the command line and the Python API."""
