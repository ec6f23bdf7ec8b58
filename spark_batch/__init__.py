"""Runs sweeps on Spark, locally or on a cluster, and writes a row for each run and statistics for each point."""
