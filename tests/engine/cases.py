"""Compares the two engines on random scenarios. This command prints the differences in cases 0 to 1,999:

    python -m tests.engine.cases 0 2000

Names of protocols after the numbers leave out the cases of all others.
"""

import argparse
import sys
from collections import Counter
from collections.abc import Callable, Sequence
from functools import partial
from random import Random
from typing import Any
from unittest.mock import patch

from engine.core.errors import ScenarioError
from engine.run import views
from engine.run.records.deliveries import tally
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.random_scenarios import NAMES, Document, case, name_of, radio_of

MOST_EVENTS = 60_000  # engine events; a case with a message storm stops after this many


def seen(run: Run) -> Document:
    """Return everything that can be observed in a run, and all the state that its future depends on."""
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
        "tallies": tally(run.publications),
        "copies": run.copies,
        "snapshot": kept,
    }


def differences(a: Any, b: Any, path: str = "") -> list[str]:
    """Return descriptions of the first few differences between two nested values, with their paths."""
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
    """Call `act`, and return the message of its ScenarioError, or "" if it succeeds."""
    try:
        act()
    except ScenarioError as refused:
        return str(refused)
    return ""


def made(document: Document, engine: str) -> Run | str:
    """Create a run on this engine, or return the error message if the scenario is invalid."""
    try:
        return Run(load_scenario(document), engine=engine, trace="all")
    except ScenarioError as refused:
        return str(refused)


def _resumed(run: Run) -> list[Run]:
    """Return a run that is resumed from a snapshot, and one from the state that a large run keeps, if it can be large."""
    twins = [Run.resume(run.snapshot(), trace="all")]
    with patch("engine.run.setup.setup.LARGE_NODES", 0):
        if run.is_large:
            twins.append(Run(run.scenario, trace="all", saved=run.kept()))
    return twins


def compare(number: int, counts: Counter[str] | None = None) -> list[str]:
    """Simulate random scenario `number` on both engines, and return descriptions of their differences.

    The runs are compared in the middle and at the end. In the middle, both get a live command, and runs resumed from the
    compiled run join the comparison. `counts` collects statistics.
    """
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
            twins += _resumed(fast)
    counts[f"events on {radio_of(number)}"] += slow.events
    counts["engine events"] += slow.events
    counts["deliveries"] += tally(slow.publications)["delivered"]
    return []


def play_to(run: Run, until: float) -> tuple[str, float]:
    """Advance towards `until` by at most MOST_EVENTS events. Return the error message (or "") and the time reached."""
    refusal = attempt(lambda: run.advance(until, MOST_EVENTS))
    return refusal, until if refusal else run.now


def in_slices(run: Run, until: float, budget: int | None) -> None:
    """Advance the run to `until`, `budget` events at a time."""
    while not run.advance(until, budget):
        pass


def say(line: str) -> None:
    """Print a line and flush it."""
    sys.stdout.write(line + "\n")
    sys.stdout.flush()


def play_all(numbers: Sequence[int], check: Callable[[int, Counter[str]], list[str]]) -> Counter[str]:
    """Check these cases and print what fails. Returns the counts of what happened, with `failed`."""
    counts = Counter(failed=0)
    for done, number in enumerate(numbers, 1):
        try:
            found = check(number, counts)
        except Exception as error:  # whatever it is, the other cases are worth looking at
            found = [f"{type(error).__name__}: {error}"]
        counts["failed"] += bool(found)
        for line in found[:4]:
            say(f"{number} ({name_of(number)}, {radio_of(number)}): {line}")
        if done % 50 == 0:
            say(f"up to {number}: {counts['failed']} failed")
    say(f"{len(numbers)} cases, {counts['failed']} failed; {dict(sorted(counts.items()))}")
    return counts


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Play random scenarios on both engines.")
    parser.add_argument("first", type=int)
    parser.add_argument("end", type=int, help="the number after the last")
    parser.add_argument("names", nargs="*", default=[*NAMES, "mpl"], metavar="PROTOCOL")
    given = parser.parse_args()
    if unknown := set(given.names) - {*NAMES, "mpl"}:
        parser.error(f"unknown protocol {min(unknown)}; there are {', '.join(NAMES)}, mpl")
    chosen = [number for number in range(given.first, given.end) if name_of(number) in given.names]
    sys.exit(play_all(chosen, compare)["failed"] > 0)
