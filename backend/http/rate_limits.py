"""How often a browser, and an address, may ask for expensive things.

A browser with an id (`browser_cookies.py`) has a limit of its own. What passes that limit counts against the ceiling of
its address. When the ceiling is reached, each browser still has a small reserve, so a few who ask for much cannot lock
out the others. The reserves of an address have a limit too, which holds those of all the ids that it is given at once.

Clients without an id share one browser's limit for each address. A refused request takes nothing from any limit.
"""

import math
import time
from collections.abc import Callable
from ipaddress import IPv6Address, IPv6Network

from starlette.types import Scope

from backend.errors import Refusal

MAX_BUCKETS = 10_000
"""Of one limit."""
SITE_NETWORKS = 4
"""An IPv6 site (/48) may ask for as much as so many of its networks (/64)."""
RESERVE_BURST = 3
BROWSER = "ringcast.browser"
"""The key of a request's scope that holds the id of its browser, if it has a valid one."""

Clock = Callable[[], float]


class Bucket:
    """A rate limit: `burst` at once, refilled at `rate` a second."""

    def __init__(self, rate: float, burst: int, clock: Clock = time.monotonic) -> None:
        self.rate, self.burst, self.clock = rate, burst, clock
        self.left = float(burst)
        self.at = clock()

    def wait_s(self) -> float:
        """Seconds until one more is allowed."""
        now = self.clock()
        self.left = min(float(self.burst), self.left + (now - self.at) * self.rate)
        self.at = now
        return max(0.0, (1.0 - self.left) / self.rate)

    def take(self) -> bool:
        """Whether one more is allowed now."""
        if self.wait_s():
            return False
        self.left -= 1.0
        return True


def networks_of(scope: Scope) -> list[str]:
    """What counts as the client's address: an IPv4 address, or an IPv6 network and then its site."""
    host: str = client[0] if (client := scope.get("client")) else ""
    try:
        address = IPv6Address(host)
    except ValueError:
        return [host]
    if address.ipv4_mapped is not None:
        return [str(address.ipv4_mapped)]
    return [str(IPv6Network((int(address), bits), strict=False)) for bits in (64, 48)]


class Limit:
    """A bucket for each browser or address, the least recently used forgotten first."""

    def __init__(self, rate: float, burst: int, clock: Clock = time.monotonic) -> None:
        self.rate, self.burst, self.clock = rate, burst, clock
        self.buckets: dict[str, Bucket] = {}

    def of(self, key: str, times: int = 1) -> Bucket:
        """The bucket of a key; a new one is so many times the usual size."""
        bucket = self.buckets.pop(key, None) or Bucket(times * self.rate, times * self.burst, self.clock)
        self.buckets[key] = bucket
        if len(self.buckets) > MAX_BUCKETS:
            del self.buckets[next(iter(self.buckets))]
        return bucket

    def of_address(self, scope: Scope) -> list[Bucket]:
        """The buckets of the client's address."""
        return [self.of(key, SITE_NETWORKS**level) for level, key in enumerate(networks_of(scope))]


def wait_s(buckets: list[Bucket]) -> float:
    """Seconds until all of them allow one more."""
    return max(bucket.wait_s() for bucket in buckets)


def take_all(buckets: list[Bucket]) -> bool:
    """Take one from each, or nothing if one of them is empty."""
    return not wait_s(buckets) and all(bucket.take() for bucket in buckets)


class Rates:
    """The limits for one kind of request.

    `rate`, `burst`: of one browser. `browsers`: how many an address may have. `what`: the requests, in an error.
    """

    def __init__(
        self, rate: float, burst: int, browsers: int, what: str = "requests", clock: Clock = time.monotonic
    ) -> None:
        self.rate, self.burst, self.what = rate, burst, what
        self.without_id = Limit(rate, burst, clock)
        self.own = Limit(rate, burst, clock)
        self.ceiling = Limit(rate * max(1.0, browsers / 60), max(burst, 3 * browsers), clock)
        self.reserve = Limit(rate / 40, RESERVE_BURST, clock)
        self.reserves = Limit(browsers * rate / 40, browsers * RESERVE_BURST, clock)

    def check(self, scope: Scope) -> list[Bucket]:
        """The buckets that one more would be taken from. Raises Refusal (429) when it is too many."""
        browser = scope.get(BROWSER)
        if browser is None:
            choices = [self.without_id.of_address(scope)]
        else:
            own = self.own.of(browser)
            choices = [
                [own, *self.ceiling.of_address(scope)],
                [own, self.reserve.of(browser), *self.reserves.of_address(scope)],
            ]
        buckets = min(choices, key=wait_s)
        if not (seconds := wait_s(buckets)):
            return buckets
        allowed = f"{self.rate:g} a second on average, {self.burst} at once"
        message = f"too many {self.what}"
        if browser is not None and not buckets[0].wait_s():
            allowed, message = "another attempt in a few seconds", f"{message} from your network"
        raise Refusal(429, "requests", self.burst, allowed, message, math.ceil(seconds))

    def take(self, scope: Scope) -> None:
        """Count one more. Raises Refusal (429) when it is too many."""
        take_all(self.check(scope))
