"""Shares a presenter's pointer and view with the audience, and runs polls."""
