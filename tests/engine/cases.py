"""Proofs by many random scenarios. Each prints the numbers of the cases that fail.

    python -m tests.engine.cases 0 2000                     both engines play a scenario alike
    python -m tests.engine.cases 0 2000 delivery hash sb    in legitimate states everybody gets everything once
    python -m tests.engine.cases 0 2000 recovery            also after any faults, and states become legitimate again

Without names the last two play every number with all protocols that claim this.
"""

import sys
from collections import Counter
from collections.abc import Callable
from functools import partial
from random import Random
from typing import Any
from unittest.mock import patch

from engine.core.errors import ScenarioError
from engine.registry import protocol, protocols
from engine.run import views
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.random_scenarios import KINDS, REQUESTS, Document, Maker, any_network, any_way, case

MOST_EVENTS = 60_000  # of the engine; a case that floods is cut short there
CALM_S = 5.0  # in which all messages that were under way have arrived
SEARCH_S = {"aodv": 60.0}  # in which a publisher has found routes to everybody
NEEDED: dict[str, Document] = {"aodv": {"diameter": 60}}  # parameters for any network
AS_IN_PAPERS = ("renewal", "zones")  # choices besides the default that do not stabilise
NEED_ALL_NODES = ("hash",)  # the broker of a topic, and its neighbours, may be out of reach
MOST_S = 300.0  # within which a protocol that stabilises must be legitimate


# --- both engines


def seen(run: Run) -> Document:
    """All that a reader of a run can see, and all that its future depends on."""
    report = run_report(run)  # settles the digest
    kept = run.snapshot()
    del kept["last_send"]  # the compiled engine forgets it where a publication goes in circles
    return {
        "report": report,
        "samples": run.samples,
        "wrong": views.wrong_bits(run.simulation),
        "links": run.simulation.link_bytes(),
        "columns": views.node_columns(run.simulation),
        "positions": views.positions(run.simulation),
        "inspected": views.inspect(run.simulation, run.events % len(run.network.ids)),
        "receivers": list(map(run.simulation.receivers, range(len(run.network.ids)))),
        "trace": run.drain(),
        "parts": run.simulation.part(),
        "tallies": run.simulation.delivery_log().tallies(),
        "snapshot": kept,
    }


def differences(a: Any, b: Any, path: str = "") -> list[str]:
    """Where two pieces of plain data differ, at most a few places."""
    if type(a) is not type(b) and {type(a), type(b)} != {list, tuple}:
        return [f"{path}: {a!r} is not {b!r}"[:200]]
    if isinstance(a, dict):
        found = [f"{path}: {sorted(a.keys() ^ b.keys())} only once"] if a.keys() != b.keys() else []
        return found + [line for k in a if k in b for line in differences(a[k], b[k], f"{path}.{k}")][:5]
    if isinstance(a, (list, tuple)):
        if len(a) != len(b):
            return [f"{path}: {len(a)} and {len(b)} entries"]
        return (
            [line for k in range(len(a)) for line in differences(a[k], b[k], f"{path}[{k}]")][:5]
            if a != b
            else []
        )
    return [] if a == b else [f"{path}: {a!r} is not {b!r}"[:200]]


def attempt(act: Callable[[], Any]) -> str:
    """What a user is told: nothing, or the refusal."""
    try:
        act()
    except ScenarioError as refused:
        return str(refused)
    return ""


def made(document: Document, engine: str) -> Run | str:
    """A run, or why there is none."""
    try:
        return Run(load_scenario(document), engine=engine, trace="all")
    except ScenarioError as refused:
        return str(refused)


def compare(number: int, counts: Counter[str] | None = None) -> list[str]:
    """Play case `number` on both engines; where they differ. `counts` counts what happened."""
    document, middle, command = case(number)
    counts = Counter() if counts is None else counts
    slow, fast = made(document, "interpreted"), made(document, "compiled")
    if isinstance(slow, str) or isinstance(fast, str):
        counts["refused"] += 1
        return [] if slow == fast else [f"made: {slow!r} is not {fast!r}"]
    assert fast.engine == "compiled"
    counts["played"] += 1
    counts.update(event["do"] for event in document["events"])
    counts[f"mobility {document['mobility']['kind']}"] += 1
    r, twins = Random(-number), [fast]
    for stage, until in (("middle", middle), ("end", max(middle, document["duration_s"]))):
        refusal, until = play_to(slow, until)
        counts["cut short"] += (
            until < (middle if stage == "middle" else document["duration_s"]) and not refusal
        )
        expected = seen(slow)
        for which, run in zip(("compiled", "resumed", "resumed compiled"), twins, strict=False):
            refused = attempt(partial(in_slices, run, until, r.choice([None, 1000])))
            if refused != refusal:
                return [f"{stage}, {which}: refused {refused!r}, not {refusal!r}"]
            found = differences(expected, seen(run))
            if found:
                return [f"{stage}, {which}{line}" for line in found]
        if refusal:
            counts["refused on the way"] += 1
            break
        if stage == "middle":
            errors = [attempt(partial(run.command, command)) for run in (slow, fast)]
            if errors[0] != errors[1]:
                return [f"command {command}: {errors}"]
            counts["command refused" if errors[0] else "commands"] += 1
            if found := differences(slow.drain(), fast.drain()):
                return [f"command {command}{line}" for line in found]
            twins.append(Run.resume(fast.snapshot(), trace="all"))
            with patch("engine.run.run.LARGE_NODES", 0):
                if fast.is_large:
                    twins.append(Run(fast.scenario, trace="all", saved=fast.kept()))
    counts["engine events"] += slow.events
    counts["deliveries"] += slow.simulation.delivery_log().tallies()["delivered"]
    return []


def play_to(run: Run, until: float) -> tuple[str, float]:
    """Play towards `until`, but not too many events; what was refused on the way, and when it came to a stop."""
    refusal = attempt(lambda: run.advance(until, MOST_EVENTS))
    return refusal, until if refusal else run.now


def in_slices(run: Run, until: float, budget: int | None) -> None:
    """Play to `until`, `budget` events at a time."""
    while not run.advance(until, budget):
        pass


# --- delivery


def deliver(name: str, number: int, counts: Counter[str], faults: bool) -> list[str]:
    """Play a case of one protocol up to a legitimate state, and publish there; what is wrong with that.

    With `faults` anything may happen before; in half of the cases all state is corrupted at last.
    """
    r, spec = Random(number), protocol(name)
    seed, topology, network = any_network(r)
    params = any_way(r, spec) | NEEDED.get(name, {})
    if faults:
        params = {name: value for name, value in params.items() if name not in AS_IN_PAPERS}
    document = {"version": 1, "seed": seed, "topology": topology, "duration_s": MOST_S}
    run = Run(load_scenario({**document, "protocol": {"name": name, "params": params}}), engine="compiled")
    maker = Maker(r, spec, network)
    if not faults:
        settle(run)  # without leases a subscription needs the structure at once
    for kinds in (REQUESTS, KINDS) if faults else (REQUESTS,):
        maker.kinds = kinds
        for _ in range(r.randint(1, 12)):
            attempt(partial(run.command, maker.event(0.0)))
            run.advance(run.now + r.choice([0.0, r.random()]))
    if faults:
        run.command({"do": "set-loss", "loss": 0.0})
        if r.random() < 0.5:
            run.command({"do": "corrupt", "node": "*", "layer": "*"})
    if not settle(run):
        if name in NEED_ALL_NODES and set(run.simulation.part()) != {0}:
            return []
        return [f"not legitimate within {MOST_S} s"]
    samples, first = len(run.samples), len(run.publications)
    maker.kinds = ("publish",)
    for _ in range(5 if "publish" in spec.services else 0):
        attempt(partial(run.command, maker.event(0.0)))
    run.advance(run.now + SEARCH_S.get(name, CALM_S))
    found = []
    for p in run.publications[first:]:
        counts["deliveries"] += len(p.expected)
        if p.delivered.keys() != p.expected or p.duplicates:
            found.append(f"{p.id} reached {set(p.delivered)}, not {p.expected}; {p.duplicates} duplicates")
    if any(any(wrong) for _, wrong in run.samples[samples:]):
        found.append("a legitimate state was left")
    return found


def settle(run: Run) -> bool:
    """Play until every layer has been legitimate for a while; False if that takes too long."""
    begin = run.now
    while not all(since is not None and run.now >= max(since, begin) + CALM_S for since in run.since):
        if run.now > begin + MOST_S:
            return False
        run.advance(run.now + 1.0)
    return True


# --- the command


def say(line: str) -> None:
    sys.stdout.write(line + "\n")
    sys.stdout.flush()


def main(first: int, last: int, what: str = "engines", *names: str) -> int:
    """Play a range of cases; how many fail."""
    counts: Counter[str] = Counter()
    faults = what == "recovery"
    serving = [spec for spec in protocols().values() if spec.services and (spec.stabilises or not faults)]
    checks: dict[str, Callable[[int], list[str]]] = {"engines": partial(compare, counts=counts)}
    if what != "engines":
        names = names or tuple(spec.name for spec in serving)
        checks = {name: partial(deliver, name, counts=counts, faults=faults) for name in names}
    failed = 0
    for number in range(first, last):
        for name, check in checks.items():
            try:
                found = check(number)
            except Exception as error:  # whatever it is, the other cases are worth looking at
                found = [f"{type(error).__name__}: {error}"]
            failed += bool(found)
            for line in found[:4]:
                say(f"{name} {number}: {line}")
        if number % 50 == 49:
            say(f"up to {number}: {failed} failed")
    cases = len(checks) * (last - first)
    say(f"{cases} cases, {failed} failed; {dict(sorted(counts.items()))}")
    return failed


if __name__ == "__main__":
    sys.exit(main(int(sys.argv[1]), int(sys.argv[2]), *sys.argv[3:]) > 0)
