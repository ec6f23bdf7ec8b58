"""Contains the core of the simulator: protocol declarations, the interpreted engine, random numbers and the trace."""
