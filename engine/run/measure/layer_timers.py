"""Names the step of each judged layer in a repair, and chooses the timers that are shown with it.

Everything follows from the declarations. A timer only belongs to its layer: nothing says that it has caused a delay.
"""

from typing import Annotated, TypedDict

from pydantic import Field, with_config

from engine.core.declare import Layer, Param
from engine.run.state import RunState

_MOST_PERIODS = 2


@with_config(extra="forbid")
class LayerTimer(TypedDict):
    """A parameter that sets a timer of a layer."""

    name: Annotated[str, Field(description="the parameter's name in `protocol.params` of a scenario")]
    phrase: Annotated[
        str, Field(description='the words before the value, such as "leases every", or else the title')
    ]
    value: Annotated[float, Field(description="in this run, also if link selection or the radio has set it")]
    unit: str
    help: str


@with_config(extra="forbid")
class LayerStep(TypedDict):
    """How a judged layer appears in the chart of a repair."""

    layer: Annotated[str, Field(description="the layer's name")]
    phrase: Annotated[str, Field(description='such as "Renumber the ring", or else the layer\'s title')]
    timers: list[LayerTimer]


def layer_steps(run: RunState) -> list[LayerStep]:
    """Return the step and the timers of each layer that the run judges, bottom up."""
    declared = {p.name: p for layer in run.protocol.layers for p in layer.params}
    declared |= {p.name: p for p in run.protocol.params}
    return [
        LayerStep(
            layer=layer.name,
            phrase=layer.step or layer.title,
            timers=[
                _timer(declared[name], run.params[name])
                for name in timer_names(layer)
                if name in declared and isinstance(run.params.get(name), int | float)
            ],
        )
        for layer in run.protocol.judged
        if layer.name in run.layers
    ]


def timer_names(layer: Layer) -> list[str]:
    """Return the parameters that a layer shows as its timers.

    These are a timeout and the period of which it is a multiple, or else the layer's first two own periods. All parameters
    with a phrase follow.
    """
    own = {p.name for p in layer.params}
    timeouts = [name for p in layer.params if p.multiple_of for name in (p.multiple_of, p.name)]
    periods = [name for name in dict.fromkeys(layer.every.values()) if name in own][:_MOST_PERIODS]
    return list(dict.fromkeys([*(timeouts or periods), *(p.name for p in layer.params if p.phrase)]))


def _timer(param: Param, value: float) -> LayerTimer:
    phrase = param.phrase or param.title or param.name
    return LayerTimer(name=param.name, phrase=phrase, value=value, unit=param.unit, help=param.help)
