"""This module lists all radio models. To add a model, write its file in this package and add its class to `Models`."""

from typing import Annotated, Any, TypeAlias

from pydantic import BeforeValidator, Field

from engine.documents.validation import load_part
from engine.radios.ideal import IdealRadio
from engine.radios.log_distance import LogDistance
from engine.radios.lora import LoRa
from engine.radios.measured import Measured
from engine.radios.unit_disk import UnitDisk

Models: TypeAlias = IdealRadio | Measured | UnitDisk | LogDistance | LoRa


def _ideal_by_default(value: object) -> object:
    return {"kind": "ideal", **value} if isinstance(value, dict) and "kind" not in value else value


AnyRadio: TypeAlias = Annotated[Models, Field(discriminator="kind"), BeforeValidator(_ideal_by_default)]
"""The radio of a scenario document."""


def load_radio(data: dict[str, Any]) -> AnyRadio:
    """Validate the `radio` object of a scenario, and return the radio model. Raises ScenarioError."""
    radio: AnyRadio = load_part(AnyRadio, data, "radio")
    return radio
