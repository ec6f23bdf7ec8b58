"""Tests that nodes accept each other only with the same version of the messages, and that this version is kept current.

`message_versions.json` has the default settings and the messages of each protocol, as the release that its
`message version` names has produced them. An entry may change only together with `MESSAGE_VERSION`.
"""

import json
from pathlib import Path
from typing import get_args

import pytest
from msgspec import msgpack, structs

from backend.real import program
from backend.real.delivery import records as records_module
from backend.real.program import configure, obstacle
from backend.real.versions import MESSAGE_VERSION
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
    assert found == PINNED.get(name), "see backend/real/versions.py"


def test_the_records_change_only_with_the_message_version():
    records = (records_module.Whole, *get_args(records_module.Record))
    assert (MESSAGE_VERSION, [f"{x.__name__}({','.join(x.__struct_fields__)})" for x in records]) == (
        "Ringcast 3.0.0",
        [
            "Whole(topic,payload,sender,qos,version,is_repetition,properties,lifetime_s,age_s,replaces)",
            "Plain(origin,data)",
            "Part(origin,first,number,data,ages_s,confirmed,sender,wants_answer,is_last)",
            "Ask(origin,channel,asker,since_s,first,lacks,latest_s,is_progressing,taken,gap_end,session,is_resumed)",
            "Skip(origin,asker,number,gap_end)",
            "Receipt(origin,session,is_resumed,channels,positions,is_fresh)",
        ],
    )


def test_a_node_of_a_later_version_is_refused_and_only_the_versions_are_named(caplog, monkeypatch):
    mesh = Mesh(line(2), "psvr2")
    monkeypatch.setattr(program, "MESSAGE_VERSION", "Ringcast 99.0.0")
    mesh.start(1, params={"hello_s": 0.5})
    assert mesh.run(3)[0].host.peers == mesh[1].host.peers == []
    assert (
        "node host 1 at node:1 is ignored: it uses the messages of Ringcast 99.0.0, "
        f"and this node uses those of {MESSAGE_VERSION}; upgrade all nodes together"
    ) in caplog.messages


@pytest.mark.parametrize("number", [0, 10, 200, 0x0AC4, 1 << 16, 1 << 40])
def test_a_relay_recognises_application_data_without_decoding_the_record(number):
    part = records_module.Part(number % (1 << 32), number, number, b"x" * (number % 1000), (0.0, 0.0, 0.0), 0)
    data = [part, records_module.Plain(part.origin, b"x")]
    control = [structs.replace(part, data=None), records_module.Skip(part.origin, 0, number, 0)]
    found = [bool(records_module.has_application_data(msgpack.encode(record))) for record in data + control]
    assert found == [True, True, False, False]
