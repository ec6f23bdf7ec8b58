"""Generates a page for each built-in protocol, from its declaration and the docstring of its module.

The pages are tracked (see tracked.py). The parts that open the web UI, and the long tables, are markers in those pages,
which only the built manual fills in.
"""

import sys
from functools import cache
from html import escape
from types import ModuleType

from backend import demos, examples
from docs_site import algorithms, demo, docstring, figures, references
from docs_site.families import FROM_S, NOTES, document, heading
from docs_site.markup import SITE, WRITTEN_BY, blocks, card, cards, plain, section, table
from engine.core.contents import argument_names
from engine.core.declare import Derived, Field, Layer, Message, Param, ProtocolSpec, fields
from engine.core.profile import SUMMARIES
from engine.core.promises import ASSUMED
from engine.registry import BUILT_IN, PROTOCOLS, families, profile_of

AXES = {
    "slot": "neighbours",
    "slot+6": "neighbours + 6",
    "pos": "own ring positions",
    "near": "each neighbour's ring positions",
    "channel": "channels",
    "node": "nodes",
}
"""All other axes are a number, or the name of a parameter."""
_ONLY_IN_A_CLONE = (
    '<p class="only-in-clone" data-search-exclude>The built manual adds examples, messages, state and'
    " parameters.</p>"
)


def pages() -> dict[str, str]:
    """Return the Markdown of each page by its path."""
    return {_path(name): page(spec) for name, spec in BUILT_IN.items()}


def navigation() -> list[dict[str, list[str]]]:
    """The pages by family, as mkdocs.yml would list them."""
    return [{heading(family): [_path(spec.name) for spec in specs]} for family, specs in families().items()]


def overview() -> str:
    """All systems with their pictures."""
    sections = []
    for family, specs in families().items():
        summary = f"{SUMMARIES[family]} {NOTES.get(family, '')}".strip()
        sections.append(section(f"### {heading(family)}", summary, cards(_card(spec.name) for spec in specs)))
    return blocks(*sections)


def sources() -> str:
    """The source of each protocol, for a page in the folder of their pages."""
    rows = [(f"[{plain(spec.title)}]({name}.md)", plain(spec.source)) for name, spec in BUILT_IN.items()]
    return table(("protocol", "source"), rows)


def page(spec: ProtocolSpec) -> str:
    """The page of one system."""
    module = _module(spec)
    description = docstring.read(module.__doc__ or "")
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
        f"# {spec.title}",
        WRITTEN_BY,
        f'<p class="lead">{escape(spec.summary, quote=False)}</p>',
        f"<!-- generated: protocol-demo {spec.name} -->",
        "\n".join(f"- **{term}:** {value}" for term, value in facts.items()),
        section("## How it works", plain(profile.how), stack, *description.algorithm),
        section("## From the paper to the code", algorithms.steps(spec.name)),
        section("## What it assumes", "\n".join(f"- {plain(sentence)}" for sentence in assumes)),
        section("## Errata and deviations", *description.deviations),
        section("## Weaknesses", *description.weaknesses),
        section("## The paper's figures", figures.summary(spec.name)),
        _ONLY_IN_A_CLONE,
        f"<!-- generated: protocol-details {spec.name} -->",
    )


def demo_figure(name: str) -> str:
    """Return the picture of a protocol's demo, which opens the run."""
    return played(name).figure()


def details(name: str) -> str:
    """Return the sections with a protocol's examples, messages, state and parameters."""
    spec = PROTOCOLS[name]
    layers = spec.layers[::-1]
    messages = [_message(m) for m in spec.messages if m.shape != "local"]
    return blocks(
        section("## Examples", _examples(spec)),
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
    return demo.play(document(PROTOCOLS[name]), FROM_S)


def _path(name: str) -> str:
    return f"systems/{name}.md"


def _card(name: str) -> str:
    spec, run = PROTOCOLS[name], played(name)
    return card(f"{SITE}systems/{name}.html", run.picture, spec.title, spec.summary, run.result)


def _module(spec: ProtocolSpec) -> ModuleType:
    """The module that declares a system."""
    if spec.nodes.classes:
        return sys.modules[spec.nodes.classes[0].__module__]
    modules = (module for name, module in sys.modules.items() if name.startswith("engine.protocols."))
    return next(module for module in modules if any(value is spec for value in vars(module).values()))


def _examples(spec: ProtocolSpec) -> str:
    """Return a Markdown list of links to the protocol's demos and examples."""
    own = demos.of(spec)
    items = [
        f'- <a href="{demo.href(run.scenario, run.from_s)}">{title}</a>. {plain(run.look_for)}'
        for title, run in (("Show me", own.show), ("Break it", own.break_it))
        if run
    ]
    for example in examples.listed(sweeps=False):
        scenario = examples.scenario(example.name)
        if scenario["protocol"]["name"] == spec.name:
            href = demo.href(scenario, examples.from_s(example.name))
            items.append(f'- <a href="{href}">{plain(example.title)}</a>. {plain(example.summary)}')
    return "\n".join(items)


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
