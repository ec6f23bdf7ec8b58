"""Defines the base class of radios with the setting `mac`, which decides what other settings exist and may be."""

import json
from collections.abc import Mapping, Sequence
from types import ModuleType
from typing import Any, ClassVar, NamedTuple, Self

from pydantic import (
    ModelWrapValidatorHandler,
    SerializerFunctionWrapHandler,
    ValidationError,
    model_serializer,
    model_validator,
)
from pydantic_core import InitErrorDetails

from engine.core.medium import ieee802154, low_power_listening
from engine.core.medium import medium as simple_csma
from engine.core.medium.medium import Medium, Physical
from engine.documents.field_types import WholeNumber, invalid
from engine.documents.variant import Preset
from engine.radios.facts import RadioFacts
from engine.radios.radio import ProtocolHints
from engine.radios.shared_medium import SharedMedium

SIMPLE = "simple"


class MacSettings(NamedTuple):
    """The declaration of a MAC: its names, its rules, and the changes that it makes to the settings of its radio.

    The module `rules` has four functions, and may take those that it does not change from `engine.core.medium.medium`:

    - `enqueue`: a node wants to send a frame.
    - `continue_frame`: the time has come that the rules gave to `net.call_at`.
    - `frame_loss`: a frame has ended. It returns why a receiver misses the frame, or NONE.
    - `finish_transmission`: all receivers of the frame are known.

    numba compiles them, so they use only numbers, loops and the tables of `net`, and draw from `net.chance(node)`.
    Tables of their own need both engines to create, save and reset them; `git grep low_power_listening` shows where.
    Rules that wait much longer than the backoffs need a `hop_scale`, and their own `slow_hop_s` in `MacChoice`.

    A new setting needs its name in `own`, a field in `MacChoice`, and a field with a column constant at the end of
    `Physical` (a real number) or `Mac` (a whole number). The form takes its label and unit from the name.
    """

    name: str
    """The value of `mac` in documents."""
    title: str
    """Names the MAC in messages, as in "fixed by IEEE 802.15.4"."""
    presets: Mapping[str, Sequence[Preset]]
    """What the web UI offers, by the `kind` of each radio model that has this MAC. The setting `mac` is added.

    Titles are unique. A summary on `log-distance` states the radio's `range_m()` in whole metres.
    """
    label: str = ""
    """Names the MAC in the title of a compared run. The default is `title`."""
    family: str = ""
    """The heading of the presets in the set-up panel. The default is the radio's family."""
    phrase: str = ""
    """Ends the sentence "PSVR on a grid with …". The default is the label; the default MAC has the radio's phrase."""
    effect: str = ""
    """A clause for the description of the setting `mac`."""
    rules: ModuleType = simple_csma
    """The module in `engine.core.medium` that decides when a node sends."""
    own: tuple[str, ...] = ()
    """The settings that all other MACs refuse. Each needs a field of the same name in `Physical` or `Mac`."""
    refused: tuple[str, ...] = ()
    """The settings of the radio that mean nothing to this MAC. Their defaults still apply, unless they are `fixed`."""
    fixed: Mapping[str, Any] = {}
    defaults: Mapping[str, Any] = {}
    ranges: Mapping[str, WholeNumber] = {}
    protocol_hints: Mapping[str, Any] = {}
    """The fields of `ProtocolHints` that differ from the radio's."""
    hop_scale: int = 1
    period_scale: int = 1
    """`Radio` explains the two scales."""

    @property
    def sleeps(self) -> bool:
        """Whether the radio is off between short wake-ups."""
        return self.rules is low_power_listening

    def hints_on(self, radio: ProtocolHints) -> ProtocolHints:
        """Return the hints of a radio with this MAC's changes."""
        return ProtocolHints(*radio)._replace(**self.protocol_hints)

    def schemas(self) -> dict[str, Any]:
        """Return the JSON Schema of each setting that changes. The schema `false` allows no value."""
        schemas = {name: {"const": value, "default": value} for name, value in self.fixed.items()}
        schemas |= {name: allowed.limits() for name, allowed in self.ranges.items()}
        for name, value in self.defaults.items():
            schemas.setdefault(name, {})["default"] = value
        return schemas | dict.fromkeys(self.refused, False)


class HintsByMac(ProtocolHints):
    """The `protocol_hints` of a class, which each of its radios sees with the changes of its own MAC."""

    def __get__(self, radio: MacChoice | None, owner: type) -> ProtocolHints:
        return radio.mac_settings.hints_on(self) if radio else ProtocolHints(*self)


class MacChoice(SharedMedium):
    """A radio with several MACs. A subclass takes `macs`, its presets and the field `mac` from `macs.py`."""

    macs: ClassVar[Mapping[str, MacSettings]]

    mac: str = SIMPLE

    @property
    def mac_settings(self) -> MacSettings:
        return self.macs[self.mac]

    @property
    def sleeps(self) -> bool:
        """Whether the radio is off between short wake-ups."""
        return self.mac_settings.sleeps

    @property
    def hop_scale(self) -> int:
        """The factor by which the MAC slows a publication down."""
        return self.mac_settings.hop_scale

    @property
    def period_scale(self) -> int:
        """The factor by which a protocol's periods must be longer with this MAC."""
        return self.mac_settings.period_scale

    def fixed_by(self, setting: str) -> str:
        return (
            self.mac_settings.title
            if setting in (*self.mac_settings.fixed, *self.mac_settings.refused)
            else ""
        )

    def with_mac(self, medium: Medium, seed: int) -> Medium:
        """Return the medium with the rules and the own settings of the MAC."""
        mac, own = self.mac_settings, {name: getattr(self, name) for name in self.mac_settings.own}
        physical = {name: value for name, value in own.items() if name in Physical._fields}
        counts = {name: int(value) for name, value in own.items() if name not in physical}
        counts |= {"standard": int(mac.rules is ieee802154), "sleeps": int(mac.sleeps)}
        return medium._replace(
            radio=medium.radio._replace(**physical),
            mac=medium.mac._replace(**counts),
            phase_seed=seed if mac.sleeps else medium.phase_seed,
            mac_rules="" if mac.rules in (simple_csma, ieee802154) else mac.rules.__name__,
        )

    @classmethod
    def default_mac(cls) -> str:
        return next(iter(cls.macs))

    @model_validator(mode="wrap")
    @classmethod
    def _with_defaults_of_mac(cls, data: Any, validate: ModelWrapValidatorHandler[Self]) -> Self:
        """Fill in the MAC's fixed values and defaults for missing settings, which do not count as written."""
        name = data.get("mac", cls.default_mac()) if isinstance(data, dict) else None
        if not isinstance(name, str) or name not in cls.macs:
            return validate(data)
        radio = validate({**cls.macs[name].fixed, **cls.macs[name].defaults, **data})
        radio.model_fields_set.intersection_update(data)
        return radio

    @model_validator(mode="after")
    def _check_mac(self) -> Self:
        """Check that the MAC has the given settings, and allows their values."""
        mac = self.mac_settings
        for name in mac.refused:
            if name in self.model_fields_set:
                others = [key for key, x in self.macs.items() if name not in (*x.refused, *x.fixed)]
                allowed = f'leave it out, or set mac to "{others[0]}"' if others else "leave it out"
                raise self._refusal(name, f"not a setting of {mac.title}", allowed)
        for name, value in mac.fixed.items():
            if getattr(self, name) != value:
                allowed = f'{json.dumps(value).removesuffix(".0")}: leave it out, or set mac to "{SIMPLE}"'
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
    def _written(self, write: SerializerFunctionWrapHandler) -> Any:
        """Serialise the radio without the omitted settings that its MAC fixes or refuses."""
        written, mac = write(self), self.mac_settings
        for name in (*mac.fixed, *mac.refused):
            if name not in self.model_fields_set:
                written.pop(name, None)
        return written

    @classmethod
    def hints(cls) -> dict[str, Any]:
        """Extend the JSON schema with a chain of `if`, `then` and `else` that describes what each MAC changes."""
        default, *others = cls.macs.values()
        chain: dict[str, Any] = {"properties": default.schemas()}
        for mac in reversed(others):
            chain = {
                "if": {"properties": {"mac": {"const": mac.name}}, "required": ["mac"]},
                "then": {"properties": mac.schemas()},
                "else": chain,
            }
        return super().hints() | chain

    @classmethod
    def facts(cls) -> list[RadioFacts]:
        (radio,) = super().facts()
        return [
            radio._replace(
                mac=name,
                is_default_mac=name == cls.default_mac(),
                family=mac.family or radio.family,
                mac_label=mac.label or mac.title,
                phrase=radio.phrase if name == cls.default_mac() else mac.phrase or mac.label or mac.title,
                carrier_sense={**mac.defaults, **mac.fixed}.get("carrier_sense", radio.carrier_sense),
                sleeps=mac.sleeps,
                has_long_periods=mac.period_scale > 1,
            )
            for name, mac in cls.macs.items()
        ]
