"""How often one address may ask for expensive things."""

import time
from collections.abc import Callable

from starlette.types import Scope

from backend.errors import Refusal
from backend.settings import Settings

MAX_ADDRESSES = 10_000


class Bucket:
    """A rate limit: `burst` at once, refilled at `rate` a second."""

    def __init__(self, rate: float, burst: int, clock: Callable[[], float] = time.monotonic) -> None:
        self.rate, self.burst, self.clock = rate, burst, clock
        self.left = float(burst)
        self.at = clock()

    def take(self) -> bool:
        """Whether one more is allowed now."""
        now = self.clock()
        self.left = min(float(self.burst), self.left + (now - self.at) * self.rate)
        self.at = now
        if self.left < 1.0:
            return False
        self.left -= 1.0
        return True


class Rates:
    """A bucket for each client address, the least recently used forgotten first."""

    def __init__(self, settings: Settings) -> None:
        self.rate, self.burst = settings.create_rate, settings.create_burst
        self._buckets: dict[str, Bucket] = {}

    def take(self, scope: Scope) -> None:
        """Count one more. Raises Refusal (429) when it is too many."""
        address = client[0] if (client := scope.get("client")) else ""
        bucket = self._buckets.pop(address, None) or Bucket(self.rate, self.burst)
        self._buckets[address] = bucket
        if len(self._buckets) > MAX_ADDRESSES:
            del self._buckets[next(iter(self._buckets))]
        if not bucket.take():
            allowed = f"{self.rate:g} a second on average, {self.burst} at once"
            retry_s = max(1, round(1 / self.rate))
            raise Refusal(429, "requests", self.burst, allowed, "too many requests", retry_s)
