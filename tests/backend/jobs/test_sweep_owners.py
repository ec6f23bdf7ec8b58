"""Tests what the owners of a sweep, its readers and the operator can see and change."""

import json
import shutil
import sys
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import quote

import httpx2
import pytest
from websockets.exceptions import ConnectionClosedError
from websockets.sync.client import connect

import ringcast
from backend.jobs import job as job_module
from backend.jobs import scheduler, worker_process
from backend.jobs.jobs import WANTED_BY_OTHERS
from engine.sweeps import Folder
from tests.backend.jobs.test_partial_results import simulate
from tests.backend.jobs.test_sweeps import SCRIPT, go, played, sweep, until
from tests.backend.support import PATIENCE_S, serving, settings_for

CLASS = "192.0.2.200"
"""A server that behaves as if other machines could reach it. It still listens on loopback."""
FEWEST = {"minimise": "all_transmissions", "bounds": [], "choose": ["radio.loss"]}
MOST = {"maximise": "all_transmissions", "bounds": [], "choose": ["radio.loss"]}


@pytest.fixture(autouse=True)
def scripted(monkeypatch):
    """Replace the batch process by a script without Spark."""
    monkeypatch.setattr(worker_process, "command_of", lambda: [sys.executable, str(SCRIPT)])


@pytest.fixture
def idle(monkeypatch):
    """Keep all sweeps in the queue, so that no batch process starts."""
    monkeypatch.setattr(scheduler.Scheduler, "turn", lambda *_: None)


class Client:
    """Visitor number `k`, who has an id and an address of their own. Without `k`, a client at the server's machine."""

    def __init__(self, server, k=None, **headers):
        self.server = server
        self.headers = (
            {"ringcast-visitor": 32 * str(k), "x-forwarded-for": f"192.0.2.{k}"} if k else {}
        ) | headers

    def ask(self, method, path="", **options):
        self.server.http.cookies.clear()
        return self.server.http.request(method, f"/api/sweeps{path}", headers=self.headers, **options)

    def get(self, path):
        return self.ask("GET", f"/{path}").json()

    def start(self, name="", **changes):
        return self.ask("POST", json=sweep(name, **changes))

    def listed(self):
        return {job["id"]: job["yours"] for job in self.ask("GET").json()}


@pytest.mark.slow
def test_visitors_list_their_own_sweeps_and_the_last_owner_deletes_the_folder(tmp_path, idle):
    settings = settings_for(tmp_path)
    with serving(settings, CLASS) as server:
        student, lecturer = Client(server, 1), Client(server, 2)
        shared, private = student.start().json()["id"], student.start("private").json()["id"]
        joined = lecturer.start()
        assert (joined.status_code, joined.json()["id"], joined.json()["yours"]) == (200, shared, True)
        assert 32 * "1" not in joined.text + str(joined.headers)
    with serving(settings, CLASS) as server:
        student, lecturer, reader = (Client(server, k) for k in (1, 2, 3))
        assert student.listed() == {shared: True, private: True}
        assert (lecturer.listed(), reader.listed(), Client(server).listed()) == ({shared: True}, {}, {})
        assert (reader.get(private)["yours"], reader.get(f"{private}/document")["name"]) == (False, "private")
        for method, action in (("POST", "/cancel"), ("POST", "/resume"), ("DELETE", "")):
            refusal = reader.ask(method, f"/{shared}{action}")
            assert (refusal.status_code, refusal.json()["error"]["path"]) == (403, "sweep")
        assert student.ask("DELETE", f"/{shared}").status_code == 200
    with serving(settings, CLASS) as server:
        student, lecturer = Client(server, 1), Client(server, 2)
        assert (student.listed(), lecturer.get(shared)["state"]) == ({private: True}, "queued")
        assert student.ask("DELETE", f"/{shared}").status_code == 403
        assert (settings.data / "sweeps" / shared).is_dir()
        assert lecturer.ask("DELETE", f"/{shared}").status_code == 200
        assert lecturer.ask("GET", f"/{shared}").status_code == 404
        assert not (settings.data / "sweeps" / shared).exists()


@pytest.mark.slow
def test_a_sweep_stops_only_when_no_owner_wants_it(tmp_path, idle):
    def states():
        """The states for the two owners, and for a reader, who sees what the server does."""
        return [Client(server, k).get(id)["state"] for k in (1, 2, 3)]

    with serving(settings_for(tmp_path), CLASS) as server:
        id, _ = (Client(server, k).start().json()["id"] for k in (1, 2))
        Client(server, 1).ask("POST", f"/{id}/cancel")
    with serving(settings_for(tmp_path), CLASS) as server:
        first, second = Client(server, 1), Client(server, 2)
        assert states() == ["cancelled", "queued", "queued"]
        address = f"ws://127.0.0.1:{server.port}/api/sweeps/{id}/live"
        with connect(address, additional_headers=first.headers) as socket:
            assert [json.loads(text)["state"] for text in socket] == ["cancelled"]
        second.ask("POST", f"/{id}/cancel")
        assert states() == ["cancelled", "cancelled", "cancelled"]
        first.ask("POST", f"/{id}/resume")
        assert states() == ["queued", "cancelled", "queued"]
        first.ask("DELETE", f"/{id}")
        assert states() == ["cancelled", "cancelled", "cancelled"]
        assert first.start().json()["id"] == id
        assert states() == ["queued", "cancelled", "queued"]
        server.http.delete(f"/api/work/{id}", headers=server.as_operator)
        second.ask("POST", f"/{id}/resume")
        assert states() == ["cancelled", "queued", "queued"]


@pytest.mark.slow
def test_the_socket_of_a_sweep_that_the_operator_ends_closes_after_the_final_count(own_server):
    server = own_server()
    owner = Client(server, 1)
    id = until(server, owner.start("deaf").json()["id"], "running", done=1)["id"]
    simulate(Folder(server.settings.data / "sweeps" / id), 2)  # two runs that the process never reports
    address = f"ws://127.0.0.1:{server.port}/api/sweeps/{id}/live"
    with connect(address, additional_headers=owner.headers) as socket:
        socket.recv(PATIENCE_S)
        server.http.delete(f"/api/work/{id}", headers=server.as_operator)
        assert owner.get(id)["done"] == 3
        received = [json.loads(text) for text in socket]
    assert {job["reason"] for job in received} == {None}
    assert (received[-1]["state"], received[-1]["done"]) == ("cancelled", 3)


@pytest.mark.slow
def test_a_socket_that_stays_reports_what_the_other_owners_do(own_server, idle):
    server = own_server()
    first, second = Client(server, 1), Client(server, 2)
    id, _ = (client.start().json()["id"] for client in (first, second))
    first.ask("POST", f"/{id}/cancel")
    address = f"ws://127.0.0.1:{server.port}/api/sweeps/{id}/live?stay=true"
    with connect(address, additional_headers=first.headers) as socket:
        reasons = iter(lambda: json.loads(socket.recv(PATIENCE_S))["reason"], "")
        assert next(reasons) == WANTED_BY_OTHERS
        second.ask("POST", f"/{id}/cancel")
        assert None in reasons
        second.ask("POST", f"/{id}/resume")
        assert WANTED_BY_OTHERS in reasons
        server.http.delete(f"/api/work/{id}", params={"delete": True}, headers=server.as_operator)
        with pytest.raises(ConnectionClosedError, match="4004"):
            list(reasons)


@pytest.mark.slow
def test_a_shared_sweep_finishes_despite_a_cancel_and_answers_each_owners_goal(tmp_path):
    with serving(settings_for(tmp_path), CLASS) as server:
        id = Client(server, 1).start("wait", goal=FEWEST).json()["id"]
        Client(server, 2).start("wait", goal=MOST)
        Client(server, 3).start("wait")
        Client(server, 2).start("wait")  # a document without a goal keeps the owner's goal
        until(server, id, "running", done=1)
        assert Client(server, 1).ask("POST", f"/{id}/cancel").json()["state"] == "cancelled"
        go(server, id)
        until(server, id, "done")
        assert (Client(server, 1).get(id)["state"], sorted(played(server, id))) == ("done", [0, 1, 2, 3])
        grown = Client(server, 2).start("wait", goal=MOST, repetitions=3).json()
        assert (grown["kept_runs"], Client(server, 1).listed()) == (6, {id: True})
    with serving(settings_for(tmp_path), CLASS) as server:
        for k, goal in {1: FEWEST, 2: MOST, 3: None, 4: FEWEST}.items():
            client = Client(server, k)
            assert (client.get(id)["done"], client.get(id)["has_own_goal"]) == (6, goal != FEWEST)
            assert (
                client.get(f"{id}/document").get("goal") == client.get(f"{id}/decision").get("goal") == goal
            )
            (tmp_path / "rows.parquet").write_bytes(client.ask("GET", f"/{id}/rows.parquet").content)
            assert ringcast.read_sweep(tmp_path / "rows.parquet").document.get("goal") == goal
        # A goal that the visitor has changed on the page replaces the stored one.
        changed = client.ask("GET", f"/{id}/rows.parquet?goal={quote(json.dumps(MOST))}")
        (tmp_path / "rows.parquet").write_bytes(changed.content)
        assert ringcast.read_sweep(tmp_path / "rows.parquet").document["goal"] == MOST
        for wrong in ("{", json.dumps(MOST | {"maximise": "nonsense"})):
            assert client.ask("GET", f"/{id}/rows.parquet?goal={quote(wrong)}").status_code == 422
        # A goal that the sweep cannot answer does not make the rows unreadable.
        wrong = quote(json.dumps(MOST | {"choose": ["radio.kind"]}))
        (tmp_path / "rows.parquet").write_bytes(client.ask("GET", f"/{id}/rows.parquet?goal={wrong}").content)
        assert len(ringcast.read_sweep(tmp_path / "rows.parquet").rows) == 6


@pytest.mark.slow
def test_a_class_that_starts_a_sweep_while_its_owner_deletes_it_keeps_the_sweep(tmp_path, idle):
    with serving(settings_for(tmp_path), CLASS) as server, ThreadPoolExecutor(8) as pool:
        id = Client(server, 9).start().json()["id"]

        def send(k):
            with httpx2.Client(base_url=server.http.base_url, headers=Client(server, k).headers) as http:
                return http.delete(f"/api/sweeps/{id}") if k == 9 else http.post("/api/sweeps", json=sweep())

        assert all(response.is_success for response in pool.map(send, (1, 2, 9, 3, 4, 5, 6, 7)))
        assert [Client(server, k).listed() for k in range(1, 8)] == 7 * [{id: True}]
        assert Client(server, 1).get(f"{id}/document")["repetitions"] == 2


@pytest.mark.parametrize(
    ("host", "changes", "headers", "sees_all", "owns_recovered"),
    [
        ("127.0.0.1", {}, {}, True, True),
        (CLASS, {}, {}, False, True),
        (CLASS, {}, {"host": CLASS}, False, False),
        ("127.0.0.1", {}, {"x-forwarded-for": "127.0.0.1"}, False, False),
        ("127.0.0.1", {"proxies": "none"}, {"forwarded": "for=192.0.2.1"}, False, False),
        ("127.0.0.1", {"hosts": "cs.example.edu"}, {}, False, False),
    ],
    ids=["private", "lecturer", "tunnel", "proxy", "untrusted proxy", "hosted"],
)
@pytest.mark.slow
def test_only_the_user_at_the_machine_owns_recovered_sweeps(
    tmp_path, idle, host, changes, headers, sees_all, owns_recovered
):
    with serving(settings_for(tmp_path / "elsewhere")) as server:
        found = Client(server, 1).start("found").json()["id"]
    shutil.copytree(tmp_path / "elsewhere/data/sweeps", tmp_path / "data/sweeps")
    with serving(settings_for(tmp_path, **changes), host) as server:
        visitor, user = Client(server, 1), Client(server, **headers)
        other = visitor.start().json()["id"]
        assert visitor.ask("DELETE", f"/{found}").status_code == 403
        assert user.listed() == ({found: True} if owns_recovered else {}) | (
            {other: False} if sees_all else {}
        )
        assert user.ask("DELETE", f"/{other}").status_code == 403
        assert user.ask("DELETE", f"/{found}").status_code == (200 if owns_recovered else 403)


@pytest.mark.parametrize("limit", ["max_sweeps", "max_sweeps_queued"])
@pytest.mark.slow
def test_one_visitor_gets_at_most_half_of_the_slots_and_the_operator_makes_room(tmp_path, idle, limit):
    with serving(settings_for(tmp_path, **{limit: 4}), CLASS) as server:
        script = Client(server, **{"x-forwarded-for": "192.0.2.1"})  # gets a new id in each request
        assert [script.start(name).status_code for name in "abca"] == [201, 201, 503, 200]
        assert [Client(server, k).start(str(k)).status_code for k in (2, 3, 4)] == [201, 201, 503]
        path = f"/api/work/{script.start('a').json()['id']}"
        assert server.http.delete(path, params={"delete": True}).status_code == 403
        assert server.http.delete(path, params={"delete": True}, headers=server.as_operator).is_success
        assert len(list((server.settings.data / "sweeps").glob("*/sweep.json"))) == 3
        assert Client(server, 4).start("4").status_code == 201


def test_the_only_user_of_a_server_can_fill_all_slots(own_server, idle):
    user = Client(own_server(max_sweeps=2))
    assert [user.start(name).status_code for name in "abc"] == [201, 201, 503]


def test_a_script_without_cookies_adds_a_limited_number_of_owners(own_server, idle, monkeypatch):
    monkeypatch.setattr(job_module, "OWNERS_PER_CLIENT", 2)
    server = own_server()
    assert [Client(server).start().json()["yours"] for _ in range(3)] == [True, True, False]
    assert Client(server, 1).start().json()["yours"]


def test_a_goal_that_would_get_no_verdict_is_refused_before_the_sweep_runs(own_server, idle):
    user = Client(own_server())
    axes = [
        {"path": "radio.loss", "values": [0, 0.1, 0.2]},
        {"path": "duration_s", "values": list(range(5, 672))},
    ]
    for path in ("/estimate", ""):
        refusal = user.ask("POST", path, json=sweep(axes=axes, goal=FEWEST))
        error = refusal.json()["error"]
        assert (refusal.status_code, error["path"], error["value"]) == (422, "goal", '"2,001 points"')
    assert user.listed() == {}
    assert user.start(axes=axes).status_code == 201
