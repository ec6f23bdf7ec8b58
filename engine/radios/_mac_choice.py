"""Defines the base class of radios with the setting `mac`, which decides what other settings exist and may be."""

import json
from collections.abc import Mapping
from typing import Any, ClassVar, NamedTuple, Self

from pydantic import (
    SerializationInfo,
    SerializerFunctionWrapHandler,
    ValidationError,
    model_serializer,
    model_validator,
)
from pydantic_core import InitErrorDetails

from engine.documents.field_types import WholeNumber, invalid
from engine.radios.radio import ProtocolHints
from engine.radios.shared_medium import SharedMedium

SIMPLE = "simple"


class MacSettings(NamedTuple):
    """The changes that a MAC makes to the settings of its radio."""

    title: str
    refused: tuple[str, ...] = ()
    """The settings that only other MACs have."""
    fixed: Mapping[str, Any] = {}
    defaults: Mapping[str, Any] = {}
    ranges: Mapping[str, WholeNumber] = {}
    protocol_hints: Mapping[str, Any] = {}
    """The fields of `ProtocolHints` that differ from the radio's."""

    def schemas(self) -> dict[str, Any]:
        """Return the JSON Schema of each setting that changes. The schema `false` allows no value."""
        schemas = {name: {"const": value, "default": value} for name, value in self.fixed.items()}
        schemas |= {name: allowed.limits() for name, allowed in self.ranges.items()}
        for name, value in self.defaults.items():
            schemas.setdefault(name, {})["default"] = value
        return schemas | dict.fromkeys(self.refused, False)


class HintsByMac(ProtocolHints):
    """The `protocol_hints` of a class, which each of its radios sees with the changes of its own MAC."""

    def __get__(self, radio: "MacChoice | None", owner: type) -> ProtocolHints:
        return ProtocolHints(*self)._replace(**radio.macs[radio.mac].protocol_hints if radio else {})


class MacChoice(SharedMedium):
    """A radio with several MACs. A subclass lists them in `macs`, and narrows the field `mac` to their names."""

    macs: ClassVar[Mapping[str, MacSettings]]

    mac: str = SIMPLE

    @model_validator(mode="before")
    @classmethod
    def _with_defaults_of_mac(cls, data: Any) -> Any:
        """Fill in the MAC's fixed values and defaults for missing settings."""
        if isinstance(data, dict) and isinstance(name := data.get("mac"), str) and name in cls.macs:
            return {**cls.macs[name].fixed, **cls.macs[name].defaults, **data}
        return data

    @model_validator(mode="after")
    def _check_mac(self) -> Self:
        """Check that the MAC has the given settings, and allows their values."""
        mac = self.macs[self.mac]
        for name in mac.refused:
            if name in self.model_fields_set:
                other = next(key for key, x in self.macs.items() if name not in (*x.refused, *x.fixed))
                raise self._refusal(
                    name, f"not a setting of {mac.title}", f'leave it out, or set mac to "{other}"'
                )
        for name, value in mac.fixed.items():
            if getattr(self, name) != value:
                allowed = f"{json.dumps(value).removesuffix('.0')}: leave it out, or leave out mac"
                raise self._refusal(name, f"fixed by {mac.title}", allowed)
        for name, allowed_range in mac.ranges.items():
            if not allowed_range.low <= getattr(self, name) <= allowed_range.high:
                raise self._refusal(name, f"out of range for {mac.title}", allowed_range.allowed())
        return self

    def _refusal(self, name: str, problem: str, allowed: str) -> ValidationError:
        """Return a validation error for the setting `name`."""
        details = InitErrorDetails(type=invalid(problem, allowed), loc=(name,), input=getattr(self, name))
        return ValidationError.from_exception_data(self.title, [details])

    @model_serializer(mode="wrap")
    def _written(self, write: SerializerFunctionWrapHandler, info: SerializationInfo) -> Any:
        """Serialise the radio without the settings that its MAC fixes or refuses."""
        written, mac = write(self), self.macs[self.mac]
        for name in (*mac.fixed, *mac.refused):
            written.pop(name, None)
        # Pydantic omits values that equal the class's defaults, but the MAC has other defaults for these settings.
        for name, default in mac.defaults.items() if info.exclude_defaults else ():
            written[name] = getattr(self, name)
            if written[name] == default:
                del written[name]
        return written

    @classmethod
    def hints(cls) -> dict[str, Any]:
        """Extend the JSON schema with a chain of `if`, `then` and `else` that describes what each MAC changes."""
        chain: dict[str, Any] = {"properties": cls.macs[SIMPLE].schemas()}
        for name, mac in reversed([item for item in cls.macs.items() if item[0] != SIMPLE]):
            hints = cls.protocol_hints._replace(**mac.protocol_hints)._asdict()
            chain = {
                "if": {"properties": {"mac": {"const": name}}, "required": ["mac"]},
                "then": {"properties": mac.schemas(), "protocol_hints": hints},
                "else": chain,
            }
        return super().hints() | chain
