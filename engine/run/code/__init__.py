"""The source of a protocol, and what its rules do line by line."""
