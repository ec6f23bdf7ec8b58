"""Tests that nodes of different releases accept each other exactly if their messages are the same.

`message_versions.json` has the default settings and the messages of each protocol, as the release that its `source`
names has produced them. An entry may change only together with that `source`.
"""

import json
from pathlib import Path

import pytest
from msgspec import msgpack, structs

from backend.real import _records
from backend.real.program import MOST_NODES, configure, obstacle
from engine.registry import BUILT_IN
from tests.backend.real.virtual import Mesh, line

PINNED = json.loads(Path(__file__).with_name("message_versions.json").read_text("utf-8"))


@pytest.mark.parametrize("name", [name for name in BUILT_IN if not obstacle(BUILT_IN[name])])
def test_settings_and_messages_of_a_protocol_change_only_with_its_message_version(name):
    spec = BUILT_IN[name]
    found = {
        "settings": " ".join(f"{key}={x}" for key, x in sorted(configure(spec, {}, 64)[1].items())),
        "messages": " ".join(f"{m.type.__name__}({','.join(m.type._fields)})" for m in spec.messages),
    }
    assert found == PINNED.get(name), "see backend/real/_versions.py"


@pytest.mark.parametrize(
    ("record", "count"), [("Whole", 6), ("Plain", 2), ("Part", 5), ("Ask", 9), ("Skip", 3)]
)
def test_wire_records_can_be_decoded_with_only_the_fields_that_version_2_2_sends(record, count):
    assert sum(field.required for field in structs.fields(getattr(_records, record))) == count


def test_the_handshake_includes_a_parameter_added_after_2_2_only_if_it_is_not_default(caplog):
    mesh = Mesh(line(3), "psvr")
    mesh.start(0, params={"early_renewals": 0})
    mesh.start(2, params={"early_renewals": 3})
    assert mesh.run(3)[1].host.peers == [mesh[0].v]
    assert "it has early_renewals = 3, and this node has its default" in caplog.text


def test_limiting_max_neighbours_below_node_count_minus_one_selects_the_newer_message_version():
    sources = [configure(BUILT_IN["psvr2"], {"max_neighbours": most}, 8)[1]["source"] for most in (6, 7)]
    assert sources == ["Ringcast 2.3.0", "Ringcast 2.2.0"]


@pytest.mark.parametrize("name", PINNED)
def test_default_parameters_have_the_same_message_version_in_the_smallest_and_the_largest_network(name):
    assert (
        configure(BUILT_IN[name], {}, 2)[1]["source"]
        == configure(BUILT_IN[name], {}, MOST_NODES)[1]["source"]
    )


@pytest.mark.parametrize("number", [0, 10, 200, 0x0AC4, 1 << 16, 1 << 40])
def test_a_relay_recognises_application_data_without_decoding_the_record(number):
    part = _records.Part(number % (1 << 32), number, number, b"x" * (number % 1000), (0.0, 0.0, 0.0))
    data = [part, _records.Plain(part.origin, b"x")]
    control = [structs.replace(part, data=None), _records.Skip(part.origin, 0, number)]
    found = [bool(_records.has_application_data(msgpack.encode(record))) for record in data + control]
    assert found == [True, True, False, False]
