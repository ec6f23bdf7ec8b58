"""Postpones Ctrl-C, so that a command whose results cannot be computed again can save them before it ends."""

import signal
import sys
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

STUCK_S = 5
"""The time after Ctrl-C within which the work has to stop by itself."""


def _may_handle_signals() -> bool:
    return threading.current_thread() is threading.main_thread()


def stop_as_with_ctrl_c() -> None:
    """Treat SIGTERM and the closing of the terminal like Ctrl-C."""
    if _may_handle_signals():
        signal.signal(signal.SIGTERM, signal.default_int_handler)
        if sys.platform != "win32" and signal.getsignal(signal.SIGHUP) is signal.SIG_DFL:  # not under nohup
            signal.signal(signal.SIGHUP, lambda *_: signal.raise_signal(signal.SIGTERM))


class Interruption(ExitStack):
    """From `postpone` to the end of the `with` block, Ctrl-C and SIGTERM only set `is_requested`."""

    is_requested = False
    was_forced = False
    _may_force = False

    def postpone(self) -> None:
        """Catch Ctrl-C and SIGTERM until the `with` block ends. This does nothing on Windows or outside the main thread."""
        if sys.platform != "win32" and _may_handle_signals():
            handlers = {
                signal.SIGINT: self._request,
                signal.SIGTERM: self._request,
                signal.SIGALRM: self._force,
            }
            for number, handler in handlers.items():
                # Installing a handler returns the previous handler, which the callback restores on exit.
                self.callback(signal.signal, number, signal.signal(number, handler))
            # On exit, a pending alarm is cancelled.
            self.callback(signal.alarm, 0)

    @contextmanager
    def unless_stuck(self) -> Iterator[None]:
        """Leave this block by force if it is still running `STUCK_S` after the request, and set `was_forced`."""
        try:
            self._may_force = True
            yield
        except KeyboardInterrupt:
            self.was_forced = True
        finally:
            self._may_force = False

    def _request(self, *_: object) -> None:
        """Handle Ctrl-C or SIGTERM: set `is_requested`, and set an alarm for `STUCK_S` later."""
        if sys.platform != "win32" and not self.is_requested:
            signal.alarm(STUCK_S)
        self.is_requested = True

    def _force(self, *_: object) -> None:
        """Handle the alarm: raise KeyboardInterrupt if an `unless_stuck` block is still running."""
        if self._may_force:
            raise KeyboardInterrupt
