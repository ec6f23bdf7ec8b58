"""Holds the built-in networks as JSON. `bake` writes the files, and `docs/data.md` credits their sources."""
