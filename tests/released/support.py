"""Reads the files that released versions wrote, which have one folder per version and never change.

`data` is the data folder of a server of that version. The other files list what is in it, and the version's interfaces.
In 2.7.0, each item named `default-…` relies on a default that later versions may correct. Its link, session, report
and sweep row must keep their digest even then. A hand-written scenario file only has to run, unless `corrections.json`
lists it, and keeps its digest once it is `upgraded`.
In 3.0.0, every scenario relies on automatic values, and `expected.json` has the results that no other file records.
Only the newest version has programs.
Python files end in `.py.txt`, so that no tool imports or reformats them; the fixture `files_of` restores their names.

A case is marked as slow if it needs more than about 0.2 s of CPU time, but every stored format keeps a fast case.
A server with plug-ins takes seconds to start, so the fast cases use that of 2.2.0 but not those of other versions.
Most released runs are marked as slow too, because there are so many of them.
"""

import csv
import io
import json
import sys
from collections.abc import Iterable
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

import pytest
from packaging.version import Version

import ringcast
from engine.run.setup.settled import settled
from engine.scenario.earlier.stored_runs import as_simulated_by
from engine.scenario.scenario import in_full, load_scenario
from tests.backend.support import Serving, Viewer, wait_for

HERE = Path(__file__).parent
COMMAND = [sys.executable, "-m", "ringcast"]
CORRECTIONS = sorted(HERE.glob("corrected/*/*.txt"))
CORRECTED = {path.stem: path.read_text("utf-8").strip() for path in CORRECTIONS}
MODEL_CORRECTIONS = json.loads((HERE / "corrections.json").read_text("utf-8"))
"""The stored runs that a correction of the model has changed since 2.7.0. See corrected/README.md."""
SELECTS_LINKS = {"ieee-fragments": "2.1.0", "ieee-psvr": "2.1.0", "trace": "2.2.0"}
"""The scenarios, with their versions, whose files keep their digests only with `link_selection` off."""
SLOW_SERVERS = "2.1.0* 2.3.0* 2.4.0* 2.5.0* 2.6.0* 2.7.0* 3.0.0*"
"""Patterns for the cases whose server no fast test starts."""
WRONG_RATIOS = dict.fromkeys(("1.0.0", "2.0.0", "2.0.1", "2.1.0"), "too low") | {"2.2.0": "too high"}
"""The versions whose sweeps define the delivery ratio differently, with the effect."""
OLD_DEFINITIONS = WRONG_RATIOS | {
    "2.4.0": "compare these metrics: delivery_while_healing.",
    "2.5.0": "compare these metrics: mean_channel_utilisation, most_channel_utilisation.",
    "2.6.0": "compare these metrics: healed_s.",
    "2.7.0": "compare these metrics: missed_while_healing, delivery_while_healing.",
}
"""The versions whose server's sweep has a metric with an old definition, with a part of the warning."""
"""A part of the warning that a compared value reaches fewer subscribers, which is true of several released sweeps."""


def frozen(version: str, file: str) -> Any:
    """Return the content of a JSON file in a released version's folder."""
    return json.loads((HERE / version / file).read_text("utf-8"))


def versions(file: str) -> list[str]:
    """The versions that have this file."""
    found = sorted(path.relative_to(HERE).parts[0] for path in HERE.glob(f"*/{file}"))
    assert found, file
    return found


def _matches(id: str, patterns: str) -> bool:
    return any(fnmatchcase(id, pattern) for pattern in patterns.split())


def case(id: str, *values: Any, fast: str = "*", slow: str = "") -> Any:
    """A parameter case. It is slow if its id matches a pattern in `slow`, or no pattern in `fast`.

    The patterns are those of a shell, separated by spaces.
    """
    marks = [pytest.mark.slow] if _matches(id, slow) or not _matches(id, fast) else []
    return pytest.param(*values, id=id, marks=marks)


def _entries(content: Any) -> Iterable[tuple[str, Any]]:
    """Return the entries of a file with their names. A list has only names, or entries that can share a name."""
    if isinstance(content, dict):
        return content.items()
    return [(entry if isinstance(entry, str) else entry["name"], entry) for entry in content]


def each(
    file: str, having: str = "", only: str = "*", omit: str = "", **patterns: str
) -> pytest.MarkDecorator:
    """Run a test for every entry of this file, in every version. With `having`, only for entries with this key.

    `only` and `omit` select the cases by patterns for their ids.
    """
    entries = [
        case(f"{version}-{name}", version, name, then, **patterns)
        for version in versions(file)
        for name, then in _entries(frozen(version, file))
        if not having or having in then
        if _matches(f"{version}-{name}", only) and not _matches(f"{version}-{name}", omit)
    ]
    assert entries, file
    return pytest.mark.parametrize(("version", "name", "then"), entries)


def each_version(file: str, having: str = "", **patterns: str) -> pytest.MarkDecorator:
    """Run a test for every version that has this file. With `having`, only if the file has this key."""
    found = [version for version in versions(file) if not having or having in frozen(version, file)]
    assert found, having
    return pytest.mark.parametrize("version", [case(version, version, **patterns) for version in found])


def keeps_digest(version: str, name: str) -> bool:
    """Return whether a released run must still have its digest, because no later correction affects it."""
    is_corrected = any(
        path.stem == name and Version(version) < Version(path.parent.name) for path in CORRECTIONS
    )
    # In 2.0.0 AODV sent to nodes that did not subscribe.
    return not is_corrected and (version, name) != ("2.0.0", "aodv")


def right_digest(item: str, stored: str) -> str:
    """Return the digest that a stored run must replay. `item` is its key in corrections.json, such as `2.7.0 link echo`."""
    expected = MODEL_CORRECTIONS.get(item, {"expect": stored})["expect"]
    digest = expected["digest"] if isinstance(expected, dict) else expected  # a session has further values
    assert item not in MODEL_CORRECTIONS or digest != stored, f"delete {item} from corrections.json"
    return digest


def upgraded(version: str, scenario: dict[str, Any]) -> dict[str, Any]:
    """Return a hand-written scenario with the defaults of its version, as its author writes them to keep its run."""
    return as_simulated_by(version, scenario)


def spelt_out(tree: Any) -> Any:
    """Return a JSON value whose scenarios have all their defaults, as in the answers of versions before 3.0."""
    if isinstance(tree, list):
        return list(map(spelt_out, tree))
    if not isinstance(tree, dict):
        return tree
    if {"version", "topology", "protocol"} <= tree.keys():
        return in_full(settled(load_scenario(tree))[0])
    return {key: spelt_out(value) for key, value in tree.items()}


def paths(tree: Any, at: str = "") -> set[str]:
    """The keys of a JSON value, joined with dots."""
    if isinstance(tree, dict):
        return {at}.union(*(paths(value, f"{at}.{key}") for key, value in tree.items()))
    return {at}.union(*(paths(value, at) for value in tree)) if isinstance(tree, list) else {at}


def within(now: Any, then: Any) -> Any:
    """Return a JSON value without the keys that `then` lacks, because additions are no break."""
    if isinstance(now, dict) and isinstance(then, dict):
        return {key: within(now[key], then[key]) for key in then if key in now}
    if isinstance(now, list) and isinstance(then, list) and len(now) == len(then):
        return list(map(within, now, then))
    return now


def _without_sentences(tree: Any) -> Any:
    def is_sentence(value: Any) -> bool:
        return isinstance(value, str) and " " in value

    if isinstance(tree, dict):
        return {key: _without_sentences(value) for key, value in tree.items() if not is_sentence(value)}
    if isinstance(tree, list):
        return [_without_sentences(value) for value in tree if not is_sentence(value)]
    return float(f"{tree:.9g}") if isinstance(tree, float) else tree


def as_recorded(version: str, tree: Any) -> Any:
    """Return a JSON value as this version's files record it: since 2.5.0, without sentences and with nine digits."""
    return _without_sentences(tree) if Version(version) >= Version("2.5.0") else tree


def assert_kept(version: str, now: Any, then: dict[str, Any]) -> None:
    """Assert that a JSON value still has the `keys` and the `values` that this version recorded."""
    assert set(then["keys"]) <= paths(now)
    assert within(as_recorded(version, now), then["values"]) == then["values"]


def without(tree: Any, *keys: str) -> Any:
    """Return a JSON value without these keys, at any depth."""
    if isinstance(tree, dict):
        return {key: without(value, *keys) for key, value in tree.items() if key not in keys}
    return [without(value, *keys) for value in tree] if isinstance(tree, list) else tree


def by_kind(warnings: list[dict[str, Any]]) -> dict[str, Any]:
    """Return warnings as the files record them: by kind and subject, because later versions may add warnings."""
    return {
        f"{x['kind']}/{x['subject']}": {
            "form": x["form"],
            "field": x["field"],
            "has": bool(x["key"] and x["text"]),
        }
        for x in warnings
    }


def table(text: str) -> list[dict[str, str]]:
    return list(csv.DictReader(io.StringIO(text)))


def exported_table(version: str, name: str) -> list[dict[str, str]]:
    """The rows of a CSV file that a version exported from its sweep. Versions before 2.5.0 recorded the file's text."""
    then = frozen(version, "sweep-results.json")[name]
    return table(then) if isinstance(then, str) else then


def viewer_of(server: Serving, session: dict[str, Any]) -> Viewer:
    """Connect to a stored session as its owner, after its replay has ended."""
    get(server, f"sessions/{session['id']}/report")
    return server.viewer({**session, "ws": f"/ws/{session['id']}"})


def plugin_files(folder: Path, name: str = "*") -> list[Path]:
    """The files of a version's plug-ins of this name. `frames.py` is only a module that a plug-in imports."""
    return [file for file in sorted(folder.glob(f"plugins/{name}.py")) if file.stem != "frames"]


def plugin_flags(folder: Path, name: str = "*") -> list[str]:
    """The flags that load a version's plug-ins of this name."""
    return [f"--plugin={file}" for file in plugin_files(folder, name)]


def register_plugins(folder: Path) -> None:
    """Load all plug-ins of a version into this process."""
    for file in plugin_files(folder):
        ringcast.register(file)


def protocol_of(version: str, name: str) -> str:
    """The name of a released scenario's protocol, which is also the name of its plug-in's file if it has a plug-in."""
    return frozen(version, f"scenarios/{name}.json").get("protocol", {}).get("name", "psvr")


def results_of(version: str, name: str) -> dict[str, Any]:
    """The parts of a released run's report that were recorded. They always include the digest."""
    then = frozen(version, "runs.json")[name]
    return then.get("results") or {key: then[key] for key in ("digest", "delivery") if key in then}


def end_of(version: str, name: str) -> float:
    """The time at which a released run ended."""
    then = frozen(version, "runs.json")[name]
    return then["t"] if "t" in then else frozen(version, f"scenarios/{name}.json")["duration_s"]


def get(server: Serving, path: str) -> Any:
    """The answer of the API. A session's report comes when its replay has ended."""
    answers = []

    def is_answered() -> bool:
        answers.append(server.http.get(f"/api/{path}"))
        return answers[-1].status_code != 503

    wait_for(is_answered, "the end of the replay")
    return answers[-1].raise_for_status()
