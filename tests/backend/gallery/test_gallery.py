"""Tests the cards of the view *Learn*, and their thumbnails."""

import json
import xml.etree.ElementTree as ET
from collections import Counter
from pathlib import Path

import pytest

from backend import examples, gallery
from backend.gallery.thumbnail import MOST_NODES, Thumbnail, of_map
from backend.picture import shapes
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
    assert (
        picture.model_dump(exclude_defaults=True)
        == json.loads(gallery.STORED.read_text("utf-8"))[key]["picture"]
    )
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


def test_the_numbers_of_the_lessons_ascend_through_the_subjects() -> None:
    numbers: dict[str, list[int]] = {}
    for number, card in enumerate(gallery.cards().lessons, 1):
        numbers.setdefault(card.subject, []).append(number)
    assert list(numbers.items()) == [
        ("The virtual ring", [1, 2, 3, 4, 5, 6, 7, 8]),
        ("Self-stabilisation", [9, 10]),
        ("The other papers", [11, 12, 13]),
        ("The radio", [14, 15, 16]),
    ]


def stored_picture(lesson: str) -> Thumbnail:
    """Return the thumbnail on the card of a built-in lesson."""
    return next(card.picture for card in gallery.cards().lessons if card.name == lesson)


@pytest.mark.slow
def test_the_thumbnail_of_figure_4_has_the_seven_copies_of_the_psvr_paper() -> None:
    jumps = {(copy["start"], copy["goal"]) for copy in drawn("examples/psvr-fig4").intervals["copies"]}
    assert jumps == {(1, 2), (3, 4), (4, 5), (7, 13), (13, 14), (14, 15), (15, 16)}


def test_the_lessons_on_intervals_show_arcs_on_a_ring_and_only_the_printed_rule_leaves_an_interval() -> None:
    for name, faults in (("side-by-side", set()), ("the-printed-rule", {(1, 2, "left")})):
        picture = stored_picture(name)
        copies = picture.intervals["copies"]
        assert picture.is_ring
        assert len(picture.x) == len(picture.intervals["owners"]) == 20
        assert len(copies) >= 6
        assert {(copy["start"], copy["goal"], copy["fault"]) for copy in copies if copy["fault"]} == faults


def arrows(ends: list[int], names: str) -> set[str]:
    """Return a flat list of senders and receivers as a set of name pairs, each with the sender first."""
    return {names[v] + names[w] for v, w in zip(ends[::2], ends[1::2], strict=True)}


@pytest.mark.slow
def test_the_thumbnail_of_hidden_terminals_shows_two_unlinked_senders_and_their_collision() -> None:
    picture, names = drawn("lessons/hidden-terminals"), "PABS"
    assert lines(picture.links, names) == {"AP", "BP", "AS", "BS"}
    assert (picture.route, picture.flood.senders) == ([], [0, 1, 2])
    assert arrows(picture.flood.copies, names) == {"PA", "PB"}
    assert arrows(picture.flood.collided, names) == {"AS", "BS"}
    assert picture.symbols == ["publisher", "forwards", "forwards", "missed"]


def test_the_thumbnail_of_staying_silent_shows_that_b_leaves_x_and_y_out() -> None:
    picture, names = stored_picture("staying-silent"), "PBXYFACDEGHJKL"
    assert [name for name, symbol in zip(names, picture.symbols, strict=True) if symbol == "missed"] == [
        "X",
        "Y",
    ]
    assert "PB" in arrows(picture.flood.copies, names)
    assert picture.flood.silent == [names.index("B")]
    assert names.index("B") not in picture.flood.senders
    assert picture.route == []


def test_the_thumbnail_of_the_first_battery_marks_the_node_at_which_the_tree_branches() -> None:
    picture = stored_picture("the-first-battery")
    assert picture.first_empty == "PABCDH".index("H") == max(picture.route, key=picture.route.count)


@pytest.mark.parametrize(("protocol", "senders", "route"), [("flooding", 3, 0), ("single-tree", 0, 2)])
def test_svgs_and_thumbnails_mark_broadcasts_with_arcs_and_unicasts_with_lines(
    protocol: str, senders: int, route: int
) -> None:
    events = [
        {"t": 0, "do": "subscribe", "node": "2", "channel": "news"},
        {"t": 20, "do": "publish", "node": "0", "channel": "news"},
    ]
    document = {
        "version": 1,
        "topology": {"kind": "line", "n": 3},
        "protocol": {"name": protocol},
        "events": events,
        "duration_s": 21,
    }
    run = Run(load_scenario(document))
    run.advance(21)
    picture = of_map(run, run.publications[0])
    assert (len(picture.flood.senders) if picture.flood else 0, len(picture.route)) == (senders, 2 * route)

    svg = ET.fromstring(f"<svg>{shapes(run, run.publications[0], [(0, 0), (99, 0), (198, 0)])}</svg>")  # noqa: S314
    strokes = Counter({path.get("class"): path.get("d").count("M") for path in svg.findall("path")})
    assert (strokes["sender"], strokes["way"]) == (4 * senders, route)
    # A sender keeps its own symbol.
    middle = "root" if protocol == "single-tree" else "forwards"
    assert [node.get("class") for node in svg.findall("g")] == ["publisher", middle, "delivered"]


def test_svgs_and_thumbnails_have_a_symbol_for_a_publisher_that_subscribes() -> None:
    events = [
        {"t": t, "do": do, "node": "0", "channel": "news"} for t, do in ((0, "subscribe"), (20, "publish"))
    ]
    line = {"kind": "line", "n": 2}
    document = {
        "version": 1,
        "topology": line,
        "protocol": {"name": "flooding"},
        "events": events,
        "duration_s": 21,
    }
    run = Run(load_scenario(document))
    run.advance(21)
    svg = ET.fromstring(f"<svg>{shapes(run, run.publications[0], [(0, 0), (99, 0)])}</svg>")  # noqa: S314
    expected = ["publisher-subscriber", "forwards"]
    assert [node.get("class") for node in svg.findall("g")] == expected
    assert of_map(run, run.publications[0]).symbols == expected


def own_picture(folder: Path, scenario: dict[str, object]) -> Thumbnail | None:
    """Write a lesson with this scenario into the folder, and return the thumbnail on its card."""
    text = f"# Mine\n\nMy lesson.\n\n```json\n{json.dumps(scenario)}\n```\n\n## Look\n\nThere it is.\n"
    (folder / "mine.md").write_text(text, "utf-8")
    card = gallery.cards(folder).lessons[-1]
    assert (card.name, card.title, card.summary) == ("mine", "Mine", "My lesson.")
    assert card.subject == "Added for this course"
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
