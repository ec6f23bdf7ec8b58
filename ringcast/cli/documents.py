"""Implements `ringcast topology`, `unlink`, `protocols` and `schema`, which print information without simulating."""

import argparse
import json
import sys
from collections.abc import Iterable
from typing import Any

from engine.control_characters import escaped, write_json
from engine.core.errors import ScenarioError
from engine.documents.json_reader import text_of
from engine.documents.limits import MAX_DOCUMENT
from ringcast.cli.commands import add_command
from ringcast.inputs.files import read_file
from ringcast.inputs.input_options import add_options, by_file, lists_formats
lazy from backend.catalogue import file_formats, networks
lazy from backend.http import json_schemas, share_links
lazy from engine.networks.explicit import Explicit, to_explicit
lazy from engine.networks.formats.exports import export_notes
lazy from engine.networks.formats.registry import write_network
lazy from engine.registry import describe, protocols
lazy from ringcast.inputs.inputs import Input, load_network
lazy from ringcast.inputs.links import unescaped


def add_to(commands: Any) -> None:
    """Add the commands `topology`, `unlink`, `protocols` and `schema` to the subparsers."""
    topology = add_command(commands, "topology")
    topology.add_argument(
        "network",
        metavar="NAME_OR_FILE",
        nargs="?",
        help="a built-in network, or a file (- for standard input)",
    )
    topology.add_argument(
        "--to",
        metavar="FORMAT",
        help="print the network in this format, such as graphml or csv; `--to list` prints all formats",
    )
    add_options(topology)
    topology.set_defaults(run=_topology)

    unlink = add_command(commands, "unlink")
    unlink.add_argument("fragment", help="the link, or its part after # (- for standard input)")
    unlink.set_defaults(run=_unlink)

    listing = add_command(commands, "protocols")
    listing.add_argument("--json", action="store_true", help="print them as JSON")
    listing.set_defaults(run=_protocols)

    schema = add_command(commands, "schema")
    schema.add_argument("name", help="scenario, topology, event, run-report or protocols")
    schema.set_defaults(run=_schema)


def _dump(document: Any) -> None:
    """Print a document as indented JSON."""
    write_json(document, sys.stdout)


# Each command imports what it needs: loading the HTTP models takes a second.


def _topology(args: argparse.Namespace) -> int:
    """Run `ringcast topology`: print a network's size and shape, or convert it to the format of --to."""
    if args.to == "list" or lists_formats(args.options):
        list_formats()
        return 0
    if args.network is None:
        raise ScenarioError("NAME_OR_FILE", "nothing", "a built-in network or a file", "no network given")
    given = Input(args.network, by_file(args.options, ["topology"])["topology"])
    topology, mobility, notes, read_as, *_ = load_network(given)
    print_reading(given.shown, read_as)
    network = topology.build()
    if args.to is not None:
        sys.stdout.write(write_network(network, args.to))
        print_notes(notes)
        print_notes(
            export_notes(topology if isinstance(topology, Explicit) else to_explicit(network), args.to)
        )
        if mobility is not None:
            print_notes(["the movements were left out: --to writes the nodes at their initial positions"])
        return 0
    facts = networks.facts(network)
    print(f"nodes       {facts.nodes:,}")
    print(f"links       {facts.links:,}")
    component_sizes = ", ".join(f"{size:,}" for size in facts.components[:8]) + (
        ", …" if len(facts.components) > 8 else ""
    )
    print(f"components  {len(facts.components):,} ({component_sizes} nodes)")
    print(f"degree      {facts.degree:.2f} on average, {facts.max_degree} at most")
    print(f"diameter    {'' if facts.is_diameter_exact else 'at least '}{facts.diameter} hops")
    for note in notes:
        print(escaped(f"note        {note}"))
    return 0


def print_notes(notes: Iterable[str]) -> None:
    """Print each note on standard error, after the prefix "ringcast: "."""
    for note in notes:
        print(escaped(f"ringcast: {note}"), file=sys.stderr)


def print_reading(name: str, read_as: str) -> None:
    """Print the line that says how a table was read, if the file is a table, on standard error."""
    print_notes([f"{name}: {read_as}"] if read_as else [])


def list_formats() -> None:
    """Print the name of each format, whether it can be written, and its title."""
    formats = file_formats.listed()
    width = max(len(form.name) for form in formats)
    for form in formats:
        print(f"{form.name:<{width}}  {'read, write' if form.writable else 'read':<11}  {form.title}")


def _unlink(args: argparse.Namespace) -> int:
    """Run `ringcast unlink`: print the scenario in a share link."""
    text = text_of(read_file("-", MAX_DOCUMENT), "standard input") if args.fragment == "-" else args.fragment
    link = share_links.unlink(unescaped(text.strip()))
    _dump(link.scenario)
    if link.note is not None:
        print(f"ringcast: {link.note}", file=sys.stderr)
    return 0


def _protocols(args: argparse.Namespace) -> int:
    """Run `ringcast protocols`: print each protocol with its parameters."""
    descriptions = [describe(spec) for spec in protocols().values()]
    if args.json:
        _dump(descriptions)
        return 0
    for description in descriptions:
        print(f"{description['name']}: {description['summary']}")
        for param in description["params"]:
            choices = " | ".join(c["value"] for c in param["choices"])
            # The column shows the choices, or else the numeric range. It is empty for text and for nodes.
            allowed = choices or (
                f"{param['lo']:g} … {param['hi']:g} {param['unit']}".rstrip()
                if param["kind"] in ("int", "float")
                else ""
            )
            default = json.dumps(param["default"])
            print(f"  {param['name']:<18} {default:<12} {allowed:<24} {param['help']}")
    return 0


def _schema(args: argparse.Namespace) -> int:
    """Run `ringcast schema`: print the JSON schema of a kind of document."""
    _dump(json_schemas.schema(args.name))
    return 0
