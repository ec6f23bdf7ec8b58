"""Converts a simulation to plain data and back: the engine's checkpoint, the network, the losses and the delivery log."""

from dataclasses import asdict
from functools import partial
from itertools import groupby, islice
from typing import Any

from engine.commands.world import Burst
from engine.core import storage
from engine.core.medium.medium import M_SEQ
from engine.interpreted.simulator import Simulator
from engine.radios.radio import LinkQuality
from engine.run.environment.bursts import Bursts
from engine.run.environment.environment import Model
from engine.run.environment.interventions import Interventions
from engine.run.environment.live_network import LiveNetwork
from engine.run.simulation.simulation import InterpretedSimulation, Simulation


def save(simulation: Simulation, *, publications: bool = True) -> dict[str, Any]:
    """Return as plain data all state of a simulation that is not in its scenario document.

    The result shares lists with the simulation, so copy it before the simulation continues.
    Without `publications`, the entries of the delivery log are left out, and the caller must restore them.
    """
    names = {m.type: m.name for m in simulation.spec.messages}
    sim, log = simulation.checkpoint(), simulation.deliveries
    is_interpreted = not simulation.compiled  # else the messages of publications are part of the checkpoint
    return {
        "network": simulation.network.as_plain(),
        "sim": sim,
        "cut": sorted([a, b] for a, b in simulation.cut),
        "base_loss": simulation.losses.base,
        "link_loss": [[a, b, loss] for (a, b), loss in sorted(simulation.losses.by_link.items())],
        "bursts": [
            [k, b.loss, sorted(b.nodes), sorted(map(list, b.links))]
            for k, b in sorted(simulation.losses.bursts.items())
        ],
        "topics": simulation.topics.as_plain(),
        "corrupted": sorted(simulation.corrupted),
        "interventions": asdict(simulation.interventions),
        # Each publication becomes one flat list, whose order `load` relies on.
        "books": [
            [
                *(p.number, p.t, p.node, p.channel, p.data, sorted(p.expected)),
                *(
                    [[v, t, h] for v, (t, h) in p.delivered.items()],
                    p.duplicates,
                    p.messages,
                    p.transmissions,
                ),
                *(
                    [
                        [t, a, b, names[type(m)], list(m)]
                        for t, a, b, m in (p.sends if is_interpreted else ())
                    ],
                    [[v, h] for v, h in sorted(p.hops.items())],
                    p.last,
                    sorted(p.out_of_reach),
                    sorted(p.routed),
                ),
            ]
            for p in (log.all if publications else ())
        ],
        "by_subscribers": [p.number for p in (log.all if publications else ()) if p.is_by_subscriber],
        "cut_off": [
            [p.number, sorted(p.cut_off)] for p in (log.all if publications else ()) if p.out_of_reach
        ],
        "keeps_links": log.keeps_links,
        "links": [
            [None if links is None else links.hex(), len(list(same))]
            for links, same in groupby(p.links for p in (log.all if publications else ()))
        ],
        # These are the publications and hop counts of the frames that are still in flight, by sequence number.
        "frames": [
            [k, *frame_entry]
            for k in sorted(_in_flight(sim) & log.frames.keys())
            for frame_entry in log.carried_by(k)
        ]
        if is_interpreted
        else [],
        "copy_hops": sorted(
            [*key, h] for key, h in simulation.deliveries.copy_hops.items() if is_interpreted
        ),
        "compiled": simulation.compiled,
    }


def _in_flight(sim: dict[str, Any]) -> set[int]:
    """The sequence numbers of the frames in a checkpoint of the interpreted engine."""
    # Frames are in flight, delayed by a command, or held by a radio. Item 1 of an event is its sequence number.
    radio = [] if sim["radio"] is None else sim["radio"]["frames"]
    return {event[1] for event in (*sim["frames_in_flight"], *sim["delayed"])} | {
        frame[M_SEQ] for frame in radio
    }


def network(saved: dict[str, Any], link_quality: LinkQuality | None) -> LiveNetwork:
    """Rebuild the live network of a saved simulation. `link_quality` is given if links depend on positions."""
    network = LiveNetwork.from_plain(saved["network"])
    network.link_quality = link_quality
    return network


def unloaded(model: Model, saved: dict[str, Any]) -> InterpretedSimulation:
    """Return an interpreted simulation for `load` to complete.

    It takes over the nodes' saved state, because building their state at power-on would be most of the work of resuming.
    """
    # The outer lists are copied, so that `load` undoes what a new run writes into them, such as the wait for a tree.
    columns = {path: list(column) for path, column in saved["sim"]["columns"].items()}
    # A changed plug-in may have new fields, and mobile radios get their first reach at power-on.
    is_complete = all(f"{key}.{field.name}" in columns for key, field in storage.columns(model.spec))
    if model.nodes_meet or not is_complete:
        return InterpretedSimulation(model)
    return InterpretedSimulation(model, model.new_engine(partial(Simulator, columns=columns)))


def load(simulation: Simulation, saved: dict[str, Any]) -> None:
    """Restore the saved state into a new simulation, which must have been created on the saved network."""
    simulation.restore(saved["sim"])
    simulation.cut = {(a, b) for a, b in saved["cut"]}
    simulation.losses.base = saved["base_loss"]
    simulation.losses.by_link = {(a, b): loss for a, b, loss in saved["link_loss"]}
    simulation.losses.bursts = Bursts()
    for k, loss, nodes, links in saved["bursts"]:
        simulation.losses.bursts.begin(k, Burst(loss, frozenset(nodes), frozenset((a, b) for a, b in links)))
    simulation.topics.restore(saved["topics"])
    simulation.corrupted = set(saved["corrupted"])
    simulation.interventions = Interventions(**saved["interventions"])
    message_types = {m.name: m.type for m in simulation.spec.messages}
    by_subscribers = set(saved["by_subscribers"])
    cut_off = {number: frozenset(nodes) for number, nodes in saved["cut_off"]}
    # Rebuild the delivery log, which has one flat list for each publication.
    for number, t, node, channel, data, expected, *results, out_of_reach, routed in saved["books"]:
        entry = simulation.deliveries.published(
            t, node, channel, data, set(expected), set(out_of_reach), number
        )
        delivered, duplicates, count, transmissions, sends, hops, last = results
        entry.delivered = {v: (when, h) for v, when, h in delivered}
        entry.duplicates, entry.messages, entry.last = duplicates, count, last
        entry.transmissions = transmissions
        entry.sends = [(when, a, b, message_types[name](*m)) for when, a, b, name, m in sends]
        entry.hops, entry.routed = dict(hops), set(routed)
        entry.is_by_subscriber = number in by_subscribers
        entry.cut_off = cut_off[number] if out_of_reach else frozenset()
    simulation.deliveries.keeps_links = saved["keeps_links"]
    entries = iter(simulation.deliveries.all)
    for text, count in saved["links"]:
        packed = None if text is None else bytes.fromhex(text)
        for entry in islice(entries, count):
            entry.links = packed
    simulation.deliveries.set_frames(saved["frames"])
    simulation.deliveries.copy_hops = {(number, v, s): hops for number, v, s, hops in saved["copy_hops"]}
    if simulation.nodes_meet:
        simulation.update_reach()
