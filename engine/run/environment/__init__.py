"""This package holds the world around the nodes, which commands change: links, losses, movement and applications."""
