"""Embeds a run in a page of the manual: first as a picture, and after a click as the web UI (theme/assets/site.js)."""

from dataclasses import dataclass
from typing import Any

from backend import examples
from docs_site import picture
from docs_site.markup import PROGRAM, SITE, plain
from engine import ENGINE_VERSION
from engine.run.records.deliveries import Publication
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.scenario.share_link import Shared, encode

TRAVEL_S = 7.0
"""From the start of a demo to its picture: time for a publication to arrive."""
LEGEND = {
    "publisher": "publisher",
    "publisher-subscriber": "publisher, also subscribes",
    "delivered": "subscriber, reached",
    "subscriber": "subscriber, not reached",
    "sender": "sent a broadcast",
    "root": "root",
}


@dataclass(frozen=True)
class Demo:
    """A simulated run: its URL in the web UI, its picture, and the caption."""

    href: str
    picture: str
    title: str
    result: str

    def figure(self) -> str:
        """Return the demo as an HTML figure. Without scripts, its link still opens the run."""
        legend = " ".join(
            f"<span>{picture.symbol(role)}{meaning}</span>"
            for role, meaning in LEGEND.items()
            if f'class="{role}"' in self.picture
        )
        return (
            f'<figure class="demo" data-search-exclude>{self.picture}<figcaption>'
            f'<small>{self.title}</small><b>{self.result}</b><span class="legend">{legend}</span>'
            f'<button type="button" class="md-button md-button--primary">Run it here</button>'
            f'<a href="{self.href}">Open in Ringcast</a></figcaption></figure>'
        )


def play(document: dict[str, Any], from_s: float) -> Demo:
    """Simulate a scenario, and draw its first publication from `from_s` on."""
    run = Run(load_scenario(document), trace="none", judged=False)
    run.advance(from_s + TRAVEL_S)
    publication = next((p for p in run.publications if p.t >= from_s), None)
    title = f"{run.protocol.title} on {len(run.network.ids)} nodes"
    return Demo(href(document, from_s), picture.draw(run, publication), title, _result(publication))


def example(name: str) -> str:
    """Return the line that stands for an example's figure in the repository."""
    title = next(x.title for x in examples.listed(sweeps=False) if x.name == name)
    return (
        f"> The built manual shows a picture here, which starts the example {file_link(name, title)}."
        f" You can also open that example in the web UI, or simulate it with `ringcast run {name}`."
    )


def file_link(name: str, title: str) -> str:
    """Return a link to the file of an example."""
    return f"[{plain(title)}]({SITE}../backend/examples/{name}.json)"


def figure(name: str) -> str:
    """One of the program's examples, as HTML."""
    return play(examples.scenario(name), examples.from_s(name)).figure()


def href(document: dict[str, Any], from_s: float) -> str:
    """Return the URL at which the web UI opens a scenario at the time `from_s`."""
    return f"{PROGRAM}#{encode(Shared(load_scenario(document), ENGINE_VERSION, end_s=from_s, lead_s=0.0))}"


def _result(publication: Publication | None) -> str:
    if publication is None:
        return "This scenario has no publications."
    subscribers = publication.expected | publication.out_of_reach
    reached = len(subscribers & publication.delivered.keys())
    return f"Reaches {reached} of {len(subscribers)} subscribers with {publication.messages}\u00a0messages."
