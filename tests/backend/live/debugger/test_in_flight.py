"""Tests the list of messages in flight in a live session, and commands that name a copy by its `seq`."""

import pytest

from tests.backend.live.debugger.test_search import find
from tests.backend.live.timeline.test_past import ask, moment, play_to, shown
from tests.backend.support import kind
from tests.engine.commands.test_scheduling import flood
from tests.engine.run.code.test_code import FLOODING, LINE
from tests.engine.support import document_of, publish


def listed(server, id, **query):
    """Return a page of the session's messages in flight, by default only the PUB messages."""
    query = {"message": "PUB"} | query
    return server.http.get(f"/api/sessions/{id}/in-flight", params=query).raise_for_status().json()


def summary(answer):
    """Return the receiver, `nth`, arrival time and held flag of each listed message."""
    return [(m["receiver"], m["nth"], m["due"], m["held"]) for m in answer["messages"]]


def act(viewer, do, row, ref=1, **more):
    """Apply the command `do` to a listed message, and return the `done` or `error` answer."""
    event = {
        "do": do,
        "from": row["sender"],
        "to": row["receiver"],
        "message": row["message"]["name"],
        **more,
    }
    viewer.send(type="command", ref=ref, event=event, seq=row["seq"])
    return viewer.until(lambda m: kind(m) in ("done", "error") and m["ref"] == ref)


def test_delaying_dropping_or_delivering_a_message_in_flight_works_and_can_be_undone(server):
    session = server.create(**flood(publications=2))
    id = session["id"]
    with server.viewer(session) as viewer:
        before = play_to(viewer, 10.125)
        answer = listed(server, id, node="C")
        assert summary(answer) == [("C", 1, 10.25, False), ("C", 2, 10.25, False)]
        first, second = answer["messages"]
        assert {"name": "channel", "value": "0 (c)"} in first["message"]["fields"]

        assert kind(act(viewer, "delay-message", second, by_s=2)) == "done"
        assert summary(listed(server, id, held=True)) == [("C", 2, 12.25, True)]
        assert kind(act(viewer, "drop-message", first, 2)) == "done"
        assert act(viewer, "drop-message", first, 3)["message"] == "this PUB is no longer in flight"
        assert summary(listed(server, id, node="C")) == [("C", 1, 12.25, True)]
        assert kind(act(viewer, "deliver-message", second, 4, nth=2)) == "done"  # `nth` is outdated
        events = server.http.get(f"/api/sessions/{id}/scenario").json()["events"][-3:]
        assert [(event["do"], event.get("nth", 1)) for event in events] == [
            ("delay-message", 2),
            ("drop-message", 1),
            ("deliver-message", 1),
        ]
        ask(viewer, "undo", 5)
        ask(viewer, "undo", 6)
        assert moment(ask(viewer, "undo", 7)) == moment(before)
        assert listed(server, id, node="C") == answer


def test_a_watcher_can_list_messages_in_flight_but_cannot_drop_them(server):
    session = server.create(**flood())
    with server.viewer(session) as owner, server.viewer(session, owner=False) as watcher:
        play_to(owner, 10.125)
        rows = listed(server, session["id"])["messages"]
        assert act(watcher, "drop-message", rows[0])["message"] == "only the owner can do that"
        assert listed(server, session["id"])["messages"] == rows


def test_dropping_a_message_in_the_past_continues_the_run_from_that_moment(server):
    session = server.create(**flood())
    with server.viewer(session) as viewer:
        play_to(viewer, 14)
        assert listed(server, session["id"])["messages"] == []
        viewer.send(type="seek", t=10.125)
        shown(viewer, 10.125)
        assert kind(act(viewer, "drop-message", listed(server, session["id"])["messages"][1])) == "done"
        assert [row[0] for row in summary(listed(server, session["id"]))] == ["C", "E"]


def test_the_frame_after_a_seek_contains_the_subscriptions_in_flight(server):
    events = [
        {"t": t, "do": do, "node": "1", "channel": "c"}
        for t, do in ((20, "subscribe"), (20.25, "unsubscribe"))
    ]
    session = server.create(**document_of("sf", {"kind": "line", "n": 2}, events, 60, radio={"delay_s": 0.5}))
    with server.viewer(session) as viewer:
        play_to(viewer, 22)
        viewer.send(type="seek", t=20.375)
        shown(viewer, 20.375)
        assert [send[:4] for send in viewer.frames()[-1].sends] == [(20, 0.5, 1, 0), (20.25, 0.5, 1, 0)]


def test_a_delayed_message_does_not_hide_other_messages_in_the_frame_after_a_seek(server):
    events = [{"t": t, "do": "subscribe", "node": "1", "channel": c} for t, c in ((20, "c"), (20.125, "d"))]
    events.append({"t": 20.25, "do": "delay-message", "from": "1", "to": "0", "message": "SUB", "by_s": 5})
    session = server.create(**document_of("sf", {"kind": "line", "n": 2}, events, 60, radio={"delay_s": 0.5}))
    with server.viewer(session) as viewer:
        play_to(viewer, 22)
        viewer.send(type="seek", t=20.375)
        shown(viewer, 20.375)
        assert sorted(send[0] + send[1] for send in viewer.frames()[-1].sends) == [20.625, 25.5]


@pytest.mark.slow
def test_paging_through_thousands_of_messages_in_flight_lists_each_exactly_once(server):
    events = [publish("0", 10)] * 40
    session = server.create(**document_of("flooding", {"kind": "star", "n": 60}, events, 20))
    with server.viewer(session) as viewer:
        play_to(viewer, 10.005)
        pages = [listed(server, session["id"], offset=offset) for offset in range(0, 2360, 50)]
        copies = {(row["receiver"], row["nth"]) for page in pages for row in page["messages"]}
        assert copies == {(str(w), nth) for w in range(1, 60) for nth in range(1, 41)}
        assert pages[0]["counts"]["PUB"] == pages[0]["matching"] == 2360
        assert listed(server, session["id"], offset=10**9) == pages[-1]
        assert listed(server, session["id"], node="nobody")["matching"] == 0
        assert listed(server, session["id"], message="SUB")["matching"] == 0


@pytest.mark.slow
def test_listing_is_refused_only_while_too_many_messages_are_in_flight(server):
    events = [publish("0", 10)] * 201 + [publish("0", 10.005)]
    scenario = document_of("flooding", {"kind": "star", "n": 101}, events, 20)
    session = server.create({"scenario": scenario, "play": False})
    with server.viewer(session) as viewer:
        play_to(viewer, 10.001)
        refused = server.http.get(f"/api/sessions/{session['id']}/in-flight")
        assert refused.status_code == 409
        assert "more than 20,000 messages" in refused.json()["error"]["message"]
        play_to(viewer, 10.022)
        assert listed(server, session["id"])["matching"] == 100


def test_each_compared_run_lists_its_own_messages_in_flight(server):
    session = server.create(**flood(compare=[{"radio": {"kind": "ideal", "delay_s": 1}}]))
    with server.viewer(session) as viewer:
        play_to(viewer, 10.125)
        act(viewer, "drop-message", listed(server, session["id"])["messages"][0])
        assert summary(listed(server, f"{session['id']}.1")) == [("D", 1, 11, False), ("E", 1, 11, False)]


@pytest.mark.slow
def test_a_debugger_search_for_several_message_types_pauses_when_any_is_in_flight(server):
    events = [{"t": 30, "do": "subscribe", "node": "0", "channel": "news"}]
    scenario = document_of("sf", {"kind": "line", "n": 2}, events, 60)
    session = server.create({"scenario": scenario, "play": False})
    with server.viewer(session) as viewer:
        viewer.send(type="find", ref=1, sends=["PUB", "SUB"])
        viewer.until("done")
        answer = listed(server, session["id"], message=["PUB", "SUB"])
        assert (answer["t"], summary(answer)) == (30, [("1", 1, pytest.approx(30.01), False)])
        assert {"name": "filter", "value": "0 (news)"} in answer["messages"][0]["message"]["fields"]
        viewer.send(type="find", ref=2, sends=["PUB", "NOPE"])
        assert viewer.until("error")["path"] == "find.sends"


@pytest.mark.slow
@pytest.mark.parametrize("do", ["drop-message", "deliver-message"])
def test_stepping_back_over_a_deliver_or_drop_command_restores_the_list_of_messages_in_flight(server, do):
    session = server.create({"scenario": LINE, "play": False})

    def rows():
        return listed(server, session["id"])["messages"]

    def step_back():
        assert kind(find(viewer, lines={FLOODING: []}, back=True)) == "done"

    with server.viewer(session) as viewer:
        find(viewer, sends="PUB", node="1")
        before = rows()
        act(viewer, "deliver-message", before[0])
        delivered = rows()
        step_back()
        assert rows() == before
        assert kind(act(viewer, do, before[0])) == "done"
        ask(viewer, "undo", 2)  # the command was given in the past, so its branch goes with it
        assert rows() == delivered
        act(viewer, "deliver-message", delivered[0])
        ask(viewer, "undo", 4)
        ask(viewer, "redo", 5)  # leaves a snapshot between the two commands
        ask(viewer, "undo", 6)
        act(viewer, "deliver-message", delivered[0])
        step_back()  # to the step that a replay makes of both commands
        step_back()
        assert rows() == before
