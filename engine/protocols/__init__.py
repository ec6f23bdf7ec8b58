"""This package contains the built-in protocols. Each module declares one protocol: its own layers, and its whole stack.

The docstring of `engine.layers` explains the names that all rules use: `st`, `net`, `v`, `j` and `m`.
"""
