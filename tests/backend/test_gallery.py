"""Tests the cards of the view *Learn*, and their thumbnails."""

import json
from pathlib import Path

import pytest

from backend import examples, gallery
from backend.gallery.thumbnail import MOST_NODES, Thumbnail
from engine.registry import BUILT_IN
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tools import gen_thumbnails


def lines(ends: list[int], names: str) -> set[str]:
    """Return a flat list of line ends as a set of sorted name pairs, such as {"ab", "bc"}."""
    return {"".join(sorted(names[v] + names[w])) for v, w in zip(ends[::2], ends[1::2], strict=True)}


def test_the_stored_thumbnails_are_up_to_date() -> None:
    stored = {
        key: entry["fingerprint"] for key, entry in json.loads(gallery.STORED.read_text("utf-8")).items()
    }
    wanted = {
        key: gen_thumbnails.fingerprint(key, source) for key, source in gen_thumbnails.sources().items()
    }
    assert stored == wanted, "run `python -m tools.gen_thumbnails`"


def test_every_built_in_gallery_entry_has_a_thumbnail_without_running_a_simulation(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(Run, "advance", lambda *_: pytest.fail("it simulates"))
    cards = gallery.cards.__wrapped__()
    assert len(cards.protocols) == len(BUILT_IN)
    assert [card.name for card in cards.examples] == list(examples.ORDER)
    assert all(card.picture and card.picture.links for _, section in cards for card in section)
    assert all(card.code.startswith("def ") for card in cards.exercises)
    assert all(len(card.title) <= 26 and len(card.summary) <= 66 for card in cards.examples)


def drawn(key: str) -> Thumbnail:
    """Draw a thumbnail, assert that it equals the stored thumbnail, and return it."""
    picture = gen_thumbnails.sources()[key].draw(key)
    assert picture.model_dump() == json.loads(gallery.STORED.read_text("utf-8"))[key]["picture"]
    return picture


@pytest.mark.slow
def test_the_psvr_thumbnails_show_the_route_in_figure_5_of_the_psvr_paper() -> None:
    """d publishes for a and b with three messages, one of them over the shortcut to c."""
    network = drawn("examples/psvr-fig5")
    names = "".join(Run(load_scenario(examples.scenario("psvr-fig5"))).network.ids)
    assert lines(network.structure, names) == {"er", "ce", "de", "ac", "bd"}
    assert lines(network.route, names) == {"bd", "cd", "ac"}
    marked = {
        name: symbol for name, symbol in zip(names, network.symbols, strict=True) if symbol != "forwards"
    }
    assert marked == {"a": "delivered", "b": "delivered", "d": "publisher"}

    ring = drawn("protocols/psvr")
    assert lines(ring.route, "recacedbde") == {"bd", "cd", "ac"}
    assert [ring.symbols[3], ring.symbols[7]] == ["delivered", "delivered"]


def own_picture(folder: Path, scenario: dict[str, object]) -> Thumbnail | None:
    """Write a lesson with this scenario into the folder, and return the thumbnail on its card."""
    text = f"# Mine\n\nMy lesson.\n\n```json\n{json.dumps(scenario)}\n```\n\n## Look\n\nThere it is.\n"
    (folder / "mine.md").write_text(text, "utf-8")
    card = gallery.cards(folder).lessons[-1]
    assert (card.name, card.title, card.summary) == ("mine", "Mine", "My lesson.")
    return card.picture


@pytest.mark.slow
def test_the_thumbnail_of_a_custom_lesson_shows_its_network_and_subscribers(tmp_path: Path) -> None:
    picture = own_picture(tmp_path, {"example": "psvr-fig5"})
    assert picture is not None
    assert sorted(picture.symbols) == ["forwards"] * 4 + ["subscriber"] * 2
    assert (len(picture.links), picture.route) == (2 * 6, [])


@pytest.mark.slow
@pytest.mark.parametrize(
    "scenario",
    [
        {"example": "nonsense"},
        {"version": 1},
        {"version": 1, "topology": {"kind": "line", "n": MOST_NODES + 1}, "protocol": {"name": "flooding"}},
    ],
)
def test_a_lesson_with_an_invalid_or_large_scenario_gets_no_gallery_thumbnail(
    tmp_path: Path, scenario: dict[str, object]
) -> None:
    assert own_picture(tmp_path, scenario) is None
