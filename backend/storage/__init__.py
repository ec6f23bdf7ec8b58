"""This package stores sessions and short links in SQLite, and rescues what it can from a damaged file."""
