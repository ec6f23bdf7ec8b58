"""Implements the Python API: converts Python objects to scenario and sweep documents, and runs back to Python objects."""
