"""This package contains the web server, the command line and the research tools, which use the engine.

`http`, `live` and `jobs` form the server. `cli` is the command line, and `research` has the benchmarks, figures and
studies. docs/architecture.md shows how they work together.
"""
