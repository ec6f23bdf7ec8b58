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
"""The folder of build products, which exists only in an installed package: see tools/wheel.py."""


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

    data: Path = Field(default_factory=default_data, description="folder of the database")
    dist: Path = Field(
        default_factory=lambda: built("page", ROOT / "frontend" / "dist"),
        description="folder of the built web UI",
    )
    page_file: Path = Field(
        default_factory=lambda: built("ringcast.html", ROOT / "build" / "ringcast.html"),
        description="path of the standalone HTML file",
    )
    lessons: Path | None = Field(None, description="folder of additional lessons and exercises")
    hosts: str = Field(
        "",
        description="additional host names of the server, comma-separated, besides its IP "
        "addresses and this machine's name",
    )
    root_path: str = Field("", description="the path that the server is reached at, such as /ringcast")
    origins: str = Field("", description="additional origins whose pages may use the server, comma-separated")
    proxies: str = Field(
        "127.0.0.1,::1",
        description="addresses and networks of the proxies whose X-Forwarded headers are "
        "trusted, comma-separated, or `none`",
    )
    show_plugins: bool = Field(False, description="whether visitors may read the source of plug-in files")

    compile_ahead: bool = Field(
        False,
        description="whether protocols are compiled, and the first example is prepared, in the background",
    )
    processes: bool = Field(
        False, description="whether each session runs in its own process; `ringcast serve` sets it"
    )
    session_mb: float = Field(
        2_000.0, ge=200, description="megabytes of memory that the process of a session may use"
    )
    step_s: float = Field(20.0, gt=0, description="seconds that one step of a session may take")
    answer_s: float = Field(
        90.0, gt=0, description="seconds that the process of a session may need for an answer"
    )
    max_nodes: int = Field(20_000, ge=1, description="nodes in a network")
    max_nodes_pairwise: int = Field(
        500, ge=1, description="nodes in a session whose protocol stores state about every other node"
    )
    max_sessions: int = Field(128, ge=1, description="sessions in memory at a time")
    max_parked: int = Field(2_000, ge=1, description="sessions kept on disk")
    max_viewers: int = Field(400, ge=1, description="viewers of one session")
    max_body: int = Field(5_000_000, ge=1_000, description="bytes in a request body")
    max_message: int = Field(65_536, ge=1_000, description="bytes in a message on the socket")
    max_events: int = Field(20_000, ge=1, description="events in a live document")
    max_virtual_s: float = Field(100_000.0, gt=0, description="virtual seconds a session may reach")
    command_rate: float = Field(20.0, gt=0, description="messages per second from one viewer, on average")
    command_burst: int = Field(60, ge=1, description="messages at once from one viewer")
    create_rate: float = Field(
        2.0, gt=0, description="sessions and links per second from one browser, on average"
    )
    create_burst: int = Field(40, ge=1, description="sessions and links at once from one browser")
    address_browsers: int = Field(
        600, ge=1, description="browsers behind one IP address that each get their own rate limit"
    )

    hello_s: float = Field(5.0, gt=0, description="seconds a viewer has to say hello")
    stuck_s: float = Field(
        20.0, gt=0, description="seconds after which a viewer that does not read is disconnected"
    )
    pause_s: float = Field(60.0, gt=0, description="seconds without a viewer until a session pauses")
    park_s: float = Field(
        600.0, gt=0, description="seconds without a viewer until a session is moved to disk"
    )
    stop_s: float = Field(
        4.0, gt=0, description="seconds for saving all sessions to disk when the server stops"
    )
    keep_links_days: float = Field(
        365.0, gt=0, description="days a short link is kept after it was last opened"
    )
    links_mb: float = Field(500.0, ge=0, description="megabytes of all short links")
    keep_sessions_days: float = Field(
        30.0, gt=0, description="days a parked session is kept after its last visit"
    )

    frame_s: float = Field(0.05, gt=0, description="seconds between frames")
    slice_s: float = Field(0.008, gt=0, description="seconds that the engine simulates without a break")
    undo_nodes: int | None = Field(None, ge=0, description="nodes in all snapshots of a session")
    snapshots_mb: float = Field(
        32.0, ge=0, description="megabytes of snapshots for looking back and undo, per session"
    )

    prepared_mb: float = Field(
        64.0, ge=0, description="megabytes of shared runs, each replayed once for all who open its link"
    )

    max_sweeps: int = Field(200, ge=0, description="sweeps kept, whatever their state; 0: none may be made")
    max_sweep_runs: int = Field(10_000_000, ge=1, description="runs in a sweep")
    max_sweeps_queued: int = Field(20, ge=1, description="sweeps that wait for their turn")
    sweep_key: str = Field(
        "",
        pattern=r"^([!-~]{16,200})?$",
        repr=False,
        description="the key that sweeps need, 16 to 200 ASCII characters without spaces; empty: they need none",
    )
    sweeps_at_once: int = Field(3, ge=1, description="sweeps that share the batch process fairly")
    sweeps_mb: float = Field(20_000.0, gt=0, description="megabytes of all sweeps' results")
    min_free_mb: float = Field(500.0, ge=0, description="megabytes that sweeps leave free on the disk")
    sweeps_idle_s: float = Field(
        600.0, gt=0, description="seconds without a sweep until the batch process is ended"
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
        given: dict[str, Any] = {
            name: env[PREFIX + name.upper()] for name in cls.model_fields if env.get(PREFIX + name.upper())
        }
        for name in given.keys() & {"data", "lessons"}:
            given[name] = local_path(given[name], PREFIX + name.upper())
        given.update(over)
        try:
            return cls.model_validate(given)
        except ValidationError as error:
            first = error.errors()[0]
            name = str(first["loc"][0])
            allowed = f"{cls.model_fields[name].description}; {first['msg'].removeprefix('Value error, ')}"
            value = first["input"] if cls.model_fields[name].repr else "(not shown)"
            raise ScenarioError(
                PREFIX + name.upper(), value, allowed, "this setting cannot be used"
            ) from None
