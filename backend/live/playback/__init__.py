"""Decides whether, how fast and how far virtual time passes."""
