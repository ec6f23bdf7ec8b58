"""The table of protocols by promises, with a smallest failing run for each promise that is not made.

The search takes minutes, so its cases are stored in backend/demos. `python -m docs_site.promises` searches anew.
"""

from html import escape

from backend.demos import counterexamples
from docs_site.markup import PROGRAM, blocks, plain, section, table
from engine.check.counterexample import Counterexample
from engine.check.failure import Kind
from engine.check.search import Checker
from engine.core.declare import ProtocolSpec
from engine.core.promises import MEANINGS, Promise
from engine.registry import PROTOCOLS

SPECS = [spec for spec in PROTOCOLS.values() if spec.services]
WRONG_DELIVERIES = (Kind.MISSED, Kind.TWICE, Kind.UNWANTED)
SEARCHED, SHRUNK = 40, 3


def meanings() -> str:
    """What each promise says."""
    return table(("promise", "when it applies"), [(f"`{p}`", plain(MEANINGS[p])) for p in Promise])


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
    columns = ["protocol", "settling time (s)", *(promise.replace("-", " ") for promise in Promise)]
    return f'<div class="promises" markdown>\n\n{table(columns, rows)}\n\n</div>'


def weaknesses() -> str:
    """For each protocol the promises that it does not make: the reason, and the run in words."""
    return blocks(*(section(f"### {spec.title}", _weaknesses(spec)) for spec in SPECS))


def stored(spec: ProtocolSpec, promise: Promise) -> Counterexample:
    """The stored case, played again. Raises LookupError if there is none, or if it does not fail as stored."""
    found = counterexamples.stored(spec, promise)
    if found and Checker(spec.name, [promise]).examine(found.case)[0] == found.failure:
        return found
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
    return table(("promise that is not made", "reason", "counterexample"), rows)


def _link(text: str, found: Counterexample) -> str:
    return f'<a href="{PROGRAM}#{found.link()}" title="{escape(found.sentence())}">{text}</a>'


if __name__ == "__main__":
    counterexamples.store(
        {(spec.name, p): search(spec, p) for spec in SPECS for p in spec.promised.weaknesses}
    )
