"""Generates the tables of the winner maps in the comparison of the protocols, from the stored verdicts."""

from backend import examples
from docs_site.markup import blocks, table
from ringcast.research import winner_maps as maps

_RADIOS = {maps.IDEAL: "ideal", maps.IEEE: "802.15.4"}


def tables() -> str:
    """Return all maps."""
    return blocks(*map(_map, maps.MAPS))


def _map(name: str) -> str:
    """A caption, and a table with a row for each radio and each value of the second axis."""
    document, (xs, ys) = examples.document(name), maps.values(name)
    workload, degree = document["base"]["workload"], document["base"]["topology"]["mean_degree"]
    if name == maps.SHORTCUTS:
        caption, y_title, y_names = (
            "Transmissions per publication, without control overhead",
            "neighbours",
            ys,
        )
    else:
        caption, y_title = f"All bytes, with {degree} neighbours", "publications/s"
        y_names = [f"{float(y) * workload['publishers']:g}" for y in ys]
    if name == maps.UNSTABLE:
        caption += f", {workload['subscribers']} subscribers and {workload['churn_per_s']} subscription changes per second"
    one, many = ("flap/s", "flaps/s") if name == maps.UNSTABLE else ("subscriber", "subscribers")
    columns = [f"{x} {one if x == '1' else many}" for x in xs]
    rows = [
        [title, y_name, *(" ".join(maps.words(maps.stored(name, radio)[x, y])) for x in xs)]
        for radio, title in _RADIOS.items()
        for y, y_name in zip(ys, y_names, strict=True)
    ]
    return blocks(f"**{document['name']}** {caption} (`{name}`):", table(["radio", y_title, *columns], rows))
