"""Holds the source of a flooding protocol with its own metrics, in both styles.

For each copy that a node receives, it adds 1 to `count.copies`, and a quarter of the node's number to `mean.place`.
"""

CLASS = """
from ringcast import Protocol, Publication, message
from ringcast.declare import Mean


class Measuring(Protocol):
    metrics = {"place": Mean("place of a receiver", unit="lines"), "never": Mean()}  # metric

    def start(self):
        self.seen = set()

    def corrupt(self):
        self.seen = {self.random.randrange(1000)}

    def publish(self, p: Publication):
        self.seen.add(p.id)
        self.all.flood(p)

    @message
    def flood(self, sender, p: Publication):
        self.count("copies")  # metric
        self.observe("place", self.id / 4)  # metric
        if p.id not in self.seen:
            self.deliver(p)
            self.publish(p)
"""

DECLARED = """
from ringcast.declare import (
    SUBSCRIPTIONS, Annotated, Column, Count, Layer, Mean, NamedTuple, ProtocolSpec, Publish, Table, is_subscribed, observe,
)


class Flood(NamedTuple):
    copies: Annotated[Column[int], Count("received copies")]  # metric
    place: Annotated[Table[float], Mean("place of a receiver", unit="lines")]  # metric
    seen: Annotated[Table[int], "64"]
    never: Annotated[Table[float], Mean()]  # metric


class Pub(NamedTuple):
    channel: int
    publication: int


def on_publish(st, net, v, j, m):
    st.flood.seen[v][m.publication % 64] = m.publication
    net.broadcast(v, Pub(m.channel, m.publication))


def on_pub(st, net, v, j, m):
    st.flood.copies[v] += 1  # metric
    observe(st.flood.place[v], v / 4)  # metric
    if st.flood.seen[v][m.publication % 64] != m.publication:
        st.flood.seen[v][m.publication % 64] = m.publication
        if is_subscribed(st, v, m.channel):
            net.deliver(v, m.channel, m.publication)
        net.broadcast(v, m)


FLOOD = Layer("flood", state=Flood, on={Publish: on_publish, Pub: on_pub})
PROTOCOL = ProtocolSpec("measuring", layers=(SUBSCRIPTIONS, FLOOD))
"""


def without_metrics(source):
    """Return the source without the lines that declare or update a metric."""
    return "\n".join(line for line in source.splitlines() if not line.endswith("# metric"))
