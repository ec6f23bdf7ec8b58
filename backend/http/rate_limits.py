"""Limits how often a browser, and an address, may make expensive requests.

A browser with an id (`browser_cookies.py`) has a limit of its own. Requests within that limit count against the ceiling of
its address. When the ceiling is reached, each browser still has a small reserve, so a few heavy users cannot lock out the
others. The reserves of an address have a joint limit too, which covers all the ids that the address is given at once.

Clients without an id share one browser's limit for each address. A refused request takes nothing from any limit.
"""

import math
import time
from collections.abc import Callable
from ipaddress import IPv6Address, IPv6Network

from starlette.types import Scope

from backend.errors import Refusal

MAX_BUCKETS = 10_000
"""The most token buckets that one `Limit` keeps."""
SITE_NETWORKS = 4
"""An IPv6 site (/48) may make as many requests as this number of its networks (/64)."""
RESERVE_BURST = 3
BROWSER = "ringcast.browser"
"""The key of a request's scope that holds the id of its browser, if it has a valid one."""

Clock = Callable[[], float]


class Bucket:
    """A token bucket that holds up to `burst` tokens, and gains `rate` tokens a second."""

    def __init__(self, rate: float, burst: int, clock: Clock = time.monotonic) -> None:
        self.rate, self.burst, self.clock = rate, burst, clock
        self.left = float(burst)
        self.at = clock()

    def wait_s(self) -> float:
        """Refill the bucket, and return the number of seconds until it has a token."""
        now = self.clock()
        self.left = min(float(self.burst), self.left + (now - self.at) * self.rate)
        self.at = now
        return max(0.0, (1.0 - self.left) / self.rate)

    def take(self, tokens: float = 1.0) -> bool:
        """Take these tokens and return True, or return False if the bucket has too few."""
        if self.wait_s() or self.left < tokens:
            return False
        self.left -= tokens
        return True


def networks_of(scope: Scope) -> list[str]:
    """Return the rate limit keys of the client's address: its IPv4 address, or its IPv6 /64 and /48 networks."""
    host: str = client[0] if (client := scope.get("client")) else ""
    try:
        address = IPv6Address(host)
    except ValueError:
        return [host]
    if address.ipv4_mapped is not None:
        return [str(address.ipv4_mapped)]
    return [str(IPv6Network((int(address), bits), strict=False)) for bits in (64, 48)]


class Limit:
    """Keeps a token bucket for each browser or address, and evicts the least recently used bucket first."""

    def __init__(self, rate: float, burst: int, clock: Clock = time.monotonic) -> None:
        self.rate, self.burst, self.clock = rate, burst, clock
        self.buckets: dict[str, Bucket] = {}

    def of(self, key: str, times: int = 1) -> Bucket:
        """Return the bucket of a key. A new bucket gets `times` the usual rate and burst."""
        # Removing and inserting the bucket moves it to the end of the dict, so the first bucket is the least recently used.
        bucket = self.buckets.pop(key, None) or Bucket(times * self.rate, times * self.burst, self.clock)
        self.buckets[key] = bucket
        if len(self.buckets) > MAX_BUCKETS:
            del self.buckets[next(iter(self.buckets))]
        return bucket

    def of_address(self, scope: Scope) -> list[Bucket]:
        """Return the buckets of the client's address: one for IPv4, and two for an IPv6 network and its site."""
        # Level 0 is the address or its /64 network. Level 1 is the /48 site, whose limit is SITE_NETWORKS times as high.
        return [self.of(key, SITE_NETWORKS**level) for level, key in enumerate(networks_of(scope))]


def wait_s(buckets: list[Bucket]) -> float:
    """Return the number of seconds until each of the buckets has a token."""
    return max(bucket.wait_s() for bucket in buckets)


def take_all(buckets: list[Bucket]) -> bool:
    """Take a token from each bucket and return True, or take nothing and return False if any bucket is empty."""
    return not wait_s(buckets) and all(bucket.take() for bucket in buckets)


class Rates:
    """The rate limits for one kind of request.

    `rate` and `burst` apply to one browser. `browsers` is how many an address may have. `what` names the kind in errors.
    """

    def __init__(
        self, rate: float, burst: int, browsers: int, what: str = "requests", clock: Clock = time.monotonic
    ) -> None:
        self.rate, self.burst, self.what = rate, burst, what
        # Clients without an id cookie share one limit for each address, whereas a browser with an id has its own limit.
        self.without_id = Limit(rate, burst, clock)
        self.own = Limit(rate, burst, clock)
        # All browsers of an address also share this ceiling.
        self.ceiling = Limit(rate * max(1.0, browsers / 60), max(burst, 3 * browsers), clock)
        # When the ceiling is reached, each browser has a small reserve. `reserves` limits their sum for each address.
        self.reserve = Limit(rate / 40, RESERVE_BURST, clock)
        self.reserves = Limit(browsers * rate / 40, browsers * RESERVE_BURST, clock)

    def check(self, scope: Scope) -> list[Bucket]:
        """Return the token buckets that this request would use, without taking tokens. Raises Refusal (429) over the limit.

        A browser with an id needs a token from its own bucket, and also from either its address's shared ceiling or its
        small reserve. Clients without an id share the buckets of their address.
        """
        browser = scope.get(BROWSER)
        if browser is None:
            alternatives = [self.without_id.of_address(scope)]
        else:
            browser_bucket = self.own.of(browser)
            alternatives = [
                [browser_bucket, *self.ceiling.of_address(scope)],
                [browser_bucket, self.reserve.of(browser), *self.reserves.of_address(scope)],
            ]
        # Each alternative is a list of buckets that must all have a token. Choose the list with the shortest wait.
        buckets = min(alternatives, key=wait_s)
        if not (seconds := wait_s(buckets)):
            return buckets
        allowed = f"{self.rate:g} a second on average, {self.burst} at once"
        message = f"too many {self.what}"
        # If the browser's own bucket (the first) has a token, the limit of its address is the reason.
        if browser is not None and not buckets[0].wait_s():
            allowed, message = "another attempt in a few seconds", f"{message} from your network"
        raise Refusal(429, "requests", self.burst, allowed, message, math.ceil(seconds))

    def take(self, scope: Scope) -> None:
        """Count this request against its rate limits. Raises Refusal (429) if it exceeds them."""
        take_all(self.check(scope))
