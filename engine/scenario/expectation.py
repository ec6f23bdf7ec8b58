"""Defines a scenario's `expect` field: the correct outcome, which the checker writes into its counterexamples."""

from typing import Annotated, Literal

from pydantic import Field

from engine.documents.field_types import NodeId, Part, Time, WholeNumber

NAME = "Counterexample: "
"""The beginning of a counterexample's name."""
Expected = Literal[
    "delivery",
    "judged-delivery",
    "no-delivery",
    "no-route",
    "correct",
    "locality",
    "no-error",
    "memory",
    "budget",
    "resumable",
    "no-warning",
]


class Expectation(Part):
    """What a correct protocol does in this scenario. It does not affect the run."""

    what: Expected = Field(
        description="what is expected. `delivery`: the publication arrives exactly once; "
        "`judged-delivery`: it arrives if the judges call "
        "every layer correct; `no-delivery`: only subscribers get it; `no-route`: it is not sent to the node; "
        "`correct`: every layer is correct; `locality`: "
        "rules use only their own node's state; `no-error`: no rule fails, and there is no message storm; "
        "`memory`: no node holds more than `at_most` entries; `budget`: the nodes send at most `at_most` messages "
        "from the first publication on; `resumable`: a run that is resumed from snapshots equals the uninterrupted run; "
        "`no-warning`: a class causes no warning about a generator, a cache or a subclass of `set`"
    )
    by_s: Time = Field(description="the virtual time by which the outcome is known")
    node: NodeId | None = Field(default=None, description="the receiver's id; default: every receiver")
    publication: Annotated[int, WholeNumber(1, 10**9)] | None = Field(
        default=None, description="its number, counted from 1 in order of time; default: every publication"
    )
    at_most: Annotated[int, WholeNumber(0, 10**18)] | None = Field(
        default=None, description="the limit for `memory` and `budget`; default: no limit"
    )
