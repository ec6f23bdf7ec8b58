"""Whether the thresholds of a protocol suit the quality of the links, and which values suit it better.

The values are the `protocol_hints` of the radio, which the web UI offers when a radio is chosen.
"""

from collections.abc import Iterator
from dataclasses import replace
from statistics import fmean

from engine.core.declare import ProtocolSpec, Role
from engine.networks.network import Network
from engine.radios.measured import Measured
from engine.radios.radio import ProtocolHints, Radio
from engine.run.setup import Setup

LUCK = 0.2
"""The share of hellos heard is a moving average, which now and then exceeds the true share by this much."""
USABLE = 0.5
"""A link that a radio makes from positions counts if it delivers this share of frames."""
HOPELESS = 0.2
"""A link that delivers less than this share of frames in a direction is of no practical use."""
MOST_CUT_OFF = 0.25
"""The share of nodes that a threshold which a warning names may cut off."""
MOST_TIMEOUTS = 0.02
"""How many working links of the whole network may time out in a hello period without a warning."""
STEPS = 20  # a threshold that a warning names is a multiple of 1 / STEPS

Link = tuple[int, int]


def suited_params(spec: ProtocolSpec, hints: ProtocolHints) -> dict[str, float]:
    """The parameters whose defaults these hints change, with their new values."""
    suited = {}
    for p in spec.all_params():
        value = hints.values.get(p.role) if p.role else None
        if value is None and p.unit == "s" and p.kind == "float":
            factor = hints.timeout_factor if p.role is Role.TIMEOUT else hints.period_factor
            value = min(p.hi, max(p.lo, float(f"{p.default * factor:.6g}")))
        if value is not None and value != p.default:
            suited[p.name] = value
    return suited


def usable(made: Setup, quality_in: float | None = None) -> Network:
    """The network with only those links that the protocol can be expected to use at some time.

    `quality_in` replaces the threshold of the scenario.
    """
    network, radio = made.first_network, made.scenario.radio
    if quality_in is None:
        quality_in = made.params.get(made.protocol.name_of(Role.QUALITY_IN), 0.0)
    least = USABLE if radio.needs_metres else 0.0
    good = {
        link
        for _, link, ratio in _ratios(network, radio)
        if ratio >= least and (arrives := _with_loss(ratio, radio)) > 0 and arrives >= quality_in - LUCK
    }
    return replace(network, links=tuple(link for link in network.links if link in good), quality=None)


def threshold_warnings(made: Setup) -> list[str]:
    """Warnings if weak links make nodes unreachable, carry the protocol's routes, or fall below its threshold."""
    found = _unreachable(made)
    if name := made.protocol.name_of(Role.QUALITY_IN):
        found += _too_strict(made, name) if made.params[name] else _too_lenient(made, name)
    return found


def _in_run(made: Setup) -> list[tuple[Link, float]]:
    """The shares that the links deliver during the run, while they work in both directions."""
    ratios, end_s = _ratios(made.first_network, made.scenario.radio), made.scenario.duration_s
    return [(link, ratio) for t, link, ratio in ratios if t <= end_s and ratio > 0]


def _cut_off(network: Network, ratios: list[tuple[Link, float]], least: float) -> list[int]:
    """The nodes that only links below this share connect to the largest part of their component."""

    def components(least: float) -> list[list[int]]:
        links = tuple(sorted({link for link, ratio in ratios if ratio >= least - 1e-9}))
        return replace(network, links=links, quality=None).components()

    component_of = {v: k for k, nodes in enumerate(components(0.0)) for v in nodes}
    parts = components(least)
    largest = {component_of[part[0]]: part for part in reversed(parts)}
    return sorted(v for part in parts if part is not largest[component_of[part[0]]] for v in part)


def _unreachable(made: Setup) -> list[str]:
    network, scenario = made.first_network, made.scenario
    if (
        scenario.radio.needs_metres
        or scenario.mobility.moves
        or not (network.quality or network.has_lossy_trace)
    ):
        return []
    if not (nodes := _cut_off(network, _in_run(made), HOPELESS)):
        return []
    names = ", ".join(network.ids[v] for v in nodes[:8]) + (", …" if nodes[8:] else "")
    return [
        f"{len(nodes):,} of {network.n:,} nodes {'are' if nodes[1:] else 'is'} practically unreachable ({names}): "
        f"every route there has a link that delivers less than {100 * HOPELESS:g} % of its frames in a direction. "
        "Deliveries over such routes are still expected, so the delivery ratio may be low with any protocol"
    ]


def _ratios(network: Network, radio: Radio) -> Iterator[tuple[float, Link, float]]:
    """(time, link, share) for each share of frames that the worse direction of a link delivers from some time on."""
    losses, first = radio.link_losses(network), network.first_ratios()
    for k, (a, b) in enumerate(network.links):
        if radio.needs_metres and network.quality:
            yield 0.0, (a, b), network.quality[k][0]
        elif (a, b) not in first:
            yield 0.0, (a, b), 1.0 - max(losses.get((a, b), 0.0), losses.get((b, a), 0.0))
    for t, a, b, there, back in network.changes:
        yield t, (a, b), min(there, back)


def _with_loss(ratio: float, radio: Radio) -> float:
    """The radio's own loss adds to that of a signal, but is only a lower bound for a measured loss."""
    return ratio * (1.0 - radio.loss) if radio.needs_metres else min(ratio, 1.0 - radio.loss)


def _too_lenient(made: Setup, name: str) -> list[str]:
    spec, radio, network = made.protocol, made.scenario.radio, made.first_network
    # Flooding judges only its neighbourhood, and messages to distant nodes take routes that ignore the threshold.
    has_routes = sum(layer.judge is not None for layer in spec.layers) > 1 and not spec.has_far_messages
    if not has_routes or not (radio.protocol_hints.values or network.has_lossy_trace):
        return []
    hints = radio.protocol_hints if radio.protocol_hints.values else Measured.protocol_hints
    suited, ratios = suited_params(spec, hints), _in_run(made)
    if not radio.needs_metres and any(ratio < suited[name] for _, ratio in ratios):
        most = len(_cut_off(network, ratios, HOPELESS)) + MOST_CUT_OFF * network.n
        while suited[name] > HOPELESS and len(_cut_off(network, ratios, suited[name])) > most:
            suited[name] = round(suited[name] * STEPS - 1) / STEPS
    weak, working = {link for link, ratio in ratios if ratio < suited[name] - 1e-9}, len(dict(ratios))
    if not weak:
        return _too_hasty(made, suited, ratios)
    better = ", ".join(f"{key} = {value:g}" for key, value in suited.items() if value > made.params[key])
    which = "links" if working == len(network.links) else "two-way links"
    return [
        f"{len(weak):,} of {working:,} {which} deliver less than {100 * suited[name]:g} % of their frames in a "
        f"direction, and {spec.title} builds its routes on such weak links. A threshold makes the routes break less "
        f"often, so that fewer publications are lost or have to be flooded. Better values: {better}"
    ]


def _too_hasty(made: Setup, suited: dict[str, float], ratios: list[tuple[Link, float]]) -> list[str]:
    """No threshold can choose between equally weak links, but a longer timeout keeps them in use."""
    timeout_s, hello_s = (made.params.get(key, 0.0) for key in ("hello_timeout_s", "hello_s"))
    if not (ratios and hello_s) or timeout_s >= suited.get("hello_timeout_s", 0.0):
        return []
    timeouts = fmean((1.0 - ratio) ** (timeout_s // hello_s) for _, ratio in ratios) * len(dict(ratios))
    if timeouts <= MOST_TIMEOUTS:
        return []
    times = (p.name for p in made.protocol.all_params() if p.unit == "s" and p.name in suited)
    better = ", ".join(f"{key} = {suited[key]:g}" for key in times if suited[key] > made.params[key])
    return [
        f"The links deliver {100 * fmean(ratio for _, ratio in ratios):.0f} % of their frames on average, so "
        f"nodes often miss several hellos in a row and drop a neighbour, which breaks the routes of "
        f"{made.protocol.title}. A longer timeout keeps these neighbours. Better values: {better}"
    ]


def _too_strict(made: Setup, name: str) -> list[str]:
    radio, network, threshold = made.scenario.radio, made.first_network, made.params[name]
    if made.scenario.mobility.moves or not (radio.loss or network.quality or network.has_lossy_trace):
        return []

    def partitions(step: int) -> int:
        """How many partitions remain with the links that reach this threshold without luck."""
        return len(usable(made, step / STEPS + LUCK - 1e-9).components())

    parts, fewest = usable(made).components(), partitions(1)
    if len(parts) <= fewest:
        return []
    better = next(step for step in range(STEPS, 0, -1) if partitions(step) == fewest) / STEPS
    out = made.protocol.name_of(Role.QUALITY_OUT)
    also = f" and {out} = {better / 2:g}" if made.params.get(out, 0.0) > better / 2 else ""
    return [
        f"{name} = {threshold:g} excludes so many weak links that the network falls into about {len(parts):,} "
        f"partitions; the largest has {len(parts[0]):,} of {network.n:,} nodes. "
        f"With {name} = {better:g}{also}, the weak links between them are used"
    ]
