"""Lists the obstacles that can make rivals incomparable by a metric. `Metric.obstacles` says which obstacles apply.

This is the second part of the rule for rankings, after the reach in `engine.run.measure.reach`. A low reach bars one
rival from winning, whereas an obstacle leaves all rivals unranked. Obstacles follow from the scenarios alone, so they are
also known for stored sweeps.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Annotated, Any, NamedTuple, TypedDict

from pydantic import Field

from engine.radios.radio import Radio
from engine.run.simulation.energy import tx_dbm


class Rival(NamedTuple):
    """What a scenario says about a compared value. `protocol` and `nodes` are only tested for equality.

    `nodes` stands for everything that decides which nodes are switched on, and `measured_s` is the time after the warm-up.
    `powers_dbm` has the nodes' transmit powers by id, if they may differ from the radio's power. `automatic_s` stands for
    the lengths of time that Ringcast has chosen, and is only tested for equality.
    """

    radio: Radio
    protocol: object
    nodes: object = None
    measured_s: float = 0.0
    has_clients: bool = False
    has_far_messages: bool = False
    powers_dbm: Mapping[str, float] | None = None
    automatic_s: object = None


class Obstacle(NamedTuple):
    """A test of the rivals, and a clause that follows "because" and suits any number of metrics."""

    applies: Callable[[Sequence[Rival]], bool]
    reason: str


class Incomparable(TypedDict):
    """Why rivals are not ranked by a metric."""

    reason: Annotated[str, Field(description='a clause that follows "because"')]
    instead: Annotated[
        str | None, Field(description="a related metric that can compare these rivals; null: there is none")
    ]


def _differ(rivals: Sequence[Rival], aspect: Callable[[Rival], object]) -> bool:
    first = aspect(rivals[0])
    return any(aspect(rival) != first for rival in rivals[1:])


def _differing(aspect: Callable[[Radio], object]) -> Callable[[Sequence[Rival]], bool]:
    """Return a test of whether the rivals' radios differ in this aspect."""
    return lambda rivals: _differ(rivals, lambda rival: aspect(rival.radio))


def _settings(radio: Radio, *names: str) -> list[Any]:
    """Return these settings, with None for each setting that the radio model lacks."""
    return [getattr(radio, name, None) for name in names]


def _board_ma(radio: Radio) -> float:
    return getattr(radio, "board_ma", 0.0)


def _listening(radio: Radio) -> object:
    """Return what decides how long a radio listens, and at which current."""
    wake_ups = radio.sleeps and _settings(radio, "wake_interval_s", "wake_check_s")
    return radio.shares_medium, _settings(radio, "mac"), wake_ups, radio.currents


def _have_other_trains(rivals: Sequence[Rival]) -> bool:
    """Return whether radios sleep, and the trains differ. The protocol matters because broadcasts have longer trains."""

    def trains(rival: Rival) -> object:
        radio = rival.radio
        timing = _settings(radio, "wake_interval_s", "phase_lock", "bitrate_bps")
        return radio.sleeps and (timing, rival.protocol)

    return _differ(rivals, trains)


def _powers_dbm(rival: Rival) -> Mapping[str, float]:
    """Return the transmit power of each node, or a single entry for "*" if all nodes have the same power."""
    powers = rival.powers_dbm or {"*": tx_dbm(rival.radio)}
    distinct = set(powers.values())
    return powers if len(distinct) > 1 else {"*": distinct.pop()}


def _saving_by_sending(supply: Callable[[Radio], object]) -> Callable[[Sequence[Rival]], bool]:
    """Return a test of whether only their sending sets apart two rivals whose radios draw least while they send.

    `supply` returns the further settings that set rivals apart.
    """

    def is_inverted(rival: Rival) -> bool:
        chip = rival.radio.currents
        return chip.send_ma(min(_powers_dbm(rival).values())) < chip.receive_ma

    def applies(rivals: Sequence[Rival]) -> bool:
        if any(x.radio.sleeps for x in rivals):  # a sleeping radio wins by far, whatever the others send
            return False
        idle = [(x.radio.currents, supply(x.radio), x.measured_s, x.nodes) for x in rivals if is_inverted(x)]
        return any(state in idle[:k] for k, state in enumerate(idle))

    return applies


def _have_guessed_currents(rivals: Sequence[Rival]) -> bool:
    """Return whether rivals with the same chip differ in a transmit power that is outside the chip's data sheet."""
    guesses = set()
    for rival in rivals:
        chip = rival.radio.currents
        guesses.add((chip, frozenset(x for x in _powers_dbm(rival).items() if chip.note(x[1]))))
    return len(guesses) > len({chip for chip, _ in guesses})


def _have_other_durations(rivals: Sequence[Rival]) -> bool:
    """Return whether the measured time changes automatically, or with the radio or the protocol.

    If the author changes nothing but the time, the totals show an ordinary trend.
    """
    if _differ(rivals, lambda x: x.automatic_s):
        return True
    return _differ(rivals, lambda x: x.measured_s) and _differ(rivals, lambda x: (x.radio, x.protocol))


def _have_instant_clients(rivals: Sequence[Rival]) -> bool:
    """Return whether only some of the rivals with clients reach them outside a shared medium, which takes no time."""
    return len({x.has_far_messages and x.radio.shares_medium for x in rivals if x.has_clients}) > 1


INSTANT_CLIENTS = Obstacle(
    _have_instant_clients, "the links between clients and their routers add no delay in only some of the runs"
)
LATE_LIMIT = Obstacle(
    _differing(lambda radio: radio.time_scale),
    "the time after which a delivery is late differs between the radios",
)
LISTENING = Obstacle(_differing(_listening), "listening is left out, and its cost differs between the radios")
BOARD = Obstacle(_differing(_board_ma), "the board’s current is left out, and differs between the radios")
NO_BATTERY = Obstacle(
    _differing(lambda radio: getattr(radio, "battery_mah", None) is None),
    "some of the radios have no battery",
)
CHEAP_SENDING = Obstacle(
    _saving_by_sending(lambda radio: None),
    "these radios never sleep, and draw less while they send than while they listen",
)
CHEAP_SENDING_ON_BATTERY = Obstacle(
    _saving_by_sending(lambda radio: (_settings(radio, "battery_mah"), _board_ma(radio))),
    CHEAP_SENDING.reason,
)
"""Unlike the energy use, a battery life can also be decided by the battery or by the board."""
GUESSED_CURRENT = Obstacle(_have_guessed_currents, "the chip’s current is not known at every transmit power")
TRAINS = Obstacle(_have_other_trains, "a frame counts once, however often a sleeping radio repeats it")
OVERLAPS = Obstacle(
    _differing(lambda radio: radio.shares_medium), "overlapping frames count once only on a shared medium"
)
SAMPLING = Obstacle(
    _differing(lambda radio: radio.sample_s * radio.time_scale),
    "the state is checked at intervals that differ between the radios",
)
DURATION = Obstacle(_have_other_durations, "the runs are measured for different lengths of time")
