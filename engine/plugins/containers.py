"""Suggests what to declare instead of a set, a dictionary or a list, which a declared protocol cannot have as state."""

import re

EXAMPLES = {
    "set": (
        '{name}: Annotated[Table[int], "256"]',
        "Add a number x above 0 with `{row}[x % 256] = x`, and test for it with `{row}[x % 256] == x`",
    ),
    "dict": (
        '{name}: Annotated[Table[int], "node"]',
        "With a node w as the key, write `{row}[w] = x`, and read `{row}[w]`. For other keys, replace "
        '"node" with "slot", "channel" or a size such as "256"',
    ),
    "list": (
        '{name}: Annotated[Table[int], "256"]; {name}_count: Column[int]',
        "Append x with `{row}[{count} % 256] = x; {count} += 1`, and test for it with `x in {row}`",
    ),
}
"""For each container: the declaration that replaces it, and how to use that."""
_METHODS = {
    "set": ("add", "discard"),
    "dict": ("get", "items", "keys", "values", "setdefault", "update"),
    "list": ("append", "extend", "insert"),
}


def container_named(text: str) -> str:
    """The key of `EXAMPLES` for the name of a type, such as `Column[set[int]]` or `deque`; empty if there is none."""
    patterns = {"dict": r"dict|counter|mapping", "set": r"set", "list": r"\b(list|deque|tuple)\b"}
    return next((kind for kind, pattern in patterns.items() if re.search(pattern, text.lower())), "")


def container_with(method: str) -> str:
    """The key of `EXAMPLES` for the container that has this method; empty if there is none."""
    return next((kind for kind, methods in _METHODS.items() if method in methods), "")


def instead_of(container: str, key: str, name: str, *, has_state: bool) -> str:
    """Return a remedy that shows how to replace a container by a table `name` in the layer with this key."""
    name = name.lower().strip("_")
    name = name if name.isidentifier() and name not in ("count", "index") else "seen"
    declaration, use = EXAMPLES[container]
    declaration = declaration.format(name=name)
    imports = "Annotated, Column and Table" if "Column" in declaration else "Annotated and Table"
    where = (
        f"`{declaration}` in the layer's state class"
        if has_state
        else f"`class Memory(NamedTuple): {declaration}`, and give the Layer `state=Memory`"
    )
    return (
        f"In place of a {container}, give each node a row of numbers in the layer's state: import {imports} from "
        f"ringcast.declare, and declare {where}. "
        + use.format(row=f"st.{key}.{name}[v]", count=f"st.{key}.{name}_count[v]")
    )
