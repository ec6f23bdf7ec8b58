"""Defines each publication that a built-in protocol comes from, and words it for the manual, CITATION.cff and the web UI.

A protocol's file names its source in its own words, because users copy and share that file. A test compares those words,
and all other prose that cites these publications, with this table.
"""

from collections.abc import Mapping
from dataclasses import dataclass

from docs_site.markup import blocks, plain, table


@dataclass(frozen=True)
class Reference:
    """A publication. Each author is written as initials and a family name, and the last author may be "et al."."""

    authors: tuple[str, ...]
    title: str
    year: int
    venue: str = ""
    details: str = ""
    doi: str = ""
    arxiv: str = ""

    def text(self) -> str:
        """Return the reference as plain text."""
        return self._worded(self.title, f"doi:{self.doi}", f"arXiv:{self.arxiv}")

    def markdown(self) -> str:
        """Return the reference as Markdown, with links."""
        return self._worded(
            f"*{plain(self.title)}*",
            f"[doi:{self.doi}](https://doi.org/{self.doi})",
            f"[arXiv:{self.arxiv}](https://arxiv.org/abs/{self.arxiv})",
        )

    def _worded(self, title: str, doi: str, arxiv: str) -> str:
        authors = ", ".join(self.authors).replace(", et al.", " et al.")
        facts = (f"{self.venue} {self.year}".strip(), self.details, self.doi and doi, self.arxiv and arxiv)
        return f"{authors}: {title}. {', '.join(filter(None, facts))}."


_PSVR_AUTHORS = ("G. Siegemund", "V. Turau")
_PSVR_TITLE = "PSVR – Self-stabilizing Publish/Subscribe Communication for Ad-hoc Networks"
_PSVR_SERIES, _PSVR_VOLUME, _PSVR_PAGES = "LNCS", 10083, (346, 351)

PSVR = Reference(
    _PSVR_AUTHORS,
    _PSVR_TITLE,
    2016,
    "SSS",
    f"{_PSVR_SERIES} {_PSVR_VOLUME}, pages {_PSVR_PAGES[0]}–{_PSVR_PAGES[1]}",
    doi="10.1007/978-3-319-49259-9_27",
)
PSVR_LONG = Reference(_PSVR_AUTHORS, _PSVR_TITLE, 2016, arxiv="1609.06841")
SLIDES = Reference(
    ("G. Siegemund", "K. Maâmra", "V. Turau"),
    "A Self-stabilizing Publish/Subscribe Middleware for WSN",
    2015,
    "NetSys",
    "the slides of the talk",
)
RINGPS = Reference(
    ("G. Siegemund", "V. Turau", "K. Maâmra"),
    "A Self-stabilizing Publish/Subscribe Middleware for Wireless Sensor Networks",
    2015,
    "NetSys",
)
HASH = Reference(
    ("J. Li", "W. Zhang", "X. Xia"), "Scalable Publish/Subscribe Service in Wireless Mesh Networks", 2011
)
SPINE = Reference(
    ("J. A. Briones", "B. Koldehofe", "K. Rothermel"),
    "SPINE: Publish/Subscribe for Wireless Mesh Networks through Self-Managed Intersecting Paths",
    2008,
    "I2CS",
)
MFT = Reference(
    ("U. Amozarrain", "M. Larrea"), "Using publish/subscribe for message routing in mobile environments", 2023
)
SHEN = Reference(
    ("Z. Shen",),
    "Techniques for building a scalable and reliable distributed content-based publish/subscribe system",
    2007,
    details="PhD thesis, Iowa State University",
)
MPL = Reference(
    ("J. Hui", "R. Kelsey"),
    "Multicast Protocol for Low-Power and Lossy Networks (MPL)",
    2016,
    details="RFC 7731",
)
TRICKLE = Reference(("P. Levis", "et al."), "The Trickle Algorithm", 2011, details="RFC 6206")
DIJKSTRA = Reference(
    ("E. W. Dijkstra",), "Self-stabilizing systems in spite of distributed control", 1974, details="CACM 17"
)
SB = Reference(
    ("Y. Zheng", "J. Cao", "M. Liu", "J. Wang"),
    "Efficient Event Delivery in Publish/Subscribe Systems for Wireless Mesh Networks",
    2007,
    "WCNC",
)
SF = Reference(
    ("S. Castelli", "P. Costa", "G. P. Picco"),
    "Modeling the Communication Costs of Content-based Routing: The Case of Subscription Forwarding",
    2007,
    "DEBS",
    "pages 38–49",
    doi="10.1145/1266894.1266902",
)
BROKERS = Reference(
    ("G. Mühl", "M. A. Jaeger", "et al."),
    "Self-stabilizing Publish/Subscribe Systems: Algorithms and Evaluation",
    2005,
)
SIMPLE_ROUTING = Reference(
    ("G. Banavar", "et al."),
    "An efficient multicast protocol for content-based publish-subscribe systems",
    1999,
    "ICDCS",
    "pages 262–272",
)
PHOENIX = Reference(
    ("Z. Salvador", "M. Larrea", "A. Lafuente"),
    "Phoenix: A protocol for seamless client mobility in publish/subscribe",
    2012,
    "NCA",
    "pages 111–120",
)
AODV = Reference(
    ("C. Perkins", "E. Belding-Royer", "S. Das"),
    "Ad hoc On-Demand Distance Vector (AODV) Routing",
    2003,
    details="RFC 3561",
)

SHORT_NAMES = {"PSVR": PSVR, "slides": SLIDES, "Hash": HASH, "SPINE": SPINE, "MFT": MFT}
"""The five publications that the code and the manual cite by a short name."""
OF_PROTOCOL: dict[str, tuple[Reference, ...]] = {
    "psvr": (PSVR,),
    "psvr2": (PSVR,),
    "ringps": (SLIDES, RINGPS),
    "shen": (SHEN,),
    "single-tree": (PSVR,),
    "source-trees": (PSVR,),
    "flooding": (SLIDES,),
    "mpl": (MPL, TRICKLE),
    "token-ring": (DIJKSTRA,),
    "hash": (HASH,),
    "sb": (SB,),
    "sf": (SF,),
    "brokers": (BROKERS,),
    "spine": (SPINE,),
    "rb": (SPINE,),
    "simple-routing": (SIMPLE_ROUTING,),
    "phoenix": (PHOENIX,),
    "mft": (MFT,),
    "aodv": (AODV,),
    "managed-flooding": (),  # its source is a firmware
}
"""The publications of each built-in protocol."""

_LONG_VERSION = "Ringcast's section and figure numbers refer to the long version"


def markdown(*references: Reference) -> str:
    """Return references as one line of Markdown. PSVR's paper is followed by its long version."""
    link = f"[arXiv:{PSVR_LONG.arxiv}](https://arxiv.org/abs/{PSVR_LONG.arxiv})"
    return " ".join(x.markdown() + f" {_LONG_VERSION}, {link}." * (x == PSVR) for x in references)


def short_names() -> str:
    """Return the manual's table of the publications that have a short name."""
    return blocks(
        'The code and the manual cite five publications by these short names, as in "PSVR §4.2".',
        table(("short name", "publication"), [(name, markdown(x)) for name, x in SHORT_NAMES.items()]),
    )


def psvr_text() -> str:
    """Return the citation of PSVR that the web UI shows."""
    return f"{PSVR.text()} {_LONG_VERSION}, arXiv:{PSVR_LONG.arxiv}."


def cff() -> str:
    """Return the list `references` of CITATION.cff, with both versions of PSVR's paper."""
    paper = {
        "collection-title": f"{PSVR.venue} {PSVR.year}: Stabilization, Safety, and Security of Distributed Systems",
        "volume-title": f"{_PSVR_SERIES} {_PSVR_VOLUME}",
        "start": _PSVR_PAGES[0],
        "end": _PSVR_PAGES[1],
        "doi": PSVR.doi,
    }
    long_version = {"url": f"https://arxiv.org/abs/{PSVR_LONG.arxiv}", "notes": f"{_LONG_VERSION}."}
    entries = (*_cff_entry("conference-paper", PSVR, paper), *_cff_entry("article", PSVR_LONG, long_version))
    return "\n".join(("references:", *entries))


def _cff_entry(kind: str, reference: Reference, more: Mapping[str, object]) -> list[str]:
    lines = [f"  - type: {kind}", "    authors:"]
    for author in reference.authors:
        initials, family = author.rsplit(" ", 1)
        lines += [f"      - family-names: {family}", f"        given-names: {initials}"]
    for key, value in {"title": reference.title, "year": reference.year, **more}.items():
        lines.append(f"    {key}: {value!r}" if ": " in str(value) else f"    {key}: {value}")
    return lines
