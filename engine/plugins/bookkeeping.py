"""Lists the fields and parameters that built-in layers use for themselves, and that a plug-in need not declare."""

from engine.core.declare import Kind
from engine.layers import broker_filters, duplicates, event_store, fallback_flood, overflows, storm_limits
from engine.layers.early_renewal import EARLY_RENEWALS, RENEWALS_LEFT, RING_CHECKSUM
from engine.protocols import mft, sb

STATISTICS: dict[str, dict[str, Kind]] = {
    "seen": {"memory_overflows": overflows.FORGOTTEN, "memory_horizon": overflows.HORIZON},
    "flooded": {"memory_overflows": fallback_flood.NOT_REMEMBERED},
    "served": {"memory_overflows": duplicates.SERVED_AGAIN, "memory_horizon": overflows.HORIZON},
    "handled": {"memory_overflows": storm_limits.FORWARDED_AGAIN},
    "relayed": {"sub_overflows": storm_limits.SUBS_DROPPED},
    "unpaid": {"copy_overflows": storm_limits.COPIES_DROPPED},
    "owed": {"store_overflows": event_store.OVERWRITTEN},
    "listed": {"list_overflows": mft.UNLISTED},
    "ended_who": {"ending_overflows": sb.UNNOTED},
    "owned": {"full": broker_filters.FULL},
    "ns": {"ring_checksum": RING_CHECKSUM, "renewals_left": RENEWALS_LEFT},
}
"""For each table: the fields in which built-in functions count its overflows, or which only a new option needs."""
LIMITS = (
    storm_limits.RECENT_PARAM,
    storm_limits.FREE_COPIES_PARAM,
    storm_limits.spare_subs_param("")._replace(size=None),
    EARLY_RENEWALS,
)
"""Parameters that were constants, or whose default turns a new option off."""
