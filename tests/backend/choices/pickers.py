"""Simulates a user of the set-up panel. The panel's own code makes the requests, in a Node.js process.

As a program, this module prints what the server offers to the panel.
"""

import json
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path
from typing import get_args

from backend import examples
from backend.choices.proposal import propose
from backend.choices.remedies import changed
from backend.http import json_schemas
from backend.live.tracks import size_limits
from backend.settings import Settings
from engine.networks.builtin import catalogue
from engine.networks.topology import Topology
from engine.radios.registry import Models
from engine.registry import describe, protocols
from engine.scenario.proposal import proposed_workload
from engine.scenario.scenario import load_scenario

ROOT = Path(__file__).parents[3]
SETTINGS = Settings.from_env({})
PANEL = """
import { createInterface } from 'node:readline'
import { svelte } from '@sveltejs/vite-plugin-svelte'
import { runnerImport } from 'vite'
const STUBS = {
  'run/run.svelte.ts': 'export const run = {}',
  'state/upload.svelte.ts': 'export const upload = {}',
  'wire/api.ts': 'export {}',
}
const stubs = { name: 'stubs', enforce: 'pre', load: (id) => STUBS[id.split('/frontend/src/')[1]] }
const { module: panel } = await runnerImport('./frontend/src/setup/draftFixture.ts', {
  plugins: [stubs, svelte({ configFile: false })],
  logLevel: 'error',
})
let offers
const actions = {
  offer: (...served) => Boolean((offers = panel.offersOf(...served))),
  choose(before, steps, kind) {
    panel.chosenRadio.kind = kind
    return panel.draftAfter(offers, before, steps).choice
  },
}
for await (const line of createInterface({ input: process.stdin })) {
  const [action, ...given] = JSON.parse(line)
  console.log(JSON.stringify(actions[action](...given)))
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
    """Return an explicit topology of six nodes in a row, 40 m apart, with these further fields."""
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


def served():
    """The protocols, the built-in networks and the schema of a scenario."""
    return [
        [describe(spec) for spec in protocols().values()],
        [entry.model_dump(mode="json") for entry in catalogue()],
        json_schemas.schema("scenario"),
    ]


def _step(part, value):
    """Return the panel action for choosing this value. An explicit network arrives as an uploaded file."""
    if part != "network" or value["kind"] != "explicit":
        return part, value
    nodes = len(value["nodes"])
    workload = proposed_workload(nodes).model_dump(mode="json", exclude_unset=True)
    return "file", {"topology": value, "workload": workload, "facts": {"nodes": nodes}}


class Pickers:
    def __init__(self, node):
        self.node = node
        self._ask("offer", *served())

    def _ask(self, *request):
        """Send a request to the Node.js process as a line of JSON, and return its parsed reply."""
        self.node.stdin.write(json.dumps(request) + "\n")
        self.node.stdin.flush()
        return json.loads(self.node.stdout.readline())

    def request(self, before, *steps, chosen_kind=None):
        """What the panel asks the server after these choices, each of which is a part and its value.

        `chosen_kind` is the kind of radio that the user has chosen for an earlier run, which the panel remembers.
        """
        return self._ask("choose", before, [_step(*step) for step in steps], chosen_kind)

    def changed(self, before, part, value):
        """The scenario that the panel asks about after one choice."""
        return self.request(before, (part, value))["scenario"]

    def choose(self, before, part, value):
        """Select a value in the panel. Return the server's proposal, and the scenario that starts, with any offered fix."""
        request = self.request(before, (part, value))
        asked = request["scenario"]
        proposal = propose(
            asked, request["chosen"], SETTINGS, fit_power=request["fit_power"], traffic_s=request["traffic_s"]
        )
        if proposal.problem is None:
            return proposal, asked | proposal.change
        assert proposal.reason, proposal
        assert proposal.way_out is not None, proposal
        return proposal, changed(asked, proposal.way_out.change)


def start(document):
    """The run of a new session."""
    return size_limits.build(load_scenario(document), SETTINGS)


@contextmanager
def pickers():
    """Start the set-up panel's code in Node.js, and yield a `Pickers` that drives it."""
    command = ["node", "--input-type=module", "-e", PANEL]
    with subprocess.Popen(
        command, cwd=ROOT, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as node:
        yield Pickers(node)


if __name__ == "__main__":
    json.dump(served(), sys.stdout)
