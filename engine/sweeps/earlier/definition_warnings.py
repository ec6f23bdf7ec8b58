"""Warns about the metrics of a stored sweep that its format defined differently."""

import json
import re
from collections.abc import Iterable, Iterator, Sequence

from engine.core.errors import ScenarioError
from engine.run.measure.metrics import METRICS
from engine.sweeps.earlier.absent_nodes import affected_by_absent_nodes
from engine.sweeps.earlier.ended_load import may_end_load_early
from engine.sweeps.earlier.formats import Format
from engine.sweeps.earlier.late_subscriptions import may_subscribe_late
from engine.sweeps.earlier.old_recoveries import (
    affected_by_harmless_faults,
    affected_by_moves,
    affected_by_outages,
    affected_by_relapses,
)
from engine.sweeps.earlier.queued_messages import affected_by_the_radio, without_hops
from engine.sweeps.earlier.unused_links import affected_by_unused_links
from engine.sweeps.grid import Sweep

OF_DELIVERIES = {
    *(metric.name for metric in METRICS if metric.group == "Outcome"),
    "transmissions",
    "transmissions_per_delivery",
} - {"publications", "unfinished"}
"""The metrics that depend on which deliveries count."""
_OF_LAST_DELIVERIES = (
    *(
        "delivery_ratio",
        "delivery_of_published",
        "delivered",
        "received",
        "missed",
        "delay_s",
        "last_delivery_s",
    ),
    "late_ratio",
)
_AS_LOST = (
    "Ringcast 2.1.0 and earlier counted the deliveries that were still on their way at the end of a run as lost, "
    "so their delivery ratios can be too low."
)
_LEFT_OUT = (
    "Ringcast 2.2.0 left out the deliveries that a node still kept at the end of a run, and the recent publications "
    "that had not reached every subscriber, so its delivery ratios can be too high."
)
_FROM_SUBSCRIPTION = (
    "Ringcast 2.3.0 and earlier measured them from the last subscribe or unsubscribe command, or a command without effect, "
    "if it came after the last fault or the start-up, so they can be far too short."
)
_BY_MESSAGE_TYPE = (
    "Ringcast 2.3.0 and earlier counted a frame as publication traffic if its message type can carry a publication, "
    "even if it had none, as in a plug-in with one message type for data and control. The overhead can be too low."
)
_OF_LOWER_LAYERS = (
    "If a protocol's top layer has no judge, Ringcast 2.4.0 and earlier ended its recovery with that of the lower layers, "
    "or with the run. Such a protocol can seem to heal fast although it never recovers."
)
_WITH_ABSENT_NODES = (
    "Ringcast 2.4.0 and earlier counted nodes that were off, removed or not yet added in averages, and let a node that was "
    "on only briefly set the highest share of air time and the shortest battery life."
)
_WITHOUT_TRAINS = (
    "Ringcast 2.5.0 and earlier counted only the copies that a sleeping radio received after its wake-ups, "
    "and not the whole trains of its neighbours, so the utilisation is far too low."
)
_FREE_CLIENTS = (
    "On LoRa and sleeping radios, Ringcast 2.5.0 and earlier counted no time and no energy for the frames between a "
    "client and its router under Hash, SPINE and RB."
)
_WITHOUT_NEIGHBOURS = (
    "On a shared medium or with a quality threshold, Ringcast 2.5.0 and earlier accepted nodes that did not use their "
    "good links, or knew no neighbour at all, so the times to heal can be far too short."
)
_SIMULATED_NOISE = (
    "On log-distance, Ringcast 2.5.0 took radio.noise_dbm for the noise during the measurement of snr, "
    "so less noise weakened the links."
)
_WITHOUT_RELAPSES = (
    "With random loss or mobile nodes, Ringcast 2.6.0 and earlier counted every later error towards the last fault or "
    "the start-up, so the times to heal can be far too long, and grow with the length of the run."
)
_FROM_ANY_MOVE = (
    "Ringcast 2.6.0 and earlier measured recoveries from a move-node or attach command even if it changed nothing for the "
    "protocol, so the times to heal can be far too short."
)
_AS_PSVR = (
    "With the method routes and the shortcuts non-tree, Ringcast 2.6.0 and earlier gave RingPS the counts of PSVR, "
    "which can be far too low."
)
_WITHOUT_OUTAGE = (
    "Ringcast 2.7.0 and earlier counted them from the last repair or harmless command, and left out the copies that were "
    "in flight at a fault, so far too few deliveries can seem missed."
)
_FROM_HARMLESS = (
    "Ringcast 2.7.0 and earlier measured recoveries from the last fault even if it was harmless, "
    "so the times to heal can be far too short."
)
_ON_QUIET_MEDIUM = (
    "Ringcast 2.7.0 and earlier ended a workload without end_s with the run, so the publications that were still on "
    "their way met no further load, and their deliveries can be too many and too fast."
)
_WHEN_QUEUED = (
    "Ringcast 2.7.0 and earlier counted a message when a node handed it to its radio, so they left out retries and "
    "further fragments, and included frames that never went on the air."
)
_WITHOUT_HOPS = (
    "Ringcast 2.7.0 and earlier counted a message to a distant node once, however many hops it took."
)
_OF_UTILISATION = ("mean_channel_utilisation", "most_channel_utilisation")
_OF_RADIO_TIME = (
    *("air_time_s", "most_air_time_s", "most_air_time_share", "mean_radio_on_share", "most_radio_on_share"),
    *("total_energy_j", "energy_j", "most_energy_j", "listening_j", "least_battery_days", *_OF_UTILISATION),
)
_EMPTY_FRAMES = re.compile('"(token-ring|corrupt-messages|inject)"')
"""Finds the built-in protocol and the commands in a document that can send such a frame without a publication."""


def format_warning(stored: Format, metrics: Iterable[str], sweep: Sweep) -> str | None:
    """Return a warning if any of these metrics had another definition in the format `stored`, and None otherwise.

    Flaws that affect only some scenarios or protocols are reported only if `sweep` may be affected.
    """
    names = list(metrics)
    flaws = [
        *_early_flaws(stored, names, sweep),
        *_later_flaws(stored, names, sweep),
        *_flaws_at_the_end(stored, names, sweep),
    ]
    messages = [
        f"This sweep uses an old definition of {subject}. {flaw} "
        f"Run the sweep again before you quote or compare these metrics: {', '.join(affected)}."
        for subject, flaw, affected in flaws
        if affected
    ]
    return " ".join(messages) or None


def _early_flaws(stored: Format, metrics: list[str], sweep: Sweep) -> Iterator[tuple[str, str, list[str]]]:
    """Yield the subject, the flaw and the affected metrics of each definition that 2.4.0 or an earlier release fixed."""
    of_deliveries = [name for name in metrics if name in OF_DELIVERIES]
    if stored.counts_unfinished_as_lost:
        yield "the delivery ratio", _AS_LOST, of_deliveries
    if stored.leaves_out_unfinished:
        yield "the delivery ratio", _LEFT_OUT, of_deliveries
    healing_times = _in_families(metrics, "healed_s", "stabilised_s", "stabilised_rounds")
    if stored.heals_from_subscriptions and healing_times and may_subscribe_late(sweep):
        yield "the healing times", _FROM_SUBSCRIPTION, healing_times
    if stored.counts_overhead_by_message_type and (
        sweep.plugins or _EMPTY_FRAMES.search(json.dumps(sweep.plain))
    ):
        yield "the control overhead", _BY_MESSAGE_TYPE, _in_families(metrics, "bytes_for", "upkeep")


def _later_flaws(stored: Format, metrics: list[str], sweep: Sweep) -> Iterator[tuple[str, str, list[str]]]:
    """Yield the subject, the flaw and the affected metrics of each definition that a release after 2.4.0 fixed."""
    if stored.heals_with_lower_layers:
        yield "the end of a recovery", _OF_LOWER_LAYERS, _without_judge(sweep, metrics)
    if stored.counts_absent_nodes:
        yield "the metrics per node", _WITH_ABSENT_NODES, affected_by_absent_nodes(sweep, metrics)
    if stored.undercounts_radio_time:
        yield from _of_radio_time(sweep, metrics)
    if stored.takes_noise_for_snr and all(x in json.dumps(sweep.plain) for x in ('"snr"', 'noise_dbm"')):
        yield "the links' SNR", _SIMULATED_NOISE, metrics
    if stored.accepts_unused_links:
        yield "a correct neighbourhood", _WITHOUT_NEIGHBOURS, affected_by_unused_links(sweep, metrics)
    if stored.counts_relapses:
        yield "a recovery", _WITHOUT_RELAPSES, affected_by_relapses(sweep, metrics)
    if stored.counts_every_move:
        yield "a fault", _FROM_ANY_MOVE, affected_by_moves(sweep, metrics)
    if stored.routes_ringps_as_psvr:
        yield "RingPS's routes", _AS_PSVR, _of_ringps_routes(sweep, metrics)
    if stored.counts_queued_messages:
        yield from _of_transmissions(sweep, metrics)


def _of_transmissions(sweep: Sweep, metrics: Sequence[str]) -> Iterator[tuple[str, str, list[str]]]:
    """Yield the subject, the flaw and the metrics of each old definition that counted messages instead of frames."""
    yield "a transmission", _WHEN_QUEUED, affected_by_the_radio(sweep, metrics)
    if (names := without_hops(metrics)) and _has_far_messages(sweep):
        yield "the number of messages", _WITHOUT_HOPS, names


def _flaws_at_the_end(
    stored: Format, metrics: list[str], sweep: Sweep
) -> Iterator[tuple[str, str, list[str]]]:
    """Yield the subject, the flaw and the affected metrics of the old rules for a run's last fault and last deliveries."""
    if stored.counts_from_last_command:
        yield "the misses after a fault", _WITHOUT_OUTAGE, affected_by_outages(sweep, metrics)
        yield "the last fault", _FROM_HARMLESS, affected_by_harmless_faults(sweep, metrics)
    if (
        stored.ends_load_with_run
        and (names := _in_families(metrics, *_OF_LAST_DELIVERIES))
        and may_end_load_early(sweep)
    ):
        yield "the end of the load", _ON_QUIET_MEDIUM, names


def _of_ringps_routes(sweep: Sweep, metrics: Sequence[str]) -> list[str]:
    """Return those of the metrics that may hold PSVR's counts for RingPS."""
    is_affected = all(f'"{word}"' in json.dumps(sweep.plain) for word in ("routes", "ringps", "non-tree"))
    return [name for name in metrics if is_affected and re.search("transmissions|hops|messages", name)]


def _without_judge(sweep: Sweep, metrics: Sequence[str]) -> list[str]:
    """Return those of the metrics that have values although a protocol is not wholly judged, or is an unknown plug-in."""
    names = _in_families(metrics, "healed_s", "delivery_while_healing")
    try:
        sweep.check_plugins()
        unjudged = [spec for spec in sweep.protocols if not spec.is_wholly_judged]
    except ScenarioError:
        return names
    # A protocol without any judge never had a `healed_s`.
    return [name for name in names if any(spec.judged or name != "healed_s" for spec in unjudged)]


def _of_radio_time(sweep: Sweep, metrics: Sequence[str]) -> Iterator[tuple[str, str, list[str]]]:
    """Yield the subject, the flaw and the metrics of each old definition that concerns sleeping radios or LoRa."""
    document = json.dumps(sweep.plain)
    sleeps = '"low-power-listening"' in document
    if sleeps:
        yield "the channel utilisation", _WITHOUT_TRAINS, _in_families(metrics, *_OF_UTILISATION)
    if (sleeps or '"lora"' in document) and '"clients' in document and _has_far_messages(sweep):
        yield "the radio time of clients", _FREE_CLIENTS, _in_families(metrics, *_OF_RADIO_TIME)


def _has_far_messages(sweep: Sweep) -> bool:
    """Return whether a protocol sends to distant nodes, and to its clients without the radio medium, or is unknown."""
    try:
        sweep.check_plugins()
        return any(spec.has_far_messages for spec in sweep.protocols)
    except ScenarioError:
        return True


def _in_families(metrics: Iterable[str], *families: str) -> list[str]:
    return [name for name in metrics if name.partition(".")[0] in families]
