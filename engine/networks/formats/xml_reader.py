"""Parses XML element by element, for all XML formats.

defusedxml refuses entities, so that no file can expand without limit or fetch another file.
"""

import io
import re
from collections.abc import Iterator
from typing import Any
from xml.etree.ElementTree import ParseError

from defusedxml import DefusedXmlException
from defusedxml.ElementTree import iterparse

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DEPTH
from engine.networks.formats.format import Content

_OWN_ENCODING = re.compile(rb"""<\?xml[^>]{0,60}encoding=["'](?!utf|us-ascii|ascii)""", re.IGNORECASE)


def elements(content: Content, root: str, title: str) -> Iterator[tuple[str, Any]]:
    """Yield the local tag and the element at each end tag. The root must be `root`; `title` names the format in errors.

    Raises: ScenarioError
    """
    file_name = content.name
    # Editors save a file in another encoding and leave "UTF-8" in its first line, so only other declarations count.
    source = (
        io.BytesIO(content.data) if _OWN_ENCODING.match(content.data) else io.StringIO(content.text.lstrip())
    )
    depth = 0
    try:
        for event, element in iterparse(source, events=("start", "end")):
            if event == "end":
                depth -= 1
                yield local_name(element.tag), element
                continue
            depth += 1
            if depth > MAX_DEPTH:
                raise ScenarioError(
                    file_name,
                    f"<{local_name(element.tag)[:40]}>",
                    f"at most {MAX_DEPTH} levels",
                    "nested too deeply",
                )
            if depth == 1 and local_name(element.tag) != root:
                tag = f"<{local_name(element.tag)[:40]}>"
                raise ScenarioError(
                    file_name, tag, f"{title}: a file that starts with <{root}>", f"not {title}"
                )
    except ParseError as e:
        line, column = e.position
        where = f"{file_name}, line {line}, column {column + 1}"
        raise ScenarioError(
            where, _line(source.getvalue(), line, column), f"well-formed XML ({e.msg})", "not XML"
        ) from None
    except DefusedXmlException as e:
        raise ScenarioError(
            file_name, type(e).__name__, "XML without entities of its own", "entities are not read"
        ) from None
    # The parser raises these for an encoding that it does not know or cannot handle.
    except (ValueError, LookupError) as e:
        raise ScenarioError(file_name, str(e)[:80], "XML in UTF-8", "unreadable XML") from None


def _line(data: bytes | str, line: int, column: int) -> str:
    """Return the text around a line and a column, for errors."""
    lines = (data.encode() if isinstance(data, str) else data).splitlines()
    text = lines[line - 1].decode("utf-8", "replace") if line <= len(lines) else ""
    return text[max(0, column - 20) : column + 20].strip()


def local_name(tag: str) -> str:
    """A tag without its namespace."""
    return tag.rpartition("}")[2]
