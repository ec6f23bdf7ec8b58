"""Every name that the manual of 3.0.0 shows still exists, even if a later manual no longer shows it.

`documented-names.txt` lists the names. An attribute of instances is looked up on a real instance, as a program would do.
"""

import asyncio
import logging
import re
from functools import cache
from pkgutil import resolve_name

import pytest

import ringcast
from engine.plugins import found
from ringcast.declare import Promise, Promises
from tests.released.support import HERE

LINES = (HERE / "documented-names.txt").read_text("utf-8").splitlines()
ENTRIES = [line.rpartition(":") for line in LINES if line and not line.startswith("#")]
pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")


def listed(kind):
    """The names with this prefix. Python names have none."""
    return [name for prefix, _, name in ENTRIES if prefix == kind]


class Probe(ringcast.Protocol):
    """Defines every member that only a subclass has, and keeps the values that Ringcast gives to a protocol."""

    name = "named-probe"
    title = "A probe"
    own_backoff = True
    stabilises = True
    promises = Promises({Promise.BURST: "a reason"})

    def start(self):
        self.timer, self.is_corrupted = self.after(100, self.start), False

    def publish(self, p: ringcast.Publication):
        self.publication = p
        self.all.data(p)

    @ringcast.message
    def data(self, sender, p: ringcast.Publication):
        self.deliver(p)

    def corrupt(self):
        self.is_corrupted = True


class Plain(ringcast.Protocol):
    """Differs from `Probe` by having none of the settings."""

    def publish(self, p: ringcast.Publication):
        self.all.data(p)

    @ringcast.message
    def data(self, sender, p: ringcast.Publication):
        self.deliver(p)


@cache
def probe_run():
    events = [
        {"t": 1, "do": "publish", "node": "0", "channel": "news"},
        {"t": 2, "do": "corrupt", "node": "0", "layer": "*"},
    ]
    topology = {"kind": "line", "n": 2}
    return ringcast.run(topology=topology, protocol=Probe, events=events, duration_s=3, engine="interpreted")


def started_node():
    async def start():
        async with ringcast.Node(listen="127.0.0.1:0", protocol="managed-flooding") as node:
            return node

    return asyncio.run(start())


def scenario_error():
    with pytest.raises(ringcast.ScenarioError) as caught:
        ringcast.run(topology={"kind": "line", "n": 2}, protocol="unknown")
    return caught.value


OBJECTS = {
    "ringcast.CheckResult": lambda: ringcast.check("flooding", cases=1, processes=1),
    "ringcast.Node": started_node,
    "ringcast.Publication": lambda: probe_run().nodes["0"].publication,
    "ringcast.Run": probe_run,
    "ringcast.ScenarioError": scenario_error,
    "ringcast.SweepResults": lambda: ringcast.read_sweep(HERE / "2.7.0/routes-sweep"),
    "ringcast.Timer": lambda: probe_run().nodes["0"].timer,
}
"""For each class with attributes that only its instances have, a function that returns an instance."""
SETTINGS = ("name", "title", "own_backoff", "stabilises", "promises")
OF_SUBCLASSES = {f"ringcast.Protocol.{name}" for name in (*SETTINGS, "corrupt")}
"""`Protocol` itself lacks these members, so tests show that defining them has an effect."""


def exists(name):
    try:
        resolve_name(name)
    except AttributeError, ImportError:
        return False
    return True


def test_the_list_has_only_the_kinds_of_name_that_are_tested():
    assert {prefix for prefix, _, _ in ENTRIES} == {"", "command", "logger", "entry-point"}


def test_every_documented_module_class_function_and_constant_exists():
    names = [x for x in listed("") if x not in OF_SUBCLASSES and x.rpartition(".")[0] not in OBJECTS]
    assert [name for name in names if not exists(name)] == []


@pytest.mark.parametrize("owner", OBJECTS)
def test_an_instance_has_the_documented_members_of_its_class(owner):
    instance = OBJECTS[owner]()
    assert isinstance(instance, resolve_name(owner))
    members = {name.removeprefix(f"{owner}.") for name in listed("") if name.startswith(f"{owner}.")}
    assert members
    assert members <= set(dir(instance))


@pytest.mark.parametrize("setting", SETTINGS)
def test_a_documented_setting_of_a_class_reaches_its_protocol(setting):
    (probe,), (plain,) = ringcast.register(Probe), ringcast.register(Plain)
    assert getattr(probe, setting) == getattr(Probe, setting) != getattr(plain, setting)


def test_a_memory_fault_calls_the_hook_corrupt():
    assert [probe_run().nodes[node].is_corrupted for node in "01"] == [True, False]


def test_the_help_lists_every_documented_command(printed):
    assert set(listed("command")) <= set(re.findall(r"^ +([a-z]+)  ", printed("--help"), re.MULTILINE))


def test_the_documented_loggers_get_their_records(caplog, tmp_path):
    (table := tmp_path / "nodes.csv").write_text("id,x,y\na,0,0\nb,10,0\n", "utf-8")
    with caplog.at_level(logging.INFO, "ringcast"):
        ringcast.run(topology=table, range_m=20, protocol="flooding", duration_s=1, engine="interpreted")
        # Real nodes have no roles, so this parameter causes a warning.
        ringcast.Node(listen="127.0.0.1:0", protocol="managed-flooding", params={"mute": ["role:MUTE"]})
    assert set(listed("logger")) <= {record.name for record in caplog.records}


@pytest.mark.parametrize("group", listed("entry-point"))
def test_a_protocol_of_an_installed_package_is_found_in_the_documented_group(tmp_path, monkeypatch, group):
    (info := tmp_path / "probe-1.dist-info").mkdir()
    (info / "METADATA").write_text("Name: probe\nVersion: 1\n", "utf-8")
    (info / "entry_points.txt").write_text(f"[{group}]\nprobe = {__name__}:Probe\n", "utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    assert Probe.name in [spec.name for spec in found.installed(())]
