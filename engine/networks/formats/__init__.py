"""Reads and writes network files, with one module for each format."""
