"""Tells a path from an address such as s3://bucket/x, which `Path` would take for a folder named `s3:`."""

import os
import re
import sys
from argparse import ArgumentTypeError
from pathlib import Path
from urllib.parse import unquote

from engine.core.errors import ScenarioError

LOCAL = "a path on this machine"
ADDRESS = re.compile(r"[^/\\]{2,}:[/\\]|\s*(s3[an]?|gs|hdfs|file):", re.IGNORECASE)
"""One slash is enough: `Path` has often removed the second."""
DRIVE = re.compile(r"[A-Za-z]:[/\\]")
FILE_ADDRESS = re.compile(r"file:(?://(?:localhost)?)?(/(?!/).*)", re.IGNORECASE)


def without_secrets(address: str) -> str:
    """An address for a message: without user, password and options, however wrongly they are written."""
    scheme, rest = re.findall(r"(?s)^([^:]*:[/\\]*|)(.*)", address)[0]
    before, at, rest = rest.rpartition("@")
    if "?" in before:  # the @ may be part of an option
        return f"{scheme}…"
    rest, mark, _ = rest.partition("?")
    return f"{scheme}{'…@' if at else ''}{rest}{'?…' if mark else ''}"


def local_name(given: str | os.PathLike[str], option: str, allowed: str = LOCAL) -> str:
    """A path as it is, or the path in a file:// address. Raises: ScenarioError for any other address."""
    name, windows = os.fspath(given), sys.platform == "win32"
    if match := FILE_ADDRESS.fullmatch(name.strip()):
        name = unquote(match[1])
        name = name[1:] if DRIVE.match(name, 1) else name
    if ADDRESS.match(name):
        raise ScenarioError(option, without_secrets(name), allowed, "this URL cannot be used")
    if DRIVE.match(name) and not windows:
        raise ScenarioError(option, without_secrets(name), allowed, "only Windows has drive letters")
    if "\0" in name:
        raise ScenarioError(option, name, allowed, "not a file name")
    return name


def local_path(given: str | os.PathLike[str], option: str, allowed: str = LOCAL) -> Path:
    """`local_name` as a path. Raises: ScenarioError"""
    path = Path(local_name(given, option, allowed))
    looks_like_address = ADDRESS.match(str(path)) or DRIVE.match(str(path))  # ./a:/b, without its dot
    return path.absolute() if looks_like_address else path


def output_name(text: str) -> str:
    """The `type` of a command's option that names a file or folder to write."""
    try:
        return local_name(text, "")
    except ScenarioError as error:
        raise ArgumentTypeError(str(error).removeprefix(": ")) from None


def output_path(text: str) -> Path:
    """`output_name` as a path."""
    return Path(output_name(text))
