"""Generates parts of the manual, and builds its site. `make docs` runs `python -m docs_site`."""
