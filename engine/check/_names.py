"""Names nodes in the checker's sentences. An exercise's own network may have numbers as ids."""

from engine.run.why.node_names import in_sentences


def called(name: str) -> str:
    """Return the name of a node, with "node" before it if it could be read as a number."""
    return in_sentences([name])[0]
