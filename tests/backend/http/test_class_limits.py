"""Tests that the rate limits let a whole class behind one address work, whatever a single visitor does."""

import asyncio

import httpx2
import pytest

from backend.errors import Refusal
from backend.http.browser_cookies import COOKIE
from backend.http.rate_limits import BROWSER, MAX_BUCKETS, Rates
from backend.http.turns import Turns
from backend.settings import Settings
from tests.backend.support import serving, settings_for

HALL, ELSEWHERE = "192.0.2.1", "192.0.2.2"


class Limits:
    """The default limits, on a clock that the test sets."""

    def __init__(self):
        self.now, s = 0.0, Settings()
        self.rates = Rates(s.create_rate, s.create_burst, s.address_browsers, clock=lambda: self.now)

    def passed(self, times, browser=None, address=HALL):
        """Make `times` requests, and return how many the rate limits allowed."""
        return sum(not self.retry_s(browser, address) for _ in range(times))

    def retry_s(self, browser, address=HALL):
        """Make one request, and return its Retry-After seconds, or 0 if it was allowed."""
        try:
            self.rates.take(scope(browser, address))
        except Refusal as refusal:
            return refusal.retry_s
        return 0


def scope(browser, address=HALL):
    """Return a minimal ASGI scope for a request from this browser id and address."""
    return {"client": (address, 1), BROWSER: browser}


@pytest.mark.slow
def test_300_students_are_served_while_two_flooding_clients_at_the_same_ip_address_are_limited():
    limits = Limits()
    assert limits.passed(5_000, "hammer") == limits.passed(5_000) == 40
    assert all(limits.passed(4, f"student {k}") == 4 for k in range(300))
    for second in range(1, 300):  # each student asks every 20 s
        limits.now = second
        assert limits.passed(20, "hammer") == limits.passed(20) == 2
        assert all(limits.passed(1, f"student {k}") for k in range(second % 20, 300, 20))


@pytest.mark.slow
def test_a_flood_with_many_browser_ids_is_rate_limited_without_locking_out_others():
    limits = Limits()
    dropped = sum(limits.passed(50, f"dropped {k}") for k in range(599))
    assert limits.passed(10, "student") == 3
    assert limits.retry_s("student") == 1
    assert limits.passed(50, "other", ELSEWHERE) == limits.passed(50) == 40
    hoarded = sum(limits.passed(3, f"hoarded {k}") for k in range(2_000))
    assert dropped + 3 + hoarded == 3_600


def test_retry_after_gives_the_time_until_the_rate_limit_admits_a_request():
    limits = Limits()
    limits.rates = Rates(0.1, 1, 600, clock=lambda: limits.now)
    assert [limits.retry_s("a"), limits.retry_s("a")] == [0, 10]
    limits.now = 7.5
    assert limits.retry_s("a") == 3
    limits.now += 3
    assert limits.retry_s("a") == 0


def test_ipv6_clients_share_rate_limits_by_64_bit_and_by_48_bit_address_prefix():
    limits = Limits()
    assert sum(limits.passed(1, address=f"2001:db8:0:1::{k:x}") for k in range(100)) == 40
    assert sum(limits.passed(40, address=f"2001:db8:0:{k:x}::1") for k in range(2, 100)) == 120
    assert limits.passed(50, address="2001:db8:1::1%eth0") == 40
    assert limits.passed(30) + limits.passed(30, address=f"::ffff:{HALL}") == 40
    assert limits.passed(50, address=f"::ffff:{ELSEWHERE}") == 40


def test_the_number_of_rate_limit_buckets_is_bounded():
    limits = Limits()
    for k in range(MAX_BUCKETS + 10):
        limits.passed(1, f"browser {k}", f"10.0.{k // 256}.{k % 256}")
    rates = limits.rates
    kept = {len(limit.buckets) for limit in (rates.own, rates.ceiling, rates.reserve, rates.reserves)}
    assert kept == {MAX_BUCKETS}


def test_concurrent_requests_are_limited_for_each_browser_and_each_address():
    async def scene():
        turns, started, finish = Turns(10), [], asyncio.Event()

        async def request(browser, address=HALL):
            """Wait for a turn, record the start, and hold the turn until `finish` is set."""
            async with turns.turn(scope(browser, address)):
                started.append(browser)
                await finish.wait()

        asked = [*(request("hammer") for _ in range(30)), *(request(k) for k in "abcdefghijkl")]
        tasks = asyncio.gather(*asked, request("other", ELSEWHERE))
        await asyncio.sleep(0)
        assert started == ["hammer", "hammer", *"abcdefgh", "other"]
        gone, older = asyncio.create_task(request("0")), asyncio.create_task(request("1"))
        await asyncio.sleep(0)
        gone.cancel()
        finish.set()
        await asyncio.gather(tasks, older)
        assert (started[11], len(started)) == ("1", 44)

    asyncio.run(scene())


def new_cookie(server, path="/", **options):
    """Request the path as a new client, and return the browser id cookie that the response sets, or None."""
    return httpx2.get(server.http.base_url.join(path), **options).cookies.get(COOKIE)


def statuses(server, cookie, times):
    """Post `times` invalid session requests with this cookie, and return their status codes."""
    headers = {"Cookie": f"{COOKIE}={cookie}"} if cookie else {}
    return [server.http.post("/api/sessions", headers=headers).status_code for _ in range(times)]


@pytest.mark.slow
@pytest.mark.hosts("local", "processes")
def test_only_a_browser_with_a_signed_cookie_gets_its_own_rate_limit(own_server):
    server = own_server(create_burst=2, create_rate=0.001, address_browsers=3)
    assert new_cookie(server, "/?embed") is new_cookie(server, "/api/health") is None
    first, second, third, fourth = (new_cookie(server) for _ in range(4))
    assert fourth is None
    assert first < second < third
    assert statuses(server, None, 3) == statuses(server, first, 3) == [422, 422, 429]
    for invented in ("x", "x.y", f"0{second}", second[:-1], "."):
        assert statuses(server, invented, 1) == [429]
    assert statuses(server, second, 3) == [422, 422, 429]
    made = server.http.post(
        "/api/sessions", json={"example": "first-visit", "from_s": 0}, headers={"Cookie": f"{COOKIE}={third}"}
    )
    assert made.status_code == 201


def test_a_browser_cookie_stays_valid_after_a_restart_of_the_server(tmp_path):
    settings = settings_for(tmp_path)
    with serving(settings) as server:
        answer = server.http.get("/")
    assert {"HttpOnly", "SameSite=Lax", "Path=/"} <= set(answer.headers["set-cookie"].split("; "))
    headers = {"Cookie": f"{COOKIE}={answer.cookies[COOKIE]}"}
    with serving(settings) as server:
        assert new_cookie(server, headers=headers) is None
    with serving(settings_for(tmp_path / "other")) as server:
        assert new_cookie(server, headers=headers) is not None


def test_the_browser_cookie_is_scoped_to_the_root_path(own_server):
    cookie = own_server(root_path="/class").http.get("/class/").headers["set-cookie"]
    assert "Path=/class/" in cookie.split("; ")
