"""Lists the public Python names of a release with their arguments, and compares such a listing with the current code.

`python -m tests.released.interface CHECKOUT` writes `VERSION/interface.txt` for the release in that folder.
A listing leaves out the lines that another listing has. Each module's name is followed by its indented entries:

    engine.run.run
     LIMIT
     Run(scenario, *, engine=)
     Run.advance(self, until)
     Run.scenario =

A name is public if neither it nor its module's path has a part that begins with an underscore. A module offers the names
that it defines or explicitly exports. A class offers its methods, properties, fields and constants, and the attributes that
its methods assign to `self`. An entry ends in ` =` if a program can assign to that attribute of an instance.
This module imports no code of Ringcast at its top, so that the command can import the code of another checkout.
"""

import ast
import inspect
import sys
from enum import Enum
from functools import cache
from importlib import import_module
from inspect import Parameter
from pathlib import Path

from msgspec import Struct
from pydantic import BaseModel
from typing_extensions import is_protocol, is_typeddict

HERE = Path(__file__).parent
PACKAGES = ("ringcast", "engine", "backend", "spark_batch")
_DERIVE_CONSTRUCTORS = ("pydantic", "pydantic_settings", "msgspec")
_STARS = {Parameter.VAR_POSITIONAL: "*", Parameter.VAR_KEYWORD: "**"}
_ASSIGNABLE = " ="
_POSITIONAL = (Parameter.POSITIONAL_ONLY, Parameter.POSITIONAL_OR_KEYWORD)


def parameters_of(thing):
    """Return the name and the kind of each parameter, and whether it is required."""
    if inspect.isclass(thing) and issubclass(thing, BaseModel):
        thing.model_rebuild()  # a model with forward references has an incomplete signature until its first use
    parameters = inspect.signature(thing).parameters.values()
    return [(p.name, p.kind, p.default is p.empty and p.kind not in _STARS) for p in parameters]


def written(parameters):
    """Return parameters as in a `def` statement, without annotations and without the values of defaults."""
    words = [
        _STARS.get(kind, "") + name + ("" if is_required or kind in _STARS else "=")
        for name, kind, is_required in parameters
    ]
    kinds = [kind for _, kind, _ in parameters]
    if Parameter.KEYWORD_ONLY in kinds and Parameter.VAR_POSITIONAL not in kinds:
        words.insert(kinds.index(Parameter.KEYWORD_ONLY), "*")
    if Parameter.POSITIONAL_ONLY in kinds:
        words.insert(kinds.count(Parameter.POSITIONAL_ONLY), "/")
    return f"({', '.join(words)})"


def _parsed(text):
    """Return the parameters that `written` has turned into this text, without its parentheses."""
    words, found = text.split(", ") if text else [], []
    kind = Parameter.POSITIONAL_ONLY if "/" in words else Parameter.POSITIONAL_OR_KEYWORD
    for word in words:
        if word == "/":
            kind = Parameter.POSITIONAL_OR_KEYWORD
        elif word.startswith("**"):
            found.append((word[2:], Parameter.VAR_KEYWORD, False))
        elif word.startswith("*"):
            found += [(word[1:], Parameter.VAR_POSITIONAL, False)] * (word != "*")
            kind = Parameter.KEYWORD_ONLY
        else:
            found.append((word.removesuffix("="), kind, not word.endswith("=")))
    return found


# --- listing a release


def _package_of(thing):
    return (getattr(thing, "__module__", None) or "").partition(".")[0]


def declared(statements):
    """Yield the names that these statements of a module define or explicitly export."""
    for node in statements:
        match node:
            case ast.FunctionDef() | ast.AsyncFunctionDef() | ast.ClassDef():
                yield node.name
            case ast.Assign([ast.Name("__all__")]) | ast.AugAssign(ast.Name("__all__")):
                yield from (x.value for x in ast.walk(node.value) if isinstance(x, ast.Constant))
            case ast.Assign() | ast.AnnAssign():
                names = (
                    x for target in getattr(node, "targets", None) or [node.target] for x in ast.walk(target)
                )
                yield from (x.id for x in names if isinstance(x, ast.Name) and isinstance(x.ctx, ast.Store))
            case ast.ImportFrom():
                yield from (x.name for x in node.names if x.asname == x.name)
            case ast.If() | ast.Try():
                yield from declared([*node.body, *node.orelse])


def _members(cls, packages):
    """Return the names that a class or its base classes in these packages define or annotate."""
    bases = [base for base in cls.__mro__ if _package_of(base) in packages]
    names = {name for base in bases for name in (*vars(base), *inspect.get_annotations(base))}
    return names | set(getattr(cls, "__members__", ()))


@cache
def _assignments(source):
    """Return the class, the method and the attribute of each assignment to an attribute of `self` in a module."""
    return [
        (cls.name, method.name, x.attr)
        for cls in ast.walk(ast.parse(source))
        if isinstance(cls, ast.ClassDef)
        for method in cls.body
        if isinstance(method, ast.FunctionDef | ast.AsyncFunctionDef)
        for x in ast.walk(method)
        if isinstance(x, ast.Attribute) and isinstance(x.ctx, ast.Store) and ast.unparse(x.value) == "self"
    ]


def _attributes(cls, packages, method=None):
    """Return the attributes that a class or its base classes in these packages assign in any method, or in this method."""
    return {
        name
        for base in cls.__mro__
        if _package_of(base) in packages
        for owner, where, name in _assignments(Path(inspect.getfile(base)).read_text("utf-8"))
        if owner == base.__name__ and method in (None, where)
    }


def _can_assign(cls, name):
    """Return whether the instances of a class accept an assignment to this attribute."""
    found = next((vars(base)[name] for base in cls.__mro__ if name in vars(base)), None)
    if (
        issubclass(cls, Enum)
        or is_typeddict(cls)
        or (inspect.isroutine(found) and callable(getattr(cls, name, None)))
    ):
        return False
    # A frozen dataclass has its own `__setattr__`. Any other `__setattr__` may refuse the name too.
    if inspect.isfunction(cls.__setattr__) and cls.__setattr__ is not BaseModel.__setattr__:
        return False
    if (issubclass(cls, Struct) and cls.__struct_config__.frozen) or (
        issubclass(cls, tuple) and name in getattr(cls, "_fields", ())
    ):
        return False
    if isinstance(found, property):
        return found.fset is not None
    if issubclass(cls, BaseModel):
        field = cls.model_fields.get(name)
        return field is not None and not (field.frozen or cls.model_config.get("frozen"))
    return (
        hasattr(found, "__set__") or cls.__dictoffset__ != 0
    )  # with `__slots__`, an instance has no dictionary


def _has_own_signature(thing, packages):
    """Return whether Ringcast defines the arguments. Those of a library's function change with that library."""
    if not inspect.isclass(thing):
        return inspect.isroutine(inspect.unwrap(thing)) and callable(thing) and _package_of(thing) in packages
    if (
        _package_of(thing) not in packages
        or issubclass(thing, Enum)
        or is_typeddict(thing)
        or is_protocol(thing)
    ):
        return False
    maker = next(base for base in thing.__mro__ if {"__init__", "__new__"} & vars(base).keys())
    return maker is object or _package_of(maker) in (*packages, *_DERIVE_CONSTRUCTORS)


def entries_of(module, packages=PACKAGES):
    """Return the lines of a module's listing."""

    def entry(name, thing):
        return name + (written(parameters_of(thing)) if _has_own_signature(thing, packages) else "")

    tree = ast.parse(Path(module.__file__).read_text("utf-8"))
    names = set(declared(tree.body)) & vars(module).keys()
    entries = []
    for name in sorted(x for x in names.union(getattr(module, "__all__", ())) if not x.startswith("_")):
        entries.append(entry(name, thing := getattr(module, name)))
        if inspect.isclass(thing):
            members = _members(thing, packages) | _attributes(thing, packages)
            for x in sorted(x for x in members if not x.startswith("_") and x != "model_config"):
                line = entry(f"{name}.{x}", getattr(thing, x, None))
                entries.append(line + _ASSIGNABLE * ("(" not in line and _can_assign(thing, x)))
    return entries


def module_name(path):
    """Return the name of the module in a file, whose path is relative to the checkout."""
    return ".".join(path.with_suffix("").parts).removesuffix(".__init__")


def public_modules(checkout):
    """Yield the names of the modules in this folder whose paths have no part that begins with an underscore."""
    for file in sorted(file for package in PACKAGES for file in (checkout / package).rglob("*.py")):
        if "._" not in (name := module_name(file.relative_to(checkout))):
            yield name


def read(file):
    """Return the entries of a listing, by module."""
    listing = {}
    for line in file.read_text("utf-8").splitlines():
        if not line.startswith(" "):
            entries = listing[line] = []
        else:
            entries.append(line.strip())
    return listing


def write_listing(checkout):
    """Write the listing of the release in this folder, and return the path of the file."""
    if not (checkout / "engine/__init__.py").is_file():
        raise SystemExit(f"{checkout} is not a checkout of Ringcast.")
    sys.path.insert(0, str(checkout))
    version, lines = import_module("engine").ENGINE_VERSION, []
    others = [read(x) for x in HERE.glob("*/interface.txt") if x.parent.name != version]
    for name in public_modules(checkout):
        try:
            entries = entries_of(import_module(name))
        except AssertionError:  # the module asserts another operating system
            sys.stderr.write(f"Left out {name}, which cannot be imported on this system.\n")
            continue
        known = [listing[name] for listing in others if name in listing]
        new = [f" {entry}" for entry in entries if not any(entry in each for each in known)]
        lines += [name, *new] if new or not known else []
    (file := HERE / version / "interface.txt").parent.mkdir(exist_ok=True)
    file.write_text("\n".join([*lines, ""]), "utf-8")
    return file


# --- comparing a listing with the current code


def _argument_problems(then, thing):
    """Yield the reasons why a call with the released parameters `then` could fail."""
    now, renamed = parameters_of(thing), getattr(thing, "renamed_arguments", {})
    kinds = {name: kind for name, kind, _ in now}
    positional, required = [name for name in kinds if kinds[name] in _POSITIONAL], set()
    for position, (old_name, kind, is_required) in enumerate(then):
        name = renamed.get(old_name, old_name)
        if kind == Parameter.POSITIONAL_ONLY and position < len(positional):
            name = positional[position]  # callers cannot use its name
        if kind in _STARS:
            if kind not in kinds.values():
                yield f"{_STARS[kind]}{name} is gone"
            elif kind == Parameter.VAR_POSITIONAL and len(positional) > position:
                yield f"*{name} has moved"
        elif kinds.get(name, Parameter.VAR_KEYWORD) in _STARS:
            yield f"{name} is gone"
        elif kind in _POSITIONAL and positional[position : position + 1] != [name]:
            yield f"{name} has moved"
        elif kind != Parameter.POSITIONAL_ONLY and kinds[name] == Parameter.POSITIONAL_ONLY:
            yield f"{name} is no longer a keyword"
        if is_required:
            required.add(name)
    yield from (f"{name} is now required" for name, _, needs in now if needs and name not in required)


def _is_attribute(cls, name, packages, method):
    """Return whether the instances of a class have this attribute, because it is annotated or assigned to `self`."""
    return name in _members(cls, packages) or name in _attributes(cls, packages, method)


def _problems(module, entry):
    """Yield the reasons why a module no longer offers this entry."""
    is_assigned = entry.endswith(_ASSIGNABLE)
    path, is_called, parameters = entry.removesuffix(_ASSIGNABLE).removesuffix(")").partition("(")
    thing, packages = module, {module.__name__.partition(".")[0], *PACKAGES}
    for name in path.split("."):
        owner, thing = thing, getattr(thing, name, Parameter.empty)
        if thing is Parameter.empty:
            # A property could be read at any time, so only the constructor can assign its replacement.
            method = None if is_assigned else "__init__"
            if is_called or not inspect.isclass(owner) or not _is_attribute(owner, name, packages, method):
                yield f"{name} is gone"
                return
            break
    if is_called and callable(thing):
        yield from _argument_problems(_parsed(parameters), thing)
    elif is_called:
        yield "it can no longer be called"
    elif inspect.isclass(owner) and inspect.isfunction(thing) and _package_of(thing) in packages:
        yield "it has become a method"
    elif is_assigned and not _can_assign(owner, name):
        yield "it can no longer be assigned"


def breaks(listing):
    """Return a line for each way in which the current code breaks a program that uses the entries of a listing."""
    found = []
    for name, entries in listing.items():
        try:
            module = import_module(name)
        except ImportError as error:
            found.append(f"{name}: {error}")
        else:
            found += [f"{name}.{entry}: {text}" for entry in entries for text in _problems(module, entry)]
    return found


if __name__ == "__main__":
    if len(sys.argv) != 2:
        raise SystemExit("usage: python -m tests.released.interface CHECKOUT")
    sys.stdout.write(f"Wrote {write_listing(Path(sys.argv[1]).resolve())}\n")
