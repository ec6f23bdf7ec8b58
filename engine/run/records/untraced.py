"""Detects when Ringcast cannot trace a protocol's publications, so that their hops and transmissions are unknown.

Ringcast follows a publication through the messages that have the shape `publication` and its number in the field
`publication`. It cannot follow a declared batch, and it cannot tell an undescribed announcement from a copy. In a protocol
in ordinary Python, it follows each `Publication` among the arguments of a message.
"""

from collections.abc import Sequence

from engine.core.declare import ProtocolSpec
from engine.run.records.deliveries import Publication

_UNKNOWN = "Hops, transmissions of publications and bytes for publications are not reported"


def unclear_messages(spec: ProtocolSpec) -> list[str]:
    """Return the names of the message types for which it is unclear whether they carry a publication or only name it.

    If several types have the shape and the field `publication`, these are the types that no layer lists in `messages`.
    """
    described = {m.type for layer in spec.layers for m in layer.messages}
    with_publication_field = [
        m.type for m in spec.messages if m.shape == "publication" and "publication" in m.type.__annotations__
    ]
    return (
        [kind.__name__ for kind in with_publication_field if kind not in described]
        if len(with_publication_field) > 1
        else []
    )


def _sends_only_unseen(spec: ProtocolSpec) -> bool:
    """Return whether the protocol can forward publications only in messages that Ringcast cannot follow.

    That is so if its publishing layer handles radio messages, but no message is declared to carry a publication.
    """
    shapes = {m.type: m.shape for m in spec.messages}
    publishing = [layer for layer in spec.layers if spec.services.get("publish") in layer.on]
    return (
        not spec.nodes.packs_messages
        and "publication" not in shapes.values()
        and any(shapes[m] != "local" for layer in publishing for m in layer.on)
    )


def why_untraced(spec: ProtocolSpec, publications: Sequence[Publication]) -> str:
    """Return a warning if the hops and transmissions of these publications are unknown, and "" if they are known."""
    if not publications:
        return ""
    if unclear := unclear_messages(spec):
        return (
            f"{_UNKNOWN}, because several message types have the field `publication`, and Ringcast cannot tell which of "
            f"them carry the payload. The total bytes include a payload in each of them. Describe {', '.join(unclear)} in "
            "the layer's `messages` with Message(type, name, shape, description). The shape is "
            '"publication" for a message that carries the payload, and "structure" for an announcement or a request.'
        )
    # These message types carry publications, but have no field that says which publication.
    unnumbered = [
        m for m in spec.messages if m.shape == "publication" and "publication" not in m.type.__annotations__
    ]
    if (
        unnumbered
        or _sends_only_unseen(spec)
        or any(hops is None for p in publications for _, hops in p.delivered.values())
    ):
        cause = "publications reach nodes outside the messages that Ringcast follows"
        return f"{_UNKNOWN}, because {cause}{spec.nodes.wording.untraced}"
    return ""
