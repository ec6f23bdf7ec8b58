"""MPL (RFC 7731) on Trickle (RFC 6206). Unlike in the RFC, a control message lists messages without a bitmap.

Sequence numbers do not wrap and seeds never expire, so a publisher that restarts is ignored at first.
"""

from collections import Counter

from ringcast import NodeId, Protocol, Publication, message


class MyMPL(Protocol):
    """Each buffered message has a Trickle timer. The timer with the key None sends summaries, which repair losses."""

    k: int = 1
    buffer: int = 32
    data_imin_s: float = 0.1
    control_imin_s: float = 0.3

    def start(self):
        self.sequence, self.buffered, self.lowest = 0, {}, Counter()
        self.interval_s, self.intervals_left, self.timers, self.heard = {}, {}, {}, Counter()

    def publish(self, p: Publication):
        self.sequence += 1
        self.data(None, self.sequence, p)

    @message
    def data(self, sender, sequence: int, p: Publication):
        if (key := (p.publisher, sequence)) in self.buffered:
            self.heard[key] += 1
        elif sequence >= self.lowest[p.publisher]:
            self.buffered[key] = p
            if len(self.buffered) > self.buffer:
                seed, oldest = next(iter(self.buffered))
                del self.buffered[seed, oldest]
                self.lowest[seed] = max(self.lowest[seed], oldest + 1)
            self.deliver(p)
            self.reset(key, None)

    @message
    def control(self, sender, lowest: Counter[NodeId], held: set[tuple[NodeId, int]]):
        self.heard[None] += 1
        lacking = [key for key in self.buffered if key not in held and key[1] >= lowest[key[0]]]
        if lacking or any(number >= self.lowest[seed] for seed, number in held - self.buffered.keys()):
            self.heard[None] -= 1  # only consistent messages count
            self.reset(*lacking, None)

    def reset(self, *keys):
        for key in keys:
            shortest_s, self.intervals_left[key] = (self.data_imin_s, 3) if key else (self.control_imin_s, 10)
            if self.interval_s.get(key) != shortest_s:
                self.begin(key, shortest_s)

    def begin(self, key, interval_s):
        for timer in self.timers.get(key, ()):
            timer.cancel()
        self.interval_s[key], self.heard[key] = interval_s, 0
        wait_s = self.random.uniform(interval_s / 2, interval_s)
        self.timers[key] = self.after(wait_s, self.fire, key), self.after(interval_s, self.expire, key)

    def fire(self, key):
        if self.heard[key] < self.k and key is None:
            self.all.control(self.lowest, set(self.buffered))
        elif self.heard[key] < self.k and key in self.buffered:
            self.all.data(key[1], self.buffered[key])

    def expire(self, key):
        interval_s, _ = self.interval_s.pop(key), self.timers.pop(key)
        self.intervals_left[key] -= 1
        if self.intervals_left[key]:
            self.begin(key, interval_s if key else 2 * interval_s)
