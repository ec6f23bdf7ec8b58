"""Tests the audience features: polls, the presenter's view, and redirecting watchers to the next session."""

from collections.abc import Callable
from typing import Any

import pytest

from tests.backend.support import Serving, Viewer, kind, wait_for

pytestmark = pytest.mark.hosts("local", "processes")


def vote(viewer: Viewer, poll: str, voter: str, *answer: str) -> str:
    """Vote, wait until the session has handled the vote, and return the error's path or an empty string."""
    viewer.send(type="vote", poll=poll, voter=voter, answer=answer)
    viewer.send(type="undo", ref=1)  # refused, after the vote
    first = viewer.until("error")
    if first["ref"] == 1:
        return ""
    viewer.until("error")
    return str(first["path"])


def result(viewer: Viewer) -> Any:
    """Wait until the poll is closed, and return its result."""
    return viewer.until(lambda m: kind(m) == "polled" and m["poll"]["result"] is not None)["poll"]["result"]


def test_each_viewer_has_one_vote_and_sees_the_result_when_the_poll_closes(server: Serving) -> None:
    session = server.create()
    with server.viewer(session) as presenter, server.viewer(session, owner=False) as first:
        presenter.send(type="ask", question="Which link?", about="link")
        poll = first.until("polled")["poll"]["id"]
        vote(first, poll, "a", "3", "4")
        vote(first, poll, "another name", "1", "2")
        for voter, link in [("b", "34"), ("c", "01"), ("b", "21")]:  # b loses the connection and comes back
            with server.viewer(session, owner=False) as late:
                assert late.until("polled")["poll"]["result"] is None
                assert vote(late, poll, voter, *link) == ""
        first.send(type="close-poll")
        assert first.until("error")["message"] == "only the owner can do that"
        presenter.send(type="close-poll")
        assert (
            result(first)
            == result(presenter)
            == [{"answer": ["1", "2"], "votes": 2}, {"answer": ["0", "1"], "votes": 1}]
        )
        assert vote(first, poll, "a", "0", "1") == "vote.poll"
        presenter.send(type="close-poll", forget=True)
        assert first.until("polled")["poll"] is None


@pytest.mark.parametrize(
    ("about", "right", "wrong"),
    [("link", "12", ["", "1", "11", "13", "1x"]), ("node", "1", ["x", "12"]), ("option", "y", ["1", "yn"])],
)
def test_a_vote_with_an_invalid_answer_or_poll_id_is_refused(
    server: Serving, about: str, right: str, wrong: list[str]
) -> None:
    session = server.create()
    with server.viewer(session) as presenter, server.viewer(session, owner=False) as watcher:
        presenter.send(type="ask", question="?", about=about, options=["y", "n"])
        poll = watcher.until("polled")["poll"]["id"]
        assert vote(watcher, poll, "a", *right) == ""
        assert vote(watcher, "an earlier one", "a", *right) == "vote.poll"
        assert {vote(watcher, poll, "a", *answer) for answer in wrong} == {"vote.answer"}


def test_watchers_are_redirected_to_the_presenters_next_session_until_the_presenter_returns(
    own_server: Callable[..., Serving],
) -> None:
    server = own_server(park_s=0.5)
    session = server.create()
    with server.viewer(session) as presenter, server.viewer(session, owner=False) as watcher:
        presenter.send(type="lead", session="next")
        assert watcher.until("led")["session"] == "next"
    wait_for(lambda: not server.sessions.live, "the session to be put on disk")
    with server.viewer(session, owner=False) as late:
        assert late.until("led")["session"] == "next"
    with server.viewer(session), server.viewer(session, owner=False) as late:
        late.until("looked")
        assert not late.all("led")


def test_only_the_owner_can_share_a_lesson_step_and_a_selection_with_watchers(server: Serving) -> None:
    session = server.create()
    step = {"name": "why-a-ring", "step": 2, "has_run": False}
    view = {"box": None, "pane": "both", "selected": ["1", "2"], "lesson": step}
    with server.viewer(session) as presenter, server.viewer(session, owner=False) as watcher:
        presenter.send(type="look", **view)
        assert watcher.until(lambda m: kind(m) == "looked" and m["lesson"]) == {"type": "looked", **view}
        watcher.send(type="look", box=None)
        assert watcher.until("error")["message"] == "only the owner can do that"
        for wrong in [
            {"selected": ["1", "2", "3"]},
            {"selected": ["x" * 201]},
            {"lesson": {**step, "name": "../health"}},
            {"lesson": {**step, "name": "x" * 101}},
            {"lesson": {**step, "step": 0}},
            {"lesson": {**step, "step": 1_001}},
            {"lesson": {**step, "text": "Hello"}},
        ]:
            presenter.send(type="look", box=None, **wrong)
            assert next(iter(wrong)) in presenter.until("error")["path"]
        with server.viewer(session, owner=False) as late:
            assert late.until("looked") == {"type": "looked", **view}
