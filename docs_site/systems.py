"""Generates the page of each built-in protocol, from its declaration and the docstring of its module."""

import sys
from collections.abc import Callable
from functools import cache
from html import escape
from types import ModuleType
from typing import Any

from backend import demos, examples
from docs_site import algorithms, demo, docstring, figures, references
from docs_site.families import FROM_S, NOTES, document, heading
from docs_site.markup import SITE, blocks, card, cards, plain, section, table
from engine.core.contents import argument_names
from engine.core.declare import Derived, Field, Layer, Message, Param, ProtocolSpec, fields
from engine.core.profile import SUMMARIES, Family
from engine.core.promises import ASSUMED
from engine.registry import BUILT_IN, families, profile_of

AXES = {
    "slot": "neighbours",
    "slot+6": "neighbours + 6",
    "pos": "own ring positions",
    "near": "each neighbour's ring positions",
    "channel": "channels",
    "node": "nodes",
}
"""All other axes are a number, or the name of a parameter."""


def navigation() -> list[dict[str, list[str]]]:
    """The pages by family, as mkdocs.yml would list them."""
    return [{heading(family): [_path(spec.name) for spec in specs]} for family, specs in families().items()]


def overview() -> str:
    """Return a list of the protocols of each family."""

    def item(spec: ProtocolSpec) -> str:
        return f"- [{plain(spec.title)}]({SITE}{_path(spec.name)}): {plain(spec.summary)}"

    return blocks(
        "> The built manual shows these pictures. Here, each protocol has only its summary.",
        _by_family(lambda specs: "\n".join(map(item, specs)), {}),
    )


def pictures() -> str:
    """Return a card with a picture for each protocol, by family."""
    return _by_family(lambda specs: cards(_card(spec.name) for spec in specs), NOTES)


def _by_family(listed: Callable[[list[ProtocolSpec]], str], notes: dict[Family, str]) -> str:
    sections = []
    for family, specs in families().items():
        text = f"{SUMMARIES[family]} {notes.get(family, '')}".strip()
        sections.append(section(f"### {heading(family)}", text, listed(specs)))
    return blocks(*sections)


def papers() -> str:
    """Return the short names of the publications, and the source of each protocol."""
    rows = [(f"[{plain(x.title)}]({SITE}{_path(x.name)})", plain(x.source)) for x in BUILT_IN.values()]
    return blocks(references.short_names(), table(("protocol", "source"), rows))


def summary(name: str) -> str:
    """Return a protocol's summary, and the line that stands for its demo in the repository."""
    return blocks(
        plain(BUILT_IN[name].summary),
        "> The built manual shows a run here. To watch this protocol, [start Ringcast](../install.md), and choose"
        f" {plain(BUILT_IN[name].title)} in the web UI.",
    )


def summary_with_demo(name: str) -> str:
    """Return a protocol's summary, and the picture of its demo, which opens the run."""
    return blocks(f'<p class="lead">{escape(BUILT_IN[name].summary, quote=False)}</p>', played(name).figure())


def description(name: str) -> str:
    """Return the facts about a protocol, its algorithm, its limits and the figures of its paper."""
    spec = BUILT_IN[name]
    module = _module(spec)
    text = docstring.read(module.__doc__ or "")
    file = module.__name__.replace(".", "/") + ".py"
    profile = profile_of(spec)
    facts = {
        "Full name": plain(profile.full_name),
        "Based on": references.markdown(*references.OF_PROTOCOL.get(spec.name, ())) or plain(spec.source),
        "Self-stabilising": "yes" if spec.stabilises else "no",
        "Subscriptions": "none" if not spec.services else "by content" if spec.by_content else "by channel",
        "Name in scenarios": f"`{spec.name}`",
        "Code": f"[{plain(file)}](../../{file})",
    }
    declared = spec.promised.assumptions.items()
    assumes = [*profile.assumes, *(f"{ASSUMED[a]} {reason}" for a, reason in declared)]
    stack = table(("layer", "what it does"), [(plain(x.title), plain(x.summary)) for x in spec.layers[::-1]])
    return blocks(
        "\n".join(f"- **{term}:** {value}" for term, value in facts.items()),
        section("## How it works", plain(profile.how), stack, *text.algorithm),
        section("## From the paper to the code", algorithms.steps(spec.name)),
        section("## What it assumes", "\n".join(f"- {plain(sentence)}" for sentence in assumes)),
        section("## Errata and deviations", *text.deviations),
        section("## Weaknesses", *text.weaknesses),
        section("## The paper's figures", figures.summary(spec.name)),
    )


def runs(name: str, *, live: bool = False) -> str:
    """Return the section that lists a protocol's demos and examples. If `live`, their titles open them in the web UI."""
    own = demos.of(BUILT_IN[name])
    items = [
        (_opening(title, run.scenario, run.from_s) if live else f"*{title}* in the web UI", run.look_for)
        for title, run in (("Show me", own.show), ("Break it", own.break_it))
        if run
    ]
    for x in examples.listed(sweeps=False):
        scenario, from_s = examples.scenario(x.name), examples.from_s(x.name)
        if scenario["protocol"]["name"] == name:
            link = _opening(x.title, scenario, from_s) if live else demo.file_link(x.name, x.title)
            items.append((link, x.summary))
    return section("## Examples", "\n".join(f"- {link}. {plain(text)}" for link, text in items))


def details(name: str) -> str:
    """Return the sections with a protocol's messages, state and parameters."""
    spec = BUILT_IN[name]
    layers = spec.layers[::-1]
    messages = [_message(m) for m in spec.messages if m.shape != "local"]
    return blocks(
        section("## Messages", table(("message", "meaning", "fields"), messages)),
        section(
            "## State",
            "These tables list the variables that each node stores, from the top layer down.",
            *map(_state, layers),
        ),
        section(
            "## Parameters",
            "A scenario replaces some declared defaults with [automatic values](../defaults.md#the-protocol)."
            " For example, all protocols renew subscriptions every 2 s on the ideal radio.",
            _parameters(spec.params),
            *(section(f"### {layer.title}", _parameters(layer.params)) for layer in layers),
        ),
    )


@cache
def played(name: str) -> demo.Demo:
    """Simulate a protocol in the scenario of its family, and return the demo."""
    return demo.play(document(BUILT_IN[name]), FROM_S)


def _path(name: str) -> str:
    return f"systems/{name}.md"


def _card(name: str) -> str:
    spec, run = BUILT_IN[name], played(name)
    return card(f"{SITE}systems/{name}.html", run.picture, spec.title, spec.summary, run.result)


def _module(spec: ProtocolSpec) -> ModuleType:
    """The module that declares a system."""
    if spec.nodes.classes:
        return sys.modules[spec.nodes.classes[0].__module__]
    modules = (module for name, module in sys.modules.items() if name.startswith("engine.protocols."))
    return next(module for module in modules if any(value is spec for value in vars(module).values()))


def _opening(title: str, scenario: dict[str, Any], from_s: float) -> str:
    return f'<a href="{demo.href(scenario, from_s)}">{plain(title)}</a>'


def _message(message: Message) -> tuple[str, ...]:
    return (
        f"`{message.name}`",
        plain(message.doc),
        " ".join(f"`{name}`" for name in argument_names(message.type)),
    )


def _state(layer: Layer) -> str:
    """Return the section that lists a layer's variables."""
    shown = (field for field in fields(layer.state) if not isinstance(field.kind, Derived))
    variables = table(("variable", "meaning", "number of entries"), map(_variable, shown))
    return section(f"### {layer.title}", variables)


def _variable(field: Field) -> tuple[str, ...]:
    unit = f" ({field.kind.unit})" if field.kind.unit else ""
    axes = " × ".join(AXES.get(axis, axis) for axis in field.axes)
    return f"`{field.name}`", plain(field.kind.label + unit), plain(axes or "1")


def _parameters(params: tuple[Param, ...]) -> str:
    return table(("parameter", "declared default", "meaning"), map(_parameter, params))


def _parameter(param: Param) -> tuple[str, ...]:
    symbol = f" ({param.symbol})" if param.symbol else ""
    meaning = f"**{plain(param.title + symbol)}.** " * bool(param.title) + plain(param.help)
    if param.kind in ("int", "float"):
        unit = f"&nbsp;{param.unit}" if param.unit else ""
        default = "empty" if param.default is None else f"{param.default:,.12g}{unit}"
        meaning += f" The range is {param.lo:,.12g} to {param.hi:,.12g}{unit}."
    else:
        default = f"`{param.default}`" if param.default else "empty"
        meaning += "".join(f"<br>`{value}`: {plain(title)}" for value, title in param.choices)
    return f"`{param.name}`", default, meaning
