"""Holds the runs of a session: its main track, the compared tracks that follow it, and the limits on their size."""
