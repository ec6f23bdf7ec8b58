"""Lists the mobility models. To add a model, write a file beside this one and add its class here."""

from typing import Annotated, TypeAlias

from pydantic import Field

from engine.mobility.static import Static
from engine.mobility.trace import Trace
from engine.mobility.waypoint import Waypoint

AnyMobility: TypeAlias = Annotated[Static | Waypoint | Trace, Field(discriminator="kind")]
"""The mobility of a scenario document."""
