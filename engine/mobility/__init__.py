"""Defines the mobility models, which say where each mobile node is at any time."""
