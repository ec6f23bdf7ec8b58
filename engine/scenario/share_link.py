"""Encodes and decodes share links, which hold a whole run in the URL fragment (after `#`), where no server logs it.

A fragment is `s1.` and base64url of raw deflate of canonical JSON, with a checksum at the end:

    {"s": scenario as written, "e": engine version, "d": digest, "t": virtual time of the digest,
     "a": the automatic values by their paths, with which another engine version repeats the run,
     "b": start so many seconds before t, "q": a question about that moment,
     "p": the plug-ins that it needs, as {protocol: [name of its file, hash of its source]}}

The scenario is written without its geographic origin; earlier versions' links may have it.
All fields but the first two may be missing. A new field must be added to `_About` and `Shared`.
Format 1 includes the deflate dictionary below: changing one byte of it breaks every link ever made, so a
better dictionary needs the prefix `s2.`. Altered links, truncated links and decompression bombs are refused with a remedy.
A fragment that begins with `c1.` holds edited protocol code in front of the run. Only the web UI reads it.
Parameters such as `&view=ring` may follow a fragment. They say how the web UI shows the run, and are skipped here.
"""

import base64
import binascii
import hashlib
import re
import zlib
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Annotated, Any

from pydantic import Field, JsonValue, ValidationError

from engine.core.errors import ScenarioError
from engine.documents.code import LOADERS
from engine.documents.field_types import Name, Part, Text, Time
from engine.documents.json_reader import parse_json
from engine.documents.limits import MAX_DOCUMENT
from engine.documents.validation import explain
from engine.scenario.earlier.stored_runs import as_simulated_by
from engine.scenario.public import public_scenario
from engine.scenario.scenario import Scenario, as_document, dump, load_scenario

PREFIX = "s1."
COMPLETE = "the complete link as it was shared; ask for it again"
MAX_FRAGMENT = 4_000_000
"""The most characters of a link that a server reads."""
TOO_BIG, SMALLER = "this run is too big for a link", "use a smaller network or trace, or fewer commands"

# Typical pieces of scenario documents. The most frequent come last, where deflate reaches them with the shortest codes.
_DICTIONARY = (
    b'"allow_disconnected":true"range_m":"side_m":"mean_degree":"kind":"geometric","kind":"gnp","kind":"grid"'
    b'"rows":"cols":"kind":"zones","clients":"kind":"line","kind":"ring","kind":"star","kind":"explicit","links":'
    b'"quality":"nodes":[{"id":"name":"x":"y":"kind":"builtin","name":"iotlab-grenoble","name":"bremen"'
    b'"name":"munich"},"name":"mesh-17"},"name":"psvr-fig4"},"name":"psvr-fig5"},"name":"leipzig"},"radio":'
    b'{"delay_s":0.0"loss":0."name":"protocol":{"name":"psvr","params":{"lease_s":10,"root":"rule":"as-printed"'
    b'"shortcuts":"non-tree"}},"seed":"topology":{"events":[{"do":"inject","fields":{"from":"message":"to":'
    b'{"do":"corrupt-messages","share":{"do":"move-node","do":"add-node","id":"do":"partition","nodes":["'
    b'{"do":"restore-all","t":{"do":"set-loss","loss":0.{"do":"restore-link","link":["oneway":true{"do":'
    b'"restore-node","node":"{"do":"fail-link","link":["{"do":"corrupt","field":"layer":"*","node":"*","t":'
    b'{"do":"fail-node","node":"{"channel":"c","do":"unsubscribe","node":"{"channel":"weather","data":"do":'
    b'"publish","node":"","t":{"channel":"weather","do":"subscribe","node":"","t":0},{"d":"e":"1.0.0","s":'
    b'{"duration_s":"t":'
)


@dataclass(frozen=True)
class Shared:
    """The content of a share link: a scenario, the version of the engine, and the digest of the run at `end_s`.

    The link opens the run `lead_s` seconds before `end_s` and lets it continue. If `lead_s` is None, it pauses at `end_s`.
    `automatic` has the values that the engine has chosen, or is None if they are not recorded.
    """

    scenario: Scenario
    engine: str
    digest: str | None = None
    end_s: float | None = None
    lead_s: float | None = None
    question: str = ""
    plugins: Mapping[str, tuple[str, str]] = field(default_factory=dict)
    automatic: Mapping[str, Any] | None = None


MAX_QUESTION = 160
Question = Annotated[str, Text(MAX_QUESTION, printable=True)]


class _About(Part):
    """The fields of a share link other than the scenario. The module docstring explains the letters."""

    e: Name
    d: Name | None = None
    t: Time | None = None
    b: Time | None = None
    q: Question = ""
    p: dict[Name, tuple[Annotated[str, Text(255, printable=True)], Name]] = Field(default={}, max_length=4)
    a: dict[Annotated[str, Text(200, 1)], JsonValue] | None = Field(default=None, max_length=500)


def encode(shared: Shared) -> str:
    """Return the URL fragment for `shared`, without the `#`. Raises ScenarioError if the link would not open."""
    tree: dict[str, Any] = as_document(shared.scenario)
    # The link's prefix implies the document's version.
    del tree["version"]
    metadata = {
        "e": shared.engine,
        "d": shared.digest,
        "t": shared.end_s,
        "b": shared.lead_s,
        "q": shared.question,
        "p": dict(shared.plugins),
        "a": shared.automatic,
    }
    fragment = _packed({"s": tree, **_read_about(metadata).model_dump(exclude_defaults=True)})
    # A run may exceed the limits of a document, through live commands or because a program has more memory.
    try:
        decode(fragment)
    except ScenarioError as error:
        problem = f"a link to this run would not open: {error.problem}"
        raise ScenarioError(error.path, error.value, error.allowed, problem) from None
    return fragment


def public(link: str) -> str:
    """Return a link without the geographic origin that an earlier version has put into it. Raises ScenarioError."""
    fragment = normal(link)
    packet = _unpacked(fragment)
    return link if public_scenario(packet["s"]) == packet["s"] else link.replace(fragment, _packed(packet))


def _packed(packet: dict[str, Any]) -> str:
    """Return the fragment with these fields, and only the public part of the scenario. Raises ScenarioError."""
    text = dump(packet | {"s": public_scenario(packet["s"])})
    if len(text) > MAX_DOCUMENT:
        allowed = f"a scenario of at most {MAX_DOCUMENT:,} bytes; {SMALLER}"
        raise ScenarioError("link", f"{len(text):,} bytes", allowed, TOO_BIG)
    # Use raw deflate (-15: no header) at the highest level, with a preset dictionary of typical scenario text.
    compressor = zlib.compressobj(9, zlib.DEFLATED, -15, 9, zlib.Z_DEFAULT_STRATEGY, _DICTIONARY)
    body = compressor.compress(text) + compressor.flush()
    fragment = PREFIX + base64.urlsafe_b64encode(body + _checksum(body)).rstrip(b"=").decode()
    if len(fragment) > MAX_FRAGMENT:
        allowed = f"at most {MAX_FRAGMENT:,} characters; {SMALLER}"
        raise ScenarioError("link", f"{len(fragment):,} characters", allowed, TOO_BIG)
    return fragment


def decode(fragment: str) -> Shared:
    """Return the content of a share link. A leading `#`, and any address before it, are skipped.

    Raises: ScenarioError if the link is truncated, altered, made by a newer Ringcast, or not a share link.
    """
    packet = _unpacked(normal(fragment))
    # "s" is the scenario. The other keys are the engine version (e), digest (d), end time (t), lead time (b),
    # question (q), plug-ins (p) and automatic values (a).
    metadata = _read_about({k: v for k, v in packet.items() if k != "s"})
    scenario = load_scenario(as_simulated_by(metadata.e, {"version": 1, **packet["s"]}, metadata.a), "link")
    return Shared(
        scenario, metadata.e, metadata.d, metadata.t, metadata.b, metadata.q, metadata.p, metadata.a
    )


def _unpacked(fragment: str) -> dict[str, Any]:
    """Return the fields of a bare fragment, which are not validated yet. Raises: ScenarioError"""
    body = _body(fragment)
    # The body is raw deflate (-15: no header). The output is limited, so that a decompression bomb cannot fill memory.
    decompressor = zlib.decompressobj(-15, _DICTIONARY)
    try:
        text = decompressor.decompress(body, MAX_DOCUMENT + 1)
    except zlib.error:
        raise _damaged(fragment) from None
    if len(text) > MAX_DOCUMENT:
        raise ScenarioError(
            "link", _shortened(fragment), f"links to documents of at most {MAX_DOCUMENT:,} bytes", "too big"
        )
    # The compressed stream must be complete, with nothing after it.
    if not decompressor.eof or decompressor.unused_data:
        raise _damaged(fragment)
    try:  # Only Ringcast writes links, so no encoding is guessed.
        packet = parse_json(text.decode(), "link")
    except UnicodeDecodeError as e:
        raise ScenarioError(
            f"link, byte {e.start}", f"0x{text[e.start]:02x}", COMPLETE, "not UTF-8"
        ) from None
    if not isinstance(packet, dict) or not isinstance(packet.get("s"), dict):
        raise ScenarioError("link", _shortened(fragment), "a share link of a scenario", "no scenario inside")
    return packet


def _read_about(fields: dict[str, Any]) -> _About:
    """Validate the fields of a link other than the scenario. Raises: ScenarioError"""
    try:
        return _About.model_validate(fields)
    except ValidationError as e:
        raise explain(e, fields, _About, ("link",)) from None


def content_id(fragment: str) -> str:
    """Return a URL-safe hash of the fragment with 16 characters, which serves as the name of a short link."""
    digest = hashlib.sha256(normal(fragment).encode()).digest()
    return base64.urlsafe_b64encode(digest[:12]).decode()


def normal(fragment: str) -> str:
    """Return the bare fragment of a link, without surrounding spaces, the address, the `#` and the view parameters."""
    return re.split(r"&[a-z]+=", fragment.strip().rpartition("#")[2], maxsplit=1)[0]


def _body(fragment: str) -> bytes:
    """Check a fragment's prefix, characters and checksum, and return its compressed bytes. Raises: ScenarioError"""
    # A prefix such as "c1." marks a link with code, and "s1." a link with a scenario. The number is the format's version.
    if re.match(r"c\d{1,9}\.", fragment, re.ASCII):
        allowed = (
            f"open it in the web UI, download the code there, and load that with {LOADERS} if you trust it"
        )
        raise ScenarioError(
            "link", _shortened(fragment), allowed, "this link has code, which only a browser runs"
        )
    prefix_match = re.match(r"s(\d{1,9})\.", fragment, re.ASCII)
    if prefix_match is None:
        raise ScenarioError("link", _shortened(fragment), f"a share link: #{PREFIX}…", "not a share link")
    if prefix_match[0] != PREFIX:
        newer = int(prefix_match[1]) > 1
        remedy = "open it with that version, or ask for a link made with this one" if newer else f"{PREFIX}…"
        problem = "made by a newer Ringcast" if newer else "unknown link format"
        raise ScenarioError("link", prefix_match[0], f"{PREFIX}… ({remedy})" if newer else remedy, problem)
    payload = fragment[len(PREFIX) :]
    bad_character = re.search(r"[^A-Za-z0-9_-]", payload)
    if bad_character is not None:
        location = f"link, character {len(PREFIX) + bad_character.start() + 1}"
        raise ScenarioError(
            location,
            bad_character[0],
            "letters, digits, - and _; " + COMPLETE,
            "a character that no link has",
        )
    try:
        data = base64.urlsafe_b64decode(payload + "=" * (-len(payload) % 4))
    except binascii.Error, ValueError:
        raise _damaged(fragment) from None
    # The last base64 character may have unused bits. Only the form that `encode` writes is accepted.
    reencoded = base64.urlsafe_b64encode(data).rstrip(b"=").decode()
    if len(data) < 5 or reencoded != payload or _checksum(data[:-4]) != data[-4:]:
        raise _damaged(fragment)
    # The last four bytes are the checksum.
    return data[:-4]


def _checksum(body: bytes) -> bytes:
    return zlib.crc32(body).to_bytes(4, "big")


def _damaged(fragment: str) -> ScenarioError:
    """Return the error for a truncated or altered link."""
    return ScenarioError(
        "link", _shortened(fragment), COMPLETE, f"cut or altered ({len(fragment):,} characters arrived)"
    )


def _shortened(fragment: str) -> str:
    """Abbreviate a long fragment to its beginning and its end, for an error message."""
    return fragment if len(fragment) <= 40 else f"{fragment[:20]}…{fragment[-12:]}"
