"""This package declares the commands that a scenario can schedule, such as `fail-node` and `publish`.

Each file declares one command, or a few related commands. A command is a subclass of `Command` (in `command.py`) that
`registry.py` lists. docs/extending.md has the steps for adding a command.
"""
