"""Defines the task of a check: the promises, cases and limits that a protocol is tested for."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from engine.check.case import Case
from engine.check.domains import spared
from engine.check.stated_limits import Limits
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.promises import Promise, Promises

SERVICES = ("subscribe", "unsubscribe", "publish")


@dataclass(frozen=True)
class Task:
    """The settings of one check. By default, a protocol is tested for its own promises and deadlines.

    times: `settle_s` and `deliver_s` of an exercise. With them, the protocol's promises and judges do not count.
    trees: whether the networks have no cycle.
    example: one more case. It is simulated after the random cases, and before the cases of `limits`.
    budget: the most messages that the example may take.
    leases: whether the routes of the example must end when they are not renewed.
    limits: what an exercise states about its networks and its answers.
    exhaustive: whether the full search of schedules and networks replaces the short search. `cases` may then be 0.
    nodes: the largest networks of the full search. The default is `exhaustive.DEFAULT_NODES`.
    """

    promises: tuple[Promise, ...] = ()
    cases: int = 100
    seed: int = 1
    params: Mapping[str, Any] = field(default_factory=dict)
    times: Promises | None = None
    trees: bool = False
    example: Case | None = None
    budget: int | None = None
    exercise: str | None = None
    exhaustive: bool = False
    nodes: int | None = None
    leases: bool = False
    limits: Limits = field(default_factory=Limits)

    def with_options(
        self,
        cases: int | None = None,
        seed: int | None = None,
        *,
        exhaustive: bool = False,
        nodes: int | None = None,
    ) -> Task:
        """Return the task with the options that a user has given. Raises ScenarioError.

        An exhaustive check has random cases only if the user or an exercise asks for them.
        """
        if nodes is not None and not exhaustive:
            allowed = "nodes together with the option exhaustive"
            raise ScenarioError("nodes", nodes, allowed, "only an exhaustive check has a number of nodes")
        if cases is None:
            cases = 0 if exhaustive and self.exercise is None else self.cases
        seed = self.seed if seed is None else seed
        return replace(self, cases=cases, seed=seed, exhaustive=exhaustive, nodes=nodes)

    def objection(self, spec: ProtocolSpec) -> str:
        """Return an error message if the exercise cannot test this protocol properly, or else ""."""
        if self.times is None:
            return ""
        if missing := [service for service in SERVICES if service not in spec.services]:
            return (
                f"The protocol does not handle requests to {missing[0]}. Put the layer "
                "SUBSCRIPTIONS below your layer."
            )
        return self.limits.objection(spec) or (spared(spec) if Promise.CORRUPTION in self.promises else "")
