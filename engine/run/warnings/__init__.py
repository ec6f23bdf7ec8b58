"""This package builds the warnings about a run's links and radio. `RunState._warnings` collects them."""
