"""Keeps the deprecated members of `Simulation` working, because users' own commands may use them."""

from typing import Any

from engine.core.deprecation import deprecated
from engine.run._environment.environment import Environment
from engine.run.memory import check_memory


def _of_losses(old: str, new: str) -> property:
    """Return a property that warns that `Simulation.<old>` is deprecated, and forwards to `simulation.losses.<new>`."""

    def losses(simulation: Environment) -> Any:
        deprecated(f"Simulation.{old}", f"simulation.losses.{new}", depth=2)
        return simulation.losses

    return property(lambda self: getattr(losses(self), new), lambda self, x: setattr(losses(self), new, x))


class DeprecatedSimulation(Environment):
    """A base class of `Simulation`. Each member warns, and names its replacement."""

    base_loss, link_loss = _of_losses("base_loss", "base"), _of_losses("link_loss", "by_link")
    bursts, measured = _of_losses("bursts", "bursts"), _of_losses("measured", "measured")

    def digest(self) -> str:
        deprecated("Simulation.digest()", "simulation.sim.digest_hex()")
        return self.sim.digest_hex()

    def medium(self) -> Any:
        deprecated("Simulation.medium()", "simulation.update_signals()")
        return self._model.medium()

    def check_memory(self, degrees: list[int], path: str) -> None:
        deprecated("Simulation.check_memory()", "simulation.check_room()")
        check_memory(self.spec, degrees, self.env.channels, self.par, path)
