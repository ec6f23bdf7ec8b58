"""Distinguishes local paths from URLs such as s3://bucket/x, which `Path` would treat as a folder named `s3:`."""

import os
import re
import sys
from argparse import ArgumentTypeError
from pathlib import Path
from urllib.parse import unquote

from engine.core.errors import ScenarioError

LOCAL = "a path on this machine"
ADDRESS = re.compile(r"[^/\\]{2,}:[/\\]|\s*(s3[an]?|gs|hdfs|file):", re.IGNORECASE)
"""Matches the start of a URL. One slash is enough, because `Path` has often removed the second."""
DRIVE = re.compile(r"[A-Za-z]:[/\\]")
FILE_ADDRESS = re.compile(r"file:(?://(?:localhost)?)?(/(?!/).*)", re.IGNORECASE)


def without_secrets(address: str) -> str:
    """Return a URL for an error message, without its user name, password and query, even if the URL is malformed."""
    # `scheme` is everything up to the first colon and its slashes, or "" if there is no colon.
    scheme, rest = re.findall(r"(?s)^([^:]*:[/\\]*|)(.*)", address)[0]
    credentials, at_sign, rest = rest.rpartition("@")
    if "?" in credentials:  # the @ may be part of an option
        return f"{scheme}…"
    rest, question_mark, _ = rest.partition("?")
    return f"{scheme}{'…@' if at_sign else ''}{rest}{'?…' if question_mark else ''}"


def local_name(given: str | os.PathLike[str], option: str, allowed: str = LOCAL) -> str:
    """Return a local path unchanged, or the path in a file:// URL. Raises ScenarioError for any other URL or invalid name.

    In the error, `option` names the option or field that gave the path, and `allowed` describes the valid values.
    """
    name, windows = os.fspath(given), sys.platform == "win32"
    if match := FILE_ADDRESS.fullmatch(name.strip()):
        name = unquote(match[1])
        # file:///C:/x gives the path /C:/x, whose leading slash must be removed.
        name = name[1:] if DRIVE.match(name, 1) else name
    if ADDRESS.match(name):
        raise ScenarioError(option, without_secrets(name), allowed, "this URL cannot be used")
    if DRIVE.match(name) and not windows:
        raise ScenarioError(option, without_secrets(name), allowed, "only Windows has drive letters")
    if "\0" in name:
        raise ScenarioError(option, name, allowed, "not a file name")
    return name


def local_path(given: str | os.PathLike[str], option: str, allowed: str = LOCAL) -> Path:
    """Return the result of `local_name` as a Path. Raises ScenarioError."""
    path = Path(local_name(given, option, allowed))
    looks_like_address = ADDRESS.match(str(path)) or DRIVE.match(str(path))  # ./a:/b, without its dot
    return path.absolute() if looks_like_address else path


def output_name(text: str) -> str:
    """Validate the name of an output file or folder, as the argparse `type` of a command-line option."""
    try:
        return local_name(text, "")
    except ScenarioError as error:
        raise ArgumentTypeError(str(error).removeprefix(": ")) from None


def output_path(text: str) -> Path:
    """Return the result of `output_name` as a Path."""
    return Path(output_name(text))
