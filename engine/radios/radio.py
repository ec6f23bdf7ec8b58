"""Defines `Radio`, the base class of all radio models, with the settings and methods that the engines use.

A model is one file with a class derived from `Radio`, and one line in `engine.radios.registry`. Nothing else knows which
models there are.
"""

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any, ClassVar, NamedTuple, TypeAlias, get_args

from pydantic import Field

from engine.core.medium.medium import Medium
from engine.core.medium.meter import BITRATE_BPS, default_air_time_s
from engine.documents.field_types import Fraction
from engine.documents.variant import Variant
from engine.networks.network import Network, Position
from engine.radios.currents import CC2420, Currents
from engine.radios.facts import Phrase, RadioFacts

if TYPE_CHECKING:
    from engine.core.medium.signals import Signals

LinkQuality: TypeAlias = Callable[[Position, Position], float]
"""A function that gives the delivery ratio between two positions without interference, or 0 if they have no link."""
PERIOD_FACTORS = (2.0, 5.0, 10.0, 20.0, 40.0, 60.0)
"""The round factors for a protocol's periods. With the last factor, most periods reach their upper limit."""


class ProtocolHints(NamedTuple):
    """The changes to a protocol's declared defaults that this radio needs. `engine.scenario.automatic` applies them."""

    period_factor: float = 1.0  # for all periods, so that frames collide less often
    timeout_factor: float = 1.0  # for parameters with the role `timeout`
    values: dict[str, float] = {}  # noqa: RUF012 (by the role of the parameter)
    factors: dict[str, float] = {}  # noqa: RUF012 (by name, for parameters that need another factor)
    is_quiet: bool = False  # whether protocols should repeat unchanged state only at growing intervals


class Radio(Variant):
    """A radio model. The defaults here are those of a radio that uses the links of the network as they are."""

    kind: str
    loss: Fraction = Field(default=0.0, description="the probability that a receiver misses a frame")

    label: ClassVar[str] = ""
    """Names the model in the title of a compared run. The default is its title, followed by "radio"."""
    family: ClassVar[str] = "Without collisions"
    """The heading under which the set-up panel lists the presets. A MAC may have a family of its own."""
    phrase: ClassVar[str] = ""
    """Ends the sentence "PSVR on a grid with …". The default names the `kind`."""
    phrases: ClassVar[Sequence[Phrase]] = ()
    """The first of these phrases that matches the settings replaces `phrase`."""
    shares_medium: ClassVar[bool] = False
    """Whether frames can disturb each other, so that each node has to find out which links are good."""
    needs_metres: ClassVar[bool] = False
    """Whether it makes the links itself, from positions in metres."""
    needs_quality: ClassVar[bool] = False
    """Whether it differs from an ideal radio only where links have transmit qualities."""
    sample_s: ClassVar[float] = 0.1
    """The interval at which the legitimacy of a small network is sampled."""
    protocol_hints: ClassVar[ProtocolHints] = ProtocolHints()
    currents: ClassVar[Currents] = CC2420
    """The currents from which energy and battery life are computed."""
    has_long_range: ClassVar[bool] = False
    """Whether it reaches kilometres, so that its power is a fact of the hardware, which is not fitted to a network."""

    @property
    def spacing_m(self) -> float | None:
        """The length of the links of a regular network, such as a grid; None: this radio needs no positions.

        At the default power, such a link is about 10 dB stronger than it must be, so shadowing rarely breaks it.
        """
        return None

    @property
    def constant_delay_s(self) -> float | None:
        """The delay of every message, or None if `medium` determines the delays."""
        return None

    @property
    def slow_hop_s(self) -> float:
        """The time that a message takes to a neighbour under load. It is used to size the caches of publications."""
        return self.constant_delay_s or 0.1

    def air_time_s(self, frame_bytes: int) -> float:
        """Return the time for which a frame of this size is on the air. A radio without a bit rate has the default rate."""
        return default_air_time_s(frame_bytes, getattr(self, "bitrate_bps", BITRATE_BPS))

    def channel_time_s(self, frame_bytes: int, *, is_broadcast: bool = True) -> float:
        """Return the mean time for which a frame of this size occupies the channel. A sleeping radio repeats its frames."""
        return self.air_time_s(frame_bytes)

    @property
    def sleeps(self) -> bool:
        """Whether the radio is off between short wake-ups."""
        return False

    @property
    def idle_on_share(self) -> float:
        """The share of the time for which the radio of an idle node is on."""
        return 1.0

    @property
    def slot_s(self) -> float:
        """The time in which a node notices that a neighbour has begun to send. It is the unit of a protocol's backoff."""
        return self.slow_hop_s

    @property
    def hop_scale(self) -> int:
        """The factor by which a publication travels more slowly than with hops of milliseconds."""
        return 1

    @property
    def period_scale(self) -> int:
        """The factor by which a protocol's periods must be longer on this radio, however quick its hops are."""
        return 1

    @property
    def time_scale(self) -> int:
        """The factor for fixed times that must allow for both hops and periods, such as deadlines."""
        return self.hop_scale * self.period_scale

    def fixed_by(self, setting: str) -> str:
        """Return the title of the MAC if it fixes or refuses this setting, or "" if the user can change the setting."""
        return ""

    @property
    def reorders(self) -> bool:
        """Whether a message can overtake another on a link. On a shared medium it cannot: a node sends one at a time."""
        return False

    def medium(self, seed: int, peers: Sequence[Sequence[int]], positions: Sequence[Position]) -> Medium:
        """The medium for nodes at these positions; `peers` are the radio neighbours by node.

        Called again whenever nodes join or move.
        """
        raise NotImplementedError

    def check_network(self, network: Network) -> None:
        """Raises ScenarioError for a network on which this radio cannot work."""

    def linked(self, network: Network, seed: int) -> Network:
        """Return the network with the links that this radio derives; by default, the given links. Raises ScenarioError."""
        return network

    def link_losses(self, network: Network) -> dict[tuple[int, int], float]:
        """Return the loss probability by (sender, receiver) for the links whose loss the network's data give."""
        return {}

    @property
    def tries(self) -> int:
        """The number of attempts to send a unicast message. A shared medium handles its retransmissions itself."""
        return 1

    def link_quality(self, seed: int) -> LinkQuality | None:
        """Return a function that gives the delivery ratio between two positions, or None if positions do not matter."""
        return None

    def signals(self, seed: int, range_m: float) -> "Signals":  # noqa: UP037 (the import needs numpy)
        """Return the tables of received power for mobile nodes. By default, all nodes within `range_m` hear each other."""
        import numpy as np  # only where nodes move

        from engine.core.medium.signals import SHADOWING_BITS, Signals, steps_up_to

        # The power is 1 mW everywhere within the range, without shadowing, and both reception thresholds are 0.5 mW.
        squared, shadowing = range_m * range_m, np.ones(1 << SHADOWING_BITS)
        return Signals(np.ones(len(steps_up_to(squared))), squared, shadowing, 1.0, np.uint64(0), 0.5, 0.5)

    def range_m(self) -> float | None:
        """Return the distance at which half of the frames arrive, without interference and shadowing, or None."""
        return None

    def summary(self) -> str:
        """Return a sentence for the web UI about the effect of these settings, or "" if they need no explanation."""
        return ""

    @classmethod
    def hints(cls) -> dict[str, Any]:
        """Extend the JSON schema with what the radio needs from a network."""
        return {
            **super().hints(),
            "needs_metres": cls.needs_metres,
            "needs_quality": cls.needs_quality,
            "has_long_range": cls.has_long_range,
        }

    @classmethod
    def facts(cls) -> list[RadioFacts]:
        """Return what the web UI asks about this model, for each of its MACs. The default MAC comes first."""
        (kind,) = get_args(cls.model_fields["kind"].annotation)
        facts = RadioFacts(
            kind=kind,
            label=cls.label or f"{cls.title} radio",
            family=cls.family,
            phrase=cls.phrase or f"the {kind} radio",
            phrases=cls.phrases,
            shares_medium=cls.shares_medium,
            is_lossless=not (cls.shares_medium or cls.needs_quality),
            has_weak_links=cls.needs_metres or cls.needs_quality,
        )
        return [facts]
