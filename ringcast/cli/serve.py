"""Implements `ringcast serve`, which locks the data folder and runs the web server until it is stopped."""

import logging
import os
from contextlib import suppress

from backend import lessons
from backend.server.data_folder import claimed
from backend.server.server import listening, make_server, own_url
from backend.settings import PREFIX, Settings


def serve(host: str, port: int, https: bool) -> int:
    """Serve until told to stop. Raises ScenarioError for a port or a data folder that cannot be used."""
    logging.basicConfig(format="%(levelname)s: %(message)s", level=logging.WARNING)
    settings = Settings.from_env({f"{PREFIX}PROCESSES": "1", **os.environ})
    if settings.lessons is not None:
        lessons.files(settings.lessons)  # reports an error in a lesson now, before a student meets it
    with claimed(settings.data) as note_server, listening(host, port) as sock:
        server = make_server(settings, host, sock, https)
        note_server(own_url(host, sock.getsockname()[1], https), server.state.operator_key)
        with suppress(KeyboardInterrupt):  # uvicorn raises it again after its clean stop
            server.run(sockets=[sock])
        return 0 if server.started else 1
