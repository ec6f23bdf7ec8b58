"""This package deals with the operating system: processes, memory, files, the terminal and installed extras."""
