"""Defines the server's settings, each of which comes from an environment variable `RINGCAST_<NAME>`.

Beyond a limit, clients get an error: HTTP 413, 422, 429 or 503, or an `error` message on the socket.
"""

import os
import sys
from collections.abc import Mapping
from ipaddress import IPv4Network, IPv6Network, ip_network
from pathlib import Path
from typing import Any, Self

from pydantic import BaseModel, ConfigDict, Field, ValidationError, field_validator

from backend.root_path import checked_root_path
from engine.core.errors import ScenarioError
from engine.documents.locations import local_path

PREFIX = "RINGCAST_"
ROOT = Path(__file__).resolve().parent.parent
BUILT = ROOT / "backend" / "built"
"""The folder of build products, which exists only in an installed package: see tools/build_backend.py."""
PAGE = "http://127.0.0.1:8000/"
"""The default URL of the web UI, with which share links begin."""
NODE_KEY = "node.key"
"""The file in `default_data()` with the key of this user's real nodes on loopback."""


def default_data() -> Path:
    """Return the default folder of the server's database: the user's data folder, outside the source tree.

    Up to 2.1 that was the XDG folder on every system, so macOS and Windows still use the XDG folder if it exists.
    """
    base = os.environ.get("XDG_DATA_HOME") or ""
    if base.startswith("/"):
        return Path(base) / "ringcast"
    folder = Path.home() / ".local" / "share" / "ringcast"
    if sys.platform in ("darwin", "win32") and not folder.is_dir():
        from platformdirs import user_data_path  # the standalone HTML file lacks this package

        folder = user_data_path("ringcast", appauthor=False)
    return folder


def built(name: str, in_clone: Path) -> Path:
    """Return the path of a build product: `BUILT / name` in an installed package, and `in_clone` in a git clone."""
    return BUILT / name if BUILT.is_dir() else in_clone


def networks(text: str) -> list[IPv4Network | IPv6Network]:
    """Parse a comma-separated list of IP addresses and networks; `none` is the empty list. Raises ValueError."""
    return [] if text == "none" else [ip_network(part.strip()) for part in text.split(",") if part.strip()]


class Settings(BaseModel):
    """Limits and folders of one server."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    data: Path = Field(
        default_factory=default_data,
        description="the folder of sessions, short links, sweeps, published pages, and the server's keys and certificate",
    )
    dist: Path = Field(
        default_factory=lambda: built("page", ROOT / "frontend" / "dist"),
        description="the folder of the built web UI; in a clone, the default is `frontend/dist`",
    )
    page_file: Path = Field(
        default_factory=lambda: built("ringcast.html", ROOT / "build" / "ringcast.html"),
        description="the path of the standalone HTML file; in a clone, the default is `build/ringcast.html`",
    )
    lessons: Path | None = Field(None, description="a folder with additional lessons and exercises")
    hosts: str = Field(
        "",
        description="additional host names that the server answers to, separated by commas, such as "
        "`ringcast.example.org`. It always answers to its IP addresses and, if other machines can "
        "reach it, to this machine's name",
    )
    root_path: str = Field("", description="the path that the server is reached at, such as /ringcast")
    origins: str = Field(
        "",
        description="additional origins whose web pages may use the server, separated by commas, such as "
        "`https://example.org`",
    )
    proxies: str = Field(
        "127.0.0.1,::1",
        description="addresses and networks of the proxies whose X-Forwarded headers are "
        "trusted, comma-separated, or `none`",
    )
    show_plugins: bool = Field(False, description="whether visitors may read the source of plug-in files")

    compile_ahead: bool = Field(
        False,
        description="whether protocols are compiled, and the first example is prepared, in the background; "
        "`./run` sets it",
    )
    processes: bool = Field(
        False, description="whether each session runs in its own process; `ringcast serve` sets it"
    )
    session_mb: float = Field(
        2_000.0,
        ge=200,
        description="megabytes of memory that the process of a session, a worker, or a run of a sweep may use",
    )
    step_s: float = Field(
        20.0, gt=0, description="the time limit for one simulation step of a session, in seconds"
    )
    answer_s: float = Field(
        90.0,
        gt=0,
        description="the time limit for a response from a session process, in seconds. Questions about a run are "
        "refused before this limit",
    )
    work_s: float = Field(
        60.0,
        gt=0,
        description="the CPU time, in seconds, for a request that belongs to no session, such as an upload or a check",
    )
    max_nodes: int = Field(20_000, ge=1, description="the maximum number of nodes in a network")
    max_nodes_pairwise: int = Field(
        500,
        ge=1,
        description="the maximum number of nodes for protocols in which each node may keep state about every "
        "other node, such as `source-trees`, `spine` and `rb`",
    )
    max_sessions: int = Field(128, ge=1, description="the maximum number of sessions in memory")
    max_parked: int = Field(
        2_000,
        ge=1,
        description="the maximum number of sessions on disk. Beyond it, the oldest sessions are deleted",
    )
    max_viewers: int = Field(400, ge=1, description="the maximum number of viewers of a session")
    max_body: int = Field(5_000_000, ge=1_000, description="the maximum size of a request body, in bytes")
    max_message: int = Field(
        65_536, ge=1_000, description="the maximum size of a WebSocket message from a client, in bytes"
    )
    max_events: int = Field(
        20_000, ge=1, description="the maximum number of events in the scenario of a session"
    )
    max_virtual_s: float = Field(
        100_000.0, gt=0, description="the virtual time, in seconds, at which a session ends"
    )
    command_rate: float = Field(20.0, gt=0, description="messages per second from one viewer, on average")
    command_burst: int = Field(60, ge=1, description="messages at once from one viewer")
    create_rate: float = Field(
        2.0, gt=0, description="sessions and links per second from one browser, on average"
    )
    create_burst: int = Field(40, ge=1, description="sessions and links at once from one browser")
    address_browsers: int = Field(
        600,
        ge=1,
        description="how many browsers at an IP address get their own rate limit. The ceiling of the address "
        "grows with this number",
    )

    hello_s: float = Field(
        5.0, gt=0, description="the seconds within which a new WebSocket connection must send `hello`"
    )
    stuck_s: float = Field(
        20.0,
        gt=0,
        description="the seconds after which the server disconnects a client that does not read, or stalls an upload",
    )
    pause_s: float = Field(
        60.0, gt=0, description="the seconds without a viewer after which a session pauses"
    )
    park_s: float = Field(
        600.0, gt=0, description="the seconds without a viewer after which a session moves to disk"
    )
    stop_s: float = Field(
        4.0,
        gt=0,
        description="the seconds allowed for moving all sessions to disk when the server stops. After that time, "
        "the server saves only the scenarios of the remaining sessions",
    )
    keep_links_days: float = Field(
        365.0, gt=0, description="the days for which a short link is kept after it was last opened"
    )
    links_mb: float = Field(
        500.0,
        ge=0,
        description="the storage for all short links, in megabytes. When it is full, the web UI offers only long "
        "links",
    )
    keep_sessions_days: float = Field(
        30.0, gt=0, description="the days for which a session is kept after its last visit"
    )

    frame_s: float = Field(0.05, gt=0, description="the seconds between two state frames on the WebSocket")
    slice_s: float = Field(
        0.008, gt=0, description="the seconds for which the engine simulates without yielding to other work"
    )
    undo_nodes: int | None = Field(
        None, ge=0, description="an optional limit on the total number of nodes in all snapshots of a session"
    )
    snapshots_mb: float = Field(
        32.0,
        ge=0,
        description="the memory per session, in megabytes, for the snapshots that rewinding and undo use. Without"
        " a suitable snapshot, the run is replayed from the start",
    )

    prepared_mb: float = Field(
        64.0,
        ge=0,
        description="the storage, in megabytes, for snapshots of shared runs, with which a link is replayed only "
        "once for all its visitors",
    )

    max_sweeps: int = Field(
        200, ge=0, description="the maximum number of stored sweeps, in any state. 0 disables new sweeps"
    )
    max_sweep_runs: int = Field(10_000_000, ge=1, description="the maximum number of runs in a sweep")
    max_sweeps_queued: int = Field(20, ge=1, description="the maximum number of sweeps in the queue")
    sweep_key: str = Field(
        "",
        pattern=r"^([!-~]{16,200})?$",
        repr=False,
        description="the key that sweeps need, 16 to 200 ASCII characters without spaces; empty: they need none",
    )
    sweeps_at_once: int = Field(
        3, ge=1, description="the number of sweeps that the batch process runs concurrently"
    )
    sweeps_mb: float = Field(
        20_000.0, gt=0, description="the storage for the results of all sweeps, in megabytes"
    )
    min_free_mb: float = Field(
        500.0, ge=0, description="the disk space that sweeps must leave free, in megabytes"
    )
    sweeps_idle_s: float = Field(
        600.0, gt=0, description="the seconds without a sweep after which the batch process ends"
    )
    master: str = Field(
        "", description="where Spark runs sweeps: local[*], spark://host:port, sc://host; empty: local[*]"
    )

    @field_validator("root_path")
    @classmethod
    def _check_root_path(cls, text: str) -> str:
        return checked_root_path(text)

    def public_path(self, path: str) -> str:
        """Prefix a path of the server, such as `/docs/`, with the root path, for links, redirects and cookies."""
        return self.root_path + path

    def cookie_name(self, name: str) -> str:
        """Append the root path to a cookie's name, because servers below this root path receive the cookie too."""
        return name + self.root_path.replace("/", "+")

    @field_validator("proxies")
    @classmethod
    def _check_proxies(cls, text: str) -> str:
        networks(text)
        return text

    @property
    def proxy_networks(self) -> list[IPv4Network | IPv6Network]:
        return networks(self.proxies)

    @property
    def allowed_hosts(self) -> frozenset[str]:
        return frozenset(h.strip().casefold() for h in self.hosts.split(",") if h.strip())

    @property
    def allowed_origins(self) -> frozenset[str]:
        return frozenset(o.strip().casefold().rstrip("/") for o in self.origins.split(",") if o.strip())

    @classmethod
    def from_env(cls, env: Mapping[str, str] | None = None, **over: Any) -> Self:
        """Read the settings from the environment; `over` overrides them. Raises ScenarioError, naming the variable."""
        env = os.environ if env is None else env
        values: dict[str, Any] = {
            name: env[PREFIX + name.upper()] for name in cls.model_fields if env.get(PREFIX + name.upper())
        }
        for name in values.keys() & {"data", "lessons"}:
            values[name] = local_path(values[name], PREFIX + name.upper())
        values.update(over)
        try:
            return cls.model_validate(values)
        except ValidationError as error:
            # Report the first invalid setting. A secret, whose field has `repr=False`, is not quoted.
            problem = error.errors()[0]
            name = str(problem["loc"][0])
            allowed = f"{cls.model_fields[name].description}; {problem['msg'].removeprefix('Value error, ')}"
            value = problem["input"] if cls.model_fields[name].repr else "(not shown)"
            raise ScenarioError(
                PREFIX + name.upper(), value, allowed, "this setting cannot be used"
            ) from None
