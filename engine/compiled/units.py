"""Compiles each of a plug-in's own rules and judges separately, so that an edit compiles only what it has changed.

Theory of operation. The event loop contains Ringcast's layers and judges. Where it would call a function of a plug-in, it
calls a *unit* instead: a small generated function around that one statement, with its own folder in the cache. The loop
finds the unit's address in `net.addresses`, so the loop's key depends on the plug-in's declarations, but not on its rules.
A unit's key consists of the loop's key, the classes of the messages, and all that the statement reaches.

Every rule that sends would contain much of the kernel. So the kernel's large functions form one more unit, which all rules
of a plug-in call by address too. Built-in protocols have no units, because inlined calls are faster.
"""

import textwrap
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from numba.core import cgutils, types
from numba.extending import intrinsic

from engine.compiled import cache
from engine.compiled.memory import Reference
from engine.compiled.snapshot import Snapshot, is_foreign

_SERVICE_PARAMETERS = ("a", "b", "c", "d", "e")


@dataclass
class Unit:
    """A generated function. `scope` has its globals, and each parameter but `st`, `net` and `truth` is an integer."""

    parameters: tuple[str, ...]
    body: str
    scope: dict[str, Any]
    place: Path = field(init=False)  # its folder in the cache
    _function: Any = field(init=False, repr=False)

    def load(self, scope: dict[str, Any], snapshot: Snapshot, context: object) -> None:
        """Define the function with the snapshot's copy of its scope. `context` is all else that its code depends on."""
        source = f"def run_unit({', '.join(self.parameters)}):\n"
        source += textwrap.indent(f"{self.body}\nreturn 0", "    ")
        self.place = cache.folder(source, scope, context, suffix=cache.UNIT)
        self._function = cache.compiled(
            cache.load("unit", source, self.place, scope).run_unit,
            self.place,
            checked=True,
            vectorise=False,
            snapshot=snapshot,
            _nrt=False,
            no_cpython_wrapper=True,
        )

    def address(self, references: dict[str, Any]) -> int:
        """Load or compile the machine code for these numba types of `st`, `net` and `truth`, and return its address."""
        signature = tuple(references.get(name, types.int64) for name in self.parameters)
        self._function.compile(signature)
        result = self._function.overloads[signature]
        assert types.unliteral(result.signature.return_type) == types.int64  # as `call_unit` expects
        return int(result.library.get_pointer_to_function(result.fndesc.llvm_func_name))


class Units(list[Unit]):
    """The units of a protocol, in the order of `net.addresses`. Its methods generate the calls of these units."""

    def __init__(self, *, is_plugin: bool) -> None:
        super().__init__()
        self._is_plugin, self._services = is_plugin, list[str]()

    def is_own(self, function: Callable[..., Any]) -> bool:
        """Return whether this rule or judge gets a unit, because a plug-in defines it."""
        return self._is_plugin and is_foreign(function)

    def provide(self, names: Iterable[str], scope: dict[str, Any]) -> None:
        """Make the first unit from these functions of `scope`, which take `net` and integers. See `service`."""
        if not self._is_plugin:
            return
        self._services, lines = list(names), []
        for k, name in enumerate(self._services):
            function = scope[name]
            call = f"{name}({', '.join(('net', *_SERVICE_PARAMETERS)[: function.__code__.co_argcount])})"
            has_result = function.__annotations__["return"] is not None
            lines.append(f"if which == {k}:\n    {'return ' * has_result}{call}")
        functions = {name: scope[name] for name in self._services}
        self.insert(0, Unit(("net", "which", *_SERVICE_PARAMETERS), "\n".join(lines), functions))

    def service(self, name: str, arguments: str) -> str:
        """Generate the expression `name(net, arguments)`, as a call of the first unit if that provides the function."""
        if name not in self._services:
            return f"{name}(net, {arguments})"
        padding = ", 0" * (len(_SERVICE_PARAMETERS) - 1 - arguments.count(","))
        return f"call_unit(net.addresses[0], (net, {self._services.index(name)}, {arguments}{padding}))"

    def add(self, parameters: str, body: str, scope: dict[str, Any]) -> str:
        """Add a unit, and generate its call. The caller must have variables with the names of the parameters."""
        self.append(Unit(tuple(parameters.split(", ")), body, scope))
        return f"call_unit(net.addresses[{len(self) - 1}], ({parameters}))"


@intrinsic
def call_unit(typing: Any, address: Any, arguments: Any) -> Any:
    """Call the unit at this address with a tuple of references and integers. Its exceptions pass to the caller."""
    if not all(isinstance(x, Reference | types.Integer | types.Boolean) for x in arguments):
        return None
    expected = [x if isinstance(x, Reference) else types.int64 for x in arguments]

    def build(context: Any, builder: Any, sig: Any, args: Any) -> Any:
        """Generate the LLVM code of the call, in numba's own calling convention."""
        convention, given = context.call_conv, cgutils.unpack_tuple(builder, args[1])
        values = [context.cast(builder, *x) for x in zip(given, sig.args[1], expected, strict=True)]
        function = builder.inttoptr(args[0], convention.get_function_type(types.int64, expected).as_pointer())
        status, result = convention.call_function(builder, function, types.int64, expected, values)
        with cgutils.if_unlikely(builder, status.is_error):
            convention.return_status_propagate(builder, status)
        return result

    return types.int64(types.int64, arguments), build
