"""Runs simulations and checks without viewers, for the command line and the Python API."""
