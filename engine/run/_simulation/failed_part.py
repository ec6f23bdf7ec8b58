"""Finds out whether the link or node that a command is about to fail is a part of the protocol's tree."""

from typing import Annotated, Literal

from pydantic import Field, with_config
from typing_extensions import TypedDict


@with_config(extra="forbid")
class FailedPart(TypedDict):
    """The role that a failed link or node had in the protocol's tree, as the nodes saw it just before the fault."""

    what: Annotated[Literal["link", "node"], Field(description="what has failed or was removed")]
    in_tree: Annotated[
        bool, Field(description="whether the link joined a node to its parent, or the node had a child")
    ]
