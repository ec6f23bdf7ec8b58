"""This package is the web server: HTTP, live sessions, sweep jobs, lessons, storage and real nodes.

The command line and the Python API in `ringcast` also use its examples, settings and system utilities.
docs/architecture.md shows how the parts work together.
"""
