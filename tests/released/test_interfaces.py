"""Every released flag, route, field, setting, parameter and Python name is still there. Additions are no break."""

import inspect
import json
import pkgutil
import re
from typing import get_args

import pytest

from backend.live import messages
from backend.settings import ROOT, Settings
from engine.registry import BUILT_IN, protocol
from tests.released.support import HERE, each, frozen, get, paths, versions


@each("flags.json")
def test_flags_and_choices(ringcast, version, name, then):
    listed = "\n".join(re.findall(r"^  (\S.*?)(?:  |$)", ringcast(*name.split(), "--help"), re.MULTILINE))
    choices = [word for group in re.findall(r"\{(\S+?)\}", listed) for word in group.split(",")]
    assert set(then) <= {*re.findall(r"--[a-z][\w-]*", listed), *choices}


@each("parameters.json")
def test_parameters_keep_their_defaults(server_of, version, name, then):
    """Links leave defaults out."""
    (served,) = (p for p in get(server_of(version), "protocols").json() if p["name"] == name)
    assert then.items() <= {p["name"]: p["default"] for p in served["params"]}.items()
    if name in BUILT_IN:
        assert then.items() <= {p.name: p.default for p in protocol(name).all_params()}.items()


@each("settings.json")
def test_settings(version, name, then):
    assert set(then) <= set(Settings.model_fields)


def gone(now, then):
    """What is missing of names and their fields."""
    fields = [f"{name}: {field}" for name in then for field in then[name] if field not in now.get(name, ())]
    return [name for name in then if name not in now] + fields


@pytest.mark.parametrize("version", versions("http.json"))
def test_routes_and_their_fields(server_of, version):
    api = server_of(version).http.get("/api/openapi.json").json()
    now = {name: schema.get("properties", {}) for name, schema in api["components"]["schemas"].items()}
    for path, methods in api["paths"].items():
        for method, route in methods.items():
            now[f"{method.upper()} {path}"] = [p["name"] for p in route.get("parameters", [])]
    assert gone(now, frozen(version, "http.json")) == []


@pytest.mark.parametrize("version", versions("wire.json"))
def test_messages_of_the_socket(version):
    now = {
        f"{side} {get_args(model.model_fields['type'].annotation)[0]}": model.model_fields
        for side, union in (("client", messages.ClientMessage), ("server", messages.ServerMessage))
        for model in get_args(get_args(union)[0])
    }
    assert gone(now, frozen(version, "wire.json")) == []


@pytest.mark.parametrize("version", versions("report.json"))
def test_keys_of_the_report(ringcast, version):
    file = HERE / version / "scenarios" / ("ieee-psvr.json" if version == "2.1.0" else "psvr.json")
    text = ringcast("run", file, "--engine", "interpreted", "--report", "-")
    assert paths(frozen(version, "report.json")) <= paths(json.loads(text))


@each("answers.json")
def test_keys_of_an_answer(server_of, version, name, then):
    assert set(then) <= paths(get(server_of(version), name).json())


@pytest.mark.parametrize("version", versions("names.json"))
def test_settings_variables_and_measures(ringcast, version):
    then = frozen(version, "names.json")
    assert set(then["settings"]) <= set(Settings.model_fields)
    manual = "".join(file.read_text("utf-8") for file in (ROOT / "docs").glob("*.md"))
    assert set(then["variables"]) <= set(re.findall(r"RINGCAST_[A-Z_]*[A-Z]", manual))
    assert set(then["measures"]) <= set(re.findall(r"^\s*(\S+)", ringcast("lesson"), re.MULTILINE))


@pytest.mark.filterwarnings("ignore:.* is deprecated; use :DeprecationWarning")
@each("python.json")
def test_python_names_take_the_same_arguments(version, name, then):
    """`then`: name, kind and whether it is required, for each parameter; None for what is not called."""
    thing = pkgutil.resolve_name(name)
    if then is None:
        return
    now = inspect.signature(thing).parameters.values()
    assert {key for key, _, _ in then} <= {p.name for p in now}
    positional = [key for key, kind, _ in then if "POSITIONAL" in kind]
    assert [p.name for p in now if "POSITIONAL" in p.kind.name][: len(positional)] == positional
    required = {p.name for p in now if p.default is p.empty and "VAR" not in p.kind.name}
    assert required <= {key for key, _, was_required in then if was_required}
