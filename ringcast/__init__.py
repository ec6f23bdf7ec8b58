"""Ringcast in Python."""
