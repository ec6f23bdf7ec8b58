"""Runs uv, which installs and locks the Python packages. pip installs uv itself, into the virtual environment.

uv does not read pip's configuration, so that is translated into uv's environment variables. They may hold passwords,
which must not reach a command line. uv hides them in its output.
"""

import ast
import os
import ssl
import subprocess
from collections.abc import Mapping
from pathlib import Path
from urllib.parse import urlsplit
from urllib.request import url2pathname

from tools.console import ROOT, Stop
from tools.steps import PYTHON, environment

OWN_INDEXES = ("UV_DEFAULT_INDEX", "UV_INDEX_URL", "UV_INDEX", "UV_EXTRA_INDEX_URL", "UV_CONFIG_FILE")
"""With one of these, the user has told uv where packages come from."""


def prepare(*arguments: str | Path) -> tuple[list[str | Path], dict[str, str]]:
    """The command `uv pip ARGUMENTS` and its environment."""
    options, env = _translate(_pip_settings(), environment())
    return [PYTHON.with_name("uv"), "pip", *arguments, *options], env


def _pip_settings() -> dict[str, str]:
    """What `pip install` would take from its files and the environment."""
    env = environment() | {"PIP_QUIET": "0", "PIP_VERBOSE": "0", "PIP_LOG": os.devnull}
    command = [str(PYTHON), "-m", "pip", "config", "list"]
    done = subprocess.run(command, env=env, capture_output=True, text=True, check=False)
    if done.returncode:  # its message may quote a password
        raise Stop(f"pip cannot read its configuration; see why with: {' '.join(command)}")
    settings = {}
    for section in ("global.", "install.", ":env:."):  # later ones win
        for line in done.stdout.splitlines():
            name, _, value = line.partition("=")
            if name.startswith(section) and (text := ast.literal_eval(value)):
                settings[name.removeprefix(section).replace("default-timeout", "timeout")] = text
    return settings


def _translate(pip: Mapping[str, str], env: dict[str, str]) -> tuple[list[str], dict[str, str]]:
    """Options and an environment with which uv does as pip would. The user's own UV_* variables win."""
    own = any(env.get(name) for name in OWN_INDEXES)
    indexes = {} if own else pip
    defaults = {
        "UV_DEFAULT_INDEX": indexes.get("index-url"),
        "UV_INDEX": " ".join(_existing(indexes.get("extra-index-url", ""))),
        "UV_FIND_LINKS": ",".join(_existing(pip.get("find-links", ""))),
        "UV_INDEX_STRATEGY": "unsafe-best-match",  # all indexes, as pip; the locks' hashes make it safe
        "UV_INSECURE_HOST": " ".join(pip.get("trusted-host", "").split()),
        "UV_KEYRING_PROVIDER": "subprocess" if pip.get("keyring-provider") == "subprocess" else None,
        "UV_HTTP_TIMEOUT": "timeout" in pip and str(max(1, round(float(pip["timeout"])))),
        "UV_HTTP_RETRIES": pip.get("retries"),
        "SSL_CLIENT_CERT": os.path.expanduser(pip.get("client-cert", "")),
    }
    env = {name: value for name, value in defaults.items() if value} | env
    cert = pip.get("cert") or env.get("REQUESTS_CA_BUNDLE") or env.get("CURL_CA_BUNDLE")
    if cert := os.path.expanduser(cert or ssl.get_default_verify_paths().cafile or ""):
        env["SSL_CERT_DIR" if os.path.isdir(cert) else "SSL_CERT_FILE"] = cert
    if proxy := pip.get("proxy"):
        env |= dict.fromkeys(("HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy"), proxy)
    no_index = indexes.get("no-index", "").lower() in ("1", "y", "yes", "t", "true", "on")
    return ["--no-index"] if no_index else [], env


def _existing(places: str) -> list[str]:
    """These URLs and paths without the folders that do not exist: pip skips those, and uv would fail."""
    kept = []
    for place in map(os.path.expanduser, places.split()):
        url = urlsplit(place)
        if url.scheme in ("http", "https") or (ROOT / url2pathname(url.path)).exists():
            kept.append(place)
    return kept
