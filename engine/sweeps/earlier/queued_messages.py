"""Tells from a sweep's document which metrics differ if they count messages instead of the frames on the air.

Folder formats 1 to 8 counted a message when a node handed it to its radio.
"""

import json
import re
from collections.abc import Sequence

from engine.sweeps.grid import Sweep

_QUEUES_OR_RETRIES = re.compile('"(measured|unit-disk|log-distance|lora)"')
"""Finds the radios of these formats on which a message is not always one frame."""
_OF_TRANSMISSIONS = re.compile(
    r"(all_)?transmissions(_per_\w+)?|all_messages_per_publication|(subscription_)?upkeep_per_s|(upkeep|sent|sent_by)\..+"
)
_WITHOUT_HOPS = re.compile(r"messages|(all_)?messages_per_publication|sent\..+")


def affected_by_the_radio(sweep: Sweep, metrics: Sequence[str]) -> list[str]:
    """Return those of the metrics that may leave out retries, and include frames that were never sent."""
    if sweep.method == "routes" or not _QUEUES_OR_RETRIES.search(json.dumps(sweep.plain)):
        return []
    return list(filter(_OF_TRANSMISSIONS.fullmatch, metrics))


def without_hops(metrics: Sequence[str]) -> list[str]:
    """Return those of the metrics that counted a message to a distant node once."""
    return list(filter(_WITHOUT_HOPS.fullmatch, metrics))
