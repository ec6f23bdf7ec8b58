"""Implements the commands of `python -m spark_batch`, and the benchmarks that need Spark."""
