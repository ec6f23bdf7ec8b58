"""Generates the tables of the members of the Python API's result classes, from their docstrings."""

import re
from inspect import getdoc, isfunction

import ringcast
from docs_site.markup import parameters, plain, sentence, table

ATTRIBUTES = re.compile(r"^(\w+(?:, \w+)*): (.+)$", re.MULTILINE)
"""A line of a class's docstring that describes plain attributes."""


def members(name: str) -> str:
    """Return a table of the attributes, properties and methods of a class in `ringcast`."""
    cls = getattr(ringcast, name)
    rows = {
        ", ".join(f"`{attribute}`" for attribute in names.split(", ")): sentence(text)
        for names, text in ATTRIBUTES.findall(getdoc(cls) or "")
    }
    for key, member in vars(cls).items():
        if not key.startswith("_") and hasattr(member, "__get__"):
            summary = (getdoc(member) or "").partition("\n\n")[0].partition(" Raises:")[0]
            rows[f"`{key}{parameters(member) if isfunction(member) else ''}`"] = summary
    return table((f"member of `{name}`", "meaning"), ((key, plain(text)) for key, text in rows.items()))
