"""Generates the tables of the winner maps in the comparison of the protocols, from the stored verdicts."""

from backend import examples
from docs_site.markup import blocks, table
from engine.registry import PROTOCOLS
from ringcast.research import winner_maps as maps

_RADIOS = {maps.IDEAL: "ideal", maps.IEEE: "802.15.4"}
_BYTES = {
    "publications": ("publications",),
    "subscriptions": ("routes",),
    "hellos and tree": ("neighbours", "tree"),
    "ring": ("ring",),
}
"""The layers in each column of bytes."""


def tables() -> str:
    """Return the maps without faults."""
    return blocks(_map(maps.SHORTCUTS), _map(maps.BYTES))


def _map(name: str) -> str:
    """A caption, and a table with a row for each radio and each value of the second axis."""
    document, (xs, ys) = examples.document(name), maps.values(name)
    workload, degree = document["base"]["workload"], document["base"]["topology"]["mean_degree"]
    if name == maps.SHORTCUTS:
        caption, y_title = "Transmissions per publication, without control overhead", "neighbours"
    else:
        caption = f"All bytes, with {degree} neighbours and {workload['publishers']} publishers"
        y_title = "publications/s per publisher"
    rows = [
        [title, y, *(" ".join(maps.words(maps.stored(name, radio)[x, y])) for x in xs)]
        for radio, title in _RADIOS.items()
        for y in ys
    ]
    header = ["radio", y_title, *map(_subscribers, xs)]
    return blocks(f"**{document['name']}** {caption} (`{name}`):", table(header, rows))


def _subscribers(count: str) -> str:
    return f"{count} subscriber{'s' * (count != '1')}"


def unstable() -> str:
    """Return the map of unstable links, and the timers, bytes and misses of PSVR and Shen's tree in each cell."""
    cells, (xs, ys) = maps.stored(maps.UNSTABLE, maps.IDEAL), maps.values(maps.UNSTABLE)
    networks = {y: f"{_subscribers(y)}, {degree} neighbours" for y, degree in maps.degrees().items()}
    verdicts = [[networks[y], *(" ".join(maps.words(cells[x, y])) for x in xs)] for y in ys]
    accounts = [
        [f"{y}, {x} s", *_account(row)]
        for y in ys
        for x in xs
        for protocol in ("psvr", "shen")
        for row in cells[x, y]
        if row["protocol"] == protocol
    ]
    header = ["subscribers, flap", "protocol", "hello, renewal (s)", "flaps noticed (%)", "delivered (%)"]
    return blocks(
        table(["network", *(f"flaps of {x} s" for x in xs)], verdicts),
        "The next table explains these verdicts by [bytes and causes](causes.md), as means per run.",
        table([*header, *(f"{title} (kB)" for title in _BYTES), "main causes of misses (%)"], accounts),
    )


def _account(row: maps.Row) -> list[str]:
    """The cells of a protocol's row. The main causes are those of at least a tenth of its misses."""
    missed = {key.partition(".")[2]: float(x) for key, x in row.items() if key.startswith("missed_by.")}
    shares = sorted(((100 * x / sum(missed.values()), cause) for cause, x in missed.items()), reverse=True)
    delivered, highest = (100 * float(row[key]) for key in ("delivered", "delivered_high"))
    return [
        PROTOCOLS[row["protocol"]].title,
        f"{row['hello_s']}, {row['renewal_s']}",
        f"{100 * float(row['noticed']):.0f}",
        f"{delivered:.1f} ± {highest - delivered:.1f}",
        *(f"{sum(float(row[f'bytes_for.{x}']) for x in own) / 1000:.0f}" for own in _BYTES.values()),
        ", ".join(f"`{cause}` {share:.0f}" for share, cause in shares if share >= 10),
    ]
