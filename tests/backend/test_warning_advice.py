"""Tests that a warning names the form with the setting that its text advises, and that a stopped run says why."""

import re

import pytest

import ringcast
from backend.catalogue.run_problems import details
from engine.core.warning_kinds import WarningKind as Kind
from engine.scenario.workload import Workload
from ringcast import Protocol, Publication, message
from tests.backend.support import wait_for
from tests.backend.test_warning_list import CASES, line
from tests.backend.warning_advice import ALL_CASES, warned
from tests.engine.support import play, publish, subscribe

IN_WORDS = {
    "Use a content-based protocol": ("protocol", None),
    "use a protocol whose clients have a radio": ("protocol", None),
    "this radio reorders": ("radio", "order"),
    "Only lora uses it": ("radio", "kind"),
    "use the radio log-distance": ("radio", "kind"),
    "or a faster radio": ("radio", None),
    "choose a wider network": ("network", None),
    "out topology.side_m": ("network", None),
    'or set link_selection to "off"': ("protocol", "link_selection"),
}
"""The advice that names no field of a schema, with the place where a user can follow it."""
NAME = re.compile(r"\w+_\w+|\b[A-Za-z]+\.[a-z]+\b|\w+\[\d+\]")
NAMES_IN_CODE = {
    Kind.CODE: {"test_warning_list", "p.channel", "channel_name"},
    Kind.REPLACED_PROTOCOL: {"test_warning_list"},
    Kind.UNKNOWN_METRIC: {"mean.queue"},
    Kind.NO_CARRIER_SENSE: {"channel_busy", "own_backoff"},
    Kind.NO_ACKS: {"send_failed"},
}
"""The names that the web UI shows as they are, because they belong to the user's code."""


def settings_in(text, run):
    """Return the form and the field of each setting that the text names, according to the schemas of the run."""
    # A name without an underscore may be an ordinary word, unless it has a prefix or a value.
    words = {
        word for word in re.findall(r"\w+", text) if "_" in word or f".{word}" in text or f"{word} =" in text
    }
    of_radio = {*type(run.scenario.radio).model_fields} - {"nodes"} | {"antenna_height_m"}
    found = {("radio", name) for name in words & of_radio}
    found |= {
        ("protocol", p.name) for p in run.protocol.all_params() if p.name in words or f'"{p.title}"' in text
    }
    found |= {("traffic", name) for name in Workload.model_fields if f"workload.{name}" in text}
    if run.scenario.workload and "Publish from" in text:
        found = {("traffic", "start_s")}
    return found


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "case"), ALL_CASES)
def test_a_warning_names_a_setting_that_its_text_advises_or_no_form(kind, case):
    run, warning, sent = warned(kind, case)
    in_words = {place for words, place in IN_WORDS.items() if words in warning.text}
    assert (sent.form, sent.field) in (in_words or settings_in(warning.text, run) or {(None, None)})
    assert (sent.kind, sent.subject) == (kind, warning.subject)
    for p in run.protocol.all_params():
        assert not (p.title and "_" in p.name and p.name in sent.text), "the web UI shows titles"
    untitled = {p.name for p in run.protocol.all_params() if not p.title}  # the form shows their names too
    assert set(NAME.findall(sent.text)) - untitled == NAMES_IN_CODE.get(kind, set())
    assert not re.search(r"  | --", sent.text), "neither an empty title nor an option of the command line"
    assert f"{warning.text} {sent.text} {sent.key}".isprintable(), "no delimiter of a part remains"


@pytest.mark.parametrize(
    ("kind", "case", "in_document", "in_form"),
    [
        (Kind.IGNORED_DATA, "weak link", "check radio.preset and",
         "The link farm–forest, measured at −19 dB, is too weak for the preset Long Fast, so the run leaves it out. "
         "If it works in the real network, check Preset and the nodes' powers. A slower preset receives weaker signals."),
        (Kind.RADIO_RANGE, "powers", "or raise antenna_height_m, tx_dbm or gain_dbi in radio.nodes",
         "Try a slower Preset, or raise Transmit power or Antenna height."),
        (Kind.RADIO_RANGE, "", "in radio.nodes, or raise radio.tx_dbm",
         "Set Antenna height (1 m by default), or raise Transmit power."),
        (Kind.DEVICE_SETTINGS, "", 'leave out radio.preset', "leave out Preset."),
        (Kind.DEVICE_SETTINGS, "hop limit", "leave out protocol.params.hop_limit", "leave out hop_limit."),
    ],
)  # fmt: skip
def test_python_names_the_fields_and_the_web_ui_their_titles(kind, case, in_document, in_form):
    _, warning, sent = warned(kind, case)
    assert in_document in warning.text
    assert sent.text.endswith(in_form)


@pytest.mark.parametrize(
    "text",
    ['It publishes on "tx_dbm".', "To weaken the signals, set gain_dbi in radio.nodes.", "Node tx_1 is off."],
)
def test_values_and_settings_that_only_a_document_has_keep_their_names(text):
    assert details(Kind.POSITIONS.of(text), None)[0].text == text


def test_a_node_keeps_a_name_that_is_also_the_name_of_a_radio_or_a_field():
    nodes = [{"id": "a", "name": "lora"}, {"id": "b", "name": "my tx_dbm"}]
    topology = {"kind": "explicit", "nodes": nodes, "links": [["a", "b"]], "snr": [[-19, -19]]}
    run = play(line("flooding", topology=topology, radio={"kind": "lora"}))
    text = " ".join(x.text for x in details(run.warnings(), run.protocol))
    assert "The link lora–my tx_dbm, measured" in text
    assert "check Preset and" in text


def test_a_field_gets_its_title_beside_a_node_of_the_same_name():
    nodes = [{"id": "a", "name": "tx_dbm", "tx_dbm": 14}, {"id": "b"}]
    topology = {"kind": "explicit", "nodes": nodes, "links": [["a", "b"]]}
    run = play(line("flooding", topology=topology))
    (sent,) = details(run.warnings(), run.protocol)
    assert "so it ignores Transmit power. Choose LoRa" in sent.text


def test_only_the_parameters_of_a_warning_get_their_titles():
    _, warning, sent = warned(Kind.DEPTH_LIMIT, "")
    assert warning.text.startswith("max_depth = 2 is")
    assert re.fullmatch(r"[A-Z][a-z ]+ = 2 is .* from their root\.", sent.text)  # `root` is a parameter too
    assert "protocol.params" not in warned(Kind.OVERFLOW, "")[2].text


def test_a_key_ignores_a_rising_count_but_not_a_further_command():
    def sent(document):
        run = play(document)
        (detail,) = details(run.warnings(), run.protocol)
        return detail

    few, many = (sent(CASES[Kind.OVERFLOW] | {"events": [publish("0", 4)] * n}) for n in (9, 20))
    assert (few.key == many.key, few.text == many.text) == (True, False)
    one, two = (sent(line(events=[subscribe("2", "farm/#"), subscribe("1", "barn/#")][:n])) for n in (1, 2))
    assert one.key != two.key


def test_the_checks_of_the_set_up_panel_send_the_kinds(server):
    (caution,) = server.http.post("/api/protocols/psvr/check", json={"params": {"hello_s": 2}}).json()
    assert caution["text"].startswith("hello_timeout_s = 3.2 s")
    assert caution["detail"]["text"].startswith("Hello timeout = 3.2 s")
    assert (caution["detail"]["kind"], caution["detail"]["field"]) == ("protocol-check", "hello_timeout_s")

    crowded = {"scenario": CASES[Kind.NEIGHBOUR_LIMIT], "chosen": "other"}
    proposal = server.http.post("/api/scenarios/propose", json=crowded).json()
    assert [(x["kind"], x["form"], x["field"], x["text"]) for x in proposal["warning_details"]] == [
        ("neighbour-limit", "protocol", "max_neighbours", *proposal["warnings"])
    ]


class Multiplies(Protocol):
    def publish(self, p):
        self.all.data(p)

    @message
    def data(self, sender, p: Publication):
        self.all.data(p)


class Raises(Protocol):
    def publish(self, p):
        raise ValueError("this is no message storm")


MESH = {"kind": "grid", "rows": 3, "cols": 3}
STOPS = {
    "storm on a radio": (
        line("multiplies", [publish("0", 0.5)], 60, radio={"kind": "unit-disk"}),
        "message-storm",
        None,
        None,
    ),
    "storm in flight": (line("multiplies", [publish("0", 0.5)], topology=MESH), "message-storm", None, None),
    "error": (line("raises", [publish("0", 0.5)]), "code-error", None, None),
    "full table": (
        line("simple-routing", [subscribe("2", c, 0.5) for c in "abc"], params={"records": 1}),
        "scenario-error",
        "protocol",
        "records",
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", STOPS)
def test_a_stopped_run_sends_its_kind_and_the_form_that_can_fix_it(name, server, monkeypatch):
    monkeypatch.setattr(
        "engine.interpreted.checked_port.MAX_IN_FLIGHT", 10
    )  # a small storm is as good, and far cheaper
    document, *expected = STOPS[name]
    ringcast.register(Multiplies)
    ringcast.register(Raises)
    session = server.create({"scenario": document, "from_s": document["duration_s"], "play": False})

    def state():
        with server.viewer(session) as viewer:
            return viewer.all("welcome")[0]["run"]

    wait_for(lambda: state()["stopped"], "the stop")
    stop = (found := state())["stop"]
    assert [stop["kind"], stop["form"], stop["field"]] == expected
    assert stop["reason"] == found["stopped"]
    assert stop["text"].lower() == f"{found['stopped'].lower()}."
