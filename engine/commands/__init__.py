"""This package declares the commands that a scenario can schedule, such as `fail-node` and `publish`.

Each file declares one command, or a command and its inverse. A new command is a subclass of `Command` (in `command.py`)
in a file of its own, and a line in `registry.py`.
"""
