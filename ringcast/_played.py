"""Simulates a scenario as `ringcast run` does, and provides the results for `ringcast.Run`."""

import gc
from collections.abc import Callable, Hashable, Iterator, Sequence
from contextlib import contextmanager
from functools import cached_property
from typing import Any

from backend.settings import PAGE
from backend.system.memory import available_bytes
from backend.system.terminal import progress_bar
from engine.core.author_code.quiet import quiet
from engine.core.errors import ScenarioError
from engine.documents.limits import by_memory
from engine.networks.geo_origin import ProjectedOrigin
from engine.run.batch import results
from engine.run.measure.books import Books, books_of
from engine.run.measure.columns import with_ratios
from engine.run.measure.radio_budget import rounded_columns
from engine.run.measure.tables import pair_columns, radio_columns
from engine.run.measure.window import after_warmup
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import as_document
from engine.scenario.true_coordinates import link_warnings
from ringcast._documents import Request
from ringcast._labels import ByLabel
from ringcast._messages import warn
from ringcast._node_state import declared_states
from ringcast._recording import Recording, interval_starts
from ringcast.headless.replay import own_protocol
from ringcast.headless.switching import EVENTS_PER_SLICE, play_to_end
from ringcast.headless.unwatched import needs_layout, start_run
lazy from backend.http.share_links import make_link  # its models take a while to load
lazy from ringcast import _series  # it loads the sweeps

_ALLOCATIONS_PER_COLLECTION = 100_000
ENGINES = ("auto", "compiled", "interpreted")
DELIVERY_COLUMNS = {
    "publication": "object",
    "channel": "object",
    "publisher": "object",
    "subscriber": "object",
    "published_s": "float64",
    "delivered_s": "float64",
    "delay_s": "float64",
    "hops": "int64",
    "expected": "bool",
}
"""The columns of the table of deliveries, with their types in pandas."""


@contextmanager
def _rare_collections() -> Iterator[None]:
    """Collect cyclic garbage as rarely as the `ringcast` command does, because each full collection visits all nodes."""
    before = gc.get_threshold()
    # The caller's own choice stays, as does the threshold of a run in another thread.
    if not 0 < before[0] < _ALLOCATIONS_PER_COLLECTION:
        yield
        return
    gc.set_threshold(_ALLOCATIONS_PER_COLLECTION)
    try:
        yield
    finally:
        gc.set_threshold(*before)


class Played:
    """A finished run. The constructor simulates the scenario that `read` returns.

    It calls `read` itself, because the available memory limits what a document may ask for.
    With `interval_s`, it records the metrics of intervals of that length.

    Raises: ScenarioError
    """

    def __init__(self, read: Callable[[], Request], engine: str, interval_s: float | None = None) -> None:
        if engine not in ENGINES:
            raise ScenarioError("engine", engine, ", ".join(ENGINES), "unknown engine")
        self._memory = available_bytes()
        with by_memory(self._memory), _rare_collections():
            scenario, end_s, self._labels = read()
            run = start_run(scenario, "none", engine, "engine", end_s)
            end_s = run.scenario.duration_s if end_s is None else end_s
            self._interval_s = 1.0 if interval_s is None else interval_s
            self._recording = None if interval_s is None else Recording(interval_starts(end_s, interval_s))
            with progress_bar(run.protocol.title, end_s) as bar:
                self.run = play_to_end(
                    run,
                    end_s,
                    EVENTS_PER_SLICE,
                    lambda run: bar.update(run.now - bar.n),
                    may_switch=engine == "auto",
                    advance=Run.advance if self._recording is None else self._recording.advance,
                )
            # The deliveries are counted now, because a later run may register another protocol of this name.
            with quiet():
                self.books = books_of(self.run)

    @cached_property
    def nodes(self) -> list[Hashable]:
        """The label of each node."""
        return list(map(self._labels.label_of, self.run.network.ids))

    @cached_property
    def coordinates(self) -> tuple[Sequence[float], Sequence[float]]:
        """x and y of each node. Coordinates such as UTM are the true coordinates."""
        with by_memory(self._memory):
            network = self.run.network if needs_layout(self.run.scenario) else self.run.scenario.network()
        if isinstance(origin := getattr(self.run.scenario.topology, "origin", None), ProjectedOrigin):
            x, y = zip(*map(origin.true, network.x, network.y), strict=True)
            return x, y
        return network.x, network.y

    def objects(self) -> dict[Hashable, Any]:
        """Return the declared fields of each node, or the protocol object of each node that has started, by label."""
        nodes = self.run.protocol.nodes
        if nodes.declares_state:
            return declared_states(self.run.simulation, self.nodes)
        st = self.run.simulation.state()
        pairs = ((label, nodes.object_of(st, v)) for v, label in enumerate(self.nodes))
        labels_by_name = dict(zip(self.run.network.names, self.nodes, strict=True))
        return ByLabel(((label, node) for label, node in pairs if node is not None), labels_by_name)

    def over_time(self, interval_s: float | None, metrics: Sequence[str] | None) -> dict[str, list[Any]]:
        """Return columns of metrics with a row for each interval. Raises: ScenarioError"""
        interval_s = self._interval_s if interval_s is None else interval_s
        with self._simulating():
            return _series.over_time(self.run, self.books, self._recording, interval_s, metrics)

    def row(self, metrics: Sequence[str]) -> dict[str, Any]:
        """Return the results as a sweep with these metrics would store them."""
        with self._simulating():
            return with_ratios(results(self.run, metrics))

    def table[T](self, rows: Callable[[Run, Books, Sequence[Hashable]], T]) -> T:
        """Call a function of `ringcast._accounts`, which may simulate the run again. Raises: ScenarioError"""
        with self._simulating(), _rare_collections():
            return rows(self.run, self.books, self.nodes)

    @contextmanager
    def _simulating(self) -> Iterator[None]:
        with by_memory(self._memory), quiet(), own_protocol(self.run):
            yield

    def report(self) -> dict[str, Any]:
        """The run report."""
        with _rare_collections():
            return dict(run_report(self.run))

    def fragment(self) -> str:
        """The part of the share link after `#`."""
        return make_link(self.run).fragment

    def link(self) -> str:
        """The share link at the default address."""
        for warning in link_warnings(as_document(self.run.scenario)):
            warn(warning)
        return f"{PAGE}#{self.fragment()}"

    def deliveries(self) -> list[tuple[Any, ...]]:
        """Return a row for each delivery of a publication to a node, ordered by publication, time and node.

        The values are in the order of `DELIVERY_COLUMNS`. Times are rounded as in the report.
        """
        arrivals = (
            (p, [v for _, v in sorted((t, v) for v, (t, _) in p.delivered.items())])
            for p in self.books.publications
        )
        columns = pair_columns(self.run, self.books, arrivals, self.nodes)
        columns |= rounded_columns({name: columns[name] for name in DELIVERY_COLUMNS if name.endswith("_s")})
        return list(zip(*(columns[name] for name in DELIVERY_COLUMNS), strict=True))

    def radio_use(self) -> dict[str, list[Any]]:
        """The report's columns of `radio_use` and `radio_budget`, without the ids."""
        window = after_warmup(self.run)
        use = radio_columns(window.radio_use, split=not self.books.untraced)
        return rounded_columns(use | window.radio_budget.columns())

    def title(self) -> str:
        """Return a caption with the protocol, the number of nodes and the simulated time."""
        run = self.run
        warmup = f", with a warm-up of {run.scenario.warmup_s:g} s" if run.scenario.warmup_s else ""
        return f"{run.protocol.title} on {len(run.network.ids):,} nodes for {run.now:g} s{warmup}"

    def outcome(self) -> str:
        """Return a caption with the numbers of publications and deliveries, and of late or pending deliveries."""
        counts = self.books.counts()
        if not counts["publications"]:
            return f"Nothing was published{' after the warm-up' if self.books.publications else ''}."
        notes = {
            "arrived after the end": counts["after_end"],
            "kept": counts["kept"],
            "still on the way": counts["on_its_way"],
        }
        noted = ", ".join(f"{count:,} {words}" for words, count in notes.items() if count)
        text = f"Publications: {counts['publications']:,}. Deliveries: {counts['delivered']:,} of {counts['expected']:,}"
        text += f" ({noted})" if noted else ""
        if (left_out := counts["out_of_reach"])["pairs"]:
            text += f", and {left_out['delivered']:,} of {left_out['pairs']:,} to subscribers out of reach"
        return f"{text}."
