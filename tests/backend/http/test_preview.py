"""Tests the preview that chat programs show for a short link."""

import io
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from PIL import Image

from backend.http import preview
from engine import ENGINE_VERSION
from engine.run.run import Run
from engine.scenario import share_link
from engine.scenario.scenario import load_scenario
from tests.backend.http.test_http import refused
from tests.backend.support import Serving, scenario


@pytest.fixture
def with_page(own_server: Callable[..., Serving], tmp_path: Path) -> Serving:
    """Provide a server with a minimal built web UI."""
    return own_server(dist=page(tmp_path))


def page(folder: Path) -> Path:
    """Write a minimal built web UI into the folder, and return its `dist` folder."""
    dist = folder / "dist"
    dist.mkdir()
    (dist / "index.html").write_text("<!doctype html><head><title>Ringcast</title></head>")
    return dist


def short(server: Serving, question: str = "", **changes: Any) -> str:
    """Store a short link to a moment of the small scenario, and return the link's path."""
    run = load_scenario(scenario(**changes))
    shared = share_link.Shared(run, ENGINE_VERSION, "0" * 16, 20.0, 3.0, question)
    answer = server.http.post("/api/links", json={"fragment": share_link.encode(shared)})
    return str(answer.json()["path"])


def test_a_short_link_page_has_open_graph_tags_and_a_preview_picture(with_page: Serving) -> None:
    path = short(with_page, 'Why "late"? <b>')
    answer = with_page.http.get(path)
    assert answer.headers["content-type"].startswith("text/html")
    head = answer.text.partition("</head>")[0]
    assert '<meta property="og:title" content="Why &quot;late&quot;? &lt;b&gt;" />' in head
    address = f"http://127.0.0.1:{with_page.port}{path}/preview.png"
    assert f'<meta property="og:image" content="{address}" />' in head
    picture = with_page.http.get(address)
    assert picture.headers["content-type"] == "image/png"
    image = Image.open(io.BytesIO(picture.content))
    assert image.size == (preview.WIDTH, preview.HEIGHT)


def test_link_previews_are_cached_and_new_previews_are_rate_limited(
    own_server: Callable[..., Serving], tmp_path: Path
) -> None:
    server = own_server(dist=page(tmp_path), create_rate=0.001, create_burst=3)
    first, second = short(server, "one"), short(server, "two")
    for _ in range(3):
        assert "og:title" in server.http.get(first).text  # read once
    server.http.cookies.clear()  # a chat program sends no cookies
    answer = server.http.get(second)
    assert answer.status_code == 200
    assert "og:title" not in answer.text


def test_the_preview_picture_colours_subscribers_and_failed_nodes() -> None:
    events = [
        {"t": 1, "do": "subscribe", "node": "4", "channel": "c"},
        {"t": 2, "do": "fail-node", "node": "2"},
        {"t": 30, "do": "fail-node", "node": "3"},
    ]
    shared = share_link.Shared(load_scenario(scenario(events=events)), ENGINE_VERSION, None, 20.0)
    drawn = preview.picture(shared)
    assert drawn is not None
    image = Image.open(io.BytesIO(drawn)).convert("RGB")
    # Five nodes in a line from margin to margin.
    width = preview.WIDTH - 2 * preview.MARGIN
    colours = [image.getpixel((preview.MARGIN + k * width // 4, preview.HEIGHT // 2)) for k in range(5)]
    paper, ink, wrong = (
        tuple(bytes.fromhex(colour[1:])) for colour in (preview.PAPER, preview.INK, preview.WRONG)
    )
    assert colours == [paper, paper, wrong, paper, ink]


@pytest.mark.parametrize(
    "events",
    [
        [{"do": "fail-node", "nodes": 2}],
        [
            {"do": "fail-node", "nodes": ["1", "2"]},
            {"do": "restore-node", "nodes": {"role": "failed", "count": 1}},
        ],
        [{"do": "subscribe", "node": "1", "channel": "c"}, {"do": "leave", "nodes": ["1"]}],
        [{"do": "remove-node", "node": "4"}],
        [{"do": "storm", "duration_s": 5, "leaves_per_s": 3}],
    ],
    ids=lambda events: events[-1]["do"],
)
def test_the_picture_has_the_failed_nodes_of_the_simulated_run(events: list[dict[str, Any]]) -> None:
    loaded = load_scenario(scenario(protocol={"name": "flooding"}, events=[{"t": 1, **x} for x in events]))
    run = Run(loaded, trace="none", judged=False)
    run.advance(4.0)
    failed = [id for v, id in enumerate(run.network.ids) if not run.simulation.is_alive(v)]
    assert failed
    assert preview._colours(loaded, 4.0) == dict.fromkeys(failed, preview.WRONG)


def test_the_picture_shows_the_workload_and_a_remaining_subscription_but_no_hidden_fault() -> None:
    events = [
        *({"t": 1, "do": "subscribe", "node": "4", "channel": channel} for channel in "ab"),
        {"t": 2, "do": "unsubscribe", "node": "4", "channel": "a"},
        {"t": 3, "do": "plant", "fault": "silent-node", "where": ["2"]},
    ]
    workload = {"publishers": ["0"], "subscribers": ["1"], "start_s": 5}
    loaded = load_scenario(scenario(events=events, workload=workload))
    assert preview._colours(loaded, 20.0) == {"1": preview.INK, "4": preview.INK}


def test_a_large_network_or_an_unknown_link_has_no_preview_picture(with_page: Serving) -> None:
    large = short(with_page, topology={"kind": "line", "n": 1_001}, protocol={"name": "psvr"}, events=[])
    for path in (large, "/s/unknown"):
        assert with_page.http.get(path).status_code == 200
        refused(with_page.http.get(f"{path}/preview.png"), 404)
    assert "og:title" not in with_page.http.get("/s/unknown").text


@pytest.mark.slow
def test_the_preview_cache_keeps_only_the_newest_pictures(
    with_page: Serving, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(preview, "MOST_KEPT", 2)
    paths = [short(with_page, seed=seed) for seed in (41, 42, 43)]
    for path in [*paths, paths[0]]:
        assert with_page.http.get(f"{path}/preview.png").status_code == 200
    kept = with_page.server.state.previews
    assert [f"/s/{name}" for name in kept] == [paths[2], paths[0]]
