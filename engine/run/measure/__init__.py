"""This package computes a run's results from its records: the delivery accounting, the metrics and the outlook."""
