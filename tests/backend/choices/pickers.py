"""A user of the pickers. Parameters are adapted by the web UI's own code, which a Node.js process runs."""

import json
import subprocess
from contextlib import contextmanager
from pathlib import Path
from typing import get_args

from backend import examples
from backend.choices.proposal import propose
from backend.http import json_schemas
from backend.live import limits
from backend.settings import Settings
from engine.networks.builtin import catalogue
from engine.networks.topology import Topology
from engine.radios.registry import Models
from engine.registry import describe, protocol, protocols
from engine.scenario.scenario import load_scenario

ROOT = Path(__file__).parents[3]
SETTINGS = Settings.from_env({})
SUITED = """
import { createInterface } from 'node:readline'
import { runnerImport } from 'vite'
const load = async (name) => (await runnerImport(`./frontend/src/run/${name}.ts`)).module
const [{ suited }, { radioModels }] = [await load('suited'), await load('radios')]
let catalogue
for await (const line of createInterface({ input: process.stdin })) {
  const [first, second] = JSON.parse(line)
  if (catalogue) console.log(JSON.stringify(suited(first, second, catalogue)))
  else catalogue = { protocols: first, models: radioModels(second) }
}
"""


def presets(variants):
    """The document of each preset, by its title."""
    return {
        preset.title: {"kind": get_args(variant.model_fields["kind"].annotation)[0], **preset.settings}
        for variant in variants
        for preset in variant.presets
    }


def _row(**more):
    return {
        "kind": "explicit",
        "nodes": [{"id": f"n{k}", "x": 40 * k, "y": 9 * (k % 2)} for k in range(6)],
        **more,
    }


_LINKS = [[f"n{k}", f"n{k + 1}"] for k in range(5)]
RADIOS = presets(get_args(Models))
NETWORKS = {
    **{
        entry.name: {"kind": "builtin", "name": entry.name}
        | ({"range_m": entry.range_m} if entry.range_m else {})
        for entry in catalogue()
    },
    **presets(get_args(get_args(Topology)[0])),
    "drawn": _row(links=_LINKS),
    "file with positions": _row(range_m=50),
    "file with qualities": _row(links=_LINKS, quality=[[0.95, 0.9]] * 5),
    "file without positions": {
        "kind": "explicit",
        "nodes": [{"id": f"n{k}"} for k in range(6)],
        "links": _LINKS,
    },
}
EXAMPLES = {example.name: examples.scenario(example.name) for example in examples.listed(sweeps=False)}
PLAIN = {"version": 1, "topology": NETWORKS["psvr-fig5"], "protocol": {"name": "psvr2"}, "duration_s": 120}


class Pickers:
    def __init__(self, node):
        self.node = node
        self._tell([describe(spec) for spec in protocols().values()], json_schemas.schema("scenario"))

    def _tell(self, *pair):
        self.node.stdin.write(json.dumps(pair) + "\n")
        self.node.stdin.flush()

    def suited(self, before, change):
        self._tell(before, change)
        return json.loads(self.node.stdout.readline())

    def changed(self, before, part, value):
        """The scenario that a picker asks about."""
        if part == "network":  # as `withTopology`
            nodes = {p.name for p in protocol(before["protocol"]["name"]).all_params() if p.kind == "node"}
            params = {k: v for k, v in before["protocol"].get("params", {}).items() if k not in nodes}
            kept = {key: before[key] for key in ("version", "seed", "radio", "duration_s") if key in before}
            return {**kept, "topology": value, "protocol": {**before["protocol"], "params": params}}
        if part == "protocol" and value == before["protocol"]["name"]:
            return before  # the form shows the current parameters
        return self.suited(before, {part: {"name": value} if part == "protocol" else value})

    def choose(self, before, part, value):
        """The proposal, and the scenario that one click then starts: the choice itself, or the way out."""
        asked = self.changed(before, part, value)
        chosen = part if part in ("network", "radio", "protocol") else "other"
        proposal = propose(asked, chosen, SETTINGS, fit_power=chosen in ("network", "radio"))
        if proposal.problem is None:
            return proposal, asked | proposal.change
        assert proposal.reason, proposal
        assert proposal.way_out is not None, proposal
        return proposal, self.suited(asked, proposal.way_out.change)


def start(document):
    """The run of a new session."""
    return limits.build(load_scenario(document), SETTINGS)


@contextmanager
def pickers():
    command = ["node", "--input-type=module", "-e", SUITED]
    with subprocess.Popen(
        command, cwd=ROOT, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as node:
        yield Pickers(node)
