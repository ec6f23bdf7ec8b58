"""Caches the parsed sweeps and the loaded compiled code in each process that simulates runs."""

import gc
import json
from collections.abc import Callable
from dataclasses import replace
from functools import lru_cache

from engine.compiled.permission import NotCompiled, compiling_is
from engine.core.errors import OutsideSubset, ScenarioError
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import Sweep, load_sweep
from engine.sweeps.engine_choice import code_name, compiling_pays, uses_compiled_code
from engine.sweeps.static_runs import play_routes

KERNELS = "static kernels"

_loaded: set[str] = set()
_frozen: set[str] = set()


def task_document(sweep: Sweep) -> str:
    """Return the sweep as text for `parse_sweep`: its canonical document, and the protocols whose code is not needed."""
    finished = sorted(sweep.finished_protocols)
    return json.dumps(sweep.plain | ({"finished_protocols": finished} if finished else {}))


@lru_cache(8)
def parse_sweep(document: str) -> Sweep:
    """Parse a canonical sweep document that has already been checked."""
    plain = json.loads(document)
    finished = frozenset(plain.pop("finished_protocols", ()))
    return replace(load_sweep(plain, checked=True), finished_protocols=finished)


def needed_code(sweep: Sweep) -> dict[str, int]:
    """Return the variants of compiled code (protocol and radio) that the sweep may need, each with an example run."""
    if sweep.method == "interpreted":
        return {}
    if sweep.method == "routes":
        return {KERNELS: 0}
    example_runs: dict[str, int] = {}
    # strides[k + 1] is the distance between points that differ by one step on axis k.
    strides = [1]
    for axis in reversed(sweep.axes):
        strides.insert(0, strides[0] * axis.size)
    for k, axis in enumerate(sweep.axes):
        changes_code = axis.changes("protocol", "radio", "topology")  # the network may decide the radio
        # Vary one axis at a time, with the other axes at their first values. Look only at the first value of an axis
        # that cannot change the code or has more than 100 values.
        for value_index in range(axis.size if changes_code and axis.size <= 100 else 1):
            run = value_index * strides[k + 1] * sweep.repetitions
            example_runs.setdefault(code_name(sweep, run), run)
    if not sweep.axes:
        example_runs[code_name(sweep, 0)] = 0
    return {
        name: run
        for name, run in example_runs.items()
        if sweep.protocol_name(run // sweep.repetitions) not in sweep.finished_protocols
    }


def load_code(sweep: Sweep) -> Sweep:
    """Load the compiled code that the sweep uses, and return the sweep.

    If the code must be compiled first, one process compiles and the others wait.
    """
    for name, run in needed_code(sweep).items():
        load_by_run(sweep, name, run)
    return sweep


def load_cached_code(sweep: Sweep) -> bool:
    """Load the sweep's code without compiling. Return False if the sweep would have to compile some code first."""
    try:
        with compiling_is("refused"):
            load_code(sweep)
    except NotCompiled:
        return False
    return True


def is_all_compiled(sweep: Sweep) -> bool:
    """Return whether all runs of the sweep use compiled code that this process has loaded."""
    return sweep.method != "interpreted" and _loaded.issuperset(needed_code(sweep))


def load_in_worker(document: str) -> Sweep:
    """Parse a sweep and load its code in a Python worker of Spark, which collects garbage after every task.

    New code is frozen, so that these collections skip it. That also keeps all other objects for ever, so it must not
    happen in a driver, which may be the user's program.
    """
    sweep = load_code(parse_sweep(document))
    if _loaded != _frozen:
        _frozen.update(_loaded)
        gc.collect()
        gc.freeze()
    return sweep


def load_by_run(
    sweep: Sweep, name: str, run: int, on_compile: Callable[[str], None] = lambda title: None
) -> bool:
    """Load the code `name` by setting up this run, unless the method `auto` interprets it. Return whether it is loaded.

    `on_compile` gets the protocol's title if the code must be compiled first.
    """
    if name in _loaded:
        return True
    is_auto = sweep.method == "auto"
    if is_auto and not uses_compiled_code(sweep, run):
        return False

    def before_compiling(title: str) -> None:
        # The cache may have had only an outdated version of the code.
        if is_auto and not compiling_pays(sweep, run):
            raise OutsideSubset(title, ["compiling would take longer than the runs"])
        on_compile(title)

    try:
        scenario = load_scenario(sweep.document(run))
        if name == KERNELS:
            play_routes(scenario)
        else:
            Run(scenario, trace="none", engine="compiled", compiling=before_compiling, drawn=False)
    except ScenarioError, OutsideSubset:  # the run is interpreted, or its row will have the error
        return False
    _loaded.add(name)
    return True
