"""Generates parts of the documentation. `make docs` builds the site, and MkDocs calls the functions in `hooks.py`."""
