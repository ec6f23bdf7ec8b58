"""Implements `ringcast serve`, which locks the data folder and runs the web server until it is stopped."""

import logging
import os
from contextlib import ExitStack, suppress
from tempfile import TemporaryDirectory

from backend import lessons
from backend.jobs import snapshots
from backend.server.data_folder import claimed
from backend.server.server import listening, make_server, own_url
from backend.settings import PREFIX, Settings
from backend.system.extras import require
from engine.sweeps import Folder
from ringcast.cli.interruption import stop_as_with_ctrl_c
lazy from spark_batch.store.folders import open_folder


def shown_folder(path: str, cleanup: ExitStack) -> Folder:
    """Open the folder of `--results`, and give the server temporary data, so that it can run beside another server."""
    require("spark", "serve --results")
    snapshots.check(folder := open_folder(path, "--results"), "--results")
    stop_as_with_ctrl_c()  # so that the data is deleted
    data = TemporaryDirectory(prefix="ringcast-results-", ignore_cleanup_errors=True)
    os.environ[f"{PREFIX}DATA"] = cleanup.enter_context(data)
    return folder


def serve(host: str, port: int, https: bool, results: Folder | None = None) -> int:
    """Serve until told to stop. Raises ScenarioError for a port or a data folder that cannot be used."""
    logging.basicConfig(format="%(levelname)s: %(message)s", level=logging.WARNING)
    settings = Settings.from_env({f"{PREFIX}PROCESSES": "1", **os.environ})
    if settings.lessons is not None:
        lessons.files(settings.lessons)  # reports an error in a lesson now, before a student meets it
    with claimed(settings.data) as note_server, listening(host, port) as sock:
        server = make_server(settings, host, sock, https)
        url = own_url(host, sock.getsockname()[1], https)
        note_server(url, server.state.operator_key)
        if results is not None:
            server.state.result_folders[key := snapshots.key_of(results)] = results
            server.greeting += (
                f"\nThe results in {results} are at {url}{settings.public_path(f'/sweep/{key}')}"
            )
        with suppress(KeyboardInterrupt):  # uvicorn raises it again after its clean stop
            server.run(sockets=[sock])
        return 0 if server.started else 1
