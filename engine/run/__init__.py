"""Simulates one run of a scenario on either engine, applies its commands, measures it, and reports the results.

Start with `run`. Each package has one job, and importlinter.toml fixes their order.
"""
