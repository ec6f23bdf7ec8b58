"""Protocols from outside the package."""
