"""This package traces a protocol's rules line by line, so that the web UI can show their source, values and effects."""
