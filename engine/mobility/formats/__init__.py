"""Reads files of recorded movements, with one module for each format."""
