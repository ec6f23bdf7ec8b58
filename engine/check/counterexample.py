"""Presents a failing test case as an English sentence, a scenario and a share link."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from itertools import groupby
from math import inf
from typing import Any

from engine.check.case import Case, Event
from engine.check.failure import EXPECTED, Failure
from engine.check.findings import in_words
from engine.check.model import subject
from engine.check.stand_ins import document_of, node_values, with_stand_ins
from engine.commands.command import filled
from engine.commands.registry import COMMANDS
from engine.documents.wording import called
from engine.run.sharing import shared
from engine.scenario import expectation
from engine.scenario.scenario import load_scenario
from engine.scenario.share_link import encode

LEAD_S = 3.0
CLAUSES = {c.name(): c.wording.counterexample for c in COMMANDS if c.wording.counterexample}
"""The wording of the commands that the checker can follow."""
ORDINALS = {1: "the", 2: "the second", 3: "the third", 4: "the fourth"}


@dataclass(frozen=True)
class Counterexample:
    """A test case and the failure that it shows. `protocol` is the value of the scenario's field `protocol`."""

    protocol: Mapping[str, Any]
    case: Case
    failure: Failure

    def document(self) -> dict[str, Any]:
        """Return the scenario, which ends once the failure is visible and states the correct behaviour in `expect`."""
        failure = self.failure
        details: dict[str, Any] = (
            {} if failure.ends_run else {"node": failure.node, "publication": failure.publication}
        )
        details |= {"at_most": failure.limit}
        expect = {"what": EXPECTED[failure.kind], "by_s": failure.end_s}
        return {
            "name": f"{expectation.NAME}{failure.kind}",
            **document_of(self.case, self.protocol, failure.end_s),
            "expect": expect | {key: value for key, value in details.items() if value is not None},
        }

    def link(self) -> str:
        """Return the URL fragment of a share link that opens the run shortly before the failure."""
        # The link opens the run `lead_s` seconds before `end_s`. A run cannot continue past an error or a
        # message storm, so `end_s` is then a second before that failure.
        end_s = max(0.0, self.failure.t - 1) if self.failure.ends_run else self.failure.end_s
        lead_s = min(end_s, end_s - self.failure.t + LEAD_S)
        return encode(replace(shared(load_scenario(self.document())), end_s=end_s, lead_s=lead_s))

    def sentence(self) -> str:
        """Return one sentence that describes the network, the events and the failure."""
        case, failure = self.case, self.failure
        network = ", ".join(["–".join(link) for link in case.links] or case.routers)
        if case.homes:
            clients = " and ".join(map("the client {} at {}".format, case.clients, case.homes))
            network += f" with {clients} (a client is a node whose only link is to its router)"
        named = {"root": self.protocol.get("params", {}).get("root")}
        for p, value in node_values(with_stand_ins(self.protocol, case.routers)):
            named[p.name] = f"{{{', '.join(value)}}}" if value and isinstance(value, list) else value
        network += "".join(f", whose {name} is {value}" for name, value in named.items() if value)
        if case.delay_s is not None:
            network += f", where a hop takes {case.delay_s:g} s"
        events = [event for event in case.events if event["t"] <= failure.end_s]
        first_delay_s = min((event["t"] for event in events if event["do"] == "delay-message"), default=inf)
        # A later delivery only ends the delay.
        events = [
            event for event in events if event["do"] != "deliver-message" or event["t"] <= first_delay_s
        ]
        publication_times = [event["t"] for event in events if event["do"] == "publish"]
        if not failure.ends_run and publication_times == [failure.t] and events[-1]["do"] == "publish":
            events.pop()  # the failure names it, and comes next in the order of time
        # Each event gets a clause, but more than three consecutive events of one command are summarised.
        clauses: list[str] = []
        for do, group in groupby(events, lambda event: event["do"]):
            same_command = list(group)
            summary = f"{len(same_command)} {CLAUSES[do][1]} from {same_command[0]['t']:g} s on"
            clauses += [summary] if len(same_command) > 3 else map(_clause, same_command)
        return f"In the network {network}: {', '.join(clauses)}{', and ' if clauses else ''}{failure.text}."


def _clause(event: Event) -> str:
    """Describe one event in words, such as "A subscribes to x at 0 s"."""
    # These values fill the placeholders of the command's template in `CLAUSES`.
    words = {
        **event,
        "link": ("→" if event.get("oneway") else "–").join(event.get("link", ())),
        "links": " and ".join(map(called, event.get("links", ()))),
        **{field: called(event[field]) for field in ("node", "id", "from", "to") if field in event},
    }
    if event.get("node") == "*":
        words["node"] = "every node"
    if "message" in event:
        nth = event.get("nth", 1)
        words["which"] = (
            f"{ORDINALS[nth]} {event['message']}" if nth in ORDINALS else f"{event['message']} {nth}"
        )
    if "channel" in event or "content" in event:
        words["subject"] = in_words(subject(event))
    if "by_s" in event:
        words["by_s"] = f"{event['by_s']:g} s"
    clause = filled(CLAUSES[event["do"]][0], lambda field: str(words.get(field, "")))
    # A delivery belongs to the moment of the event before it.
    return clause if event["do"] == "deliver-message" else f"{clause} at {event['t']:g} s"
