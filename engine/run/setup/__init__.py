"""This package decides everything before a run starts: its checks, parameters, table sizes and engine."""
