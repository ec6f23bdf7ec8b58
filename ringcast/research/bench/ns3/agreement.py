"""Decides whether Ringcast's runs of a case agree with those of ns-3."""

from collections.abc import Sequence
from typing import NamedTuple

from ringcast.research.bench.ns3.cases import Case, Outcome

DELIVERY_POINTS, DELAY_SHARE = 2.0, 0.1  # by which Ringcast's mean may lie outside the range of ns-3's seeds
FEWEST_DELAYS = 100  # the mean of fewer says little


class Comparison(NamedTuple):
    """The runs of a case in both simulators, one for each seed."""

    case: Case
    ns3: Sequence[Outcome]
    ringcast: Sequence[Outcome]

    def delivery(self, runs: Sequence[Outcome]) -> float:
        """Return the percentage of messages that these runs delivered."""
        return (
            100 * sum(run.delivered for run in runs) / sum(run.offered for run in runs) / self.case.receivers
        )

    def delay_ms(self, runs: Sequence[Outcome]) -> float:
        """Return the mean delay of the messages that these runs delivered, or infinity if there are none."""
        delivered = sum(run.delivered for run in runs)
        return 1000 * sum(run.delay_sum_s for run in runs) / delivered if delivered else float("inf")

    @property
    def has_delay(self) -> bool:
        """Whether ns-3 delivers enough to compare delays."""
        return sum(run.delivered for run in self.ns3) >= FEWEST_DELAYS

    @property
    def delivery_difference(self) -> float:
        """Ringcast's delivery ratio minus that of ns-3, in percentage points."""
        return self.delivery(self.ringcast) - self.delivery(self.ns3)

    @property
    def delay_difference(self) -> float:
        """Ringcast's mean delay minus that of ns-3, in percent of the delay in ns-3."""
        return 100 * (self.delay_ms(self.ringcast) / self.delay_ms(self.ns3) - 1)

    def disagreements(self) -> list[str]:
        """Return a description for delivery and for delay, if Ringcast's mean lies too far outside ns-3's range."""
        descriptions = []
        ringcast_mean, ns3_values = (
            self.delivery(self.ringcast),
            sorted(self.delivery([run]) for run in self.ns3),
        )
        if not ns3_values[0] - DELIVERY_POINTS <= ringcast_mean <= ns3_values[-1] + DELIVERY_POINTS:
            descriptions.append(
                f"delivers {ringcast_mean:.1f} %, ns-3 {ns3_values[0]:.1f} to {ns3_values[-1]:.1f} %"
            )
        ringcast_mean, ns3_values = (
            self.delay_ms(self.ringcast),
            sorted(self.delay_ms([run]) for run in self.ns3),
        )
        if self.has_delay and not ns3_values[0] * (1 - DELAY_SHARE) <= ringcast_mean <= ns3_values[-1] * (
            1 + DELAY_SHARE
        ):
            descriptions.append(
                f"takes {ringcast_mean:.2f} ms, ns-3 {ns3_values[0]:.2f} to {ns3_values[-1]:.2f} ms"
            )
        return descriptions
