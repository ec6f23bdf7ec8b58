"""Decodes the trace of the compiled engine, which writes the records of `engine.core.trace` as integers into `net.trace`.

A record there is the length of its message, the bits of its time, its code and five numbers, followed by the message's
fields and list. It is written if its kind of message is `traced`, or its node is `watched`. Most records tell that a
message has arrived. A brief trace has these records only for watched nodes, because Python reads a record some twenty times
as slowly as the engine simulates it.
"""

from collections.abc import Iterator, Sequence
from typing import Any

import numpy as np

from engine.compiled.codegen import Stack
from engine.compiled.kernel import RECORD, TRACE_END
from engine.core.trace import AIRBORNE, COMMAND, DELIVER, DROP, RECV, ROUTE, SEND, Record

NUMBERS = {RECV: 4, DROP: 5, DELIVER: 4, ROUTE: 3, COMMAND: 1}
"""How many numbers follow the code and the time in each kind of record that has no message."""


def room(net: Any) -> int:
    """Return a length for the trace array at which its second half has room for all that one rule may record."""
    return 2 * RECORD * len(net.words)


def take(stack: Stack, net: Any) -> Iterator[Record]:
    """Yield the records that were written since the last call, and empty the trace array."""
    written = net.trace[: net.k[TRACE_END]]
    net.k[TRACE_END] = 0
    # Times are stored as the bits of floats, so `time_at(i)` reads entry i of the same memory as a float.
    numbers, time_at, start = written.tolist(), written.view(np.float64).item, 0
    # A record is RECORD integers (message length, time, code and five values), followed by its message.
    while start < len(numbers):
        message_length, _, code, *rest = numbers[start : start + RECORD]
        if code in (SEND, AIRBORNE):
            seq, cause, v, to, kind = rest
            m = message(stack, kind, numbers[start + RECORD : start + RECORD + message_length])
            # In place of the cause, an AIRBORNE record has the time at which the transmission ends.
            yield code, time_at(start + 1), seq, cause if code == SEND else time_at(start + 4), v, to, kind, m
        else:
            yield code, time_at(start + 1), *rest[: NUMBERS[code]]
        start += RECORD + message_length


def message(stack: Stack, kind: int, numbers: Sequence[int]) -> Any:
    """Rebuild a message from its numbers: as many fields as the widest message has, and then the entries of its list."""
    make, fields = stack.spec.messages[kind].type, numbers[: len(stack.fields[kind])]
    return make(*fields, tuple(numbers[stack.width :])) if stack.lists[kind] else make(*fields)
