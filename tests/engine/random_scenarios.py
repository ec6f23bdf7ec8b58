"""Generates a random scenario for each case number. The same number gives the same scenario on every machine.

Protocols and kinds of radio take turns, so any `ROUND` numbers in a row have every pair of them. MPL came
later and has the negative numbers, so that the cases of the other protocols, which tests refer to, stay the same.
"""

from collections.abc import Sequence
from functools import partial
from math import log10
from random import Random
from typing import Any

from pydantic import TypeAdapter

from engine.commands.node_registry import NodeRegistry
from engine.core.declare import Input, Kind, Param, ProtocolSpec, Seconds, fields
from engine.core.errors import ScenarioError
from engine.mobility.registry import AnyMobility
from engine.networks.clients import Clients
from engine.networks.network import Network
from engine.networks.topology import load_topology
from engine.radios.ideal import ORDERS
from engine.radios.ieee802154 import FIXED
from engine.radios.lora import LoRa
from engine.radios.registry import AnyRadio
from engine.registry import protocol, protocols
from engine.scenario.scenario import load_event

NAMES = [spec.name for spec in protocols().values() if spec.compiled and spec.name != "mpl"]
RADIOS = ("ideal", "measured", "ideal", "unfair", "unit-disk", "log-distance")
ROUND = len(NAMES) * len(RADIOS)
FIRST_LORA = 1_000_000  # cases at least this far from 0 use LoRa
FIRST_ASLEEP = 2_000_000  # or, from here on, sleeping radios
KINDS = (
    "subscribe", "unsubscribe", "publish", "publish", "fail-node", "restore-node", "fail-link", "restore-link",
    "partition", "restore-all", "set-loss", "move-node", "add-node", "attach", "corrupt", "corrupt", "corrupt-messages",
    "inject", "add-link", "remove-link", "remove-node", *["attach"] * 4,  # few networks have clients
)  # fmt: skip

Document = dict[str, Any]
EVENTS: list[Document] = [{"p": 3}, {"p": [3, 9], "q": "z/y"}, {"q": ["z", "x"]}, {"channel": "a"}]
FILTERS: list[Document] = [{"p": 3}, {"p": [0, 5], "q": "z/#"}, {"q": "z/+"}, {"q": "x"}]


def topology(r: Random) -> Document:
    """Return a random topology of any kind, with 1 to 60 nodes. Most are small, and some are partitioned."""
    n = r.choice([r.randint(1, 8), r.randint(2, 20), r.randint(2, 60)])
    apart = r.random() < 0.5
    match r.randrange(10):
        case 0:
            return {"kind": "line", "n": n}
        case 1:
            return {"kind": "ring", "n": max(3, n)}
        case 2:
            return {"kind": "star", "n": max(2, n)}
        case 3:
            return {"kind": "grid", "rows": r.randint(1, 6), "cols": r.randint(1, 6)}
        case 4:
            return {
                "kind": "gnp",
                "n": n,
                "mean_degree": min(max(n - 1, 1), r.uniform(2, 9)),
                "allow_disconnected": apart,
            }
        case 5:
            return {
                "kind": "geometric",
                "n": n,
                "side_m": 1000,
                "range_m": r.uniform(200, 500),
                "allow_disconnected": True,
            }
        case 6:
            return {"kind": "zones", "Z": r.randint(1, 4), "clients": r.randint(0, 20)}
        case 7:
            return {"kind": "builtin", "name": r.choice(["psvr-fig4", "psvr-fig5", "mesh-17"])}
        case 8:
            pairs = [(a, b) for a in range(n) for b in range(a + 1, n)]
            chosen = r.sample(pairs, min(len(pairs), r.randint(0, 2 * n)))
            named = [{"id": f"n{v}"} for v in range(n)]
            return {"kind": "explicit", "nodes": named, "links": [[f"n{a}", f"n{b}"] for a, b in chosen]}
        case _:
            return scattered(r, n)


def scattered(r: Random, n: int) -> Document:
    """Return n nodes at random positions, half of the time with heights, and a random range."""
    side = 40.0 * n**0.5
    nodes: list[Document] = [
        {"id": f"n{v}", "x": r.uniform(0, side), "y": r.uniform(0, side)} for v in range(n)
    ]
    if r.random() < 0.5:
        nodes = [{**node, "z": r.uniform(0, 30)} for node in nodes]
    return {"kind": "explicit", "nodes": nodes, "range_m": r.uniform(30, 90)}


def any_setting(r: Random, p: Param, ids: list[str]) -> Any:
    """Return a random value for one parameter."""
    if p.kind == "choice":
        return r.choice(p.choices)[0]
    if p.chooses_nodes:
        return r.choice(["*", {"share": 0.5}, r.sample(ids, r.randint(1, len(ids)))])
    if p.kind == "node":
        return r.choice(["", *ids])
    if p.kind == "float":
        return r.choice([1.0, r.uniform(max(0.3, p.lo), min(4.0, p.hi))])
    if p.name == "max_neighbours":
        return r.choice([1, 2, 3, 5, 256])
    if p.name == "max_depth":
        return r.choice([0, 1, 3, 30, 20_000])
    return r.randint(int(p.lo), min(int(p.hi), 12))


def parameters(r: Random, spec: ProtocolSpec, ids: list[str]) -> Document:
    """Return random values for some of the protocol's parameters. Periods are long enough to keep the case fast."""
    given = {p.name: any_setting(r, p, ids) for p in spec.all_params() if r.random() >= 0.5}
    if "hello_timeout_s" in given or "hello_s" in given:
        given["hello_timeout_s"] = given.get("hello_s", 1.0) * (
            r.choice([1.5, 3.2, 20.0]) if r.random() < 0.97 else 0.9
        )
    if "silence_s" in given or "heartbeat_s" in given:
        given["silence_s"] = given.get("heartbeat_s", 1.0) * r.choice([1.3, 3.2, 20.0])
    if "lease_s" in given or "forget_s" in given:
        given["forget_s"] = given.get("lease_s", 10.0) * r.uniform(1.95, 4)
    if "quality_out" in given and r.random() < 0.97:
        given["quality_out"] = given.get("quality_in", 0.0) * r.choice([1.0, r.random()])
    if given.get("leader") == "smallest" and r.random() < 0.97:
        given.pop("root", None)
    if given.get("rule") == "as-printed":
        given["hop_limit"] = r.randint(1, 5)
    return {p.name: given[p.name] for p in spec.all_params() if p.name in given}


def any_radio(r: Random, kind: str, network: Network, calm: bool) -> Document:
    """Return random settings for a radio of this kind. `calm` means short delays and little loss."""
    delay = r.choice([0.01, 0.01, 0.0001] if calm else [0.01, 0.0001, 0.3, 2.5])
    loss = r.choice([0, 0, 0.05] if calm else [0, 0.05, 0.5])
    ideal = {"kind": "ideal", "delay_s": delay, "loss": loss}
    if kind == "ideal":
        return ideal
    if kind == "measured":
        return ideal | {"kind": "measured", "retries": r.choice([0, 1, 3])}
    if kind == "unfair":
        return ideal | {"order": r.choice(ORDERS[1:]), "worst_delay_s": delay * r.choice([1.0, 4.0])}
    shared: Document = {"kind": "unit-disk", "loss": loss, "bitrate_bps": r.choice([5e3, 5e4, 2.5e5, 1e7])}
    shared |= {"carrier_sense": r.random() < 0.7, "acks": r.random() < 0.7, "retries": r.choice([0, 1, 3])}
    shared |= {"jitter_s": r.choice([0.0, 0.01, 0.2]), "queue": r.choice([1, 3, 64])}
    shared |= {"backoffs": r.choice([0, 2, 7])}
    if kind == "unit-disk":
        return shared
    reach = network.range_m or 300.0
    tx_dbm = 24.0 * log10(reach) - 40.0 + r.uniform(-6, 3)
    fading = {"fading_db": r.choice([0.0, 3.0]), "coherence_s": r.choice([0.05, 2.0])}
    if kind == "lora":
        del shared["bitrate_bps"]
        lora = {"kind": "lora", "preset": r.choice(["short-fast", "short-fast", "long-fast"])}
        model = LoRa(**lora)
        loss_db = model.path_loss_db + 10 * model.exponent * log10(reach)
        sizes = {"payload_bytes": r.choice([40, 40, 245]), "shadowing_db": r.choice([0.0, 4.0])}
        return shared | lora | sizes | fading | {"tx_dbm": model.sensitivity_dbm + loss_db + r.uniform(-3, 6)}
    simple = {"kind": "log-distance", "mac": "simple"}
    return shared | simple | {"tx_dbm": tx_dbm, "shadowing_db": r.choice([0.0, 4.0]), **fading}


def under_the_standard(r: Random, radio: Document) -> Document:
    """Convert a log-distance radio to IEEE 802.15.4 with a similar range, sometimes with fragmented messages."""
    free = {name: value for name, value in radio.items() if name not in FIXED}
    sizes = {"payload_bytes": r.choice([20, 300]), "field_bytes": r.choice([2, 2, 16])}
    return (
        free | sizes | {"mac": "ieee802.15.4", "tx_dbm": radio["tx_dbm"] - 8, "backoffs": r.choice([0, 2, 5])}
    )


def asleep(r: Random, radio: Document) -> Document:
    """Convert a radio to low-power listening."""
    free = {name: value for name, value in radio.items() if name not in ("carrier_sense", "acks", "jitter_s")}
    waking = {
        "wake_interval_s": r.choice([0.03, 0.03, 0.125, 0.5]),
        "wake_check_s": r.choice([0.00084, 0.005]),
    }
    return free | waking | {"mac": "low-power-listening", "phase_lock": r.random() < 0.8}


def any_mobility(r: Random, network: Network, spec: ProtocolSpec) -> Document:
    """Return a random mobility model, or a static model if the network and the protocol do not let nodes move."""
    clients_move = spec.has_far_messages or "brokers" in spec.overlays
    can_move = clients_move if network.clients() else network.range_m is not None
    if not can_move or r.random() < 0.4:
        return {"kind": "static"}
    width, height, ids = max(1.0, *network.x), max(1.0, *network.y), network.served()
    step = {"step_s": r.choice([0.1, 0.1, 0.25, 1.0])}
    if r.random() < 0.3:
        times = sorted(r.uniform(0, 30) for _ in range(r.randint(1, 5)))
        walkers = r.sample(ids, r.randint(1, len(ids)))
        paths = {node: [[t, r.uniform(0, width), r.uniform(0, height)] for t in times] for node in walkers}
        return step | {"kind": "trace", "paths": paths}
    fastest = min(100.0, max(0.04, max(width, height) / r.choice([5.0, 50.0])))
    return step | {
        "kind": "waypoint",
        "width_m": width,
        "height_m": height,
        "speed_m_per_s": r.choice([fastest, [fastest / 4, fastest]]),
        "pause_s": r.choice([0, 0, 2.5]),
        "nodes": r.choice(["*", "*", {"share": 0.5}, [r.choice(ids)]]),
    }


def halts(r: Random, duration: float) -> list[Document]:
    """Return no event, a `halt` command, or a `halt` followed by a `go`, at random times."""
    if r.random() < 0.3:
        return []
    t = r.uniform(0, duration)
    return [{"t": t, "do": "halt"}, {"t": r.choice([t, r.uniform(t, duration)]), "do": "go"}][
        : r.randint(1, 2)
    ]


def any_value(r: Random, kind: Kind, n: int) -> Any:
    """Return a random value for a field of this kind, often at a limit, and sometimes just beyond the upper limit."""
    if isinstance(kind, Seconds):
        return r.choice([0, 0.5, 1e6, -3.0, r.uniform(0, 100)])
    named = {"n": n, "node": n - 1, "ring": 2 * (n - 1), "pairs": n * n, "channel": 1, "channels": 3}
    top = named[kind.hi] if isinstance(kind.hi, str) else kind.hi
    if kind.name == "slot":
        top = 0
    return r.choice([kind.lo, top, top, r.randint(kind.lo, max(kind.lo, top)), top + r.choice([0, 0, 0, 1])])


class Maker:
    """Generates the random events of one case. `registry` tracks their effects, so that most events are valid."""

    def __init__(self, r: Random, spec: ProtocolSpec, network: Network, moving: Sequence[str] = ()) -> None:
        self.r, self.spec, self.registry = r, spec, NodeRegistry(network, moving=moving)
        self.network = network
        self.joined: list[str] = []

    def node(self) -> str:
        """Return the id of a random node."""
        return self.r.choice([*self.network.ids, *self.joined])

    def link(self) -> list[str]:
        """Return a random pair of node ids, which is usually an existing link."""
        ids = self.network.ids
        if self.network.links and self.r.random() < 0.9:
            a, b = self.r.choice(self.network.links)
            return self.r.choice([[ids[a], ids[b]], [ids[b], ids[a]]])
        return [self.node(), self.node()]

    def event(self, t: float) -> Document:
        """Return a random event for time t, which is nearly always valid."""
        for _ in range(30):
            event = {"t": t, **self._draft(self.r.choice(KINDS))}
            try:
                checked = load_event(event)
                checked.check_network(self.registry, "event")
            except ScenarioError:
                if self.r.random() < 0.003:
                    return event
                continue
            checked.follow(self.registry)
            if event["do"] == "add-node":
                self.joined.append(event["id"])
            return event
        return {"t": t, "do": "restore-all"}

    def _draft(self, do: str) -> Document:
        """Return a command of this name with random fields, without validating it."""
        r = self.r
        if do in ("subscribe", "unsubscribe", "publish"):
            if do not in self.spec.services and r.random() < 0.99:
                return self._draft("corrupt")
            return {"do": do} | self._request(do)
        drawers = {
            "attach": lambda: {"node": self.node(), "to": self.node()},
            **dict.fromkeys(("fail-node", "restore-node", "remove-node"), lambda: {"node": self.node()}),
            **dict.fromkeys(("fail-link", "restore-link"), self._direction),
            "partition": self._partition,
            "set-loss": self._loss,
            "add-link": lambda: {"link": [self.node(), self.node()]},
            "remove-link": lambda: {"link": self.link()},
            "move-node": self._move,
            "add-node": self._new_node,
            "corrupt": self._corruption,
            "corrupt-messages": lambda: {"share": r.choice([0.3, 1.0])},
            "inject": self._injection,
        }
        return {"do": do} | drawers.get(do, dict)()

    def _request(self, do: str) -> Document:
        r, node = self.r, self.node()
        if self.spec.by_content and r.random() < 0.5:
            return {"node": node, "content": r.choice(FILTERS if do != "publish" else EVENTS)}
        return {"node": node, "channel": r.choice("aab")}

    def _direction(self) -> Document:
        return {"link": self.link(), "oneway": self.r.random() < 0.4}

    def _partition(self) -> Document:
        r, ids = self.r, [*self.network.ids, *self.joined]
        share = {"share": r.uniform(0.1, 1.0)}
        return {"nodes": r.choice([r.sample(ids, r.randint(1, len(ids))), share])}

    def _loss(self) -> Document:
        r = self.r
        loss, direction = r.choice([0.0, 0.05, r.random(), 1.0]), self._direction()
        return {"loss": loss} | (direction if r.random() < 0.5 else {})

    def _move(self) -> Document:
        x, y = self.r.uniform(0, 300), self.r.uniform(0, 300)
        return {"node": self.node(), "x": x, "y": y}

    def _new_node(self) -> Document:
        r = self.r
        x, y = r.uniform(0, 300), r.uniform(0, 300)
        links = [] if self.network.range_m else {self.node() for _ in range(r.randint(0, 3))}
        return {"id": f"new{len(self.joined)}", "x": x, "y": y, "links": sorted(links)}

    def _corruption(self) -> Document:
        """Return random fields for a `corrupt` command."""
        r = self.r
        made: Document = {"node": r.choice(["*", self.node()]), "layer": "*"}
        if r.random() < 0.6:
            layer = r.choice(self.spec.layers)
            made["layer"] = layer.name
            own = [f for f in fields(layer.state) if not isinstance(f.kind, Input)]
            if own and r.random() < 0.6:
                declared = r.choice(own)
                made["field"] = declared.name
                if r.random() < 0.5:
                    made["value"] = any_value(r, declared.kind, self.network.n)
        return made

    def _injection(self) -> Document:
        """Return random fields for an `inject` command."""
        r = self.r
        to, sender = self.link()
        message = r.choice([m for m in self.spec.messages if m.shape != "local"])
        given: Document = {}
        for f in fields(message.type):
            if f.name == "size" or r.random() < 0.4:
                continue
            listed = f.name == message.type._fields[-1] and "size" in message.type._fields  # type: ignore[attr-defined]
            some = [any_value(r, f.kind, self.network.n) for _ in range(r.choice([0, 1, 5, 70, 900]))]
            given[f.name] = some if listed else any_value(r, f.kind, self.network.n)
        return {"to": to, "from": sender, "message": message.name, "fields": given}


def with_qualities(r: Random, network: Network) -> Document:
    """Return the network as an explicit topology with a random quality for each link direction (0: not measured)."""
    ids = network.ids
    return {
        "kind": "explicit",
        "nodes": [{"id": node} for node in ids],
        "links": [[ids[a], ids[b]] for a, b in network.links],
        "quality": [[r.choice([0.0, 0.9, 1.0, r.random()]) for _ in link] for link in network.links],
    }


def any_network(r: Random, radio: str) -> tuple[int, Document, Network]:
    """Draw random topologies until one suits this kind of radio. Return its seed, its document and the built network."""
    while True:
        seed, drawn = r.randrange(2**31), topology(r)
        try:
            network = load_topology(drawn).build(seed, drawn=False)
        except ScenarioError:  # a random network that does not get connected
            continue
        if radio == "measured":
            drawn = with_qualities(r, network)
            network = load_topology(drawn).build(seed, drawn=False)
        if network.metric or radio not in ("log-distance", "lora"):
            return seed, drawn, network


def name_of(number: int) -> str:
    """Return the name of the protocol that case `number` uses."""
    return "mpl" if number < 0 else NAMES[number % len(NAMES)]


def radio_of(number: int) -> str:
    """Return the kind of radio that case `number` uses."""
    if abs(number) >= FIRST_ASLEEP:
        return Random(f"radio {number}").choice(["unit-disk", "log-distance"])
    if abs(number) >= FIRST_LORA:
        return "lora"
    return RADIOS[(number if number < 0 else number // len(NAMES)) % len(RADIOS)]


def cases_from(first: int, rounds: int) -> list[int]:
    """Return the numbers of this many cases for each protocol, from `FIRST_LORA` or `FIRST_ASLEEP` on."""
    return [*range(-first, -first - rounds, -1), *range(first, first + rounds * len(NAMES))]


lora_cases, sleeping_cases = partial(cases_from, FIRST_LORA), partial(cases_from, FIRST_ASLEEP)


def has_medium(number: int) -> bool:
    """Return whether the case's radio uses a Medium, for which its protocol must be compiled a second time."""
    return radio_of(number) not in ("ideal", "measured")


def with_any_mac(r: Random, number: int, radio: Document) -> Document:
    """Return the radio with the MAC of case `number`."""
    if abs(number) >= FIRST_ASLEEP:
        return asleep(r, radio)
    if radio["kind"] == "log-distance" and (own := Random(f"mac {number}")).random() < 0.5:
        return under_the_standard(own, radio)
    return radio


def case(number: int) -> tuple[Document, float, Document]:
    """Return the scenario of case `number`, a time during its run, and a live command to issue at that time."""
    r, spec = Random(number), protocol(name_of(number))
    seed, drawn, network = any_network(r, radio_of(number))
    calm = r.random() < 0.4  # few faults and much time, so that publications find their way
    duration = r.choice([25.0, 40.0] if calm else [2.0, 5.0, 12.0, 30.0]) * (0.5 if network.n > 25 else 1.0)
    radio = with_any_mac(r, number, any_radio(r, radio_of(number), network, calm))
    network = TypeAdapter(AnyRadio).validate_python(radio).linked(network, seed)
    clients = {"count": r.randint(1, 6)} if network.home is None and r.random() < 0.15 else None
    if "c0" in network.ids:  # `with_qualities` has made routers of clients
        clients = None
    if clients:
        network = Clients(**clients).attached(network, seed)
    mobility = any_mobility(
        Random(f"mobility {number}"), network, spec
    )  # a separate random stream, so that the other choices stay the same
    ways = TypeAdapter(AnyMobility).validate_python(mobility).ways(network, seed)
    maker = Maker(r, spec, network, [network.ids[v] for v in ways.legs])
    params = parameters(Random(f"parameters {number}"), spec, list(network.ids))
    grid = r.random() < 0.3  # events on the judge's grid, several at once
    times = sorted(
        r.choice([0.0, round(r.uniform(0, duration), 1) if grid else r.uniform(0, duration)])
        for _ in range(r.randint(0, 4 if calm else 14))
    )
    middle = r.choice([round(r.uniform(0, duration), 1), r.uniform(0, duration)])
    events, command = [], {"do": "restore-all"}
    for t in (*[t for t in times if t <= middle], None, *[t for t in times if t > middle]):
        if t is None:
            command = maker.event(middle)
            del command["t"]
        else:
            events.append(maker.event(t))
    staying = [node for node in network.ids if node not in maker.registry.removed_nodes]
    if calm and spec.services and staying:
        subscribers = [r.choice(staying) for _ in range(r.randint(1, 6))]
        events += [{"t": 0.0, "do": "subscribe", "node": v, "channel": "a"} for v in subscribers]
        late = (r.uniform(0.5 * duration, duration) for _ in range(r.randint(1, 8)))
        events += [{"t": t, "do": "publish", "node": r.choice(staying), "channel": "a"} for t in late]
    if ways.legs:
        events += halts(Random(f"halt {number}"), duration)
    if r.random() < 0.3:
        r.shuffle(events)
    if (
        "takeover" in (p.name for p in spec.all_params())
        and (own := Random(f"leave {number}")).random() < 0.5
    ):
        params |= {"zones": "joined", "takeover": "can"}
        leavers = own.sample(staying, min(3, len(staying)))
        events += [{"t": own.uniform(0.5 * duration, duration), "do": "leave", "node": v} for v in leavers]
    document = {
        "version": 1,
        "seed": seed,
        "topology": drawn,
        "clients": clients,
        "radio": radio,
        "mobility": mobility,
        "protocol": {"name": spec.name, "params": params},
        "protocol_defaults": "declared",  # the runs are too short for the periods of slow radios
        "link_selection": "off",  # most runs would end while nodes still measure their links
        "events": events,
        "duration_s": duration,
    }
    return document, middle, command
