"""Builds networks from generators, built-in data and files, and computes positions for nodes that have none."""
