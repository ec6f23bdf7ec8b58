"""Simulates one run of a scenario on either engine, applies its commands, measures it, and reports the results.

Start with `run`. Each private package has one job. docs/architecture.md lists them, and pyproject.toml fixes their order.
"""
