"""Runs the rules of a protocol for a single real node, in the role that the simulator has for simulated nodes.

Each field of the state is a dictionary with the single key v, so a rule that reads another node fails. An item on the
link is (kind, fields, payload, mark). Rules know a publication only by its number; the host keeps the payloads, and
attaches one to every message with a field `publication`. The mark is 0, except in a testbed.

A message with several publications has the payload of the first. The other payloads precede it as items of their own,
whose kind follows the kinds of all messages. So the link can spread a large batch over several frames.

A message that cannot be passed on is counted. It is `malformed` if it does not fit its declaration, and `too long` beyond
the limits in `packed`. `payload missing` counts publications whose payload was lost or forgotten, and `not a neighbour`
counts messages to a node that has no slot. Only declared types are decoded, and nothing is unpickled.
"""

from bisect import bisect_left
from collections import defaultdict, deque
from collections.abc import Callable, Mapping, Sequence
from itertools import islice
from typing import Annotated, Any, NamedTuple

from msgspec import DecodeError, Meta, Raw, msgpack

from backend.real import packed
from backend.real.context import Context, put_bounded
from backend.real.frames import encode
from backend.real.link import ACK_WAITS_S, Link
from engine.core import storage
from engine.core.contents import Packed, publications_in
from engine.core.declare import (
    NONE,
    Content,
    Env,
    Field,
    Overflows,
    ProtocolSpec,
    TooSmall,
    fields,
    has_list,
)
from engine.core.engine import JITTER
from engine.core.errors import ProtocolBug
from engine.core.medium.meter import default_air_time_s, publication_bytes
from engine.core.own_metrics import add_to_total, new_totals, own_columns, totals_in_state
from engine.interpreted.numpy_rules import converting_rules
from engine.run.environment.inputs import is_input
lazy from engine.plugins.blame import in_any  # the processes of a built-in protocol start faster without it

IDS = 1 << 31
LARGEST = (1 << 63) - 1
PAYLOADS = 8192
"""The host keeps at least so many of the latest payloads, and at most twice as many.

Besides these, it keeps up to so many older payloads whose publications the node's object still holds.
"""
SPARE_BROADCASTS = 4
"""A node may broadcast a publication once for each neighbour, and so many times more."""
AT_ONCE = 1000
"""The number of messages from the node to itself that are handled before frames and timers have their turn."""
CHECK_TABLES_S = 5.0
UNREADABLE = ValueError, DecodeError, IndexError, RecursionError
"""What `Host._unpack` raises for an item that does not fit the declaration of its message."""
_decode_item = msgpack.Decoder(tuple[Annotated[int, Meta(ge=0)], Raw, bytes | None, int]).decode
_decode_number = msgpack.Decoder(Annotated[int, Meta(ge=0, le=LARGEST)]).decode
_new_tuple: Any = tuple.__new__  # faster than calling the class of a named tuple
_SLOT_S = 0.01  # the unit of a class's backoff, as on the ideal radio


class Program(NamedTuple):
    """What all nodes run: the protocol, `st.env` and `st.par`. `contents`: the number of filters and of events."""

    spec: ProtocolSpec
    env: Env
    par: Any
    contents: int


class Wire(NamedTuple):
    """How the host treats one type of message. `gate`: the lower layer's field that says which slots may send it."""

    kind: int
    decode: Callable[[Raw], Any]
    ends_in_list: bool
    has_payload: bool
    gate: dict[int, Any] | None


def needs_small_ids(spec: ProtocolSpec) -> bool:
    """Return whether node ids index a table, so that they must be below `env.n`."""
    axes = {axis for _, field in storage.columns(spec) for axis in field.axes}
    return "node" in axes


def wire_bounds(program: Program, field: Field) -> tuple[int, int]:
    """Return the lowest and the highest value that a neighbour may send in a field of a message.

    The declared range cannot serve as the limit, because it describes only what a memory fault writes. Correct nodes
    send larger hop counts and publication numbers. A value is therefore limited only where a rule uses it as an index.
    """
    spec, env, kind = program.spec, program.env, field.kind
    # A content-based protocol uses these fields as indices into its tables of filters and events.
    if spec.by_content and field.name in ("channel", "event", "filter", "filters"):
        return kind.lo, program.contents - 1
    if kind.hi == "channel":
        return kind.lo, env.channels - 1
    if kind.hi == "node" and needs_small_ids(spec):
        return kind.lo, env.n - 1
    # Any other field may hold any 64-bit value, but a field without negative values none below NONE (-1).
    return NONE if kind.lo >= 0 else -LARGEST, LARGEST


class Host:
    """Holds the state and the timers of node v. It is `net` for the rules, and the upper layer of its link.

    `inputs` are the values of input fields by name. `peers`: the neighbours of all nodes, if these are known in advance.
    """

    def __init__(
        self,
        context: Context,
        program: Program,
        v: int,
        link: Link,
        inputs: Mapping[str, Any],
        peers: list[list[int]] | None = None,
    ) -> None:
        """Allocate the protocol's state for node v alone, prepare the decoding of its messages, and attach to the link."""
        spec, env, par, _ = program
        self._context, self._spec, self._link, self.v = context, spec, link, v
        self.peers = [] if peers is None else peers[v]  # in the order of their ids, as rules expect
        # Storage sizes some rows by the degree of a neighbour, for which the largest possible degree has to stand in.
        assumed_peers: Any = defaultdict(lambda: range(env.n - 1), {v: self.peers})
        self._network: storage.Peers = peers or assumed_peers
        self._has_fixed_slots, self._ids = peers is not None, env.n if needs_small_ids(spec) else IDS
        # Each variable of each layer gets a dictionary with the single key v, where the simulator has a row for every node.
        declared = list(storage.columns(spec))
        rows: dict[str, dict[int, Any]] = {}
        for key, variable in declared:  # `inputs` names a field with or without the key of its layer
            initial = inputs.get(variable.name, storage.make(variable, v, self._network, env, par))
            rows[f"{key}.{variable.name}"] = {v: inputs.get(f"{key}.{variable.name}", initial)}
        self.st = storage.create(spec, env, par, self._network, content=_channels_as_content(env), given=rows)
        self._inputs = [
            (variable, rows[f"{key}.{variable.name}"]) for key, variable in declared if is_input(variable)
        ]
        self._fill_neighbours()
        # Look-up tables for decoding each type of message, and for finding its rule.
        self._wires = _wires(program, rows)
        pairs = list(zip(spec.messages, self._wires, strict=True))
        self._wire_of = {message.type: wire for message, wire in pairs}
        self._rules = {message.type: spec.handler(wire.kind) for message, wire in pairs}
        self._converting = converting_rules(spec)
        self._payloads: dict[int, bytes] = {}
        self._older_payloads: dict[int, bytes] = {}
        self._broadcasts: dict[int, int] = {}  # how often each publication was broadcast
        self._to_itself: deque[Any] = deque()
        self._epoch, self._now, self._cause = context.time(), 0.0, 0
        self._is_receiving = False
        self._addressee = NONE  # of the message that has returned last
        self.coordinates: tuple[float, float] | None = None
        self.counters = new_totals(spec)  # behind the metrics of a protocol's class
        self.on_deliver: Callable[[int, int, bytes], None] = lambda channel, publication, payload: None
        self.has_application_data: Callable[[bytes], object] = lambda payload: False
        link.upper = self

    def start(self, epoch: float | None = None) -> None:
        """Start the link and the timers. `epoch`: the time of the context at which `net.now()` was 0."""
        self._epoch = self._context.time() if epoch is None else epoch
        self._link.start()
        if (at_start := self._spec.nodes.at_start) is not None:
            self._handle_own(at_start)
        for layer in self._spec.layers:
            for rule, name in layer.every.items():
                period_s = getattr(self.st.par, name)
                # Each periodic rule first runs at a random moment of its period, so that nodes do not act in step.
                self._context.later(period_s * self.uniform(self.v), self._tick, rule, period_s)
        self._context.every(CHECK_TABLES_S, self._check_tables)

    def own_metrics(self) -> dict[str, float]:
        """Return this node's values of the protocol's own metrics, by column name. A metric without a value is left out."""
        totals = self.counters | totals_in_state(self._spec, self.st, [self.v])
        return {name: x for name, x in own_columns(self._spec, totals).items() if x is not None}

    def _tick(self, rule: Callable[..., None], period_s: float) -> None:
        """Run a periodic rule, and schedule its next run with jitter."""
        jitter = self._context.random.uniform(1 - JITTER, 1 + JITTER)
        self._context.later(period_s * jitter, self._tick, rule, period_s)
        self._act(0, rule)

    def _check_tables(self) -> None:
        """Count the overflows of the protocol's tables, and warn about a table that is too small for its entries.

        Other overflows are usual in a burst and cause no warning, because a node itself removes duplicates, stops
        echoes and repairs the losses of QoS 1.
        """
        # Rules report a full table in special fields of the state. A field's kind names the parameter that sizes the table.
        for variable, column in self._inputs:
            if isinstance(variable.kind, TooSmall) and column[self.v]:
                self._context.warn(
                    "table full", f"a table was full; raise the parameter {variable.kind.parameter}"
                )
            elif isinstance(variable.kind, Overflows) and column[self.v]:
                self._context.counters[f"overflows of {variable.kind.parameter}"] = column[self.v]

    def _act(self, cause: int, rule: Callable[..., None], *args: Any) -> None:
        """Run a rule, and then the rules for the messages that it sends to the node itself, all at one `net.now()`.

        `cause` is the trace id of the message that triggered the rule, or 0.
        """
        self._now, self._cause = self._context.time() - self._epoch, cause
        self._guarded(rule, *args)
        if self._to_itself:
            self._handle_messages_to_itself()

    def _handle_messages_to_itself(self) -> None:
        """Handle up to `AT_ONCE` local messages now, and leave the rest to the event loop so that it is not starved."""
        for _ in range(AT_ONCE):
            if not self._to_itself:
                return
            m = self._to_itself.popleft()
            self._guarded(self._rules[type(m)], NONE, m)
        while self._to_itself:
            self._context.later(0.0, self._handle_own, self._to_itself.popleft())

    def _guarded(self, rule: Callable[..., None], *args: Any) -> None:
        """Run a rule, and only warn if it raises. The protocol then repairs the state as after a memory fault."""
        try:
            self._spec.nodes.scope.call(self._converting.get(rule, rule), self.st, self, self.v, *args)
        except Exception as error:
            self._context.warn(
                "rule failed", f"the rule {rule.__name__} failed: {_explained(error, self._spec)}"
            )

    def _handle_own(self, m: Any) -> None:
        """Run the rule for a message that the node has sent to itself."""
        self._act(0, self._rules[type(m)], NONE, m)

    # --- for the application

    def request(self, service: str, *args: int) -> None:
        """Ask the protocol for one of its services, such as `subscribe`."""
        self._handle_own(self._spec.services[service](*args))

    def publish(self, channel: int, publication: int, payload: bytes) -> None:
        """Publish under a number that no other publication has."""
        self._keep(publication, payload)
        self.request("publish", channel, publication)

    def _keep(self, publication: int, payload: bytes) -> None:
        """Store the payload of a publication, and discard old payloads as `PAYLOADS` describes."""
        if len(self._payloads) >= PAYLOADS:
            self._payloads, self._older_payloads = {}, self._still_held() | self._payloads
        self._payloads[publication] = payload

    def _still_held(self) -> dict[int, bytes]:
        """Return up to `PAYLOADS` of the older payloads whose publications the node's Python object still refers to."""
        held = set(self._spec.nodes.publications(self.st, self.v))
        return dict([entry for entry in self._older_payloads.items() if entry[0] in held][-PAYLOADS:])

    def _payload(self, publication: int) -> bytes | None:
        return self._payloads.get(publication) or self._older_payloads.get(publication)

    def _needed_payload(self, publication: int) -> bytes | None:
        """Return the payload of a publication; for a protocol in ordinary Python, warn if it is missing."""
        payload = self._payload(publication)
        if payload is None and self._spec.nodes.packs_messages:
            text = "a publication has no payload, because the payload was lost on the way or is too old"
            self._context.warn("payload missing", text)
        return payload

    # --- for the link

    def meet(self, w: int) -> bool:
        """Give the new neighbour w a slot in the protocol's tables. Return False if there is no room for it."""
        if w in self.peers:
            return True
        # There is no room if the neighbours are preset, all slots are taken, or the id is too large for the tables.
        if self._has_fixed_slots or len(self.peers) >= self.st.env.n - 1 or w >= self._ids:
            return False
        slot = bisect_left(self.peers, w)
        self.peers.insert(slot, w)
        storage.insert_slot(self._spec, self.st, self.v, slot, self._network)
        self._fill_neighbours()
        return True

    def part(self, w: int) -> None:
        """Remove the slot of the departed neighbour w from the protocol's tables, unless the slots are fixed."""
        if not self._has_fixed_slots:
            slot = self.peers.index(w)
            del self.peers[slot]
            storage.remove_slot(self._spec, self.st, self.v, slot, self._network)
            self._fill_neighbours()

    def _fill_neighbours(self) -> None:
        """Write the present neighbours into the protocol's input fields `peer` and `degree`."""
        for f, column in self._inputs:
            if (f.name, f.axes) == ("peer", ("slot",)):
                column[self.v] = list(self.peers)
            elif (f.name, f.axes) == ("degree", ()):
                column[self.v] = len(self.peers)

    def receive(self, w: int, item: Raw) -> None:
        """Decode a message from neighbour w and run its rule, unless a lower layer does not accept that neighbour."""
        try:
            kind, message, trace_id = self._unpack(item)
        except UNREADABLE:
            self._context.warn("malformed", f"node {w} sends messages that do not fit their declaration")
            return
        # The item was only a payload for a later message, and `_unpack` has stored it.
        if message is None:
            return
        slot = bisect_left(self.peers, w)
        # A gate is a lower layer's flag for each neighbour, which says whether this layer may hear that neighbour.
        gate = self._wires[kind].gate
        passes = gate is None or bool(gate[self.v][slot])
        if trace_id:
            self._note_arrival(trace_id, w, kind, passes)
        if passes:
            self._is_receiving = True
            self._act(trace_id, self._rules[type(message)], slot, message)
            self._is_receiving = False
        else:
            self._context.counters["filtered"] += 1

    def came_back(self, w: int, item: Raw) -> None:
        """Run the protocol's rule for a failed unicast, if it has one, on a message that w has not acknowledged."""
        try:
            kind, message, trace_id = self._unpack(item)
        except UNREADABLE as error:
            self._context.warn(
                "malformed", f"this node sends messages that do not fit their declaration: {error}"
            )
            return
        if message is not None and self._spec.returned[kind] != NONE:
            self._return(trace_id, w, self.peers.index(w), message)

    def _return(self, cause: int, w: int, slot: int, m: Any) -> None:
        """Run the rule in `Layer.back` for message m, which was meant for node w in this slot."""
        self._addressee = w
        self._act(cause, self._spec.handler(self._spec.returned[self._wire_of[type(m)].kind]), slot, m)

    def _unpack(self, item: Raw) -> tuple[int, Any, int]:
        """Decode an item from the link, store its payload, and return the message's kind, the message and its trace id.

        The message is None if the item is only a payload. Raises one of `UNREADABLE` for a malformed item.
        """
        kind, values, payload, trace_id = _decode_item(item)
        # The kind after the last message type marks a bare payload, whose only value is its publication's number.
        if kind == len(self._wires) and payload and self._spec.nodes.packs_messages:
            self._keep(_decode_number(values), payload)
            return kind, None, trace_id
        wire = self._wires[kind]
        message = _new_tuple(self._spec.messages[kind].type, wire.decode(values))
        if wire.ends_in_list and message.size != len(message[-1]):
            raise ValueError("the list has another size")
        if payload and wire.has_payload:
            self._keep(message.publication, payload)
        return kind, message, trace_id

    # --- for a testbed, which traces messages

    def _mark(self, to: int, m: Any, values: list[Any]) -> int:
        """Return the trace id of an outgoing message. It is 0 (not traced), except in the testbed's subclass."""
        return 0

    def _note_arrival(self, mark: int, w: int, kind: int, passes: bool) -> None:
        # Do nothing. The testbed's subclass records the arrival of the message with the trace id `mark`.
        pass

    # --- net

    def broadcast(self, v: int, m: Any) -> None:
        """Send message m to all neighbours, unless it belongs to a message storm."""
        if self._has_fixed_slots or not self._is_storm(m):  # a testbed shows storms as the simulator does
            for item in self._pack(NONE, m)[0]:
                self._link.broadcast(item)

    def _is_storm(self, m: Any) -> bool:
        """Count a broadcast, and return whether its publications have been broadcast too often (a message storm).

        A scenario sizes the protocol's memory of publications, but a real burst may exceed it and echo without end.
        The timers of a protocol in ordinary Python may repeat a publication as often as they like. So may those of a
        protocol that declares a queue of publications, such as MPL.
        """
        if (isinstance(m, Packed) or "queue" in self._spec.overlays) and not self._is_receiving:
            return False
        # Each publication may be broadcast once per neighbour, and `SPARE_BROADCASTS` times more. The message is a storm
        # only if all its publications exceed that.
        counts = {
            number: self._broadcasts.get(number, 0) + 1
            for number in publications_in(m)
            if self._payload(number)
        }
        for publication, count in counts.items():
            put_bounded(self._broadcasts, publication, count, 2 * PAYLOADS)
        if min(counts.values(), default=0) <= SPARE_BROADCASTS + len(self.peers):
            return False
        advice = "publish more slowly, or let the protocol remember more publications"
        self._context.warn("echoes", f"the protocol broadcasts a publication again and again; {advice}")
        return True

    def unicast(self, v: int, j: int, m: Any) -> None:
        """Send message m to the neighbour in slot j, or broadcast it if j is NONE."""
        if j == NONE:
            self.broadcast(v, m)
        elif 0 <= j < len(self.peers):
            w = self.peers[j]
            items, payload = self._pack(w, m)
            is_data = payload and self.has_application_data(payload)
            for item in items:
                self._link.unicast(w, item, is_data)
        else:
            raise ProtocolBug(f"there is no slot {j}")

    def _pack(self, to: int, m: Any) -> tuple[list[Raw], bytes | None]:
        """Encode message m for node `to` (NONE for all). Return the link's items and its first publication's payload."""
        kind, _, ends_in_list, has_payload, _ = self._wire_of[type(m)]
        values: list[Any]
        if ends_in_list:
            # Only the first `m.size` entries of the list in the last field are in use.
            values = [*map(int, m[:-1]), list(map(int, m[-1][: m.size]))]
        else:
            values = list(map(int, m))  # a rule may pass True for 1
        if isinstance(m, Packed):
            return self._pack_batch(to, m, kind, values)
        payload = self._payload(m.publication) if has_payload else None
        return [Raw(encode((kind, values, payload, self._mark(to, m, values))))], payload

    def _pack_batch(self, to: int, m: Any, kind: int, values: list[Any]) -> tuple[list[Raw], bytes | None]:
        """Do the work of `_pack` for a protocol in ordinary Python, whose messages can have several publications."""
        if packed.is_too_long(values):
            name = self._spec.messages[kind].name
            self._context.warn(
                "too long", f"a message {name} is too long for a datagram; send fewer values at once"
            )
            return [], None
        payloads = [(publication, self._needed_payload(publication)) for publication in publications_in(m)]
        # The first payload travels in the message. Each further payload precedes it as an item of a special kind.
        payload_items = [
            Raw(encode((len(self._wires), publication, payload, 0)))
            for publication, payload in payloads[1:]
            if payload
        ]
        first_payload = payloads[0][1] if payloads else None
        return [
            *payload_items,
            Raw(encode((kind, values, first_payload, self._mark(to, m, values)))),
        ], first_payload

    def after(self, v: int, delay: float, m: Any) -> None:
        """Deliver message m to this node itself after `delay` seconds, which is how rules set a timer."""
        if self._wire_of[type(m)].ends_in_list:  # the rule may reuse its list before the message is due
            *scalars, entries = m
            m = _new_tuple(type(m), (*scalars, tuple(islice(entries, m.size))))
        if delay <= 0.0:
            self._to_itself.append(m)
            return
        self._context.later(delay, self._handle_own, m)

    def deliver(self, v: int, channel: int, publication: int) -> None:
        if (payload := self._needed_payload(publication)) is not None:
            self.on_deliver(channel, publication, payload)

    def count_routed(self, v: int, publication: int) -> None:
        # Do nothing, because only the simulator collects this statistic.
        pass

    def sender(self, v: int, j: int) -> int:
        """Return the id of the neighbour in slot j, or NONE if there is no such slot."""
        return self.peers[j] if 0 <= j < len(self.peers) else NONE

    def uniform(self, v: int) -> float:
        return self._context.random.random()

    def now(self) -> float:
        return self._now

    # --- only for `engine.plain`

    def node_name(self, w: int) -> str:
        """Return the name of this node or of a neighbour, and the id of any other node."""
        neighbour = self._link.neighbours.get(w)
        return self._link.name if w == self.v else str(w) if neighbour is None else neighbour.name

    def channel_names(self) -> Sequence[str]:
        """Return no names, because a hash of the topic chooses the channel, and several topics may share it."""
        return ()

    def slot_of(self, v: int, w: int) -> int | None:
        """Return the index of node w among the neighbours, or None if it is not a neighbour, which is counted.

        Raises ProtocolBug if w is the node v itself.
        """
        if w == v:
            remedy = "self.to() reaches only a neighbour, such as `sender` or a node in self.neighbours"
            raise ProtocolBug(f"node {self.node_name(v)} sends to itself", remedy=remedy)
        if w in self.peers:
            return self.peers.index(w)
        self._context.counters["not a neighbour"] += 1
        return None

    def give_up(self, w: int, m: Any) -> None:
        """Let message m return as unacknowledged, because node w is not a neighbour."""
        if self._spec.returned[self._wire_of[type(m)].kind] != NONE:
            self._context.later(ACK_WAITS_S[0], self._return, 0, w, NONE, m)

    def addressee(self, v: int, j: int) -> int:
        """Return the node for which the message was meant that has just returned."""
        return self._addressee

    def position(self, v: int) -> tuple[float, float]:
        """Return the coordinates that this node was given. Raises ProtocolBug if it has none."""
        if self.coordinates is None:
            remedy = "Start it with --position X,Y, or with position=(x, y) in Python"
            raise ProtocolBug("this node does not know its position", remedy=remedy)
        return self.coordinates

    def snr_db(self, v: int, w: int | None) -> None:
        """Return None, because a socket tells nothing about the signal."""

    def channel_busy(self, v: int) -> bool:
        return False

    def air_time_s(self, frame_bytes: int | None) -> float:
        """Return the air time that the ideal radio gives, because a socket does not tell its bit rate."""
        return default_air_time_s(publication_bytes(None) if frame_bytes is None else frame_bytes)

    def radio_slot_s(self) -> float:
        return _SLOT_S

    def note_hops(self, v: int, publication: int, hops: int) -> None:
        # Do nothing, because only the simulator collects hop counts.
        pass

    def note_withheld(self, v: int, publication: int, reason: str) -> None:
        # Do nothing, because only the simulator explains missed deliveries.
        pass

    def repeat(self, v: int, period_s: float, m: Any) -> None:
        """Schedule the next firing of a periodic timer, whose message is m."""
        self.after(v, period_s, m)

    def add_to_counter(self, part: str, name: str, amount: float, v: int = NONE) -> None:
        add_to_total(self.counters, part, name, amount)


def _explained(error: Exception, spec: ProtocolSpec) -> str:
    """Describe an exception of a rule; for a plug-in with the file, the line and a remedy, as in the simulator."""
    if spec.origin is not None and (mistake := in_any(error, [spec])):
        return str(mistake)
    return repr(error)


def _wires(program: Program, rows: Mapping[str, dict[int, Any]]) -> list[Wire]:
    """Return how to decode and filter each kind of message, as a list of `Wire`. `rows` is the state by `LAYER.FIELD`.

    A gate is a layer's flag for each neighbour. A message is filtered by the nearest gate below the layer that handles it.
    """
    layers = program.spec.layers
    gates: dict[type, dict[int, Any] | None] = {}
    for height, layer in enumerate(layers):
        lower_gates = [rows[f"{lower.key}.{lower.gate}"] for lower in layers[:height] if lower.gate]
        gates.update(dict.fromkeys(layer.on, lower_gates[-1] if lower_gates else None))
    types = [message.type for message in program.spec.messages]
    return [
        Wire(
            kind,
            _decoder(program, message_type),
            has_list(message_type),
            "publication" in message_type.__annotations__,
            gates.get(message_type),
        )
        for kind, message_type in enumerate(types)
    ]


def _decoder(program: Program, message: Any) -> Callable[[Raw], Any]:
    """Return a decoder for the fields of a message. It raises DecodeError for a value outside its `wire_bounds`."""
    # A protocol that is written as a Python class packs its messages into words, which have their own decoder.
    if issubclass(message, Packed):
        return packed.decoder(message, program.env.channels, IDS)
    if program.spec.nodes.packs_messages and message in program.spec.layers[-1].on:
        return _refuse  # a neighbour must not restart the node, fire its timers or act as its application
    bounds = (wire_bounds(program, f) for f in fields(message))
    types: list[Any] = [Annotated[int, Meta(ge=lo, le=hi)] for lo, hi in bounds]
    # The decoder's type is a tuple of bounded integers, whose last entry may be a tuple of any length. This alias
    # hides from mypy that the type is built at run time.
    sequence: Any = tuple
    if has_list(message):
        types[-1] = sequence[types[-1], ...]
    return msgpack.Decoder(sequence[tuple(types)]).decode


def _refuse(values: Raw) -> None:
    raise ValueError("only the node itself sends this message")


def _channels_as_content(env: Env) -> Content:
    """Return the content tables that let a content-based protocol route by channel: filter c matches only event c.

    The match table is therefore the identity matrix. In the other tables, entry c is `[c]` or empty.
    """
    count = env.channels
    # Row c has a 1 in column c, and 0 elsewhere.
    identity = [[0] * c + [1] + [0] * (count - 1 - c) for c in range(count)]

    def lists(length: int) -> list[list[int]]:
        return [[c] * length for c in range(count)]

    # The tables are matches, filter_keys, keys and covered_by; no filter covers another.
    return Content(identity, lists(1), lists(1), lists(0))
