"""Generates the loops that encode the parts of a record, a collection or a dictionary (see `engine.plain.encoding`).

Most parts are small numbers, nodes and floats, for which calling an encoder costs more than encoding. So the generated
code writes such values itself, and calls an encoder only for other values. For an `x` annotated as `int`, it is:

    if type(x) is int and 0 <= x < 65536:
        words.append(0); words.append(x); fields += 1
    elif …
    else:
        tag, write = writers_x[type(x)]
        words.append(tag); x = write(x, out)

Each generated function takes the values and a `Writer`, and returns the values as they arrive.
"""

import struct
from collections.abc import Callable, Mapping, Sequence
from functools import lru_cache
from textwrap import indent
from types import CodeType, NoneType
from typing import Any

from engine.plain.values import NodeId

FIELD_BITS = 16
SMALL = 1 << FIELD_BITS
DOUBLE, HALVES = struct.Struct("<d"), struct.Struct("<II")
IN_LINE: dict[type, tuple[str, tuple[str, ...], int]] = {
    float: ("{x} == {x}", ("(both := halves(double({x})))[0]", "both[1]"), 64 // FIELD_BITS),
    int: (f"0 <= {{x}} < {SMALL}", ("{x}",), 1),
    NodeId: ("{x}._is_named", ("+{x}",), 1),
    bool: ("True", ("+{x}",), 1),
    NoneType: ("True", ("0",), 1),
}
"""By type: the condition under which a value arrives as it is, its words, and its size in fields."""
_NAMES = {"double": DOUBLE.pack, "halves": HALVES.unpack, **{kind.__name__: kind for kind in IN_LINE}}
_FUNCTION = """def write_parts(values, out):
    words, fields = out.words, 0
{body}
    out.fields += fields
    return arriving
"""


def fields_writer(codecs: Sequence[Any]) -> Callable[[Any, Any], list[Any]]:
    """Return the encoder for a fixed number of values, each of which has its own codec."""
    by_name = {f"x{k}": codec for k, codec in enumerate(codecs)}
    names = ", ".join(by_name)
    return _generated(f"[{names}] = values\n{_steps(by_name)}arriving = [{names}]", by_name)


def items_writer(item: Any) -> Callable[[Any, Any], list[Any]]:
    """Return the encoder for any number of values with the codec `item`."""
    codecs = {"x": item}
    body = indent(f"{_steps(codecs)}arriving.append(x)", "    ")
    return _generated(f"arriving = []\nfor x in values:\n{body}", codecs)


def entries_writer(keys: Any, values: Any) -> Callable[[Any, Any], dict[Any, Any]]:
    """Return the encoder for the keys and values of a dictionary."""
    codecs = {"key": keys, "x": values}
    body = indent(f"{_steps(codecs)}arriving[key] = x", "    ")
    return _generated(f"arriving = {{}}\nfor key, x in values.items():\n{body}", codecs)


def _steps(codecs: Mapping[str, Any]) -> str:
    """Return the statements that encode each variable with its codec, and replace it by the value that arrives."""
    source = ""
    for x, codec in codecs.items():
        source += "if False:\n    pass\n"  # so that every case can begin with `elif`
        for kind, tag in codec.small_tags().items():
            condition, words, fields = IN_LINE[kind]
            source += f"elif type({x}) is {kind.__name__} and {condition.format(x=x)}:\n"
            source += "".join(f"    words.append({word.format(x=x)})\n" for word in (str(tag), *words))
            source += f"    fields += {fields}\n"
        source += f"else:\n    tag, write = writers_{x}[type({x})]\n"
        source += f"    words.append(tag); {x} = write({x}, out)\n"
    return source


def _generated(body: str, codecs: Mapping[str, Any]) -> Callable[[Any, Any], Any]:
    """Return the function with this body, whose variables have these codecs."""
    scope: dict[str, Any] = _NAMES | {f"writers_{x}": codec.writers for x, codec in codecs.items()}
    exec(_compiled(body), scope)
    function: Callable[[Any, Any], Any] = scope["write_parts"]
    return function


@lru_cache(maxsize=256)
def _compiled(body: str) -> CodeType:
    """Compile a function. Its file name is in Ringcast's folder, so that no error is blamed on it as an author's line."""
    return compile(_FUNCTION.format(body=indent(body, "    ")), f"{__file__} (generated)", "exec")
