"""Lists the most expensive small input of every route. A new route needs an entry in `inputs`.

In a URL, SESSION stands for a live session with many events, PARKED for such a session on disk, SWEEP for a finished sweep
with a large summary, and HASH for a short link with many events.
"""

import gzip
import io
import json
import zipfile
from typing import Any, NamedTuple

import openpyxl

from engine import ENGINE_VERSION
from engine.scenario import share_link
from engine.scenario.scenario import load_scenario
from tests.backend.support import scenario


class Sent(NamedTuple):
    """A request, and the statuses that may answer it."""

    url: str
    body: Any = None
    statuses: tuple[int, ...] = (200,)


LIMITED = (200, 422)
"""The work may or may not reach a limit, depending on the machine."""
REFUSED = (422,)

NESTED = b"[" + b",".join([b"[" * 20 + b"]" * 20] * 80_000) + b"]"
"""3 MB of JSON that need 140 MB when they are parsed."""
EVENTS = [{"t": 1, "do": "restore-all"}] * 20_000
STORMS = [
    {"t": 50, "do": "storm", "duration_s": 9, "link_flaps_per_s": 1000, "seed": k} for k in range(2_000)
]
DENSE = {"kind": "gnp", "n": 20_000, "mean_degree": 38}


def sweep(base: dict[str, Any] | None = None, **fields: Any) -> dict[str, Any]:
    return {"version": 1, "name": "expensive", "base": base or scenario(), "method": "interpreted", **fields}


ENDLESS_CHECK = sweep(
    scenario(events=EVENTS),
    axes=[{"path": f"events.{k}.t", "from": 1, "to": 2, "count": 100} for k in range(3)],
)


def link(**changes: Any) -> dict[str, str]:
    """Return the body with a share link to a scenario."""
    shared = share_link.Shared(load_scenario(scenario(**changes)), ENGINE_VERSION, "0" * 16, 50.0)
    return {"fragment": share_link.encode(shared)}


def long_workbook() -> bytes:
    """Return a workbook of 15 kB with 150,000 rows."""
    book, saved, packed = openpyxl.Workbook(), io.BytesIO(), io.BytesIO()
    book.active.append(["source", "target"])
    book.save(saved)
    end, row = b"</sheetData>", b"<row><c><v>1</v></c></row>"
    with zipfile.ZipFile(saved) as source, zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as target:
        for name in source.namelist():
            target.writestr(name, source.read(name).replace(end, row * 150_000 + end))
    return packed.getvalue()


def inputs(lesson: str, exercise: str) -> dict[str, list[Sent]]:
    """Return the requests for each route, by its method and path, in the order in which they can be sent."""
    long_link, dense = link(events=EVENTS), scenario(topology=DENSE)
    values = [k / 1e6 for k in range(99_999)]
    repeating = sweep(axes=[{"path": "radio.loss", "values": values + values[-1:]}])
    long_range = sweep(axes=[{"path": "radio.loss", "from": 0, "to": 0.5, "count": 10**9}])
    pairwise = sweep(scenario(topology={"kind": "ring", "n": 4_000}, protocol={"name": "source-trees"}))
    positions = "id,x,y\n" + "".join(f"{k},{k % 3},{k % 7}\n" for k in range(20_000))
    movements = "t,id,x,y\n" + "".join(f"{k % 2},{k // 2},{k % 3},{k % 7}\n" for k in range(40_000))

    def get(route: str, *urls: str, statuses: tuple[int, ...] = (200,)) -> dict[str, list[Sent]]:
        """Return the entry of a route without a body. By default, the URL is the route's path."""
        return {f"GET {route}": [Sent(url, None, statuses) for url in urls or [route]]}

    def of(kind: str, id: str, *endings: str, statuses: tuple[int, ...] = (200,)) -> dict[str, list[Sent]]:
        """Return the entries of the routes below a session or a sweep."""
        return {
            f"GET /api/{kind}/{{id}}{ending.partition('?')[0]}": [
                Sent(f"/api/{kind}/{id}{ending}", None, statuses)
            ]
            for ending in endings
        }

    def post(
        route: str, *bodies: Any, url: str = "", statuses: tuple[int, ...] = LIMITED
    ) -> dict[str, list[Sent]]:
        return {f"POST {route}": [Sent(url or route, body, statuses) for body in bodies]}

    fixed = ["/", "/index.html", "/sweep", "/api/sweeps", "/api/sweeps/availability"]
    fixed += [
        f"/api/{x}" for x in ("health", "networks", "formats", "protocols", "examples", "gallery", "lessons")
    ]
    return {
        # The answers of these routes do not grow with any input.
        **{route: sent for path in [*fixed, "/api/exercises"] for route, sent in get(path).items()},
        **get("/api/protocols/{name}/demos", "/api/protocols/psvr/demos"),
        **get("/api/protocols/{name}/editable", "/api/protocols/psvr/editable"),
        **get("/api/protocols/{name}/source", "/api/protocols/psvr/source"),
        **get("/api/originals/{name}/{checksum}", "/api/originals/psvr/1", statuses=(404,)),
        **get("/api/examples/{name}", "/api/examples/first-visit"),
        **get("/api/schemas/{name}", "/api/schemas/scenario"),
        **get("/api/exercises/{name}", f"/api/exercises/{exercise}"),
        **get("/api/lessons/{name}", f"/api/lessons/{lesson}", statuses=LIMITED),
        **get(
            "/api/lessons/{name}/counterexample", "/api/lessons/out-of-order/counterexample", statuses=LIMITED
        ),
        **get("/api/work", statuses=(403,)),
        **get("/sweep/{id}", "/sweep/SWEEP"),
        **get("/page/{path:path}", "/page/" + "a/" * 5_000, statuses=(404,)),
        **get("/docs", statuses=(307,)),
        **get("/docs/{path:path}", "/docs/" + "a/" * 5_000, statuses=(404, 503)),
        **get("/{path:path}", "/" + "%23" * 5_000, statuses=(404,)),
        **post("/api/sweeps/prepare", None, statuses=(200,)),
        # Files and scenarios
        **get("/api/networks/{name}", "/api/networks/iotlab-grenoble?range_m=10000000"),
        **post("/api/networks", gzip.compress(b"1 2\n" * 10_000_000, 1), positions.encode(), long_workbook()),
        **post("/api/mobility", {"text": movements}),
        **post("/api/protocols/{name}/check", NESTED, url="/api/protocols/psvr/check", statuses=REFUSED),
        **post("/api/radio", NESTED, statuses=REFUSED),
        **post("/api/scenarios/check", scenario(events=STORMS)),
        **post("/api/scenarios/propose", {"scenario": dense}),
        **post("/api/scenarios/unavailable", {"scenario": dense}),
        # Links
        **post("/api/unlink", long_link),
        **post("/api/moments", long_link),
        **post("/api/links", NESTED, long_link, statuses=(201, 422)),
        **post("/api/lessons/{name}/results", long_link, url=f"/api/lessons/{lesson}/results"),
        **get("/api/links/{hash}", "/api/links/HASH"),
        **get("/s/{hash}", "/s/HASH"),
        **get("/s/{hash}/preview.png", "/s/HASH/preview.png", statuses=(200, 404)),
        **get("/ringcast.html", "/ringcast.html?run=" + "<" * 10_000),
        **post("/ringcast.html", NESTED, *({"fragment": letter * 4_000_000} for letter in "a<")),
        # Sessions
        **post("/api/sessions", NESTED, statuses=REFUSED),
        **post("/api/sessions/copies", NESTED, statuses=REFUSED),
        **post("/api/sessions/{id}/restart", NESTED, url="/api/sessions/SESSION/restart", statuses=REFUSED),
        **of("sessions", "PARKED", "", "/scenario"),
        **of("sessions", "SESSION", "/report", "/warnings", "/figures", "/comparison", "/link", "/in-flight"),
        **of("sessions", "SESSION", "/step", "/verdict", "/moment?metric=healed_s", statuses=LIMITED),
        **get(
            "/api/sessions/{id}/publications/{number}/why",
            "/api/sessions/SESSION/publications/1/why",
            statuses=LIMITED,
        ),
        **get(
            "/api/sessions/{id}/publications/{number}/optimum",
            "/api/sessions/SESSION/publications/1/optimum",
            statuses=LIMITED,
        ),
        **get(
            "/api/sessions/{id}/nodes/{node:path}/origin",
            "/api/sessions/SESSION/nodes/1/origin?layer=tree&fact=parent",
            statuses=LIMITED,
        ),
        **get(
            "/api/sessions/{id}/layers/{layer}/messages",
            "/api/sessions/SESSION/layers/tree/messages?t=0",
            statuses=LIMITED,
        ),
        **get(
            "/api/sessions/{id}/lessons/{name}",
            f"/api/sessions/SESSION/lessons/{lesson}",
            statuses=(200, 404, 422),
        ),
        "WS /ws/{id}": [Sent("/ws/SESSION", json.dumps([[]] * 60_000))],
        "DELETE /api/sessions/{id}": [Sent("/api/sessions/PARKED", None, (403,))],
        "DELETE /api/work/{id}": [Sent("/api/work/PARKED", None, (403,))],
        # Sweeps
        "POST /api/sweeps/estimate": [
            *(Sent("/api/sweeps/estimate", body, REFUSED) for body in (NESTED, repeating)),
            *(
                Sent("/api/sweeps/estimate", body, LIMITED)
                for body in (sweep(scenario(events=STORMS)), pairwise)
            ),
        ],
        **post(
            "/api/sweeps/values",
            NESTED,
            long_range,
            url="/api/sweeps/values?path=radio.loss",
            statuses=REFUSED,
        ),
        **post("/api/sweeps/automatic", NESTED, sweep(dense)),
        **post("/api/sweeps", NESTED, ENDLESS_CHECK, statuses=REFUSED),
        **of(
            "sweeps",
            "SWEEP",
            "",
            "/document",
            "/summary",
            "/names",
            "/failures?limit=1000",
            "/rows.csv",
            "/rows.parquet",
        ),
        **of(
            "sweeps",
            "SWEEP",
            "/dots?metric=all_transmissions&limit=50000",
            "/relative?metric=all_transmissions&axis=0&at=0&limit=50000",
            "/losses?axis=0",
            "/decision",
            "/summary.csv",
            statuses=LIMITED,
        ),
        **get("/api/sweeps/{id}/runs/{run}", "/api/sweeps/SWEEP/runs/0"),
        **get("/api/sweeps/{id}/runs/{run}/network", "/api/sweeps/SWEEP/runs/0/network"),
        "WS /api/sweeps/{id}/live": [Sent("/api/sweeps/SWEEP/live", json.dumps([[]] * 60_000))],
        **post("/api/sweeps/{id}/cancel", NESTED, url="/api/sweeps/SWEEP/cancel", statuses=(200,)),
        **post("/api/sweeps/{id}/resume", NESTED, url="/api/sweeps/SWEEP/resume", statuses=(200,)),
        "DELETE /api/sweeps/{id}": [Sent("/api/sweeps/SWEEP")],
    }
