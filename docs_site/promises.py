"""The table of protocols by promises, with a smallest failing run for each promise that is not made.

The search takes minutes, so its cases are stored. `python -m docs_site.promises` searches anew.
"""

import json
from dataclasses import asdict
from html import escape

from backend.settings import ROOT
from docs_site.markup import PROGRAM, blocks, plain, section, table
from engine.check.case import Case
from engine.check.counterexample import Counterexample
from engine.check.failure import Kind
from engine.check.search import Checker
from engine.core.declare import ProtocolSpec
from engine.core.promises import MEANINGS, Promise
from engine.registry import PROTOCOLS

CASES = ROOT / "backend" / "demos" / "counterexamples.json"
SPECS = [spec for spec in PROTOCOLS.values() if spec.services]
WRONG_DELIVERIES = (Kind.MISSED, Kind.TWICE, Kind.UNWANTED)
SEARCHED, SHRUNK = 40, 3


def meanings() -> str:
    """What each promise says."""
    return table(("promise", "it holds when"), [(f"`{p}`", plain(MEANINGS[p])) for p in Promise])


def overview() -> str:
    """The table. Each "no" opens its run."""
    rows = [
        [
            f"[{plain(spec.title)}](systems/{spec.name}.md)",
            f"{spec.promised.settle_s:g}",
            *(_link("no", stored(spec, p)) if p in spec.promised.weaknesses else "yes" for p in Promise),
        ]
        for spec in SPECS
    ]
    columns = ["protocol", "settles in (s)", *(promise.replace("-", " ") for promise in Promise)]
    return f'<div class="promises" markdown>\n\n{table(columns, rows)}\n\n</div>'


def weaknesses() -> str:
    """For each protocol the promises that it does not make: the reason, and the run in words."""
    return blocks(*(section(f"### {spec.title}", _weaknesses(spec)) for spec in SPECS))


def stored(spec: ProtocolSpec, promise: Promise) -> Counterexample:
    """The stored case, played again. Raises LookupError if there is none, or if it no longer fails."""
    checker = Checker(spec.name, [promise])
    if data := json.loads(CASES.read_text("utf-8")).get(f"{spec.name} {promise}"):
        links = tuple((a, b) for a, b in data["links"])
        case = Case(data["seed"], tuple(data["routers"]), links, tuple(data["homes"]), tuple(data["events"]))
        if failure := checker.examine(case)[0]:
            return Counterexample(checker.protocol, case, failure)
    raise LookupError(f"no stored run of {spec.name} breaks {promise}; run `python -m docs_site.promises`")


def search(spec: ProtocolSpec, promise: Promise) -> Counterexample:
    """The smallest of several shrunk cases. A wrong delivery shows more than a judge's verdict, so it comes first."""
    checker, failing = Checker(spec.name, [promise]), []
    for number in range(SEARCHED):
        if found := checker.search([number]):
            failing.append(found)
        if sum(found.failure.kind in WRONG_DELIVERIES for found in failing) == SHRUNK:
            break
    if not failing:
        raise LookupError(f"{spec.name} passes {SEARCHED} cases of {promise}, which it does not promise")
    failing.sort(key=_rank)
    return min(map(checker.shrink, failing[:SHRUNK]), key=_rank)


def _rank(found: Counterexample) -> tuple[bool, int, int]:
    return found.failure.kind not in WRONG_DELIVERIES, len(found.case.nodes), len(found.case.events)


def _weaknesses(spec: ProtocolSpec) -> str:
    rows = []
    for promise, reason in spec.promised.weaknesses.items():
        found = stored(spec, promise)
        rows.append((f"`{promise}`", plain(reason), f"{plain(found.sentence())} {_link('Open', found)}"))
    return table(("not promised", "why", "a smallest run"), rows)


def _link(text: str, found: Counterexample) -> str:
    return f'<a href="{PROGRAM}#{found.link()}" title="{escape(found.sentence())}">{text}</a>'


if __name__ == "__main__":
    lines = [
        f' "{spec.name} {promise}": {json.dumps(asdict(search(spec, promise).case))}'
        for spec in SPECS
        for promise in spec.promised.weaknesses
    ]
    CASES.write_text("{\n" + ",\n".join(lines) + "\n}\n", "utf-8")
