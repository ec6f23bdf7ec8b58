"""Tells viewers the values of the fields that a run's document omits."""

from typing import Any

from backend.live.wire.welcome import AutomaticChanged
from engine.run.run import Run

PARTS = ("topology", "clients", "radio", "mobility", "workload")


class OmittedValues:
    """The automatic values of a track, as its viewers know them."""

    def __init__(self, run: Run) -> None:
        self._scenario, self.automatic = run.scenario, run.automatic

    def news(self, run: Run) -> AutomaticChanged | None:
        """Return the message with the automatic values that have changed since the last call, if any have."""
        if run.scenario is self._scenario:
            return None
        self._scenario, now = run.scenario, run.automatic
        changed = {path: x for path, x in now.items() if x != self.automatic.get(path)}
        self.automatic = now
        return AutomaticChanged(values=changed) if changed else None

    def defaults(self) -> dict[str, Any]:
        """Return the omitted fields that are not automatic, by their paths."""
        scenario = self._scenario
        found = scenario.model_dump(
            mode="json", exclude={*scenario.model_fields_set, *PARTS}, exclude_none=True
        )
        for name in PARTS:
            if (part := getattr(scenario, name)) is not None:
                written = part.model_fields_set if name in scenario.model_fields_set else set()
                values = part.model_dump(mode="json", by_alias=True, exclude=written, exclude_none=True)
                found |= {f"{name}.{field}": x for field, x in values.items()}
        return {path: x for path, x in found.items() if path not in self.automatic}
