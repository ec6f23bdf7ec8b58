"""Contains what both engines share: their interface, declarations, the radio medium, random numbers and the trace."""
