"""The options that say where the server listens, for `ringcast serve` and for `./run`, which has no packages yet."""

import argparse


def add_address(parser: argparse.ArgumentParser) -> None:
    """Add --host, --class, --port and --https."""
    where = parser.add_mutually_exclusive_group()
    where.add_argument(
        "--host", default="127.0.0.1", help="address to listen on (default: %(default)s, this machine only)"
    )
    where.add_argument(
        "--class",
        dest="host",
        action="store_const",
        const="0.0.0.0",
        help="let others on your network open the page, and print its address for them",
    )
    parser.add_argument(
        "--port", type=_port, default=8000, help="port; 0 chooses a free one (default: %(default)s)"
    )
    parser.add_argument(
        "--https", action="store_true", help="encrypt, with a certificate that the server makes for itself"
    )


def _port(text: str) -> int:
    if text.isascii() and text.isdigit() and int(text) < 2**16:
        return int(text)
    raise argparse.ArgumentTypeError(f"{text!r} is no port; allowed are 0 to 65535")
