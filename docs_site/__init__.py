"""The generated parts of the documentation. `make docs` builds the site; `hooks.py` is where MkDocs calls us."""
