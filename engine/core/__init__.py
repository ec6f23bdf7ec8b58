"""Contains what both engines share: their interface, protocol declarations, the radio medium, random numbers and the trace."""
