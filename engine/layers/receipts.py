"""Detects failed notifications, which tell Hash's routers that a subscriber has left or unsubscribed (Hash §III-C).

A subscriber that does not want an event reports that itself. A client that has left cannot. So clients answer each event
with a RECEIPT, and if none comes within the hello timeout, the router reports the failure.

The layer has the key `broker`, a rule for `Error`, the parameter LAZY, and this field:

    receipt_s: Annotated[Table[float], "node", RECEIPT_S]

The judge counts a lazily ended subscription as wrong until a failed notification or its lease has removed it.
"""

from typing import Annotated, Any, NamedTuple

from engine.core.declare import NONE, Int, Message, Net, NodeId, Param, Seconds
from engine.layers.by_content import MOST

RECEIPT_S = Seconds("latest receipt", needs="lazy_unsubscribe")
LAZY = Param(
    "lazy_unsubscribe",
    0,
    "Lazy unsubscription",
    "1: unsubscribing sends no message. A broker drops a subscription when a notification fails.",
    0,
    1,
)


class Error(NamedTuple):
    """Reports that node `who`, at router `at`, did not accept an event. `to` is NONE at the node that has noticed it."""

    to: Annotated[int, NodeId("to")]
    who: Annotated[int, NodeId("subscriber")]
    at: Annotated[int, NodeId("its router")]
    event: Annotated[int, Int("event", 0, MOST)]


class Receipt(NamedTuple):
    """Confirms that client `who` has received an event."""

    to: Annotated[int, NodeId("to")]
    who: Annotated[int, NodeId("client")]


class Timeout(NamedTuple):
    """A timer message: the wait for a client's receipt has ended."""

    who: Annotated[int, NodeId("client")]
    event: Annotated[int, Int("event", 0, MOST)]


def report_failure(st: Any, net: Net, v: int, who: int, at: int, event: int) -> None:
    """With lazy unsubscription, make node v report that subscriber `who`, at router `at`, did not accept an event."""
    if st.par.lazy_unsubscribe == 1:
        net.after(v, 0.0, Error(NONE, who, at, event))


def await_receipt(st: Any, net: Net, v: int, who: int, event: int) -> None:
    """With lazy unsubscription, start the timeout for the receipt of client `who`."""
    if st.par.lazy_unsubscribe == 1 and who < st.env.n:
        net.after(v, st.par.hello_timeout_s, Timeout(who, event))


def note_presence(st: Any, net: Net, v: int, who: int) -> None:
    """Record that router v has just heard from its client `who`."""
    if st.par.lazy_unsubscribe == 1 and who != NONE:
        st.broker.receipt_s[v][who] = net.now()


def on_receipt(st: Any, net: Net, v: int, j: int, m: Receipt) -> None:
    note_presence(st, net, v, m.who)


def on_timeout(st: Any, net: Net, v: int, j: int, m: Timeout) -> None:
    """Report a failed notification unless router v has heard from the client within the hello timeout."""
    if not 0.0 <= net.now() - st.broker.receipt_s[v][m.who] <= st.par.hello_timeout_s:
        report_failure(st, net, v, m.who, v, m.event)


MESSAGES = (
    Message(Error, "ERROR", "subscription", "A notification has failed.", optional=True),
    Message(
        Receipt, "RECEIPT", "subscription", "A client confirms that it has received an event.", optional=True
    ),
    Message(Timeout, "timeout", "local", "The wait for a receipt has timed out.", optional=True),
)
