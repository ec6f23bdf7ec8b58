"""Builds the messages and state frames about a run, and sends them to its viewers."""
