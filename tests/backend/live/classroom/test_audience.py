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


def receipt(viewer: Viewer, poll: str, voter: str, answer: str, serial: int = 0) -> tuple[str, Any]:
    """Vote with a `ref`, and return the state of the poll and the answer that counts."""
    viewer.send(type="vote", poll=poll, voter=voter, answer=[answer], serial=serial, ref=7)
    reply = viewer.until("voted")
    assert reply["ref"] == 7
    return reply["state"], reply["answer"]


ASKED = {"type": "ask", "question": "?", "about": "option", "options": ["y", "n"]}


def test_a_voter_learns_which_answer_counts_even_after_the_poll_has_ended(server: Serving) -> None:
    session = server.create()
    with server.viewer(session) as presenter, server.viewer(session, owner=False) as given_up:
        presenter.send(**ASKED)
        poll = given_up.until("polled")["poll"]["id"]
        with server.viewer(session, owner=False) as phone:
            assert receipt(phone, poll, "a", "n", serial=2) == ("open", ["n"])
        assert receipt(given_up, poll, "a", "y", serial=1) == ("open", ["n"])  # the earlier vote arrives late
        presenter.send(type="close-poll")
        assert result(presenter) == [{"answer": ["n"], "votes": 1}]
        with server.viewer(session, owner=False) as phone:
            assert receipt(phone, poll, "a", "y", serial=3) == ("closed", ["n"])
            assert receipt(phone, poll, "b", "y") == ("closed", None)
            presenter.send(type="close-poll", forget=True)
            presenter.until(lambda m: kind(m) == "polled" and m["poll"] is None)
            assert receipt(phone, poll, "a", "y", serial=3) == ("closed", ["n"])
            for _ in range(4):
                presenter.send(**ASKED)
                later = presenter.until("polled")["poll"]["id"]
                assert receipt(phone, later, "c", "y") == ("open", ["y"])
                presenter.until("polled")
                assert receipt(phone, poll, "a", "y", serial=3) == ("closed", ["n"])
                assert receipt(phone, poll, "b", "y") == ("closed", None)
            presenter.send(**ASKED)
            presenter.until("polled")
            assert receipt(phone, poll, "a", "y") == ("replaced", None)


def test_the_presenter_is_told_how_many_connected_watchers_have_not_answered(server: Serving) -> None:
    session = server.create()
    with server.viewer(session) as presenter, server.viewer(session, owner=False) as first:

        def counts() -> tuple[int, int]:
            poll = presenter.until("polled")["poll"]
            return poll["votes"], poll["waiting"]

        presenter.send(type="ask", question="?", about="option", options=["y", "n"])
        poll = first.until("polled")["poll"]["id"]
        assert counts() == (0, 1)
        with server.viewer(session, owner=False) as dropping:
            assert counts() == (0, 2)
            vote(dropping, poll, "a", "y")
            assert counts() == (1, 1)
        with server.viewer(session, owner=False):
            assert counts() == (1, 2)
            vote(first, poll, "b", "y")
            assert counts() == (2, 1)
        assert counts() == (2, 0)


def test_a_lost_poll_is_reopened_once_and_counts_old_and_new_clients(server: Serving) -> None:
    session = server.create()  # A new session knows as little about a poll as a restored session.
    reopen = {"type": "reopen-poll", "poll": "lost", "asked": ASKED}
    with (
        server.viewer(session) as presenter,
        server.viewer(session, owner=False) as new,
        server.viewer(session, owner=False) as old,
    ):
        assert receipt(new, "lost", "a", "y") == ("lost", None)
        new.send(**reopen)
        assert new.until("error")["message"] == "only the owner can do that"
        presenter.send(**reopen)
        assert old.until("polled")["poll"] == {
            "id": "lost",
            "asked": ASKED,
            "votes": 0,
            "result": None,
            "waiting": 2,
        }
        assert receipt(new, "lost", "a", "y") == receipt(new, "lost", "a", "y") == ("open", ["y"])
        assert vote(old, "lost", "b", "y") == ""
        assert not old.all("voted")
        presenter.send(**reopen)
        presenter.send(type="close-poll")
        assert result(presenter) == [{"answer": ["y"], "votes": 2}]
        presenter.send(type="close-poll", forget=True)
        presenter.send(**reopen)
        assert vote(presenter, "lost", "c", "y") == "vote.poll"
        with server.viewer(session) as back:
            assert back.until("polled")["poll"] is None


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


def test_a_redirection_with_a_ref_is_confirmed_and_is_void_after_the_owners_return(server: Serving) -> None:
    session = server.create()
    with server.viewer(session) as earlier, server.viewer(session) as latest:
        latest.send(type="lead", session="wanted", ref=7)
        assert latest.until("done")["ref"] == 7
        earlier.send(type="lead", session="delayed", ref=8)
        assert earlier.until("done")["ref"] == 8
        with server.viewer(session, owner=False) as watcher:
            assert watcher.until("led")["session"] == "wanted"
            earlier.send(type="lead", session="without-ref")
            assert watcher.until("led")["session"] == "without-ref"


def test_only_the_owner_can_share_a_lesson_step_and_a_selection_with_watchers(server: Serving) -> None:
    session = server.create()
    step = {"name": "why-a-ring", "step": 2, "has_run": False, "solved_with": "1 fault"}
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


def test_the_welcome_has_the_poll_and_the_questions_that_have_closed(server: Serving) -> None:
    session = server.create()

    def welcome_after(**message: Any) -> tuple[Any, list[str]]:
        presenter.send(**message)
        poll = presenter.until("polled")["poll"]
        with server.viewer(session) as late:
            (welcome,) = late.all("welcome")
        assert welcome["poll"] == poll
        return poll and poll["asked"]["question"], welcome["closed_questions"]

    with server.viewer(session) as presenter:
        assert welcome_after(type="ask", question="A?", about="node") == ("A?", [])
        assert welcome_after(type="close-poll") == ("A?", ["A?"])
        assert welcome_after(type="ask", question="B?", about="node") == ("B?", ["A?"])
        assert welcome_after(type="close-poll", forget=True) == (None, ["A?", "B?"])
        assert welcome_after(type="ask", question="A?", about="node") == ("A?", ["B?"])


def test_a_client_that_reconnects_counts_as_one_viewer(server: Serving) -> None:
    session = server.create()

    def connect(client: str | None) -> Viewer:
        viewer = Viewer(f"ws://127.0.0.1:{server.port}{session['ws']}", hello=False)
        viewer.send(type="hello", v=1, client=client)
        viewer.until("welcome")
        return viewer

    with connect(None), connect(None), connect("a") as dead, connect("b"), connect("a") as again:
        assert again.all("welcome")[0]["run"]["viewers"] == 5
        assert dead.until_closed()[1] == 1001
        again.until(lambda m: kind(m) == "run" and m["viewers"] == 4)


def test_a_full_session_admits_its_owner_and_a_client_that_reconnects(
    own_server: Callable[..., Serving],
) -> None:
    server = own_server(max_viewers=2)
    session = server.create()

    def connect(**hello: str) -> Viewer:
        viewer = Viewer(f"ws://127.0.0.1:{server.port}{session['ws']}", hello=False)
        viewer.send(type="hello", v=1, **hello)
        return viewer

    with connect(client="a") as dead, connect(client="b") as other:
        dead.until("welcome")
        other.until("welcome")
        with connect(client="c") as stranger:
            assert stranger.until_closed()[1] == 1013
        with connect(client="a") as again, connect(token=session["token"]) as owner:
            assert again.until("welcome")["role"] == "watcher"
            assert owner.until("welcome")["role"] == "owner"
            assert dead.until_closed()[1] == 1001
