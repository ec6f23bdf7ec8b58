"""Builds the notes and warnings about weak links: what link selection chose, and which deliveries it prevents."""

from engine.commands.publish import Publish
from engine.core.declare import Role
from engine.core.warning_kinds import NO_FORM, PROTOCOL, Advice, RunWarning, WarningKind
from engine.core.warning_text import either, in_report, parameter, titled
from engine.documents.written import written
from engine.networks.network import Network
from engine.run.setup.setup import Setup
from engine.run.warnings.radio_fit import counted_partitions
from engine.scenario.automatic.link_selection import STEPS, accepting_periods
from engine.scenario.automatic.start_up import start_up_s
from engine.scenario.link_survey import HOPELESS, LUCK, radio_partitions
from engine.scenario.scenario import Settled

_TURN_OFF = either('set link_selection to "off"', f"turn off {titled('link_selection')}")


def usable(made: Setup, quality_in: float | None = None) -> Network:
    """The network with only those links that the protocol can be expected to use at some time.

    `quality_in` replaces the threshold of the scenario.
    """
    if quality_in is None:
        quality_in = made.params.get(made.protocol.name_of(Role.QUALITY_IN), 0.0)
    return made.survey.accepted(quality_in)


def selection_note(made: Setup) -> str:
    """Return what automatic link selection has chosen, or "" if it has no effect."""
    if not made.selected:
        return ""
    values = ", ".join(
        f"{name} = {x if isinstance(x, str) else f'{x:g}'}" for name, x in made.selected.items()
    )
    seconds = waiting_s(made)
    waiting = f" Nodes measure even perfect links for about {seconds:,} s, and deliver nothing until then."
    waiting = waiting * bool(seconds) + longer_wait(made)
    turn_off = f"To turn it off, {in_report(_TURN_OFF)} in the scenario"
    return f"Some links are weak, so automatic link selection has set {values}.{waiting} {turn_off}"


def longer_wait(made: Setup) -> str:
    """Return a sentence that warns of a slow start if the network needs a link below the selected threshold, or "".

    Nodes accept such a link only when its measured quality exceeds the threshold by chance.
    """
    threshold = made.selected.get(made.protocol.name_of(Role.QUALITY_IN))
    if threshold is None or not made.survey.needs_weak_link(threshold):
        return ""
    wait = "an hour" if made.scenario.radio.period_scale > 1 else "a minute"
    return f" The network needs a weak link, and nodes can take {wait} or more to accept it."


def waiting_s(made: Setup) -> int:
    """How long nodes measure a perfect link before they use it, to the nearest 5 s."""
    return 5 * round(accepting_s(made) / 5)


def accepting_s(made: Setup) -> float:
    """Return the time from the start until the measured quality of a perfect link reaches the threshold."""
    quality_in = made.params.get(made.protocol.name_of(Role.QUALITY_IN), 0.0)
    periods = accepting_periods(quality_in)
    # Without the neighbourhood layer there is no threshold, and a class may have its own `hello_s` of any type.
    return periods * float(made.params.get("hello_s", 0.0)) if periods else 0.0


def early_warnings(made: Setup, scenario: Settled) -> list[RunWarning]:
    """Return a warning if publications that count in the metrics begin before nodes can have accepted any link.

    `scenario` includes the commands that were given since the set-up.
    """
    spec, accepted_s = made.protocol, accepting_s(made)
    # Messages to distant nodes take routes that ignore the threshold.
    if accepted_s <= scenario.warmup_s or spec.has_far_messages or "neighbourhood" not in spec.overlays:
        return []
    times = [event.t for event in scenario.events if isinstance(event, Publish)]
    if workload := scenario.workload:
        start_s = max(workload.start_s, scenario.warmup_s)
        if start_s < (scenario.duration_s if workload.end_s is None else workload.end_s):
            times.append(start_s)
    first_s = min((t for t in times if t >= scenario.warmup_s), default=accepted_s)
    if first_s >= accepted_s:
        return []
    name = spec.name_of(Role.QUALITY_IN)
    other_remedy = _TURN_OFF if name in made.selected else f"lower {parameter(name)}"
    advice = Advice("protocol", "link_selection" if name in made.selected else name)
    ready_s = start_up_s(scenario, made.first_network, made.protocol)
    remedy = f"Publish from {ready_s:g} s on"
    if workload and first_s == max(workload.start_s, scenario.warmup_s):
        advice = Advice("traffic", "start_s")
        if written(workload, "start_s") is not None:
            remedy = f"Leave out {titled('workload.start_s')} to publish from {ready_s:g} s on"
    return WarningKind.EARLY_PUBLICATIONS.of(
        f"Publications begin at {first_s:g} s, but link selection accepts no link before about {accepted_s:g} s, and "
        f"routes form only afterwards, so early publications may be lost. {remedy}, "
        f"exclude the start from the metrics with {titled('warmup_s')}, or {other_remedy}",
        advice=advice,
    )


def of_links(made: Setup) -> list[RunWarning]:
    """Return warnings if weak links, or the threshold that excludes them, make nodes unreachable."""
    name = made.protocol.name_of(Role.QUALITY_IN)
    if name in made.selected:
        return _left_out(made, name)
    too_strict = _too_strict(made, name) if made.params.get(name) else []
    return _unreachable(made) + too_strict


def _unreachable(made: Setup) -> list[RunWarning]:
    """Return a warning about the nodes of a static, measured network that only links below HOPELESS connect."""
    network, scenario = made.first_network, made.scenario
    if (
        scenario.radio.needs_metres
        or scenario.mobility.moves
        or not (network.quality or network.has_lossy_trace)
    ):
        return []
    return _hopeless(network, made.survey.cut_off(HOPELESS))


def _hopeless(network: Network, nodes: list[int]) -> list[RunWarning]:
    """Return the warning that these nodes are practically unreachable with any protocol, or [] if there are none."""
    if not nodes:
        return []
    return WarningKind.UNREACHABLE_NODES.of(
        f"{_unreachable_nodes(network, nodes, HOPELESS)}. Deliveries over such routes are still expected, so the "
        "delivery ratio may be low with any protocol",
        advice=NO_FORM,
    )


def _left_out(made: Setup, name: str) -> list[RunWarning]:
    """Return warnings about the nodes that the automatically selected threshold parameter `name` cuts off."""
    network, least = made.first_network, max(HOPELESS, made.params[name] - LUCK)
    left_out = made.survey.cut_off(least, net=True)
    # No threshold would help these nodes.
    hopeless = set(made.survey.cut_off(HOPELESS, net=True) if left_out else ())
    hopeless_warnings = _hopeless(network, [v for v in left_out if v in hopeless])
    if not (nodes := [v for v in left_out if v not in hopeless]):
        return hopeless_warnings
    return hopeless_warnings + WarningKind.UNREACHABLE_NODES.of(
        f"{_unreachable_nodes(network, nodes, least)}, and automatic link selection avoids such links. Deliveries to "
        f"these nodes are still expected. A lower {parameter(name)} than {made.params[name]:g} may reach them, but makes "
        "all routes less stable",
        case=name,
        advice=PROTOCOL,
    )


def _unreachable_nodes(network: Network, nodes: list[int], least: float) -> str:
    """Return the sentence that names these nodes as reachable only over links below the ratio `least`."""
    names = ", ".join(network.ids[v] for v in nodes[:8]) + (", …" if nodes[8:] else "")
    return (
        f"{len(nodes):,} of {network.n:,} nodes {'are' if nodes[1:] else 'is'} practically unreachable "
        f"({'nodes' if nodes[1:] else 'node'} {names}): "
        f"every route there has a link that delivers less than {100 * least:.0f} % of its frames in a direction"
    )


def _too_strict(made: Setup, name: str) -> list[RunWarning]:
    """Return a warning if the scenario's own threshold `name` partitions the network, with a value that would not."""
    radio, network, threshold = made.scenario.radio, made.first_network, made.params[name]
    if made.scenario.mobility.moves or not (radio.loss or network.quality or network.has_lossy_trace):
        return []

    def partitions(step: int) -> int:
        """Count the partitions that remain with only the links whose delivery ratio is at least `step` / STEPS."""
        return len(radio_partitions(usable(made, step / STEPS + LUCK - 1e-9)))

    parts = radio_partitions(usable(made))
    if len(parts) == 1 or len(parts) <= (fewest_partitions := partitions(1)):
        return []
    # Suggest the highest threshold that leaves no more partitions than the lowest threshold does.
    better_threshold = (
        next(step for step in range(STEPS, 0, -1) if partitions(step) == fewest_partitions) / STEPS
    )
    quality_out = made.protocol.name_of(Role.QUALITY_OUT)
    quality_out_advice = (
        f" and {parameter(quality_out)} = {better_threshold / 2:g}"
        if made.params.get(quality_out, 0.0) > better_threshold / 2
        else ""
    )
    return WarningKind.STRICT_THRESHOLD.of(
        f"{parameter(name)} = {threshold:g} excludes so many weak links that the network falls into about "
        f"{counted_partitions(map(len, parts))}. "
        f"With {parameter(name)} = {better_threshold:g}{quality_out_advice}, the weak links between them are used"
    )
