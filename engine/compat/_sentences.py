"""Keeps the constants of earlier versions for sentences that now come from the table of a protocol's style."""

from engine.check.report import _DECLARE_FIFO
from engine.core._author_code.wording import DECLARED, IN_CLASS

DECLARE_FIFO = _DECLARE_FIFO.format(DECLARED.declare_promises)
DECLARE_FIFO_IN_CLASS = _DECLARE_FIFO.format(IN_CLASS.declare_promises)
ONCE = DECLARED.storm
OWN_TIMERS = IN_CLASS.postponed
