"""The answers that a released server gave to a live client keep their keys and values.

An entry of `live.json` names the function of this module that gets the answer, and the function's arguments.
"""

from contextlib import contextmanager

from tests.backend.support import Viewer, kind
from tests.released.support import HERE, SLOW_SERVERS, assert_kept, by_kind, each, frozen, upgraded, without
from tests.released.withdrawn import with_withdrawn_lists, without_withdrawn_of_mesh


class Client:
    """Makes the recorded requests to the server of a version. `name` is the name of a scenario or a network file."""

    def __init__(self, server, version):
        self._server, self._version = server, version

    def _scenario(self, name):
        return upgraded(self._version, frozen(self._version, f"scenarios/{name}.json"))

    def _create(self, name):
        return self._server.create({"scenario": self._scenario(name), "play": False})

    @contextmanager
    def _visit(self, session, *, owner=True, **hello):
        with Viewer(f"ws://127.0.0.1:{self._server.port}{session['ws']}", hello=False) as viewer:
            viewer.send(type="hello", v=1, token=session["token"] if owner else None, **hello)
            viewer.until("welcome")
            yield viewer

    def upload(self, name, query=""):
        content = (HERE / self._version / "networks" / name).read_bytes()
        response = self._server.http.post(f"/api/networks?filename={name}{query}", content=content)
        answer = response.raise_for_status().json()
        return {"mesh": answer["mesh"], "file_notes": sorted({note["kind"] for note in answer["file_notes"]})}

    def proposal(self, name):
        body = {"scenario": self._scenario(name)}
        answer = self._server.http.post("/api/scenarios/propose", json=body).raise_for_status().json()
        return {"direct_links": answer["direct_links"], "warnings": by_kind(answer["warning_details"])}

    def intervals(self, name):
        session = self._create(name)
        with self._visit(session, air=True) as owner:
            play_to(owner, 24)
            with self._visit(session, owner=False, air=True) as late:
                while late.until("deferred")["left"]:
                    late.send(type="more")
        assert described(late) == described(owner)
        return described(owner)

    def routing(self, name, t, field, **show):
        with self._visit(self._create(name), air=True) as viewer:
            viewer.send(type="show", messages=[], **show)
            play_to(viewer, t)
        return viewer.all("routes")[-1][field]

    def previews(self, name, t):
        with self._visit(self._create(name)) as viewer:
            play_to(viewer, t)
            viewer.command(1, do="fail-node", node="8")
            viewer.send(type="preview", ref=2, node="2", channel="news", holds=True)
            outcome = with_withdrawn_lists(viewer.until("previewed")["outcomes"][0])
            viewer.send(type="preview", ref=3, node="2", fail=["nobody"])
            refusal = viewer.until("previewed")["none"]
        return {"outcome": outcome, "refused": [refusal["reason"], bool(refusal["brief"])]}

    def stopped(self, name):
        with self._visit(self._create(name)) as viewer:
            run = play_to(viewer, 5)
        assert run["stop"]["reason"] == run["stopped"]
        return run["stop"] | {"held": run["held"]}

    def searched(self, name):
        with self._visit(self._create(name)) as viewer:
            play_to(viewer, 2)
            viewer.send(type="find", ref=1, sends="PUB", back=True)
            return viewer.until("error")["searched"]

    def inspected(self, name, t, node):
        with self._visit(self._create(name)) as viewer:
            play_to(viewer, t)
            viewer.send(type="select", node=node, channel="news")
            return without(viewer.until("inspect"), "label", "title", "messages")

    def welcome_fields(self, name):
        with self._visit(self._create(name)) as viewer:
            (welcome,) = viewer.all("welcome")
        return welcome | {"direct_links": welcome["world"].get("direct_links")}


def play_to(viewer, t):
    """Play until this time or a stop, receive the messages about that moment, and return the state of the run."""
    viewer.send(type="speed", value=50)
    viewer.send(type="until", what="time", t=t)
    run = viewer.until(lambda m: kind(m) == "run" and (m["t"] >= t or m["stop"]))
    viewer.send(type="ping", ref=1)
    viewer.until("pong")
    return run


def described(viewer):
    """Return the description of each publication, joined from the viewer's `intervals` messages."""
    found = {}
    for message in viewer.all("intervals"):
        new = message["intervals"]
        old = {} if message["is_whole"] else found[str(new["number"])]
        found[str(new["number"])] = {
            key: old[key] + x if old and isinstance(x, list) else x for key, x in new.items()
        }
    return found


@each("live.json", slow=SLOW_SERVERS)
def test_a_live_answer_keeps_its_released_keys_and_values(server_of, version, name, then):
    request = getattr(Client(server_of(version), version), then["call"])
    assert_kept(version, request(*then["with"], **then["keywords"]), without_withdrawn_of_mesh(then))
