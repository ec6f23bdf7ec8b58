"""Defines `ringcast.run`, which simulates one scenario, and its result `Run`."""

from collections.abc import Hashable, Sequence
from functools import cached_property
from typing import Any, Literal, Unpack

lazy import networkx as nx
lazy import pandas as pd

from backend import examples as built_in
from engine.plugin_reload import current_plugins
from engine.run.measure.costs import costs_of
from engine.run.measure.metrics import Results
from engine.run.measure.warning_list import all_warnings
from engine.run.measure.window import after_warmup
from engine.run.records.deliveries import delays_s
from engine.scenario.spelling import needed_protocols
from ringcast import _accounts, _graphs, _notebook_picture
from ringcast._documents import Request, Source, read_scenario
from ringcast._keywords import ScenarioFields
from ringcast._messages import warn
from ringcast._played import DELIVERY_COLUMNS, Played
lazy from ringcast._live_page import LivePage, show


def run(
    scenario: Source | None = None,
    /,
    *,
    engine: Literal["auto", "compiled", "interpreted"] = "auto",
    interval_s: float | None = None,
    **fields: Unpack[ScenarioFields],
) -> Run:
    """Simulate a scenario to its end.

    scenario: a dict, a file, a share link, the name of an example, or a network as a NetworkX graph or a DataFrame.
    A dict or a file may also be a run report, whose run is then repeated.
    interval_s: record the metrics of intervals of this length, so that `Run.over_time` need not simulate again.
    fields: fields of a scenario, which replace those of the first argument. None removes a field.
    `topology` and `mobility` may be files or DataFrames. The keywords `format`, `columns`, `sheet`, `header`, `channel`,
    `active_only`, `start_s`, `speed` and `range_m` say how they are read.
    Issues a UserWarning for each warning of the run, for each note on a file, and if links are selected automatically.
    Raises: ScenarioError
    """

    def read() -> Request:
        with current_plugins() as used:
            request = read_scenario(scenario, fields)
            used += needed_protocols(request.scenario.model_dump(include={"protocol", "compare"}))
        return request

    return _with_warnings(Played(read, engine, interval_s))


def repeat(document: Source) -> Run:
    """Simulate a stored scenario with the plug-ins as they are loaded, even if their files have changed."""
    return _with_warnings(Played(lambda: read_scenario(document, {}), "auto"))


def _with_warnings(played: Played) -> Run:
    if played.run.selected:
        warn(played.run.selection_note)
    for warning in all_warnings(played.run, played.books, after_warmup(played.run)):
        warn(warning.text)
    return Run(played)


def examples() -> dict[str, str]:
    """Return a description of each built-in example, by the name that `run` or `sweep` takes."""
    return {x.name: f"A sweep. {x.summary}" if x.is_sweep else x.summary for x in built_in.listed()}


def _frame(rows: Sequence[tuple[Any, ...]], types: dict[str, str]) -> pd.DataFrame:
    """Return a table with these columns and types. Labels stay as they are, also beside None."""
    return pd.DataFrame(rows, columns=list(types), dtype=object).astype(types)


class Run:
    """A finished run, as returned by `ringcast.run`. A notebook shows it as a picture."""

    def __init__(self, played: Played) -> None:
        self._played = played

    @cached_property
    def report(self) -> dict[str, Any]:
        """The report that `ringcast run` prints. It names nodes by their ids, which are text."""
        return self._played.report()

    @property
    def digest(self) -> str:
        """A hash of everything that happened: equal runs have equal digests."""
        return self._played.run.digest

    @cached_property
    def link(self) -> str:
        """A share link for a server at the default URL. For another server, use the part from `#` on."""
        return self._played.link()

    @cached_property
    def deliveries(self) -> pd.DataFrame:
        """A row for each publication and each subscriber that got it, also in the warm-up or after the end.

        Unknown hops are NaN.
        """
        frame = pd.DataFrame(self._played.deliveries(), columns=list(DELIVERY_COLUMNS))
        return frame.astype(DELIVERY_COLUMNS | ({"hops": "float64"} if frame["hops"].hasnans else {}))

    @cached_property
    def misses(self) -> pd.DataFrame:
        """A row for each missed delivery after the warm-up, with the obstacle at which its publication stopped."""
        return _frame(self._played.table(_accounts.misses), _accounts.MISS_COLUMNS)

    @cached_property
    def costs(self) -> pd.DataFrame:
        """The transmissions and bytes after the warm-up: a row for each type of message in each layer."""
        return _frame(costs_of(Results(self._played.run, books=self._played.books)), _accounts.COST_COLUMNS)

    @cached_property
    def publications(self) -> pd.DataFrame:
        """A row for each publication after the warm-up, with its transmissions and its optimum.

        Unknown transmissions are NaN.
        """
        unknown = {"transmissions": "float64"} if self._played.books.untraced else {}
        return _frame(self._played.table(_accounts.publications), _accounts.PUBLICATION_COLUMNS | unknown)

    @cached_property
    def messages(self) -> pd.DataFrame:
        """The trace: a row for each time that a message was sent, went on the air, was received or was dropped."""
        return _frame(self._played.table(_accounts.messages), _accounts.MESSAGE_COLUMNS)

    @cached_property
    def delays_s(self) -> pd.Series:
        """The delays that the metrics cover: of the publications after the warm-up, to their subscribers at that time."""
        return pd.Series(delays_s(self._played.books.measured), dtype="float64", name="delay_s")

    @cached_property
    def radio_use(self) -> pd.DataFrame:
        """Bytes, air time, energy and battery life after the warm-up: a row for each node, by its label."""
        nodes = pd.Index(self._played.nodes, name="node", tupleize_cols=False)
        table = pd.DataFrame(self._played.radio_use(), index=nodes)
        may_be_missing = ("air_time_share", "battery_days", "radio_on_share", "channel_utilisation")
        return table.astype(dict.fromkeys(may_be_missing, "float64"))

    @cached_property
    def nodes(self) -> dict[Hashable, Any]:
        """The state of each node at the end of the run, by the node's label. A failed node has its last state.

        For a subclass of `ringcast.Protocol`, the state is the node's object. For a declared protocol, it has the fields by
        layer, as in `run.nodes[5].tree.parent`. A `NodeId` or a `Slot` is then a label or None, a `Flag` is a bool, and
        a table with the axis `slot` or `node` is a dict by label.
        """
        return self._played.objects()

    def over_time(
        self, interval_s: float | None = None, metrics: Sequence[str] | None = None
    ) -> pd.DataFrame:
        """Return the metrics of each interval of time, including the warm-up, indexed by the interval's `start_s`.

        An interval excludes its `end_s`, except for the last interval. Metrics of deliveries cover the publications that
        were made in the interval, and costs cover what was sent in it. `wrong`, `records` and `memory` are states at its
        end. A metric without a value is NaN.

        interval_s: by default the interval that `ringcast.run` has recorded, or else 1 s.
        metrics: names as in a sweep; by default all that are quick to compute. Costs and `records` need a second
        simulation of the run unless it has recorded this interval, and `memory`, `missed_by` and the optimum always do.
        Raises: ScenarioError
        """
        return (
            pd.DataFrame(self._played.over_time(interval_s, metrics))
            .apply(pd.to_numeric)
            .set_index("start_s")
        )

    # Only the stubs make `nx.Graph` generic, and users read this signature at run time.
    def graph(self, kind: Literal["links", "tree", "ring"] = "links") -> nx.Graph:  # type: ignore[type-arg]
        """The working links, or the tree or ring that the nodes have built, at the end of the run.

        Raises: ScenarioError if the protocol builds no such structure.
        """
        played = self._played
        return _graphs.of_run(played.run.simulation, played.nodes, played.coordinates, kind)

    def show(self, *, wait: bool | None = None) -> LivePage:
        """Open the run in the web UI: in a notebook below the cell, otherwise in the browser.

        wait: whether to serve until Ctrl-C. By default only a script waits, since the server ends with it.
        """
        return show(self._played.fragment(), wait)

    def __repr__(self) -> str:
        links = self._played.run.direct_links()
        of_links = f" {links['note']}" if links else ""
        return f"<Run {self.digest}: {self._played.title()}. {self._played.outcome()}{of_links}>"

    def _repr_svg_(self) -> str | None:
        return _notebook_picture.svg(self._played)
