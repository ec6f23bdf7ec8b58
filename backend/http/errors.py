"""Turns every error into a response of the same form: `{"error": {path, value, allowed, message}}`."""

import logging
import secrets
import sqlite3
from typing import Any

from fastapi import FastAPI, Request
from fastapi.exceptions import RequestValidationError
from fastapi.responses import JSONResponse
from starlette.exceptions import HTTPException

from backend.catalogue.file_formats import RefusedFile
from backend.errors import ErrorBody, Problem, Refusal
from backend.storage.store import RETRY_S
from backend.system.outputs import is_disk_full
from engine.core.errors import ScenarioError, shown
from engine.documents import code
from engine.documents.wording import path_of
from engine.registry import plugin_mistake

log = logging.getLogger("ringcast")


def answer(status: int, error: Problem, retry_s: int | None = None) -> JSONResponse:
    """Return the JSON response for an error, with a Retry-After header if `retry_s` is given."""
    headers = {"Cache-Control": "no-store"}
    if retry_s is not None:
        headers["Retry-After"] = str(retry_s)
    return JSONResponse(ErrorBody(error=error).model_dump(), status, headers)


REASONS = {
    400: "The body cannot be read, for example because it is not UTF-8.",
    403: "The resource belongs to another user, or the request came from a page of another site.",
    404: "The resource does not exist.",
    409: "The sweep was started with another engine version.",
    413: "The body is too big.",
    421: "The request names a host that is not this server.",
    429: "Too many requests from this browser or address: try again after `Retry-After` seconds.",
    503: "The server is busy or not ready, or its disk is full: try again after `Retry-After` seconds.",
}


def refusals(*codes: int) -> dict[int | str, dict[str, Any]]:
    """Return the OpenAPI `responses` entries for these error status codes, for use in a route's declaration."""
    return {code: {"model": ErrorBody, "description": REASONS[code]} for code in codes}


def first_problem(problems: list[Any], whole: str = "body") -> Problem:
    """Convert pydantic's validation errors into one Problem: the first error, or the deepest among alternatives.

    `whole` is the path to report if the error concerns the whole input.
    """
    # An unknown field that holds program code gets its own message, which says that such code is never run.
    for problem in problems:
        if problem["type"] == "extra_forbidden" and code.holds_code(problem["loc"], problem["input"]):
            path, value = str(problem["loc"][-1]), shown(problem["input"])
            return Problem(path=path, value=value, allowed=code.REMEDY, message=code.NEVER_RUN)
    # `loc` is the path to the wrong value. If all paths begin alike, as for the alternatives of a union, the longest path
    # is the most specific.
    reported = (
        max(problems, key=lambda p: len(p["loc"]))
        if len({p["loc"][:1] for p in problems}) == 1
        else problems[0]
    )
    # FastAPI begins the path with `body`, `path` or `query`, which is not a field name.
    field_path = [part for part in reported["loc"] if part not in ("body", "path", "query")]
    if reported["type"] == "json_invalid":
        return Problem(
            path=whole, value="", allowed=f"valid JSON ({reported['ctx']['error']})", message="not JSON"
        )
    allowed = {"missing": "a value", "extra_forbidden": "only the fields of the API's description"}
    # A body that was not sent as JSON may be any file, also a file with secret keys.
    is_quoted = reported["type"] != "missing" and not isinstance(reported["input"], bytes)
    return Problem(
        path=path_of(field_path) if field_path else whole,
        value=shown(reported["input"]) if is_quoted else "",
        allowed=allowed.get(reported["type"], reported["msg"]),
        message={"missing": "missing", "extra_forbidden": "unknown field"}.get(
            reported["type"], "not allowed"
        ),
    )


OUT_OF_MEMORY = "this run needs more memory than a session may have"
SMALLER = "a smaller network, or fewer subscriptions"
MESSAGES = {
    400: ("the body of the request could not be read", "a JSON body as the API's description says"),
    404: ("there is nothing here", "the paths in /api/openapi.json"),
    405: ("this URL does not accept this method", "the methods in /api/openapi.json"),
}


def _cannot_store(request: Request, error: Exception) -> JSONResponse | None:
    """Return the response if a full disk or the state of the database has caused the error."""
    of_database = isinstance(error, sqlite3.OperationalError)
    if is_disk_full(error) or (of_database and request.app.state.ringcast.store.lacks_room(error)):
        message, allowed = "the server's disk is full", "another attempt when there is room"
    elif of_database:
        message, allowed = f"the server cannot use its database: {error}", "another attempt later"
    else:
        return None
    log.error("%s %s failed: %s", request.method, request.url.path, error)
    return answer(503, Problem(path="disk", value="", allowed=allowed, message=message), RETRY_S)


def install(app: FastAPI) -> None:
    """Register the exception handlers that give every error the same form, and keep tracebacks in the log."""

    @app.exception_handler(ScenarioError)
    async def _scenario(request: Request, error: ScenarioError) -> JSONResponse:
        return answer(422, Problem(**error.as_dict()))

    @app.exception_handler(RefusedFile)
    async def _file(request: Request, error: RefusedFile) -> JSONResponse:
        return JSONResponse(error.body.model_dump(), 422, {"Cache-Control": "no-store"})

    @app.exception_handler(Refusal)
    async def _refusal(request: Request, error: Refusal) -> JSONResponse:
        return answer(error.status, error.error, error.retry_s)

    @app.exception_handler(RequestValidationError)
    async def _invalid(request: Request, error: RequestValidationError) -> JSONResponse:
        return answer(422, first_problem(list(error.errors())))

    @app.exception_handler(HTTPException)
    async def _http(request: Request, error: HTTPException) -> JSONResponse:
        message, allowed = MESSAGES.get(error.status_code, (str(error.detail), "see /api/openapi.json"))
        return answer(
            error.status_code, Problem(path=request.url.path, value="", allowed=allowed, message=message)
        )

    @app.exception_handler(MemoryError)
    async def _memory(request: Request, error: MemoryError) -> JSONResponse:
        return answer(507, Problem(path="scenario", value="", allowed=SMALLER, message=OUT_OF_MEMORY))

    @app.exception_handler(Exception)
    async def _unexpected(request: Request, error: Exception) -> JSONResponse:
        """Answer 503 for a failed write, and 422 for a plug-in's mistake. Log any other error, and answer 500."""
        if response := _cannot_store(request, error):
            return response
        if mistake := plugin_mistake(error):
            return answer(422, Problem(**mistake.as_dict()))
        number = secrets.token_hex(4)
        log.error("error %s in %s %s", number, request.method, request.url.path, exc_info=error)
        message = f"internal server error; its number in the log is {number}"
        return answer(
            500,
            Problem(
                path=request.url.path, value="", allowed="try again, or report the number", message=message
            ),
        )
