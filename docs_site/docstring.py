"""Turns the docstring of a protocol into Markdown.

A label such as `Source:` begins a paragraph, also within a line. `Deviations:` and `Weakness:` get sections of their own.
Indented lines that begin with the name of a message become a list, as do lines that begin with `-` or a number.
"""

import re
from dataclasses import dataclass, field

from docs_site.markup import blocks, plain

LABEL = r"(?:Source|Stabilises|Symbols|In the paper's words|(?:Deviations?|Weakness(?:es)?)(?:,[^:.]+)?):"
ITEM = re.compile(r"^(?: *(-|\d+\.)|  ([A-Z]{3,}(?:, [A-Z]{3,})*)) +", re.MULTILINE)


@dataclass
class Description:
    """Paragraphs of Markdown, by section."""

    algorithm: list[str] = field(default_factory=list)
    deviations: list[str] = field(default_factory=list)
    weaknesses: list[str] = field(default_factory=list)


def read(docstring: str) -> Description:
    """The parts of a docstring, but for its first sentence: the declaration has a summary."""
    description = Description()
    for paragraph in re.split(rf"\n\n|\s(?={LABEL})", docstring.strip())[1:]:
        if paragraph.startswith("Deviation"):
            description.deviations.append(_markdown(_below_heading(paragraph)))
        elif paragraph.startswith("Weakness"):
            description.weaknesses.append(_markdown(_below_heading(paragraph)))
        else:
            description.algorithm.append(_markdown(paragraph))
    return description


def _below_heading(paragraph: str) -> str:
    """Without its first word, which the heading has."""
    text = re.sub(r"^\w+[:,] ?", "", paragraph)
    return text[:1].upper() + text[1:]


def _markdown(paragraph: str) -> str:
    lead, *parts = ITEM.split(paragraph)
    items = [
        f"{mark or f'- **{message}**:'} {plain(text)}"
        for mark, message, text in zip(parts[::3], parts[1::3], parts[2::3], strict=True)
    ]
    return blocks(re.sub(f"^{LABEL}", r"**\g<0>**", plain(lead)), "\n".join(items))
