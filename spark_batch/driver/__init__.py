"""Runs a sweep from Spark's driver: plans its chunks, submits them, stores their rows and writes the statistics."""
