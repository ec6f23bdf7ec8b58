"""Saves a node's object, for snapshots and for the checker. What is saved here never crosses a network.

Pickle stores classes and functions by their names, which fails for a lambda in a timer, and for a class that a notebook has
defined again. So the protocol's own classes, functions, code and markers are stored by their index in a list.
"""

import io
import pickle
from ast import literal_eval
from collections.abc import Sequence
from functools import partial
from itertools import count
from operator import is_not
from types import CellType, CodeType, FunctionType, MethodType
from typing import Any

from engine.core.errors import ProtocolBug
from engine.core.source import nested_codes
from engine.plain.own_code import OwnCode
from engine.plain.protocol import Protocol

_SAVED_SLOTS = (
    "_ringcast_id",
    "_ringcast_known",
    "_ringcast_last_timer",
    "_ringcast_all",
    "_ringcast_node",
    "_ringcast_timers",
)


class Saver:
    """Pickles and restores the nodes of one protocol. `more` lists further classes, such as that of `self.all`."""

    def __init__(self, own: OwnCode, more: Sequence[type]) -> None:
        # A pickle refers to these objects by their index. `_places` has that index by the identity of the object.
        self._things: list[Any] = [*more, *own.classes, *own.functions, *own.markers]
        self._places = {id(x): k for k, x in enumerate(self._things)}
        self._functions, self._first_code = own.functions, len(self._things)
        self._codes: list[list[CodeType]] = []
        self._add_codes()

    def _add_codes(self) -> None:
        """Index the functions' code, with the globals that rebuilding a lambda needs, unless it is indexed already.

        Loading another class may rewrite a function again. Its new code then takes the place of the old code.
        """
        codes = [f.__code__ for f in self._functions]
        if not self._codes or any(map(is_not, codes, self._codes[-1])):
            self._codes.append(codes)  # this keeps the old code alive, so its identity is not reused
            pairs = [(code, f.__globals__) for f in self._functions for code in nested_codes(f.__code__)]
            self._things[self._first_code :] = pairs
            self._places |= {id(code): k for k, (code, _) in enumerate(pairs, self._first_code)}

    def saved(self, node: Protocol) -> str:
        """Serialise a node as text. Raises ProtocolBug, whose second argument names the offending attribute or is ""."""
        self._add_codes()
        try:
            return self._pickled(node)
        except (pickle.PicklingError, TypeError, AttributeError, RecursionError) as error:
            name = next((name for name, value in vars(node).items() if not self._can_save(value, node)), "")
            what = f"self.{name}" if name else "the function or an argument of a timer"
            remedy = "Keep data instead, such as list(…) in place of a generator or a view of a dictionary"
            raise ProtocolBug(
                f"{what} cannot be saved for rewinding and checking: {error}", name, remedy=remedy
            ) from None

    def restored(self, saved: str) -> Protocol:
        """A new object from what `saved` has returned."""
        node: Protocol = _Unpickler(saved.encode("latin-1"), self._things).load()
        return node

    def _pickled(self, value: object, without: object = None) -> str:
        """Pickle a value as text. References to the node `without` are replaced by an empty tuple."""
        data = io.BytesIO()
        _Pickler(data, self._places, without).dump(value)
        return data.getvalue().decode("latin-1")

    def _can_save(self, value: object, node: Protocol) -> bool:
        """Whether this attribute of the node can be pickled, apart from its references to the node itself."""
        try:
            self._pickled(value, without=node)
        except pickle.PicklingError, TypeError, AttributeError, RecursionError:
            return False
        return True


class _Pickler(pickle.Pickler):
    """A pickler that stores the author's code by its index in `places`, and supports closures and lambdas."""

    def __init__(self, file: io.BytesIO, places: dict[int, int], without: object) -> None:
        super().__init__(file, pickle.HIGHEST_PROTOCOL)
        self._places, self._without = places, without

    def reducer_override(self, value: Any) -> Any:
        """Tell pickle how to rebuild the values that it cannot store by name, or return NotImplemented for all others.

        The protocol's own classes and functions are stored by index. Nodes, lambdas, bound methods, `itertools.count`
        and closure cells are rebuilt from their parts.
        """
        # Each result has the format of `__reduce__`: a function that rebuilds the value, its arguments, and optionally the
        # state, two unused items, and a function that sets the state.
        if (place := self._places.get(id(value))) is not None:
            return _own, (place,)
        if isinstance(value, Protocol):
            slots = {name: getattr(value, name) for name in _SAVED_SLOTS}
            return (tuple, ()) if value is self._without else (_new, (type(value),), (vars(value), slots))
        if isinstance(value, FunctionType) and (place := self._places.get(id(value.__code__))) is not None:
            defaults = value.__defaults__, value.__kwdefaults__
            return _function, (_Place(place), value.__closure__), defaults, None, None, _set_defaults
        if isinstance(value, MethodType) and id(value.__func__) in self._places:
            return _method, (
                value.__func__,
                value.__self__,
            )  # its name may lead to another method, or to none
        if type(value) is count:  # Python 3.14 no longer pickles it
            return count, literal_eval(repr(value).removeprefix("count").replace(")", ",)"))
        if isinstance(value, _Place):
            return _own, (int(value),)
        # A filled cell is created empty and filled afterwards, because its contents may refer back to the closure.
        if isinstance(value, CellType) and value != CellType():
            return _cell, (), (value.cell_contents,), None, None, _fill
        return (_cell, ()) if isinstance(value, CellType) else NotImplemented


class _Unpickler(pickle.Unpickler):
    """An unpickler that looks up the author's code by its index in `things`."""

    def __init__(self, data: bytes, things: list[Any]) -> None:
        super().__init__(io.BytesIO(data))
        self._things = things

    def find_class(self, module: str, name: str) -> Any:
        """Look up a global as usual, but give `_own` the list of the protocol's classes and functions to index."""
        if (module, name) == (__name__, _own.__name__):
            return partial(_own, things=self._things)
        return super().find_class(module, name)


class _Place(int):
    """The index that stands for a function's code and globals in a pickle."""


def _own(place: int, things: Sequence[Any]) -> Any:
    """Return the author's class, function, code or marker with this index, while unpickling."""
    return things[place]


def _new(cls: type[Protocol]) -> Protocol:
    """Create a node's object without calling `__init__`, while unpickling."""
    return object.__new__(cls)


def _function(
    code_and_globals: tuple[Any, dict[str, Any]], closure: tuple[CellType, ...] | None
) -> FunctionType:
    """Rebuild a lambda or nested function, while unpickling."""
    return FunctionType(*code_and_globals, closure=closure)


def _method(function: FunctionType, owner: object) -> MethodType:
    """Rebuild a bound method, while unpickling."""
    return MethodType(function, owner)


def _set_defaults(function: FunctionType, defaults: tuple[Any, Any]) -> None:
    function.__defaults__, function.__kwdefaults__ = defaults


def _cell() -> CellType:
    """Create an empty closure cell, while unpickling."""
    return CellType()


def _fill(cell: CellType, contents: tuple[Any]) -> None:
    """Restore the value of a closure cell, while unpickling."""
    (cell.cell_contents,) = contents
