"""Tests which slots copies get, on a host whose sessions simulate nothing."""

import asyncio
from dataclasses import dataclass

import pytest

from backend.errors import Refusal
from backend.live.hosting.session_copies import is_copy
from backend.live.hosting.session_host import SessionHost
from backend.live.hosting.slots import VISITOR, Visitor
from backend.settings import Settings


@dataclass(eq=False)
class Stub:
    left_at: float | None = None


class Host(SessionHost):
    end_live = save_changes = park_all = None

    def __init__(self, slots):
        super().__init__(Settings(max_sessions=slots), None, lambda: 1e6)

    def viewers_by_session(self):
        return {id: int(live.left_at is None) for id, live in self.live.items()}

    def left_at(self, live):
        return live.left_at

    async def park_live(self, id, live):
        pass

    async def wake(self, id, returning=True):
        async with self.reserve_slot(is_copy(id), returning=returning):
            self.hold(id, Stub())

    def admits(self, browser, id, returning=False):
        async def request():
            VISITOR.set(Visitor("192.0.2.1", str(browser)))
            await self.wake(id, returning)

        try:
            asyncio.run(request())
        except Refusal:
            return False
        return True


def test_a_browser_with_many_copies_yields_them_until_the_shares_are_even():
    host = Host(32)
    assert host.admits("greedy", "lecture")
    assert sum(host.admits("greedy", f"copy-greedy-{n}") for n in range(32)) == 27
    assert host.admits("other", "copy-other")
    (displaced,) = {f"copy-greedy-{n}" for n in range(27)} - set(host.live)
    assert not host.admits("greedy", displaced, returning=True)
    assert sum(host.admits("other", f"copy-other-{n}") for n in range(32)) == 13
    assert len(host.live) == 28
    assert "lecture" in host.live


def test_a_returning_copy_may_take_any_slot_but_the_last_two():
    host = Host(32)
    assert sum(host.admits(n, f"copy-{n}") for n in range(28)) == 28
    for n in range(3):
        host.live[f"copy-{n}"].left_at = 0.0
        assert host.admits(f"late-{n}", f"copy-late-{n}")
    assert [host.admits(n, f"copy-{n}", returning=True) for n in range(3)] == [True, True, False]
    assert all(host.admits("presenter", id) for id in ("next", "last"))
    assert len(host.live) == 32


@pytest.mark.parametrize(("slots", "abandoned"), [(1, 1), (2, 2), (6, 2)])
def test_nothing_is_parked_for_a_copy_that_is_refused(slots, abandoned):
    host = Host(slots)
    for n in range(slots):
        host.admits(n, str(n))
    for n in range(abandoned):
        host.live[str(n)].left_at = 0.0
    assert not host.admits("student", "copy-new")
    assert not host.admits("student", "copy-old", returning=True)
    assert len(host.live) == slots
