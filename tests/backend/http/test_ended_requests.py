"""Tests that the server frees the body of a request whose process it has ended."""

import asyncio
import gc
import weakref
from contextlib import suppress

import pytest

from backend.http.session_processes.process import Ended, SessionProcess
from tests.backend.support import settings_for


class Body(bytearray):
    """Unlike bytes, it allows a weak reference."""


@pytest.mark.slow
def test_the_body_of_an_ended_request_is_freed_without_a_garbage_collection(tmp_path):
    """Collections are rare in the server, so a visitor could otherwise fill its memory with such bodies."""

    async def is_freed():
        process = SessionProcess(settings_for(tmp_path))
        await process.start("127.0.0.1", "server")
        body = Body()
        reference = weakref.ref(body)
        asyncio.get_running_loop().call_soon(process.end, "it took too long")
        with suppress(Ended):
            await process.call(body)
            pytest.fail("the request was answered")
        await process.task
        await asyncio.sleep(0)  # the step of this task that raised the error ends
        del body
        return reference() is None

    gc.disable()
    try:
        assert asyncio.run(is_freed())
    finally:
        gc.enable()
