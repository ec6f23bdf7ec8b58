"""Lists the metrics that earlier formats defined differently, and warns about them.

Only simulating a sweep again corrects such a metric. The table does not predict whether a flaw has changed a sweep's
results. Its sentence states the condition, so that the reader can decide.
"""

import json
import re
from collections.abc import Callable, Container, Iterable
from typing import NamedTuple

from engine.run.measure.metrics import METRICS
from engine.sweeps.earlier.formats import Format
from engine.sweeps.grid import Sweep
from engine.sweeps.lasting_faults import cut_off_points


class OldDefinition(NamedTuple):
    """A flaw of some formats. `metrics` is a regular expression for their names; a family includes its members."""

    formats: Container[int]
    subject: str
    metrics: str
    flaw: str
    words: tuple[str, ...] = ()
    """The flaw is not mentioned for a sweep whose document has none of these words. By default it always is."""
    applies: Callable[[Sweep], bool] = lambda _: True
    """A further condition on the sweep."""


def _up_to(last: int) -> range:
    return range(1, last + 1)


OF_DELIVERIES = {
    *(metric.name for metric in METRICS if metric.group == "Outcome"),
    "transmissions",
    "transmissions_per_delivery",
} - {"publications", "unfinished"}
"""The metrics that depend on which deliveries count."""
_HEALING_TIMES = "healed_s|stabilised_s|stabilised_rounds"
_OF_RECOVERY = f"{_HEALING_TIMES}|delivery_while_healing"
_UTILISATION = "(mean|most)_channel_utilisation"
_SHARED_MEDIA = ('"unit-disk"', '"log-distance"', '"lora"')
_REALISTIC_RADIOS = ('"measured"', *_SHARED_MEDIA)

OLD_DEFINITIONS = (
    OldDefinition(
        _up_to(2), "the delivery ratio", "|".join(OF_DELIVERIES),
        "Ringcast 2.1.0 and earlier counted the deliveries that were still on their way at the end of a run as lost, "
        "so their delivery ratios can be too low.",
    ),
    OldDefinition(
        [3], "the delivery ratio", "|".join(OF_DELIVERIES),
        "Ringcast 2.2.0 left out the deliveries that a node still kept at the end of a run, and the recent publications "
        "that had not reached every subscriber, so its delivery ratios can be too high.",
    ),
    OldDefinition(
        _up_to(4), "the healing times", _HEALING_TIMES,
        "Ringcast 2.3.0 and earlier measured them from the last subscribe or unsubscribe command, or a command without "
        "effect, if it came after the last fault or the start-up, so they can be far too short.",
    ),
    OldDefinition(
        _up_to(4), "the control overhead", "bytes_for|upkeep",
        "Ringcast 2.3.0 and earlier counted a frame as publication traffic if its message type can carry a publication, "
        "even if it had none, as in a plug-in with one message type for data and control. The overhead can be too low.",
        words=('"plugins"', '"token-ring"', '"corrupt-messages"', '"inject"'),
    ),
    OldDefinition(
        _up_to(5), "the end of a recovery", "healed_s|delivery_while_healing",
        "If a protocol's top layer has no judge, Ringcast 2.4.0 and earlier ended its recovery with that of the lower "
        "layers, or with the run. Such a protocol can seem to heal fast although it never recovers.",
    ),
    OldDefinition(
        _up_to(5), "the metrics per node",
        r"(upkeep|memory)\.(subscriptions|structure)|sent_by\.(mean|brokers|clients)|records\.(mean|most)"
        "|most_air_time_share|least_battery_days|transmissions_per_subscription",
        "Ringcast 2.4.0 and earlier counted nodes that were off, removed or not yet added in averages, and let a node "
        "that was on only briefly set the highest share of air time and the shortest battery life.",
        words=('"fail-node"', '"remove-node"', '"add-node"', '"leave"', '"storm"', '"silent-node"'),
    ),
    OldDefinition(
        _up_to(6), "the channel utilisation", _UTILISATION,
        "Ringcast 2.5.0 and earlier counted only the copies that a sleeping radio received after its wake-ups, "
        "and not the whole trains of its neighbours, so the utilisation of such radios is far too low.",
        words=('"low-power-listening"',),
    ),
    OldDefinition(
        _up_to(6), "the radio time of clients",
        "(most_)?air_time_s|most_air_time_share|(mean|most)_radio_on_share|(total_|most_)?energy_j|listening_j"
        f"|least_battery_days|{_UTILISATION}",
        "On LoRa and sleeping radios, Ringcast 2.5.0 and earlier counted no time and no energy for the frames between a "
        "client and its router under Hash, SPINE and RB.",
        words=('"clients',),
    ),
    OldDefinition(
        [6], "the links' SNR", ".*",
        "If a network with snr ran on log-distance, Ringcast 2.5.0 took radio.noise_dbm for the noise during the "
        "measurement of snr, so less noise weakened the links.",
        words=('noise_dbm"',),
    ),
    OldDefinition(
        _up_to(6), "a correct neighbourhood",
        r"healed_s|delivery_while_healing|(stabilised_s|stabilised_rounds|legitimate_s|wrong)\.neighbourhood",
        "On a shared medium or with a quality threshold, Ringcast 2.5.0 and earlier accepted nodes that did not use "
        "their good links, or knew no neighbour at all, so the times to heal can be far too short.",
        words=(*_REALISTIC_RADIOS, 'quality_in"', '"trace"'),
    ),
    OldDefinition(
        _up_to(7), "a recovery", _OF_RECOVERY,
        "With random loss or mobile nodes, Ringcast 2.6.0 and earlier counted every later error towards the last fault "
        "or the start-up, so the times to heal can be far too long, and grow with the length of the run.",
    ),
    OldDefinition(
        _up_to(7), "a fault", _OF_RECOVERY,
        "Ringcast 2.6.0 and earlier measured recoveries from a move-node or attach command even if it changed nothing "
        "for the protocol, so the times to heal can be far too short.",
        words=('"move-node"', '"attach"'),
    ),
    OldDefinition(
        _up_to(7), "RingPS's routes", ".*(transmissions|hops|messages).*",
        "With the method routes and the shortcuts non-tree, Ringcast 2.6.0 and earlier gave RingPS the counts of PSVR, "
        "which can be far too low.",
        words=('"non-tree"',),
    ),
    OldDefinition(
        _up_to(8), "a transmission",
        r"(all_)?transmissions(_per_\w+)?|all_messages_per_publication|(subscription_)?upkeep_per_s|upkeep|sent|sent_by",
        "Ringcast 2.7.0 and earlier counted a message when a node handed it to its radio. Except on the ideal radio, "
        "they therefore left out retries and further fragments, and included frames that never went on the air.",
        words=_REALISTIC_RADIOS,
    ),
    OldDefinition(
        _up_to(8), "the number of messages", "messages|(all_)?messages_per_publication|sent",
        "If a protocol sends to distant nodes, as Hash, SPINE and RB do, Ringcast 2.7.0 and earlier counted such a "
        "message once, however many hops it took.",
    ),
    OldDefinition(
        _up_to(8), "the misses after a fault", ".*_while_healing",
        "In a run with faults, Ringcast 2.7.0 and earlier counted them from the last repair or harmless command, and "
        "left out the copies that were in flight at a fault, so far too few deliveries can seem missed.",
    ),
    OldDefinition(
        _up_to(8), "the last fault", _HEALING_TIMES,
        "In a run with several faults, Ringcast 2.7.0 and earlier measured recoveries from the last fault even if it "
        "was harmless, so the times to heal can be far too short.",
    ),
    OldDefinition(
        _up_to(8), "the end of the load",
        "delivery_ratio|delivery_of_published|delivered|received|missed|delay_s|last_delivery_s|late_ratio",
        "Ringcast 2.7.0 and earlier ended a workload without end_s with the run, so the publications that were still on "
        "their way met no further load. On a shared medium or with churn, their deliveries can be too many and too fast.",
        words=(*_SHARED_MEDIA, 'churn_per_s"'),
    ),
    OldDefinition(
        _up_to(9), "the healing after a fault storm or loss burst", f"{_HEALING_TIMES}|missed_while_healing",
        "If such faults lasted until the end of a run, Ringcast 3.0.0 and earlier reported a time of about 0 s or an "
        "unhealed run, although there is no healing time.",
        applies=lambda sweep: bool(cut_off_points(sweep)),
    ),
    OldDefinition(
        [9], "the misses during an outage", "missed_while_healing",
        "Ringcast 3.0.0 counted all misses between a fault and its repair, even after the network had recovered from "
        "the fault, so too many deliveries can seem missed on a lossy radio.",
        words=('"restore-', '"add-link"', '"storm"', '"trace"', '"change-links"'),
    ),
)  # fmt: skip


def format_warning(stored: Format, metrics: Iterable[str], sweep: Sweep) -> str | None:
    """Return a warning if any of these metrics of the sweep had another definition in the format `stored`, or None."""
    definitions = [old for old in OLD_DEFINITIONS if stored.number in old.formats]
    if not definitions:
        return None
    names, document = list(metrics), json.dumps(sweep.plain)
    warnings = []
    for old in definitions:
        affected = [name for name in names if re.fullmatch(rf"({old.metrics})(\..*)?", name)]
        if affected and (not old.words or any(word in document for word in old.words)) and old.applies(sweep):
            warnings.append(
                f"This sweep uses an old definition of {old.subject}. {old.flaw} "
                f"Run the sweep again before you quote or compare these metrics: {', '.join(affected)}."
            )
    return " ".join(warnings) or None
