"""This package builds the warnings about a run's links and radio. `RunState.warnings` collects them."""
