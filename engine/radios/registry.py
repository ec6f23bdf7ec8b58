"""The radio models there are. A new one is a file beside this one, and a name here."""

from typing import Annotated, Any, TypeAlias

from pydantic import BeforeValidator, Field

from engine.documents.validation import load_part
from engine.radios.ideal import IdealRadio
from engine.radios.log_distance import LogDistance
from engine.radios.measured import Measured
from engine.radios.radio import Radio
from engine.radios.unit_disk import UnitDisk

Models: TypeAlias = IdealRadio | Measured | UnitDisk | LogDistance


def _ideal_by_default(value: object) -> object:
    return {"kind": "ideal", **value} if isinstance(value, dict) and "kind" not in value else value


AnyRadio: TypeAlias = Annotated[Models, Field(discriminator="kind"), BeforeValidator(_ideal_by_default)]
"""The radio of a scenario document."""


def load_radio(data: dict[str, Any]) -> Radio:
    """One checked radio.

    Raises: ScenarioError
    """
    radio: Radio = load_part(AnyRadio, data, "radio")
    return radio
