"""Serves the catalogue of networks, protocols, examples and schemas, and validates users' files and scenarios."""

import asyncio
import time
from typing import Annotated, Any

from fastapi import Path, Query, Request, Response

from backend import demos, examples
from backend.catalogue import file_formats, networks
from backend.catalogue.protocols import Protocol
from backend.catalogue.run_problems import details
from backend.choices.answers import Proposal, Unavailable
from backend.choices.proposal import propose
from backend.choices.unavailable import unavailable
from backend.errors import Refusal
from backend.http import json_schemas
from backend.http.addresses import http_url, lan_host
from backend.http.bodies import (
    Caution,
    Checked,
    ChoiceAsked,
    Document,
    Health,
    MovementFile,
    ProtocolAsked,
    RadioAsked,
    RadioSummary,
    ScenarioAsked,
)
from backend.http.errors import refusals
from backend.http.route_policy import Cost, Router, Where
from backend.http.services import Server
from backend.http.static_page import docs
from backend.live.tracks.size_limits import build
from backend.system.work import as_json
from backend.workbench import originals
from backend.workbench.answers import Code
from engine import ENGINE_VERSION
from engine.core.declare import ProtocolSpec
from engine.documents.limits import MAX_COORDINATE
from engine.documents.wording import one_of
from engine.networks.builtin import CatalogueEntry, catalogue
from engine.plugins.starting_point import TEMPLATES, copy_of
from engine.radios.registry import load_radio
from engine.registry import describe, parameters, protocol, protocols, warnings
from engine.scenario.scenario import load_scenario

router = Router(prefix="/api", tags=["catalogue"])
Name = Annotated[str, Path(max_length=100)]
BINARY = {"application/octet-stream": {"schema": {"type": "string", "format": "binary"}}}
FILE_BODY = {"requestBody": {"required": True, "description": "the file as it is", "content": BINARY}}


@router.get("/health", Where.SERVER, Cost.FREE)
async def health(server: Server, request: Request) -> Health:
    """Check that the server is up, and see how busy it is."""
    viewers = server.session_host.viewers_by_session()
    lan = lan_host(server.host)
    return Health(
        version=ENGINE_VERSION,
        sessions=len(viewers),
        viewers=sum(viewers.values()),
        uptime_s=round(time.monotonic() - server.started, 1),
        lan_url=http_url(lan, request.scope["server"][1], request.url.is_secure) + server.settings.root_path
        if lan
        else None,
        page_file=server.settings.page_file.is_file(),
        docs=docs() is not None,
    )


@router.get("/networks", Where.SERVER, Cost.FREE)
async def all_networks() -> list[CatalogueEntry]:
    """The built-in networks."""
    return await asyncio.to_thread(catalogue)


@router.get(
    "/networks/{name}",
    Where.SERVER,
    Cost.UNLESS_CACHED,
    response_model=networks.BuiltinNetwork,
    responses=refusals(404),
)
async def network(
    server: Server,
    request: Request,
    name: Name,
    range_m: Annotated[float | None, Query(gt=0, le=MAX_COORDINATE)] = None,
) -> Response:
    """One built-in network, with all its nodes and links."""
    # Only networks with their default radio range are cached. A cached answer is not counted against the rate limit.
    if range_m is not None or ("network", name) not in server.answers:
        server.rates.take(request.scope)
    if range_m is None:
        built = await server.answer_once("network", name, as_json, networks.network, name, None)
    else:
        built = await server.work.call(as_json, networks.network, name, range_m)
    return Response(built, media_type="application/json")


@router.get("/formats", Where.SERVER, Cost.FREE)
async def formats() -> list[file_formats.NetworkFormat]:
    """The formats that POST /api/networks reads. POST /api/mobility reads the movement formats."""
    return file_formats.listed()


@router.post("/networks", Where.WORKER, Cost.COUNTED, responses=refusals(413), openapi_extra=FILE_BODY)
async def read_network(
    server: Server,
    request: Request,
    filename: Annotated[
        str, Query(max_length=255, description="the file name, which helps to detect the format")
    ] = "",
    format: Annotated[
        str,
        Query(max_length=100, description="a name from GET /api/formats; default: detected from the content"),
    ] = "",
    columns: Annotated[
        str,
        Query(
            max_length=2_000,
            description="the meaning of each column of a table, in order, such as `id,-,x,y`",
        ),
    ] = "",
    channel: Annotated[
        int | None,
        Query(ge=0, description="the radio channel of a K7 trace; default: the highest in the file"),
    ] = None,
    sheet: Annotated[str, Query(max_length=100, description="the sheet of a workbook to read")] = "",
    header: Annotated[
        int | None, Query(ge=0, description="the line of a table's header; 0 if it has no header")
    ] = None,
    active_only: Annotated[
        bool, Query(description="leave out a Meshtastic list's nodes that are only on MQTT or long silent")
    ] = False,
) -> networks.UploadedNetwork:
    """Read a network file, in any format of GET /api/formats."""
    data = await request.body()
    limits = server.settings
    # An empty entry means the same as `-`: the column is ignored.
    column_roles = [name or "-" for name in columns.split(",")] if columns else []
    return await asyncio.to_thread(
        networks.read,
        data,
        filename,
        limits.max_nodes,
        limits.max_body,
        format,
        column_roles,
        sheet=sheet,
        header=header,
        channel=channel,
        active_only=active_only,
    )


@router.post("/mobility", Where.WORKER, Cost.COUNTED, responses=refusals(413))
async def read_movements(server: Server, file: MovementFile) -> networks.UploadedNetwork:
    """Read a movement file: how nodes move, and their initial network."""
    limits = server.settings
    return await asyncio.to_thread(
        networks.read_movement_file,
        file.data,
        file.filename,
        file.nodes,
        limits.max_nodes,
        limits.max_body,
        file.format,
        file.columns,
        origin=file.origin,
        sheet=file.sheet,
        header=file.header,
    )


@router.get("/protocols", Where.SERVER, Cost.FREE)
async def all_protocols() -> list[Protocol]:
    """The protocols and their parameters."""
    return [Protocol.model_validate(describe(spec)) for spec in protocols().values()]


@router.get("/protocols/{name}/demos", Where.SERVER, Cost.FREE, responses=refusals(404))
async def protocol_demos(name: Name) -> demos.Demos:
    """A protocol's promises, and small runs that demonstrate it and break it."""
    return demos.of(known_protocol(name))


@router.get("/protocols/{name}/editable", Where.SERVER, Cost.FREE, responses=refusals(403, 404))
async def editable(server: Server, name: Name) -> Code:
    """A plug-in to start from: a copy of the protocol under a new name, or flooding for `template:plain` and `template`."""
    if name in TEMPLATES:
        return Code(**TEMPLATES[name]()._asdict())
    spec = known_protocol(name)
    # Only plug-ins have an origin. The source of built-in protocols is always public.
    if spec.origin is not None and not server.settings.show_plugins:
        allowed = "a built-in protocol, the template, or a server with RINGCAST_SHOW_PLUGINS=1"
        raise Refusal(403, "protocol", name, allowed, "this server does not show the code of its plug-ins")
    return Code(**(await asyncio.to_thread(copy_of, spec))._asdict())


@router.get("/originals/{name}/{checksum}", Where.SERVER, Cost.FREE, responses=refusals(404))
async def original(
    name: Annotated[str, Path(max_length=120, description="a protocol, a template or `exercise:NAME`")],
    checksum: Annotated[int, Path(ge=0, lt=2**32, description="the CRC-32 of the text")],
) -> str:
    """The text that the patch in a `c1.` link was made for, in this or an earlier version of Ringcast."""
    return await asyncio.to_thread(originals.read, name, checksum)


def known_protocol(name: str) -> ProtocolSpec:
    """Return the protocol with this name. Raises Refusal (404) if there is none."""
    if name not in protocols():
        known = list(protocols())
        raise Refusal(404, "protocol", name, one_of(name, known), "there is no such protocol")
    return protocol(name)


@router.post("/protocols/{name}/check", Where.WORKER, Cost.FREE, responses=refusals(404, 413))
async def check_parameters(name: Name, body: ProtocolAsked) -> list[Caution]:
    """Validate a protocol's parameters. The response has warnings, or is an error if the values conflict.

    Parameters that name a node are not checked, because only a scenario defines the nodes.
    """
    spec = known_protocol(name)
    found = warnings(spec, parameters(spec, body.params, None))
    return [
        Caution(text=warning.text, params=list(warning.params), detail=detail)
        for warning, detail in zip(found, details(found, spec), strict=True)
    ]


@router.post("/radio", Where.WORKER, Cost.FREE, responses=refusals(413))
async def check_radio(body: RadioAsked) -> RadioSummary:
    """Describe these radio settings, such as the resulting range. The response is an error if they conflict."""
    radio = load_radio(body.radio)
    return RadioSummary(summary=radio.summary(), range_m=radio.range_m())


@router.get("/examples", Where.SERVER, Cost.FREE)
async def all_examples(server: Server) -> list[examples.Example]:
    """The example scenarios, beginning with that of the first screen, and example sweeps if sweeps are allowed."""
    return examples.listed(sweeps=server.settings.max_sweeps > 0)


@router.get("/examples/{name}", Where.SERVER, Cost.FREE, responses=refusals(404))
async def example(name: Name) -> Document:
    """The document of one example."""
    return examples.document(name)


@router.get("/schemas/{name}", Where.SERVER, Cost.FREE, responses=refusals(404))
async def schema(name: Name) -> dict[str, Any]:
    """The JSON schema of a document: scenario, topology, event, sweep, run-report or protocols."""
    return json_schemas.schema(name)


@router.post("/scenarios/check", Where.WORKER, Cost.COUNTED, responses=refusals(413))
async def check(server: Server, scenario: Document) -> Checked:
    """Validate a scenario. If it cannot be run, the error says why."""
    run = await asyncio.to_thread(lambda: build(load_scenario(scenario), server.settings))
    return Checked(nodes=len(run.network.ids), links=len(run.network.links), events=len(run.scenario.events))


@router.post("/scenarios/propose", Where.WORKER, Cost.COUNTED, responses=refusals(413))
async def propose_run(server: Server, body: ChoiceAsked) -> Proposal:
    """Say what would happen if a scenario were started: what to adapt, warnings, or a refusal with a way out."""
    return await asyncio.to_thread(
        propose,
        body.scenario,
        body.chosen,
        server.settings,
        fit_power=body.fit_power,
        traffic_s=body.traffic_s,
    )


@router.post("/scenarios/unavailable", Where.WORKER, Cost.COUNTED, responses=refusals(413))
async def unavailable_choices(server: Server, body: ScenarioAsked) -> Unavailable:
    """The built-in networks, radios and protocols that cannot replace their part of a scenario, with the reasons."""
    return await asyncio.to_thread(unavailable, body.scenario, server.settings)
