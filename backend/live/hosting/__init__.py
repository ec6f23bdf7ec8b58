"""Creates, restores and evicts a server's sessions, and shares its slots fairly among the visitors."""
