"""In the source, a leading underscore means that only the defining file uses the name."""

import ast
import re
from collections import defaultdict
from pathlib import PurePosixPath

import pytest

from tools.console import ROOT

PACKAGES = ("backend", "docs_site", "engine", "ringcast", "spark_batch", "tools")
HIDDEN_FROM_USERS = {
    "engine/plain/protocol.py:Protocol": "Authors subclass it, so all plain names are theirs.",
    "engine/plain/protocol.py:Timer": "Authors get it from `self.after`.",
    "engine/plain/protocol.py:Recipients": "Authors get it from `self.to`.",
    "engine/plain/values.py:Publication": "Authors get it in their handlers.",
    "engine/interpreted/port.py:Port": "Rules get it as `net`.",
    "backend/real/host.py:Host": "Rules get it as `net` on a real node.",
    "ringcast/_runs.py:Run": "It is public.",
}
"""The classes whose `_members` other files may use, because the underscore hides these members from users."""
OF_LIBRARIES = {
    "typing.NamedTuple": ("_asdict", "_field_defaults", "_fields", "_make", "_replace"),
    "numba": ("_cache", "_engine", "_reduce"),
    "simpy": ("_value",),
}
"""Members of libraries. Only those that a class of Ringcast also defines need to be listed."""


def has_underscore(name):
    return bool(re.match(r"_[A-Za-z]", name))


def is_relevant(node):
    if isinstance(node, ast.Attribute):
        return has_underscore(node.attr)
    return isinstance(node, (ast.ClassDef, ast.Import, ast.ImportFrom))


@pytest.fixture(scope="module")
def sources():
    """The classes, the imports and the `x._name` expressions of each file, by the file's path."""
    files = (file for package in PACKAGES for file in (ROOT / package).rglob("*.py"))
    return {
        x.relative_to(ROOT).as_posix(): list(filter(is_relevant, ast.walk(ast.parse(x.read_bytes()))))
        for x in files
    }


def names_from_other_modules(nodes, modules):
    """Yield as MODULE.NAME what a file imports from `modules`, or reads as an attribute of one of them."""
    imported = {}
    for node in nodes:
        if isinstance(node, ast.ImportFrom) and node.module in modules:
            imported |= {x.asname or x.name: f"{node.module}.{x.name}" for x in node.names}
            yield from (f"{node.module}.{x.name}" for x in node.names)
        elif isinstance(node, ast.Import):
            imported |= {x.asname or x.name: x.name for x in node.names}
    for node in nodes:
        if isinstance(node, ast.Attribute) and (module := imported.get(ast.unparse(node.value))) in modules:
            yield f"{module}.{node.attr}"


def members_of(cls):
    """Yield the names that a class defines in its body or assigns to `self`."""
    for statement in cls.body:
        if hasattr(statement, "name"):
            yield statement.name
        else:
            yield from (
                x.id for x in ast.walk(statement) if isinstance(x, ast.Name) and isinstance(x.ctx, ast.Store)
            )
    for node in ast.walk(cls):
        if (
            isinstance(node, ast.Attribute)
            and isinstance(node.ctx, ast.Store)
            and getattr(node.value, "id", "") == "self"
        ):
            yield node.attr


def test_only_the_public_package_has_modules_with_an_underscore(sources):
    paths = (path for path in map(PurePosixPath, sources) if path.parent != PurePosixPath("ringcast"))
    assert [str(path) for path in paths if any(map(has_underscore, path.parts))] == []


def test_no_module_imports_a_name_with_an_underscore(sources):
    modules = {path.removesuffix(".py").removesuffix("/__init__").replace("/", ".") for path in sources}
    wrong = [
        f"{path}: {name}"
        for path, nodes in sources.items()
        for name in names_from_other_modules(nodes, modules)
        if has_underscore(name.rpartition(".")[2]) and name not in modules
    ]
    assert wrong == []


def test_no_file_uses_a_member_with_an_underscore_that_only_other_files_define(sources):
    owners = defaultdict(set)
    for path, nodes in sources.items():
        for cls in (node for node in nodes if isinstance(node, ast.ClassDef)):
            for name in filter(has_underscore, members_of(cls)):
                owners[name].add(f"{path}:{cls.name}")
    assert HIDDEN_FROM_USERS.keys() <= set().union(*owners.values())
    of_libraries = set().union(*OF_LIBRARIES.values())
    checked = {x for x in owners.keys() - of_libraries if owners[x].isdisjoint(HIDDEN_FROM_USERS)}
    wrong = [
        f"{path}:{node.lineno}: {node.attr}"
        for path, nodes in sources.items()
        for node in nodes
        if isinstance(node, ast.Attribute)
        and node.attr in checked
        and not any(owner.startswith(f"{path}:") for owner in owners[node.attr])
    ]
    assert wrong == []
