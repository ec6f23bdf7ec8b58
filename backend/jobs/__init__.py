"""Runs the server's sweeps: queues them as jobs, hands them to a batch process, and reads their results."""
