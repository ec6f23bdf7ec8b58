"""Tests that clients that do not read cannot fill the server with large responses."""

import asyncio

from starlette.responses import Response

from backend.http.large_answers import LargeAnswers
from backend.live.hosting.slots import VISITOR, Visitor

BODY = bytes(range(256)) * 40_000


async def _get(answers, address, reads):
    """Return the status and the bytes that a client gets. It reads the body once the event `reads` is set."""
    got = []

    async def send(message):
        if got:
            await reads.wait()
        got.append(message)

    VISITOR.set(Visitor(address, None))
    await Response(BODY)({"type": "http"}, None, answers.limited(send))
    return got[0]["status"], b"".join(message["body"] for message in got[1:])


def test_a_visitor_with_20_mb_of_unread_responses_gets_503_but_others_do_not():
    async def ask():
        answers, reads = LargeAnswers(60), asyncio.Event()
        requests = [asyncio.create_task(_get(answers, address, reads)) for address in "aaab"]
        await asyncio.sleep(0)
        reads.set()
        return [*await asyncio.gather(*requests), await _get(answers, "a", reads)]

    responses = asyncio.run(ask())
    status, body = responses.pop(2)
    assert status == 503
    assert b"other large responses" in body
    assert responses == [(200, BODY)] * 4


def test_a_response_that_is_not_read_is_cut_off_and_no_longer_counts():
    async def ask():
        answers = LargeAnswers(0.001)
        return [await _get(answers, "a", asyncio.Event()) for _ in range(3)]

    assert asyncio.run(ask()) == [(200, b"")] * 3
