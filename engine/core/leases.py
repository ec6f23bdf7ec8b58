"""Defines how a layer declares its leases, and what a node does when it unsubscribes, so that the web UI can explain both.

The declarations change no result. Each names the rules that it describes, and is ignored in a layer that has other rules.
"""

from collections.abc import Callable
from typing import Any, NamedTuple


class Leaving(NamedTuple):
    """What a node does in `rule`, its rule for `Unsubscribe`. `text` is a sentence about the node that begins with "It".

    Leaving is silent if no message announces it, neither at once nor later.
    """

    rule: Callable[..., None]
    is_silent: bool
    text: str


class Leases(NamedTuple):
    """The leases of the entries in a layer's `table`. The texts are complete sentences.

    The rule `renewal` handles the message that renews an entry, and stores the time in the field `renewed`, which is
    indexed by node, channel and the key of the entry's row. An entry is stale if it is older than the parameter `lease`,
    and has expired if it is older than the parameter `expiry`. `factor(st, v)` multiplies both at node v. The timer `check`
    replaces an expired entry with its candidate if `candidate_text` says what that is, and otherwise deletes the entry.
    """

    renewal: Callable[..., None]
    renewed: str
    lease: str
    expiry: str
    check: Callable[..., None]
    stale_text: str
    expiry_text: str
    candidate_text: str = ""
    no_candidate_text: str = ""
    factor: Callable[[Any, int], float] | None = None
