"""Generates the tables of promises: what each protocol declares, the smallest run beyond each limit, and the bounds it
has passed.

The searches take minutes, so their results are stored. `python -m docs_site.promises` runs promise_records.py.
"""

import re
import sys
from functools import cache
from html import escape

from backend.demos import counterexamples, passed_searches
from backend.demos.counterexamples import Limit
from backend.demos.passed_searches import PassedSearch
from docs_site.markup import PROGRAM, blocks, plain, section, table
from docs_site.promise_records import main, replayed
from engine.check.counterexample import Counterexample
from engine.core.declare import ProtocolSpec
from engine.core.promises import ASSUMED, MEANINGS, Promise
from engine.registry import BUILT_IN

SPECS = [spec for spec in BUILT_IN.values() if spec.services]
RECONSTRUCTED = "\\*"


def meanings() -> str:
    """What each promise says."""
    return table(("promise", "when it applies"), [(f"`{p}`", plain(MEANINGS[p])) for p in Promise])


def overview(*, live: bool = False) -> str:
    """Return the table of protocols and promises. Each "no" and each assumption links to its counterexample.

    If `live`, the links open the runs in the web UI. Otherwise they lead to the runs' descriptions in `weaknesses`.
    """
    rows = [[_name(x), _assumes(x, live), *(_makes(x, p, live) for p in Promise)] for x in SPECS]
    columns = ["protocol", "assumes", *(promise.replace("-", " ") for promise in Promise)]
    text = table(columns, rows)
    return blocks('<div class="promises" markdown>', text, "</div>") if live else text


def deadlines() -> str:
    """The times, the number of stored publications and the promise about a single leaver of each protocol."""
    rows = []
    for spec in SPECS:
        promised = spec.promised
        subscribe_s = promised.settle_s if promised.subscribe_s is None else promised.subscribe_s
        numbers = (promised.settle_s, subscribe_s, promised.deliver_s, promised.stores)
        single_leaver = "yes" if promised.single_leaver or Promise.CHURN in promised.made else "–"
        rows.append([_name(spec), *(f"{number:g}" for number in numbers), single_leaver])
    times = ("settling time (s)", "new subscription (s)", "delivery (s)")
    return table(("protocol", *times, "stored publications", "single leaver"), rows)


def bounds() -> str:
    """The searches of the exhaustive check that each protocol has passed."""
    rows = []
    for spec in (spec for spec in BUILT_IN.values() if spec.promised.made):
        passed = passed_searches.stored(spec.name)
        searches = list(map(_search, passed.searches)) if passed else [["not recorded", "", "", ""]]
        rows += [[_name(spec) if k == 0 else "", *cells] for k, cells in enumerate(searches)]
    return table(("protocol", "search", "bounds", "cases", "states"), rows)


def weaknesses(*, live: bool = False) -> str:
    """For each protocol its assumptions and the promises that it does not make: the reason, and the run in words."""
    return blocks(
        *(section(f"### {x.title}", _assumptions(x, live), _weaknesses(x, live)) for x in BUILT_IN.values())
    )


@cache
def stored(name: str, limit: Limit, *, replay: bool) -> Counterexample:
    """Return the stored case. Raises LookupError if there is none, or if its replay does not fail as stored."""
    spec = BUILT_IN[name]
    found = counterexamples.stored(spec, limit)
    if found and (not replay or found == replayed(spec, limit)):
        return found
    command = f"python -m docs_site.promises {spec.name} --only runs"
    raise LookupError(f"no stored run of {spec.name} shows its limit {limit}; run `{command}`")


def _name(spec: ProtocolSpec) -> str:
    return f"[{plain(spec.title)}](systems/{spec.name}.md)"


def _assumes(spec: ProtocolSpec, live: bool) -> str:
    """Return the table cell with a protocol's assumptions and the parameters that its promises need."""
    links = [_link(a.upper(), spec, a, live) for a in spec.promised.assumptions]
    return ", ".join(links + [f"`{name}` = {value}" for name, value in spec.promised_with.items()]) or "–"


def _makes(spec: ProtocolSpec, promise: Promise, live: bool) -> str:
    """Return "yes" if the protocol makes this promise, or else a link "no" to the counterexample."""
    if promise not in spec.promised.weaknesses:
        return "yes"
    return _link("no" + RECONSTRUCTED * (promise in spec.promised.reconstructed), spec, promise, live)


def _search(search: PassedSearch) -> list[str]:
    """Return the table cells that describe a passed exhaustive search."""
    bounds = plain(search.bounds) + ("" if search.complete else "; **cut short**")
    return [plain(search.title.lower()), bounds, f"{search.cases:,}", f"{search.states:,}"]


def _assumptions(spec: ProtocolSpec, live: bool) -> str:
    rows = [
        (plain(ASSUMED[a]), plain(reason), _run(spec, a, live))
        for a, reason in spec.promised.assumptions.items()
    ]
    return table(("assumption", "reason", "counterexample without it"), rows)


def _weaknesses(spec: ProtocolSpec, live: bool) -> str:
    rows = [
        (
            f"`{promise}`",
            "Ringcast's reconstruction"
            if promise in spec.promised.reconstructed
            else "the published protocol",
            plain(reason),
            _run(spec, promise, live),
        )
        for promise, reason in spec.promised.weaknesses.items()
        if spec.services
    ]
    return table(("promise that is not made", "comes from", "reason", "counterexample"), rows)


def _run(spec: ProtocolSpec, limit: Limit, live: bool) -> str:
    """Return the description of a limit's counterexample, and if `live` a link that opens it."""
    description = plain(stored(spec.name, limit, replay=live).sentence())
    return f"{description} {_link('Open', spec, limit, live)}" if live else description


def _link(text: str, spec: ProtocolSpec, limit: Limit, live: bool) -> str:
    if not live:
        anchor = re.sub(r"[^\w -]", "", spec.title).lower().replace(" ", "-")
        return f"[{text}](#{anchor})"
    found = stored(spec.name, limit, replay=True)
    return f'<a href="{PROGRAM}#{found.link()}" title="{escape(found.sentence())}">{text}</a>'


if __name__ == "__main__":
    sys.exit(main())
