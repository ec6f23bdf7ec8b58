"""Generates the tables of the HTTP endpoints from the docstrings of the routes."""

import re
from collections import defaultdict

from fastapi.routing import APIRoute

from backend.http.app import ROUTERS
from docs_site.markup import blocks, plain, section, table

HEADINGS = {
    "catalogue": "Networks, protocols and examples",
    "sessions": "Sessions and their results",
    "source": "Source files and debugging",
    "lessons": "Lessons and exercises",
    "links": "Share links",
    "sweeps": "Sweeps and their results",
    "operator": "For the operator",
}
"""The heading for each module of `backend.http.routes`."""


def reference() -> str:
    """Return a table for each module, with the routes that the OpenAPI description has."""
    rows = defaultdict[str, list[tuple[str, str]]](list)
    for route in (route for router in ROUTERS for route in router.api.routes):
        if isinstance(route, APIRoute) and route.include_in_schema:
            heading = HEADINGS[route.endpoint.__module__.rpartition(".")[2]]
            request = f"`{' '.join(sorted(route.methods or ()))} {route.path_format}`"
            rows[heading].append((request, _description(route)))
    columns = ("request", "what it returns or does")
    return blocks(*(section(f"### {heading}", table(columns, rows[heading])) for heading in rows))


def _description(route: APIRoute) -> str:
    """Return the route's docstring and its query parameters, as Markdown."""
    text = plain(re.sub(r"(?<!`)\b(GET|POST) /api/[\w/-]+", r"`\g<0>`", route.description))
    query = ", ".join(f"`{field.alias}`" for field in route.dependant.query_params)
    return f"{text} Query parameters: {query}." if query else text
