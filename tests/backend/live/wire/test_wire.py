"""Tests that the three descriptions of the WebSocket protocol agree: the models, the TypeScript and docs/wire.md."""

import re
from typing import get_args

import pytest
from pydantic import BaseModel

from backend.catalogue.protocols import Protocol
from backend.live.wire import binary_frames
from backend.live.wire.connection import Close
from backend.live.wire.unions import CLIENT, ServerMessage
from engine.registry import describe, protocols
from tools import gen_wire

SERVER = get_args(get_args(ServerMessage)[0])
DOC = (gen_wire.WIRE.parents[2] / "docs" / "wire.md").read_text("utf-8")
SECTIONS: dict[str, str] = dict(re.findall(r"^##+ (.*)\n((?:(?!#).*\n)*)", DOC, re.MULTILINE))


@pytest.mark.slow
def test_the_generated_typescript_types_are_up_to_date() -> None:
    for path, text in gen_wire.generate().items():
        assert path.read_text("utf-8") == text, "run python -m tools.gen_wire"


@pytest.mark.parametrize("model", [*CLIENT, *SERVER], ids=lambda m: m.__name__)
def test_the_wire_documentation_mentions_every_message_and_field(model: type[BaseModel]) -> None:
    name = get_args(model.model_fields["type"].annotation)[0]
    text = SECTIONS.get(f"`{name}`")
    assert text is not None, f"docs/wire.md does not describe {name}"
    for field in model.model_fields:
        if field != "type":
            assert f"`{field}`" in text, f"docs/wire.md does not mention {name}.{field}"


def test_the_wire_documentation_lists_every_frame_section() -> None:
    sections = [
        v
        for k, v in vars(binary_frames).items()
        if k.isupper() and isinstance(v, int) and k not in ("FULL", "DELTA", "VERSION")
    ]
    for tag in sections:
        assert re.search(rf"^\| {tag} ", DOC, re.MULTILINE), tag


def test_the_wire_documentation_lists_every_close_code() -> None:
    for name, code in vars(Close).items():
        if name.isupper():
            assert re.search(rf"^\| {code} ", DOC, re.MULTILINE), name


def test_every_protocol_description_validates_against_the_api_schema() -> None:
    for spec in protocols().values():
        declared = describe(spec)
        assert Protocol.model_validate(declared).model_dump() == declared
