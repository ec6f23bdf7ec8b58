"""Implements the interpreted engine, which runs any protocol in plain Python, and can be traced, stepped and saved."""
