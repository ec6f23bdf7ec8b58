"""Serves the web UI from a thread of this process, so that it can simulate the protocols that were registered here."""

import atexit
import concurrent.futures.thread  # noqa: F401  # registers its exit hook before ours
import sys
import tempfile
import threading
import time
import webbrowser
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from html import escape
from pathlib import Path

from backend.jobs import snapshots
from backend.server.server import Server, listening, make_server
from backend.settings import Settings
from backend.system.terminal import is_notebook
from engine.sweeps import Folder

HOST = "127.0.0.1"
STOP_S = 10.0
EMBEDDED = "?embed=overlay,timeline,inspector"


@dataclass(frozen=True)
class LivePage:
    """A run or a sweep in the web UI of a server. A notebook shows it in a frame."""

    url: str
    """The URL in the full web UI."""
    _frame: str

    def __repr__(self) -> str:
        return self.url

    def _repr_html_(self) -> str:
        return (
            f'<iframe title="Ringcast" src="{escape(self._frame)}" width="100%" height="620" '
            f'style="border:0"></iframe><p><a href="{escape(self.url)}" target="_blank" '
            'rel="noopener">Open the full web UI</a></p>'
        )


def show(fragment: str, wait: bool | None) -> LivePage:
    """Serve the run of a share link's fragment. See `ringcast.Run.show`."""
    address, _ = _server()
    return _opened(LivePage(f"{address}#{fragment}", f"{address}{EMBEDDED}#{fragment}"), "The run is", wait)


def show_results(folder: Folder, wait: bool | None) -> LivePage:
    """Serve the result page of a sweep's folder. See `ringcast.SweepResults.show`. Raises: ScenarioError"""
    snapshots.check(folder, "path")
    address, server = _server()
    server.state.result_folders[key := snapshots.key_of(folder)] = folder
    url = f"{address}sweep/{key}"
    return _opened(LivePage(url, url), "The results are", wait)


def _opened(page: LivePage, subject: str, wait: bool | None) -> LivePage:
    """Open a browser unless in a notebook, and serve until Ctrl-C if the caller waits."""
    if not is_notebook():
        webbrowser.open(page.url)
    if wait is None:
        # Only a script has to wait, because the server ends with the process. `sys.ps1` exists at an interactive prompt.
        wait = not (is_notebook() or hasattr(sys, "ps1") or sys.flags.interactive)
    if wait:
        with suppress(KeyboardInterrupt):
            sys.stderr.write(f"{subject} at {page.url}\nPress Ctrl-C to continue.\n")
            while True:
                time.sleep(3600)  # Ctrl-C interrupts this on Windows, too
    return page


@cache
def _server() -> tuple[str, Server]:
    """Start the web server in a background thread, once, and return its URL and the server when it is ready.

    Its data is in a temporary folder that lasts as long as this process.
    """
    data = tempfile.TemporaryDirectory(prefix="ringcast-page-", ignore_cleanup_errors=True)
    atexit.register(data.cleanup)
    settings = Settings.from_env(data=Path(data.name), processes=False, compile_ahead=False, root_path="")
    sock = listening(HOST, 0)
    address = f"http://{HOST}:{sock.getsockname()[1]}/"
    server, ready = make_server(settings, HOST, sock), threading.Event()
    # The server announces its URL once it has started, which serves as the signal that it is ready.
    server.announce = lambda text: ready.set()  # type: ignore[method-assign]

    def serve() -> None:
        try:
            with sock:
                server.run(sockets=[sock])
        finally:
            ready.set()

    thread = threading.Thread(target=serve, name="ringcast page", daemon=True)

    def stop() -> None:
        server.should_exit = True
        thread.join(STOP_S)

    thread.start()
    # Stopping needs thread pools, which Python closes before `atexit`. This hook runs earlier, last registered first.
    getattr(threading, "_register_atexit", atexit.register)(stop)
    ready.wait()
    if not server.started:
        raise RuntimeError("Ringcast's server did not start; the error above says why.")
    return address, server
