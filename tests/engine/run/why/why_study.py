"""Generates seeded missed deliveries, and verifies the causes that Why? confirms by an independent replay."""

import re
from collections.abc import Iterator
from math import nextafter
from pathlib import Path
from random import Random

from engine.core.contents import publications_in
from engine.core.trace import DROP, REASONS, SEND
from engine.registry import protocols, register
from engine.run.measure import delivery_states
from engine.run.run import Run
from engine.run.why.answer import Answer, why
from engine.run.why.replays import LeftOut, Repeated, Restored, Saved
from engine.scenario.scenario import as_document, load_scenario

EXAMPLES = Path(__file__).parents[4] / "examples"
CLASSES = ("plumtree", "dvmrp", "collection", "geographic")
FAULTS = ("fail-link", "fail-node", "restart", "corrupt", "set-loss", "lossy-radio", "subscribe")
FAULT_S = 45.0


def protocol_names() -> list[str]:
    """Register the example classes, and return all protocols that can publish. Use the fixture `own_registry`."""
    for name in CLASSES:
        register(EXAMPLES / f"{name}.py")
    return [name for name, spec in protocols().items() if "publish" in spec.services]


def document(name: str, seed: int) -> dict:
    """Return a scenario with 6 to 14 nodes, one kind of fault, and a last publication shortly after the fault."""
    r = Random(f"why {name} {seed}")
    ids = list("abcdefghijklmn"[: r.randint(6, 14)])
    places, links = [(0.0, 0.0)], set()
    for k in range(1, len(ids)):
        x, y = places[parent := r.randrange(k)]
        places.append((x + r.uniform(-9, 9), y + r.uniform(-9, 9)))
        links.add((ids[parent], ids[k]))
    links |= {tuple(sorted(r.sample(ids, 2))) for _ in range(len(ids) // 2)}
    publisher, *subscribers, other = r.sample(ids, 5)
    fault, radio = r.choice(FAULTS), {"kind": "ideal", "delay_s": r.choice([0.02, 0.1])}
    events = [{"t": 1, "do": "subscribe", "node": v, "channel": "news"} for v in subscribers]
    events.append({"t": 30, "do": "publish", "node": publisher, "channel": "news"})
    faults = {
        "fail-link": [{"do": "fail-link", "link": list(link)} for link in r.sample(sorted(links), 2)],
        "fail-node": [{"do": "fail-node", "node": other}],
        "restart": [
            {"do": "fail-node", "node": other},
            {"do": "restore-node", "node": other, "t": FAULT_S + 0.2},
        ],
        "corrupt": [{"do": "corrupt", "node": v, "layer": "*"} for v in r.sample(ids, 2)],
        "set-loss": [{"do": "set-loss", "loss": 0.3}],
        "lossy-radio": [],
        "subscribe": [{"do": "subscribe", "node": other, "channel": "news", "t": FAULT_S + 0.25}],
    }
    if fault == "lossy-radio":
        radio = r.choice([radio | {"loss": 0.2}, {"kind": "measured", "loss": 0.2}])
    if fault != "corrupt" or protocols()[name].nodes.can_corrupt:
        events += [{"t": FAULT_S} | event for event in faults[fault]]
    t = FAULT_S + r.choice([0.3, 1.1, 2.5, 4.1, 6.3])
    events.append({"t": t, "do": "publish", "node": publisher, "channel": "news"})
    nodes = [{"id": v, "x": x, "y": y} for v, (x, y) in zip(ids, places, strict=True)]
    return {
        "version": 1,
        "name": fault,
        "seed": seed,
        "topology": {"kind": "explicit", "nodes": nodes, "links": [list(link) for link in sorted(links)]},
        "radio": radio,
        "protocol": {"name": name},
        "duration_s": 120,
        "events": events,
    }


def misses(name: str, count: int, first_seed: int) -> Iterator[tuple[Run, Answer]]:
    """Yield the answers for up to `count` missed deliveries, from 100 seeds, and at most one for each seed."""
    for seed in range(first_seed, first_seed + 100):
        run = Run(load_scenario(document(name, seed)), trace="none", drawn=False, judged=False)
        run.advance(FAULT_S - 1)
        saved = run.kept()
        run.advance(run.scenario.events[-1].t + 30)
        publication = run.publications[-1]
        if missed := sorted(delivery_states.missed(run, publication)):

            def start(t, run=run, saved=saved):
                data = saved if t >= FAULT_S - 1 else None
                return Run(run.scenario, trace="none", drawn=False, judged=False, saved=data)

            yield run, why(start, publication, run.now, subscriber=Random(seed).choice(missed))
            if not (count := count - 1):
                return


def check(run: Run, answer: Answer) -> None:
    """Assert that the cause is well formed, and that a confirmed cause holds in an independent replay."""
    cause, corrections = answer.cause.plain, answer.cause.corrections
    steps, v = cause["steps"], run.network.ids.index(cause["subscriber"])
    assert cause["confirmed"] == bool(corrections)
    assert cause["confirmed"] or "because" not in cause["sentence"]
    assert "went wrong" not in cause["sentence"]
    if event := answer.cause.event:
        check_event(run, answer.publication, v, event, cause["sentence"])
    else:
        assert ("because" in cause["sentence"]) == cause["confirmed"]
    assert run.network.names[v] in cause["sentence"]
    assert not re.search(r"\bp\d", cause["sentence"])
    assert [step["t"] for step in steps] == sorted(step["t"] for step in steps)
    assert steps[cause["deciding_step"]]["t"] == cause["t"]
    assert len(cause["corrections"]) == len(corrections)
    assert v not in answer.publication.delivered
    if corrections:
        assert cause["node"] in {c["node"] for c in cause["corrections"]}
        assert is_delivered(run, answer.publication, v, corrections), cause


def check_event(run: Run, publication, v: int, event, sentence: str) -> None:
    """Assert that "because" leads to an event only if an edited scenario delivers, and that "after" leads to any other."""
    if event.is_cause:
        assert "publication because" in sentence
        # Without changes, the cause is the radio's losses, which test_hindered.py verifies.
        assert is_delivered(run, publication, v, event.changes or event.hindered), sentence
    else:
        assert re.search(
            r"publication (only )?(\S+ s |just )?after|because .*(, (\S+ s |just )?after | by a command)",
            sentence,
        )


def _without_commands(original: Run, corrections):
    """Return the scenario with the commands left out or moved that the corrections name, and further indices to skip."""
    scenario, skipped = as_document(original.scenario), set()
    for c in (c for c in corrections if isinstance(c, LeftOut)):
        if c.index < 0:
            skipped.add(c.index)  # a generated command is not in the document
        elif c.earlier_t is None:
            scenario["events"][c.index] = {"t": c.command.t, "do": "note", "text": "left out"}
        else:
            scenario["events"][c.index]["t"] = c.earlier_t
            for k, event in enumerate(original.scenario.events):
                is_own = event.do == "unsubscribe" and (event.node, event.topic) == (
                    c.command.node,
                    c.command.topic,
                )
                if is_own and c.earlier_t <= event.t <= c.command.t:
                    skipped.add(k)
    return scenario, skipped


def _save_copies(run: Run, number: int, copies: dict, links: set) -> None:
    """Note the new `copies` of a publication by sequence number, and deliver those that were lost on these links."""
    sim = run.simulation.sim
    for record in run.drain():
        if record[0] == SEND and number in publications_in(record[7]):
            copies[record[2]] = record[7]
        elif record[0] == DROP and record[2] in copies and (record[4], record[3]) in links:
            sender, to = record[4], record[3]
            if REASONS[record[6]] != "filtered":
                sim.alive[to], sim.crash_seq[to] = True, 0
                sim.update_receivers_around(to)
                # The copy keeps its place among the events of this instant, which decides later random numbers.
                slot = sim.peers[to].index(sender) if sender in sim.peers[to] else -1
                sim.event_queue.push((sim.now, record[2], to, slot, record[5], copies[record[2]]))


def is_delivered(original: Run, publication, v: int, corrections) -> bool:
    """Simulate the scenario from its start, event by event after the publication, and make the corrections by hand."""
    scenario, skipped = _without_commands(original, corrections)
    run = Run(load_scenario(scenario), trace="publications", drawn=False, judged=False)
    sim, copies = run.simulation.sim, {}
    links = {(c.node, c.to) for c in corrections if isinstance(c, Saved)}
    states = sorted((c for c in corrections if isinstance(c, Restored)), key=lambda c: c.t)
    return_message = sim.return_message

    def unless_saved(sender, slot, kind, m, *seq):
        """A copy that arrives is acknowledged, so it does not return to its sender."""
        if publication.number not in publications_in(m) or (sender, sim.peers[sender][slot]) not in links:
            return_message(sender, slot, kind, m, *seq)

    def repeat(w, number, reason):
        """A node that withholds the publication broadcasts the copy that it is handling."""
        repeated = (c for c in corrections if isinstance(c, Repeated))
        if number == publication.number and any(
            w == c.node or (w not in c.holders and reason == c.reason) for c in repeated
        ):
            sim.net.broadcast(w, copies[sim.cause])

    sim.return_message, sim.on_withheld = unless_saved, repeat
    run.leaves_out = lambda k, _: k in skipped or run.event(k)[0] in skipped
    run.advance(nextafter(publication.t, 0.0))
    while run.now < publication.last + 25:
        next_t = min(t for t in (sim.next_time(), run.schedule.due, run.now + 1) if t is not None)
        while states and states[0].t <= next_t:
            set_values(sim.st, states.pop(0))
        if next_t == sim.next_time():
            run.step_event()
        else:
            run.advance(next_t)
        _save_copies(run, publication.number, copies, links)
        if v in run.publications[publication.number - 1].delivered:
            return True
    return False


def set_values(st, correction: Restored) -> None:
    """Write the corrected values, and no others, into a node's state."""
    v = correction.node
    for place in correction.places:
        value = correction.source.value(v, place)
        if place.field is not None:
            row, (*path, last) = getattr(getattr(st, place.layer), place.name), (v, *place.path)
            for k in path:
                row = row[k]
            row[last] = value
        elif not place.path:
            setattr(st.own.node[v], place.name, value)
        elif not isinstance(entries := getattr(st.own.node[v], place.name), dict):
            (entries.add if value else entries.discard)(place.path[0])
        elif value is None:
            entries.pop(place.path[0], None)
        else:
            entries[place.path[0]] = value
