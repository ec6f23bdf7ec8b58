"""Implements `ringcast list` and `ringcast end`, which list and end the sessions and sweeps of the local server."""

import argparse
import json
from contextlib import closing
from typing import Any
from urllib.parse import quote, urlsplit
lazy import ssl  # slow to import, and no other command needs it
lazy from http.client import HTTPConnection, HTTPException, HTTPSConnection

from backend.server.data_folder import CERTIFICATE, noted
from backend.settings import Settings
from engine.core.errors import ScenarioError
from ringcast.cli.commands import add_command

TIMEOUT_S = 60


def add_to(commands: argparse._SubParsersAction[Any]) -> None:
    """Add the commands `list` and `end` to the subparsers."""
    add_command(commands, "list").set_defaults(run=_list)
    end = add_command(commands, "end")
    end.add_argument("ids", nargs="+", metavar="id", help="an id that `ringcast list` prints")
    end.add_argument(
        "--delete", action="store_true", help="also delete a sweep's results, for all its owners"
    )
    end.set_defaults(run=_end)


def _list(args: argparse.Namespace) -> int:
    """Run `ringcast list`: print the server's sessions and sweeps."""
    rows = _ask("GET")
    for row in rows:
        # Visitors choose names, so control characters must not reach the terminal.
        print(f"{row['id']:18} {row['kind']:8} {row['about']:40} {row['name']!r}")
    if not rows:
        print("The server has no running session and no sweep.")
    return 0


def _end(args: argparse.Namespace) -> int:
    """Run `ringcast end`: ask the server to end sessions and sweeps."""
    for id in args.ids:
        print(_ask("DELETE", id, "?delete=true" if args.delete else ""))
    return 0


def _ask(method: str, id: str = "", query: str = "") -> Any:
    """Send a request for /api/work to the server that uses the data folder, and return its JSON. Raises ScenarioError.

    `id` names one session or sweep. The server's URL and the operator's key come from the lock file in that folder.
    """
    folder = Settings.from_env().data
    address, key = noted(folder)
    no_server = ScenarioError(
        "RINGCAST_DATA", str(folder), "the folder of a running server", "no server answers"
    )
    if not address:
        raise no_server
    url = urlsplit(address)
    connection = HTTPConnection(url.netloc, timeout=TIMEOUT_S)
    if url.scheme == "https":
        # The server's certificate is self-signed, so it is trusted explicitly.
        context = ssl.create_default_context(cafile=folder / CERTIFICATE)
        connection = HTTPSConnection(url.netloc, timeout=TIMEOUT_S, context=context)
    try:
        with closing(connection):
            path = f"/api/work/{quote(id)}{query}" if id else "/api/work"
            connection.request(method, path, headers={"Authorization": f"Bearer {key}"})
            response = connection.getresponse()
            answer = json.load(response)
    except OSError, HTTPException, ValueError:
        raise no_server from None
    if response.status != 200:
        error = answer["error"]
        raise ScenarioError(error["path"], id, error["allowed"], error["message"])
    return answer
