"""This package reads and validates JSON documents: field types, size limits, and errors that say what is allowed."""
