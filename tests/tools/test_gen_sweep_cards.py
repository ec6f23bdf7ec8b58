"""Tests that the cards of the prepared sweeps are up to date, and true of their sweeps."""

import json
import re

import pytest

from backend import examples
from engine.sweeps import load_sweep
from ringcast.research import lora_comparison as lora
from ringcast.research import wake_interval as wake
from ringcast.research.system_sweeps import FIRST, RATES, SETTINGS
from tools import card_parts, gen_sweep_cards, map_cards, paper_cards

CARDS = {card["name"]: card for card in paper_cards.cards() + gen_sweep_cards.cards()}


def test_the_generated_cards_are_up_to_date():
    stored = gen_sweep_cards.TARGET.read_text("utf-8")
    assert stored == gen_sweep_cards.source(), "python -m tools.gen_sweep_cards"


def test_every_sweep_with_published_results_has_a_card_with_its_own_title():
    published = {row["sweep"] for row in card_parts.rows("systems")}
    published |= {
        "everybody-walks",
        "lora-hops",
        "wake-interval",
        "psvr-fig7",
        "psvr-fig8",
        "subscription-changes",
    }
    assert set(CARDS) == published <= set(examples.SWEEPS)
    assert len({card["title"] for card in CARDS.values()}) == len(CARDS)


@pytest.mark.parametrize(
    ("name", "words", "path", "value"),
    [
        ("protocols", "36 nodes", "topology.n", 36),
        ("protocols-large", "64 nodes", "topology.n", 64),
        ("protocols-dense", "twelve neighbours", "topology.mean_degree", 12),
        ("protocols-lossy", "30 %", "radio.loss", 0.3),
        ("protocols-all-walk", "1 m/s", "mobility.speed_m_per_s", 1),
        ("protocols-all-walk", "every node moves", "mobility.nodes", None),
        ("protocols-clients-walk", "only subscribers move", "mobility.nodes", "s*"),
        ("protocols-radio", "IEEE 802.15.4", "radio.mac", "ieee802.15.4"),
        ("protocols-lattice", "lattice", "topology.kind", "zones"),
        ("protocols-weak", "Without link selection", "link_selection", "off"),
        ("protocols-weak-filtered", "nodes select their links", "link_selection", None),
        ("lora-hops", "all 30 nodes", "topology.n", 30),
        ("lora-hops", "LoRa", "radio.kind", "lora"),
        ("wake-interval", "sleeping", "radio.mac", "low-power-listening"),
    ],
)
def test_a_card_names_the_setting_of_its_sweep(name, words, path, value):
    assert words in f"{CARDS[name]['title']} {CARDS[name]['sentence']}".replace("\xa0", " ")
    found = examples.document(name)["base"]
    for key in path.split("."):
        found = found.get(key)
    assert found == value


@pytest.mark.parametrize("name", [name for name in examples.SWEEPS if "goal" not in examples.document(name)])
def test_a_card_names_every_fault_of_its_sweep(name):
    document = examples.document(name)
    written = json.dumps(document)
    # A sweep without published results shows its summary instead.
    text = CARDS[name]["faults"].replace("\xa0", " ") if name in CARDS else examples.SWEEPS[name]
    assert ("is off for 10 s" in text) == ('"do"' in written)
    assert ("the root or leader is off" in text) == (name == "protocols-root")
    assert ("are weak" in text) == ("weak_links" in written)
    assert bool(re.search(r"\b(lose|loss)\b", text)) == ('loss"' in written)


def test_every_sweep_with_a_goal_has_a_map_that_names_its_faults():
    cards = {card["name"]: card for card in map_cards.cards()}
    assert set(cards) == {name for name in examples.SWEEPS if "goal" in examples.document(name)}
    for name, card in cards.items():
        base = examples.document(name)["base"]
        assert base["radio"] == {"kind": "ideal"}
        assert ("a link fails" in card["setting"]) == ("events" in base)
        assert ("subscriptions move" in card["setting"]) == ("churn_per_s" in base["workload"])


def test_faults_on_an_axis_are_named_and_an_event_without_words_is_refused():
    document = examples.document("density")
    assert card_parts.faults(document) == "Fault: links lose up to 20\xa0%."
    base = document["base"] | {"events": [{"t": 40, "do": "fail-node", "nodes": ["3"]}]}
    with pytest.raises(ValueError, match="no words for the events"):
        card_parts.faults(document | {"base": base})


@pytest.mark.parametrize("name", [name for name in SETTINGS if name not in (FIRST, RATES)])
def test_a_card_of_a_varied_setting_gives_the_values_of_the_base_setting(name):
    assert re.search(r", they (deliver|need) \d\S*(\xa0[%s])? and \d", CARDS[name]["sentence"])


@pytest.mark.parametrize(
    ("name", "words"),
    [
        (
            "protocols-weak-filtered",
            "PSVR 84 % (tuned: 93 %). Without weak links, they deliver 99 % and 84 %.",
        ),
        ("protocols-radio", "PSVR 82 % (tuned: 97 %). On an ideal radio, they deliver 99.9 % and 84 %."),
        ("protocols-weak", "PSVR 34 % (tuned: 84 %). With link selection, they deliver 97 % and 84 %."),
        ("protocols-large", "On 36 nodes, they need 708 and 1,538."),
    ],
)
def test_the_values_of_the_base_setting_are_the_values_of_the_manual(name, words):
    assert words in CARDS[name]["sentence"].replace("\xa0", " ")


def test_the_note_on_timers_gives_the_tuned_and_the_default_value_of_the_manual():
    assert "tuned PSVR delivers 97 %, against 84 %" in gen_sweep_cards.timers().replace("\xa0", " ")


def test_the_break_even_card_does_not_charge_flooding_for_hellos():
    card = CARDS[RATES]
    lines = {line["protocol"]: line["values"] for line in card["picture"]["series"]}
    # A flood takes 1,538 bytes on 36 nodes, and the sweep has 1.568 and 4.733 publications per second.
    assert lines["flooding"] == pytest.approx([1538 / 36 * 1.568, 1538 / 36 * 4.733], rel=0.01)
    low, high = (a - b for a, b in zip(lines["psvr2"], lines["flooding"], strict=True))
    assert 1.568 + (4.733 - 1.568) * low / (low - high) == pytest.approx(2.35, abs=0.05)
    assert card["sentence"].startswith("Above 2.4 publications/s")


def test_a_protocol_that_delivers_too_little_comes_last_with_a_star_that_the_card_explains():
    card = CARDS["protocols"]
    assert [bar["text"] for bar in card["picture"]["series"]] == ["569", "708", "1,538", "2,103", "597*"]
    assert card["sentence"].endswith("*PSVR delivers only 84\xa0%.")


@pytest.mark.parametrize("name", ["protocols", "protocols-large", "protocols-dense"])
def test_a_card_of_a_cost_or_a_time_compares_psvr2_with_flooding(name):
    texts = {bar["protocol"]: bar["text"] for bar in CARDS[name]["picture"]["series"]}
    assert texts["psvr2"] in CARDS[name]["sentence"]
    assert texts["flooding"] in CARDS[name]["sentence"].partition("flooding")[2]


def test_the_card_of_mobile_brokers_names_the_sizes_of_its_sweep():
    sweep = load_sweep(examples.document("everybody-walks"), checked=True)
    few, many = (sum(sweep.point(k)["topology.groups"].values()) for k in (0, sweep.points - 1))
    first, *_, last = CARDS["everybody-walks"]["picture"]["x"]["values"]
    assert (first, last) == (few, many)


def test_every_line_has_a_value_at_each_x():
    pictures = [card["picture"] for card in CARDS.values() if "x" in card["picture"]]
    assert len(pictures) == 6
    for picture in pictures:
        assert picture["x"]["values"] == sorted(set(picture["x"]["values"]))
        assert {len(line["values"]) for line in picture["series"]} == {len(picture["x"]["values"])}


@pytest.mark.slow
def test_the_lora_card_has_results_that_its_sweep_still_gives():
    assert lora.HOP_LIMIT in examples.document(lora.HOPS_FILE)["axes"][0]["values"]
    for found in lora.with_routers(lora.router_counts()[1]):
        stored = card_parts.mean(lora.DATA.stem, metric=found.metric, **found.axes)
        assert found.mean == pytest.approx(stored, rel=1e-5), "ringcast study systems-lora"


@pytest.mark.parametrize("protocol", ["flooding", "single-tree"])
def test_sleeping_longer_stops_paying_although_no_point_is_overloaded_or_delivers_little(protocol):
    def column(metric, name="mean"):
        rows = card_parts.rows(wake.FILE)
        return [float(row[name]) for row in rows if (row["series"], row["metric"]) == (protocol, metric)]

    assert column("warned", "wake_interval_s") == examples.document(wake.FILE)["axes"][0]["values"]
    assert not any(column("warned"))
    assert min(column("delivered")) >= 95
    shortest, *_, longest = column("least_battery_days", "ci95_high")
    assert max(column("least_battery_days", "ci95_low")) > max(shortest, longest)


@pytest.mark.slow
def test_the_card_of_the_wake_interval_has_results_that_its_sweep_still_gives():
    for found in wake.measured(point=15):  # the tree at the longest interval is the first to get a warning
        stored = card_parts.mean(wake.FILE, series=found.series, metric=found.metric, **found.axes)
        assert found.mean == pytest.approx(stored, rel=1e-5), "ringcast study wake-interval"


@pytest.mark.parametrize(("share", "text"), [(100, "100"), (99.979, "99.9"), (99.29, "99.3"), (98.6, "99")])
def test_only_a_complete_delivery_is_shown_as_100_percent(share, text):
    assert card_parts.text("delivered", share) == f"{text}\xa0%"


@pytest.mark.parametrize(
    ("outcomes", "words"),
    [
        (["agrees"], "verdicts, 1 agrees"),
        (
            ["undetermined", "differs", "undetermined", "not-tested"],
            "3 verdicts, 1 differs and 2 are undetermined",
        ),
        (
            ["differs", "agrees", "undetermined", "agrees", "differs"],
            "5 verdicts, 2 agree, 2 differ and 1 is undetermined",
        ),
    ],
)
def test_a_card_counts_only_the_verdicts_on_the_papers_claims(outcomes, words, tmp_path, monkeypatch):
    entries = [{"verdict": outcome, "whose": "paper"} for outcome in outcomes]
    (tmp_path / "a.verdict.json").write_text(json.dumps(entries[:1]))
    (tmp_path / "b.verdict.json").write_text(
        json.dumps([*entries[1:], {"verdict": "agrees", "whose": "own"}])
    )
    monkeypatch.setattr(card_parts, "FIGURES", tmp_path)
    assert paper_cards.verdicts("a", "b").replace("\xa0", " ") == f"of our {words}."


@pytest.mark.parametrize("card", paper_cards.cards(), ids=lambda card: card["name"])
def test_a_card_from_a_paper_links_to_a_section_of_the_manual(card):
    page, _, anchor = card["page"].partition("#")
    text = (card_parts.FIGURES.parent / page).with_suffix(".md").read_text("utf-8")
    headings = [heading.lower().replace(" ", "-") for heading in re.findall(r"^#+ (.+)", text, re.MULTILINE)]
    assert not anchor or anchor in headings
