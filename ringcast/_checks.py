"""Implements `ringcast.check`, which runs the checker as the command `ringcast check` does.

An endless loop is reported with its line, except in a `ProtocolSpec` or a class whose source Python has not kept.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from os import PathLike
from typing import Any

from backend.settings import PAGE
from backend.system.terminal import MAX_COUNT, progress_bar
from engine.check.answer import under_check
from engine.check.exhaustive import MOST_NODES
from engine.check.report import CheckProgress, finished
from engine.check.report import check as check_steps
from engine.check.task import Task
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.documents.field_types import as_whole
from engine.documents.limits import MAX_SEED
from engine.plain.protocol import Protocol
from engine.plugin_reload import current_plugins
from engine.registry import protocol as protocol_named
from ringcast._labels import builtin
from ringcast._plain import Converter
from ringcast.headless.check_pool import MAX_PROCESSES, Pool


@dataclass(frozen=True)
class CheckResult:
    """The result of the checker. It is truthy if the protocol passed all cases.

    ok, summary: whether all cases passed, and the outcome in a sentence.
    passed: how many cases passed, by promise.
    counterexample, link: the smallest failing scenario and its share link, if a case failed.
    searches: what each systematic search covered and held fixed, as in the JSON report.
    assumptions: what the protocol assumes of the network, with the reasons.
    """

    ok: bool
    summary: str
    passed: dict[str, int]
    counterexample: dict[str, Any] | None = field(default=None, repr=False)
    link: str | None = field(default=None, repr=False)
    searches: list[dict[str, Any]] = field(default_factory=list, repr=False)
    assumptions: dict[str, str] = field(default_factory=dict, repr=False)

    def __bool__(self) -> bool:
        return self.ok


def check(
    protocol: str | PathLike[str] | ProtocolSpec | type[Protocol],
    *,
    cases: int | None = None,
    seed: int = 1,
    promises: str | Iterable[str] = (),
    params: Mapping[str, Any] | None = None,
    exhaustive: bool = False,
    nodes: int | None = None,
    processes: int | None = None,
) -> CheckResult:
    """Test a protocol's promises on random cases, and shrink a failure to a minimal network.

    protocol: a name, a subclass of Protocol, a ProtocolSpec, or a plug-in file, whose last protocol is checked.
    cases: the number of random cases. The default is 100, or none in an exhaustive check.
    promises: test these promises, whether the protocol makes them or not.
    exhaustive: search all schedules on the smallest networks, and all networks of up to `nodes` nodes.
    processes: the number of processes. The default is one for each core. The result does not depend on it.
    Raises: ScenarioError
    """
    seed = _whole("seed", seed, 0, MAX_SEED)
    cases = None if cases is None else _whole("cases", cases, 1, MAX_COUNT)
    nodes = None if nodes is None else _whole("nodes", nodes, 2, MOST_NODES)
    processes = None if processes is None else _whole("processes", processes, 1, MAX_PROCESSES)
    if not isinstance(exhaustive := builtin(exhaustive), bool):
        raise ScenarioError("exhaustive", exhaustive, "True or False; `nodes` sets the size of the networks")
    names = [promises] if isinstance(promises, str) else list(promises)
    for name in names:
        if name not in list(Promise):
            raise ScenarioError("promises", name, ", ".join(Promise), "unknown promise")
    if isinstance(protocol, str) and not protocol.endswith(".py"):
        with current_plugins() as used:
            used.append(protocol_named(protocol).name)
    with under_check(protocol) as chosen, progress_bar("check", 1) as bar:

        def show(progress: CheckProgress) -> None:
            if progress.stage in ("cases", "search"):
                bar.set_description_str(progress.stage, refresh=False)
                bar.update(progress.done / progress.total - bar.n)

        converter = Converter()
        # This tells the converter which protocol the parameters belong to.
        converter.value(chosen, "protocol")
        task = Task(tuple(map(Promise, names)), params=converter.value(params or {}, "protocol.params"))
        task = task.with_options(cases, seed, exhaustive=exhaustive, nodes=nodes)
        report = finished(check_steps(chosen, task, Pool(processes)), show)
    failure = report.failure
    return CheckResult(
        ok=report.outcome == "passed",
        summary=f"{report.sentence} {failure.advice if failure else ''}".rstrip(),
        passed={promise.promise: promise.cases for promise in report.promises if promise.cases},
        counterexample=failure.scenario if failure else None,
        link=f"{PAGE}#{failure.link}" if failure else None,
        searches=[search.model_dump() for search in report.searches],
        assumptions=report.assumptions,
    )


def _whole(name: str, value: Any, least: int, most: int) -> int:
    """Return the argument `name` as an int. Raise ScenarioError unless it is a whole number from `least` to `most`."""
    number = as_whole(builtin(value))
    if type(number) is not int or not least <= number <= most:
        raise ScenarioError(name, number, f"a whole number from {least} to {most:,}")
    return number
