"""`ringcast.check`: the checker, as `ringcast check` runs it."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from os import PathLike
from typing import Any

from backend.cli.check import PAGE
from backend.python.labels import builtin
from backend.python.plain import Converter
from backend.terminal import MAX_COUNT, progress_bar
from engine.check.answer import under_check
from engine.check.search import Checker
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.documents.limits import MAX_SEED


@dataclass(frozen=True)
class CheckResult:
    """The result of the checker. It is truthy if the protocol passed all cases.

    passed: how many cases passed, by promise.
    counterexample, link: the smallest failing scenario and its share link, if a case failed.
    """

    ok: bool
    summary: str
    passed: dict[str, int]
    counterexample: dict[str, Any] | None = field(default=None, repr=False)
    link: str | None = field(default=None, repr=False)

    def __bool__(self) -> bool:
        return self.ok


def check(
    protocol: str | PathLike[str] | ProtocolSpec,
    *,
    cases: int = 100,
    seed: int = 1,
    promises: str | Iterable[str] = (),
    params: Mapping[str, Any] | None = None,
) -> CheckResult:
    """Test a protocol's promises on random cases, and shrink a failure to a minimal network.

    protocol: a name, a ProtocolSpec, or a plug-in file, whose last protocol is checked.
    promises: test these promises, whether the protocol makes them or not.
    Raises: ScenarioError
    """
    cases, seed = _whole("cases", cases, 1, MAX_COUNT), _whole("seed", seed, 0, MAX_SEED)
    names = [promises] if isinstance(promises, str) else list(promises)
    for name in names:
        if name not in list(Promise):
            raise ScenarioError("promises", name, ", ".join(Promise), "unknown promise")
    with under_check(protocol) as chosen:
        converter = Converter()
        converter.value(chosen, "protocol")
        given = converter.value(params or {}, "protocol.params")
        return _result(Checker(chosen, list(map(Promise, names)), given), cases, seed)


def _result(checker: Checker, cases: int, seed: int) -> CheckResult:
    with progress_bar("check", cases) as bar:

        def show(done: int) -> None:
            bar.update(done - bar.n)

        found = checker.search(range(cases), seed, show)
    passed = {promise.value: count for promise, count in checker.passed.items()}
    if found is None:
        return CheckResult(True, f"{checker.spec.title} passes {cases:,} of {cases:,} cases.", passed)
    found = checker.shrink(found)
    return CheckResult(False, found.sentence(), passed, found.document(), f"{PAGE}#{found.link()}")


def _whole(name: str, value: Any, least: int, most: int) -> int:
    number = builtin(value)
    if type(number) is not int or not least <= number <= most:
        raise ScenarioError(name, number, f"a whole number from {least} to {most:,}")
    return number
