"""Keeps the secret keys in the output of `meshtastic --info`, and in an export of MeshCore's app, away from all readers.

Errors, notes and previews quote their input, and the table readers can make nodes of any text. The output is therefore
replaced by an excerpt of its public fields, or refused without a quotation, before a format is chosen. Other files with
secrets may be valid networks, so they are read, but neither a preview nor an error quotes them.
"""

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from engine.core.errors import ScenarioError
from engine.documents.public_fields import MY_INFO, NODES, PREFERENCES, of_meshcore, of_meshtastic
from engine.documents.secret_fields import CHANNELS, FIELDS, URLS
from engine.documents.text import decoded

_MARKS = (
    *("\nConnected to radio\n", "My info: {", "Nodes in mesh: {", "Preferences: {", "Module preferences: {"),
    *('"privateKey": "', '"wifiPsk": "', "PRIMARY psk=", "SECONDARY psk=", "Primary channel URL: "),
    *("Complete URL (includes all channels)", "# start of Meshtastic configure yaml"),
)
"""Each section has a mark, so that a part of the output is recognised too. The last is that of `--export-config`."""
_SECRET = re.compile(
    "|".join((rf"""\b(?:{"|".join(FIELDS)})["']?\s*+:""", *CHANNELS, *URLS, r" psk=|meshtastic\.org/e/")),
    re.IGNORECASE,
)
"""The marks of keys, passwords and channels in JSON or YAML from either firmware. An excerpt has none of these fields."""
_OF_NETWORKS = frozenset((
    "nodes", "links", "edges", "topology", "features", "adjacency", "children",
    "batadv", "graph", "elements", "data", "network",
))  # fmt: skip
"""JSON with any of these keys may be a network in another format, whatever else it has."""
_COLOUR = re.compile(r"\x1b\[[0-9;?]*+[A-Za-z]")
_COMMENTS = re.compile(r"\A(?:\s*+(?://.*+|#.*+|/\*(?s:.*?)\*/))*+")
_LIST = re.compile(r"Nodes in mesh:(?=\s*+\{)")
_MORE_FIELDS = re.compile(r'[\s}]*+(?:,|"!)')
"""After a brace too many, the remaining nodes follow what seems to be the whole list."""
_STRAY_SETTING = re.compile(r'\s*+,?\s*+"(?!version")[^"\n]*+"\s*+:\s*+[^\s{]')
"""Likewise for a block of the preferences, whose only field outside the blocks is `version`."""
_HIDDEN = "text that is not shown here, to protect any keys"
SECRET_TEXT = "text that may contain secret keys"
_NO_LIST = "no complete list of Meshtastic nodes"
_REMEDY = "the whole output of one call of a current meshtastic --info, opened as a network"
_OTHER_OUTPUTS = (
    (
        re.compile(
            r"^(?:Sending traceroute request to |Route traced)| --> \S++ \([-\d.?]++dB\)", re.MULTILINE
        ),
        "this is the output of meshtastic --traceroute",
        "a table with the header source,target,snr, and a row for each hop: A --> B (6.0dB) becomes A,B,6.0. "
        "docs/data.md has a program that makes this table",
    ),
    (
        re.compile(r"^\?++ ++N \?++ ++(?:User|ID|AKA|Hardware|Role|Latitude|SNR) ++\?", re.MULTILINE),
        "this is the output of meshtastic --nodes",
        "the output of meshtastic --info, which has the same nodes; "
        "or a table with the header id,latitude,longitude,role",
    ),
)
"""The mark, the problem and the remedy for the outputs that have no node list. `?` is a part of a table's frame."""


def refuse_device_info(text: str, what: str) -> None:
    """Raise ScenarioError if a document that should not be a network is such output."""
    if _has_mark(text) and _parsed(text) is None:
        refuse_other_output(text, what)
        raise ScenarioError(what, _HIDDEN, _REMEDY, "this is the output of Meshtastic's command line")


def may_have_secrets(data: bytes | str) -> bool:
    """Return whether the data has a mark of secrets, so that no part of it may be shown."""
    return _SECRET.search(data if isinstance(data, str) else _as_ascii(data)) is not None


@contextmanager
def hiding_secrets(data: bytes | str) -> Iterator[None]:
    """Remove the quotation from a ScenarioError of the `with` block, if the data that it reads may have secrets."""
    try:
        yield
    except ScenarioError as error:
        if may_have_secrets(data):
            error.value, error.__context__ = SECRET_TEXT, None
            error.args = (str(error),)
        raise


def _as_ascii(data: bytes) -> str:
    """Return the ASCII characters, which include all marks, from any encoding, even if other bytes are damaged."""
    return data.translate(None, b"\0\r").decode("ascii", "ignore")


def node_list_in(data: bytes, what: str) -> bytes | None:
    """Return the public part of such data as JSON, or None for other data. Raises ScenarioError if it has no list."""
    text = _as_ascii(data)
    is_marked = _has_mark(text)
    if not is_marked and '"contacts"' not in text and f'"{NODES}"' not in text:
        return None
    with suppress(ScenarioError):
        text = decoded(data, what, len(data))[0]
    if (tree := _parsed(text)) is not None or not is_marked:
        return _excerpt_of_json(tree, what)
    return _excerpt_of_output(_COLOUR.sub("", text), what)


def _excerpt_of_output(text: str, what: str) -> bytes:
    """Return the public part of the output of `meshtastic --info`. Raises ScenarioError."""
    # A copy of the output may begin with the list itself.
    if not (heading := _LIST.search(text) or re.match(r"(?=\s*+\{)", text)):
        refuse_other_output(text, what)
        raise ScenarioError(what, _HIDDEN, _REMEDY, _NO_LIST)
    nodes, end = _value_at(text, heading.end(), what, _NO_LIST, _REMEDY)
    if _MORE_FIELDS.match(text, end):
        raise _damage(text, end, what, _NO_LIST, _REMEDY)
    # All further searches skip the list, because strangers choose the names in it. Its lines remain, for errors.
    rest = text[: heading.start()] + "\n" * text.count("\n", heading.start(), end) + text[end:]
    if _LIST.search(rest):
        raise ScenarioError(what, "a second list", _REMEDY, "several lists of Meshtastic nodes")
    if not is_node_list(nodes):
        found, problem = (
            (_HIDDEN, _NO_LIST) if nodes else ("0 nodes", "the list of Meshtastic nodes is empty")
        )
        raise ScenarioError(what, found, _REMEDY, problem)
    sections = {
        MY_INFO: _field(rest, MY_INFO, "myNodeNum", what, "the device's own node cannot be read"),
        PREFERENCES: _field(rest, PREFERENCES, "lora", what, "the radio's settings cannot be read"),
    }
    return _encoded(of_meshtastic({NODES: nodes, **sections}))


def _field(text: str, heading: str, key: str, what: str, problem: str) -> dict[str, object]:
    """Return the only field of a section that is read, or {} if the file lacks it. Raises ScenarioError if it is damaged.

    The rest of the section may be damaged, because people cut it off or type over its secrets.
    """
    remedy = f"the section {heading} as meshtastic --info prints it; or the file without that section"
    if field := re.search(rf'"{key}"\s*+:', text):
        value, end = _value_at(text, field.end(), what, problem, remedy)
        # A number may have been cut off, or partly typed over.
        if not isinstance(value, dict) and not re.match(r"\s*+[,}\n]", text[end:]):
            raise _damage(text, end, what, problem, remedy)
        if isinstance(value, dict) and _STRAY_SETTING.match(text, end):
            raise _damage(text, end, what, problem, remedy)
        return {key: value}
    if section := re.search(rf"{heading}:(?=\s*+\{{)", text):
        _value_at(
            text, section.end(), what, problem, remedy
        )  # only an intact section shows that it has no such field
    return {}


def _value_at(text: str, start: int, what: str, problem: str, remedy: str) -> tuple[object, int]:
    """Return the JSON value at or after an index, and the index of its end. Raises ScenarioError."""
    start = len(text) - len(text[start:].lstrip())
    try:
        return json.JSONDecoder().raw_decode(text, start)
    except json.JSONDecodeError as error:
        start = error.pos
    except ValueError, RecursionError:
        pass
    # This is outside the handler, so that the error keeps no reference to the text.
    raise _damage(text, start, what, problem, remedy)


def _damage(text: str, at: int, what: str, problem: str, remedy: str) -> ScenarioError:
    """Return an error that names the line of a damage, but does not quote it."""
    is_cut = not text[at:].strip()
    found, cause = (
        ("the end of the file", "the file is cut off") if is_cut else (_HIDDEN, "this line is damaged")
    )
    line = text.count("\n", 0, min(at, len(text.rstrip()))) + 1
    return ScenarioError(f"{what}, line {line}", found, remedy, f"{problem}, because {cause}")


def refuse_other_output(text: str, what: str) -> None:
    """Raise ScenarioError if a text that cannot be read is the output of `--traceroute` or `--nodes`."""
    # Some shells write the frame of a table in the wrong encoding, so any character outside ASCII may be a part of it.
    text = _COLOUR.sub("", text).encode("ascii", "replace").decode()
    for mark, problem, remedy in () if _LIST.search(text) else _OTHER_OUTPUTS:
        if mark.search(text):
            raise ScenarioError(what, "text for people to read", remedy, problem) from None


def is_node_list(tree: object) -> bool:
    """Whether JSON data is a list of Meshtastic nodes. A few ids may lack the `!`, because each node chooses its id."""
    return (
        isinstance(tree, dict)
        and any(node.startswith("!") for node in tree)
        and all(isinstance(entry, dict) and "num" in entry for entry in tree.values())
    )


def _excerpt_of_json(tree: object, what: str) -> bytes | None:
    """Return the public part of a device's export in JSON, or None for other JSON. Raises ScenarioError."""
    if not isinstance(tree, dict) or tree.keys() & _OF_NETWORKS:
        return None
    if _is_meshcore_export(tree):
        return _encoded(of_meshcore(tree))
    if is_node_list(tree.get(NODES)):
        return _encoded(of_meshtastic(tree))
    if NODES in tree and tree.keys() & {MY_INFO, PREFERENCES}:
        raise ScenarioError(what, _HIDDEN, _REMEDY, _NO_LIST)
    return None


def _is_meshcore_export(tree: dict[str, object]) -> bool:
    """Return whether it has contacts, and a private key or channels. The user chooses the sections of an export."""
    contacts = tree.get("contacts")
    if not isinstance(contacts, list):
        return False
    has_contacts = any(isinstance(contact, dict) and "public_key" in contact for contact in contacts)
    return isinstance(tree.get("private_key"), str) or (has_contacts and "channels" in tree)


def _encoded(excerpt: object) -> bytes:
    return json.dumps(excerpt, indent=1).encode()


def _has_mark(text: str) -> bool:
    text = "\n" + _COLOUR.sub("", text)
    return any(mark in text for mark in _MARKS)


def _parsed(text: str) -> object:
    """Return the data of a JSON document, perhaps below a comment, or None. A name in it may contain any mark."""
    try:
        return json.loads(_COMMENTS.sub("", text))
    except ValueError, RecursionError:
        return None
