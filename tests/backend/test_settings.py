"""Tests that the server's settings are read from the environment and validated."""

import re
from pathlib import Path

import pytest

from backend.settings import PREFIX, ROOT, Settings, default_data
from docs_site.settings import reference
from engine.core.errors import ScenarioError


def test_every_setting_can_be_given_in_the_environment() -> None:
    settings = Settings.from_env(
        {
            "RINGCAST_MAX_NODES": "77",
            "RINGCAST_DATA": "/tmp/x",
            "RINGCAST_PAUSE_S": "1.5",
            "RINGCAST_HOSTS": "A.example, b",
        }
    )
    assert settings.max_nodes == 77
    assert settings.data == Path("/tmp/x")
    assert settings.pause_s == 1.5
    assert settings.allowed_hosts == {"a.example", "b"}


def test_unrelated_environment_variables_are_ignored() -> None:
    assert Settings.from_env({"RINGCAST_OTHER": "1", "MAX_NODES": "1"}).max_nodes == 20_000


@pytest.mark.parametrize(
    ("name", "value"),
    [("MAX_NODES", "many"), ("MAX_NODES", "0"), ("PAUSE_S", "-1"), ("MAX_BODY", "1e400"), ("STEP_S", "nan")],
)
def test_the_error_for_an_invalid_setting_names_its_environment_variable(name: str, value: str) -> None:
    with pytest.raises(ScenarioError) as caught:
        Settings.from_env({PREFIX + name: value})
    assert caught.value.path == PREFIX + name
    assert Settings.model_fields[name.lower()].description in caught.value.allowed  # type: ignore[operator]


def test_the_default_data_folder_follows_xdg_data_home_if_that_is_absolute(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("XDG_DATA_HOME", "/somewhere")
    assert default_data() == Path("/somewhere/ringcast")
    monkeypatch.setenv("XDG_DATA_HOME", "relative")
    assert default_data() == Path.home() / ".local" / "share" / "ringcast"


def test_the_manual_lists_every_setting_with_its_default() -> None:
    doc = (ROOT / "docs" / "settings.md").read_text("utf-8")
    assert reference() in doc, "run `python -m docs_site.tracked docs/settings.md`"
    for name, field in Settings.model_fields.items():
        row = next(
            (
                line
                for line in doc.splitlines()
                if line.startswith("|") and f"`{PREFIX}{name.upper()}`" in line
            ),
            None,
        )
        assert row is not None, name
        if isinstance(field.default, int | float):
            assert f"{field.default:.12g}" in re.split(r"[|, ]+", row), name
