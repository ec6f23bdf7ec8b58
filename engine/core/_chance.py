"""Names the reasons for which a frame is lost at random, as opposed to a failure or a command."""

from engine.core.trace import REASONS

BY_CHANCE = ("loss", "fading", "collision", "busy")
CHANCE_CODES = tuple(map(REASONS.index, BY_CHANCE))
