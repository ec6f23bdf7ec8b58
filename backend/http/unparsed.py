"""Lets a route of the main process leave the parsing of its JSON body to a worker.

Parsed JSON can need forty times the memory of its text, and parsing it stalls all threads.
"""

import json
from typing import Annotated, Any, NamedTuple

from fastapi import Depends, Request
from pydantic import TypeAdapter, ValidationError

from backend.errors import Refusal
from backend.http.errors import MESSAGES, first_problem


class Body(NamedTuple):
    """The body of a request, as it was sent to the URL `path`."""

    data: bytes
    media_type: str
    path: str

    def parsed(self, model: Any) -> Any:
        """Return the body as an instance of the model. Raises Refusal, with the errors of a body that FastAPI parses."""
        try:
            is_json = self.media_type.startswith("application/") and self.media_type.endswith(
                ("/json", "+json")
            )
            return TypeAdapter(model).validate_python(json.loads(self.data) if is_json else self.data)
        except ValidationError as error:
            problems = [problem | {"loc": ("body", *problem["loc"])} for problem in error.errors()]
            raise Refusal.of(422, first_problem(problems)) from None
        except json.JSONDecodeError as error:
            raise Refusal(422, "body", "", f"valid JSON ({error.msg})", "not JSON") from None
        except ValueError, RecursionError:
            message, allowed = MESSAGES[400]
            raise Refusal(400, self.path, "", allowed, message) from None


async def _body(request: Request) -> Body:
    media_type = request.headers.get("content-type", "").partition(";")[0].strip().lower()
    return Body(await request.body(), media_type, request.url.path)


Unparsed = Annotated[Body, Depends(_body)]


def described(model: Any) -> dict[str, Any]:
    """Return the `openapi_extra` of a route whose `Unparsed` body is of this model."""
    content = {"application/json": {"schema": TypeAdapter(model).json_schema()}}
    return {"requestBody": {"required": True, "content": content}}
