"""Converts between share link fragments and the server's runs, sessions and response bodies."""

from collections.abc import Sequence
from dataclasses import replace

from backend.http.bodies import SharedLink, Unlinked
from backend.live.control.share_links import shared_run
from backend.live.timeline.session_start import ExpectedDigest, Moment, Start
from backend.settings import Settings
from engine.core.errors import ScenarioError
from engine.run import sharing
from engine.run.run import Run
from engine.scenario import share_link
from engine.scenario.automatic.record import Automatic
from engine.scenario.scenario import Scenario, as_document
from engine.scenario.share_link import Shared

LONG = 2_000
"""Characters above which some chats and mailers cut a link."""
LEAD_S = 3.0
"""A link to a moment starts its run this many seconds before that moment."""
REST_OF_REQUEST = 300
"""Bytes for the other fields of a request that holds a link, such as a question."""


def make_link(
    run: Run,
    first_command: int | None = None,
    present_s: float = 0.0,
    compared: Sequence[Automatic | None] | None = None,
) -> SharedLink:
    """Return the run so far as a share link. `shared_run` explains the arguments."""
    return _as_link(shared_run(run, first_command, present_s, compared), run.digest, run.now)


def moment_link(text: str, question: str) -> SharedLink:
    """Return a link that starts shortly before the end of the link `text`, with a question. Raises ScenarioError."""
    shared = share_link.decode(text)
    digest, end_s = shared.digest, shared.end_s
    if digest is None or end_s is None:
        raise ScenarioError("fragment", text[:20], "a link of a session", "this link leads to no moment")
    return _as_link(replace(shared, lead_s=LEAD_S, question=question.strip()), digest, end_s)


def _as_link(shared: Shared, digest: str, end_s: float) -> SharedLink:
    """Encode a shared run with its end time and digest, and return it as a response body."""
    fragment = share_link.encode(replace(shared, digest=digest, end_s=end_s))
    return SharedLink(
        fragment=fragment,
        length=len(fragment),
        url_path=f"/#{fragment}",
        digest=digest,
        end_s=end_s,
        engine=shared.engine,
        short=len(fragment) > LONG,
    )


def check_fits_request(link: SharedLink, settings: Settings) -> None:
    """Raise ScenarioError if this server would refuse the request that opens the link."""
    if link.length > (most := settings.max_body - REST_OF_REQUEST):
        allowed = f"at most {most:,} characters on this server; {share_link.SMALLER}"
        raise ScenarioError("link", f"{link.length:,} characters", allowed, share_link.TOO_BIG)


def unlink(text: str) -> Unlinked:
    """Decode a link's fragment, or its complete URL, into a response body. Raises ScenarioError."""
    shared = share_link.decode(text)
    return Unlinked(
        scenario=as_document(shared.scenario),
        engine=shared.engine,
        digest=shared.digest,
        end_s=shared.end_s,
        lead_s=shared.lead_s,
        note=sharing.differences(shared),
    )


def open_link(text: str, most_s: float) -> tuple[Scenario, Start]:
    """Decode a link into its scenario and the start of its session: paused at the link's end, or running shortly before it.

    Raises ScenarioError if the link is invalid, needs a missing plug-in, or ends after `most_s` virtual seconds.
    """
    shared = share_link.decode(text)
    sharing.require_plugins(shared)
    if shared.end_s is not None and shared.end_s > most_s:
        allowed = f"at most {most_s:,g} virtual seconds on this server"
        raise ScenarioError("link.end_s", shared.end_s, allowed, "too long to be replayed")
    expected = None
    if shared.digest is not None and shared.end_s is not None:
        expected = ExpectedDigest(shared.digest, shared.end_s)
    # The session first simulates up to `goal` at full speed. `note` tells viewers if the link was made with other code.
    start = Start(note=sharing.differences(shared), goal=shared.end_s, expected_digest=expected)
    # A link to a particular moment starts `lead_s` seconds before that moment, and runs towards it.
    if shared.end_s is not None and shared.lead_s is not None:
        start.moment = Moment(shared.end_s, max(0.0, shared.end_s - shared.lead_s), shared.question)
        start.goal, start.play = start.moment.from_s, True
    return shared.scenario, start
