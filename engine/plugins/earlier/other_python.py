"""Reads the pickles that another version of Python has written, and gives their functions code of this version.

A function for which `bytecode` finds no replacement gets a stub. When a class is complete, its generated methods replace
such stubs. If any other stub remains, the plug-in is refused.
"""

import dataclasses
import inspect
import pickle
import sys
from collections.abc import Callable, Mapping
from types import CodeType, FunctionType
from typing import IO, Any, ClassVar, ForwardRef, cast

from engine.core.errors import ScenarioError
from engine.core.source import nested_codes
from engine.plugins.earlier.bytecode import StoredCode, replacements
from engine.plugins.earlier.generated_methods import generated_methods
from engine.plugins.earlier.pickles import PresentNames
from engine.plugins.loaded_source import source_of
from engine.plugins.rewriting import REWRITTEN

_STUB = "<stub for bytecode of another Python>"
_GENERATORS = ("__create_fn__.", "namedtuple.", "<lambda>")
"""How the qualified names of generated code begin. The lambda is `__new__` of a named tuple."""


class OtherPythonUnpickler(PresentNames, pickle._Unpickler):
    """Unpickles a protocol that the version `python` has stored with these `sources`. Raises ScenarioError.

    Its base is the unpickler that is written in Python, because only that one can intercept the calls in a pickle.
    """

    stack: list[Any]

    def __init__(self, file: IO[bytes], python: str, sources: Mapping[str, str]) -> None:
        super().__init__(file)
        self._python, self._sources = python, sources
        self._compiled: dict[FunctionType, StoredCode] = {}
        self._problems: dict[FunctionType, str] = {}  # for each stub that has not been replaced

    def find_class(self, module: str, name: str) -> Any:
        if (module, name) == ("dataclasses", "_MISSING_TYPE"):  # Python 3.15 has no such class
            return type(name, (), {"__new__": lambda _: dataclasses.MISSING})
        if name == "_unpickle__CustomPickled":  # Numba would unpickle the bytecode itself
            raise self._refusal("a function that Numba compiles is stored only as bytecode")
        try:
            return super().find_class(module, name)
        except AttributeError, ImportError:
            if module.partition(".")[0] in sys.stdlib_module_names:
                raise self._refusal(f"this Python has no {module}.{name}") from None
            raise

    def _reduce(self) -> None:
        """Execute the pickle's instruction to call a function."""
        arguments = self.stack.pop()
        self.stack[-1] = self._call(self.stack[-1], arguments)

    def _build(self) -> None:
        """Execute the pickle's instruction to set the state of an object."""
        if isinstance(reference := self.stack[-2], ForwardRef):  # its slots vary, and one holds bytecode
            _, slots = self.stack.pop()
            text = slots.get("__forward_arg__") or slots["__arg__"]
            ForwardRef.__init__(reference, text, module=slots["__forward_module__"])
        else:
            pickle._Unpickler.dispatch[pickle.BUILD[0]](cast("Any", self))

    dispatch: ClassVar[dict[int, Any]] = pickle._Unpickler.dispatch | {
        pickle.REDUCE[0]: _reduce,
        pickle.BUILD[0]: _build,
    }

    def _call(self, function: Callable[..., Any], arguments: tuple[Any, ...]) -> Any:
        if function is CodeType:
            return StoredCode(*arguments)
        name = getattr(function, "__name__", "")
        if function is FunctionType or name == "_make_function":
            return self._function(function, *arguments)
        result = function(*arguments)
        if name == "_class_setstate":
            self._replace_stubs(result)
        return result

    def _function(self, make: Any, stored: StoredCode, namespace: dict[str, Any], *rest: Any) -> FunctionType:
        """Create a function with the only replacement of its code, or else with a stub."""
        module = str(namespace.get("__name__"))
        # Since Python 3.14, such functions compute annotations. Nothing calls them, because the pickle has their results.
        if stored.co_name == "__annotate__" or (module, stored.co_name) == ("typing", "annotate"):
            return cast("FunctionType", make(_stub(stored), namespace, *rest))
        found = replacements(stored, module, self._sources)
        function: FunctionType = make(found[0] if len(found) == 1 else _stub(stored), namespace, *rest)
        if len(found) != 1:
            cause = "cannot be told from a similar function" if found else "has no matching source"
            self._problems[function] = f"{_place(stored)} {cause}"
        elif stored.co_filename in self._sources:
            self._compiled[function] = stored
        return function

    def _replace_stubs(self, cls: type) -> None:
        """Give a complete class new methods in place of those that the other Python has generated."""
        stubs = {name: member for name, member in vars(cls).items() if is_stub(member)}
        methods = generated_methods(cls) if stubs else {}
        for name, member in stubs.items():
            # The author's own method with such a name must not be replaced.
            code = inspect.unwrap(member).__code__
            if name in methods and code.co_qualname.startswith(_GENERATORS):
                type.__setattr__(cls, name, methods[name])
                while member is not None:
                    self._problems.pop(member, None)
                    member = getattr(member, "__wrapped__", None)

    def check_sources(self) -> None:
        """Check after unpickling that each function has got its code, from the source that the pickle has recorded."""
        for problem in self._problems.values():
            raise self._refusal(problem)
        for function, stored in self._compiled.items():
            if source_of(function).definition.strip() not in self._sources[stored.co_filename]:
                raise self._refusal(f"the stored source of {_place(stored)} has been edited")

    def check_rewriting(self) -> None:
        """Check after loading that each function that had sorted sets has them again."""
        for function, stored in self._compiled.items():
            if REWRITTEN in stored.co_consts and REWRITTEN not in function.__code__.co_consts:
                raise self._refusal(f"{_place(stored)} would iterate over its sets in another order")

    def _refusal(self, cause: str) -> ScenarioError:
        problem = f"the stored plug-in is bytecode of another Python, and cannot be compiled again: {cause}"
        allowed = (
            f"Python {self._python} with the release of Ringcast that ran the sweep; or register the protocol from "
            "its own files, and run the row's scenario"
        )
        return ScenarioError("plugins", f"Python {self._python}", allowed, problem)


def is_stub(member: object) -> bool:
    """Return whether a member of a class is a function with a stub as its code, or wraps such a function."""
    if not isinstance(member, FunctionType | staticmethod | classmethod):
        return False
    function = inspect.unwrap(member)  # type: ignore[arg-type]
    return isinstance(function, FunctionType) and function.__code__.co_filename == _STUB


def _stub(stored: StoredCode) -> CodeType:
    """Return code that fits the stored function's closure, and that raises TypeError if it is called."""
    variables = ", ".join(f"v{k}" for k in range(len(stored.co_freevars)))
    *_, code = nested_codes(compile(f"lambda {variables}: lambda: next([{variables}])", _STUB, "eval"))
    return code.replace(co_qualname=stored.co_qualname)


def _place(stored: StoredCode) -> str:
    return f"{stored.co_qualname} in line {stored.co_firstlineno} of {stored.co_filename}"
