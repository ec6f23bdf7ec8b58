"""Defines the options that say where the server listens. `./run` imports this before any package is installed."""

import argparse

from backend.root_path import checked_root_path


def add_host_and_port(parser: argparse.ArgumentParser) -> None:
    """Add --host, --class and --port."""
    where = parser.add_mutually_exclusive_group()
    where.add_argument(
        "--host", default="127.0.0.1", help="address to listen on (default: %(default)s, this machine only)"
    )
    where.add_argument(
        "--class",
        dest="host",
        action="store_const",
        const="0.0.0.0",
        help="let others on your network open the web UI, and print the URL for them",
    )
    parser.add_argument(
        "--port", type=_port, default=8000, help="port; 0 chooses a free one (default: %(default)s)"
    )


def add_address(parser: argparse.ArgumentParser) -> None:
    """Add --host, --class, --port, --https, --root-path and --proxies."""
    add_host_and_port(parser)
    parser.add_argument("--https", action="store_true", help="serve HTTPS with a self-signed certificate")
    parser.add_argument(
        "--root-path",
        type=_root_path,
        metavar="PATH",
        help="serve everything below this path, such as /ringcast (default: RINGCAST_ROOT_PATH, or /)",
    )
    parser.add_argument(
        "--proxies",
        metavar="ADDRESSES",
        help="trust the X-Forwarded headers of these proxies, such as 10.0.0.5,10.1.0.0/16, or "
        "`none` (default: RINGCAST_PROXIES, or this machine)",
    )


def _root_path(text: str) -> str:
    """Parse the value of --root-path; raise ArgumentTypeError if it is not valid."""
    try:
        return checked_root_path(text)
    except ValueError as error:
        raise argparse.ArgumentTypeError(f"{text!r} cannot be used: {error}") from None


def _port(text: str) -> int:
    """Parse the value of --port; raise ArgumentTypeError unless it is a number from 0 to 65535."""
    if text.isascii() and text.isdigit() and int(text) < 2**16:
        return int(text)
    raise argparse.ArgumentTypeError(f"{text!r} is not a port number; use 0 to 65535")
