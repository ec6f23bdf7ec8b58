"""Classes that use new names, such as `position` or `send_failed`, for themselves run as they did in 2.3.0."""

from pathlib import Path

import pytest

import ringcast
from tests.engine.support import document_of, play, publish

READINGS = ("position", "snr_db", "channel_busy", "air_time_s", "radio_slot_s", "channel_name", "withhold")
DIGESTS = {
    "assigned": "8d4ac17eda2a24fe",
    "parameter": "6c489198e55d7967",
    "only-annotated": "493297939f7c73b4",
    "method": "b12ad056e5b2242f",
    "method-like-the-hook": "2b9e4dd328c6b2c9",
    "unused-method": "7f08c661f2e0c481",
    "similar-method": "7f08c661f2e0c481",
    "dispatched": "679a108a01e7b274",
    "property": "4cd6f68e3c483989",
    "message": "41c3b78032853bf0",
    "has": "7f08c661f2e0c481",
    "default": "fd7be26341da1d10",
    "never-assigned": "4503c58650f2dd46",
    "caught": "a8382bc3d28d5a26",
    "computed": "fd7be26341da1d10",
    "assigned-by-function": "a00af02b1287bb42",
    "caught-by-function": "fd7be26341da1d10",
    "slot": "43721bcefcb54071",
    "mixed-in-last": "bc0a93fdf2d9c91c",
    "delegating": "33fab35b4cb8ea1a",
    "of-another-object": "6b4653953781b5e8",
    "setter-mixed-in-last": "bc0a93fdf2d9c91c",
    "mixin-extended": "bc0a93fdf2d9c91c",
    "parameter-mixed-in-last": "6c489198e55d7967",
    "message-mixed-in-last": "ead41a82fb7ddfc6",
    "assigned-and-asked-of-the-class": "43721bcefcb54071",
}
"""Recorded with release 2.3.0, which gave the same digests for all these names."""
PROBING = {"never-assigned", "computed", "assigned-by-function"}
"""These classes look for a name that no method assigns, and so find Ringcast's reading. The changelog lists this."""


@pytest.mark.slow
@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize("name", [*READINGS, "send_failed", "own_backoff"])
def test_a_class_with_its_own_meaning_for_a_new_name_keeps_its_digest(name, tmp_path):
    text = Path(__file__).with_name("own_names.txt").read_text("utf-8")
    (tmp_path / "own.py").write_text(text.replace("NAME", name), "utf-8")
    settings = {"radio": {"kind": "ideal", "loss": 0.5}, "seed": 2}
    expected = {key: x for key, x in DIGESTS.items() if not (name in READINGS and key in PROBING)}
    runs = {
        spec.name: play(document_of(spec.name, {"kind": "line", "n": 3}, [publish("1", 1)], 2, **settings))
        for spec in ringcast.register(tmp_path / "own.py")
        if spec.name in expected
    }
    assert {key: run.digest for key, run in runs.items()} == expected
