"""Prints the server's answers to uploads for the web UI's tests. Standard input has the files' texts by name, as JSON."""

import json
import sys

from backend.catalogue import networks


def uploaded(text, name="nodes.csv", **choices):
    """Return the body of the answer to `POST /api/networks`."""
    return networks.read(text.encode(), name, 1_000, 1_000_000, **choices).model_dump(mode="json")


if __name__ == "__main__":
    json.dump({name: uploaded(text, name) for name, text in json.load(sys.stdin).items()}, sys.stdout)
