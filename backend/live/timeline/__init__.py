"""Keeps what a session needs to begin at a moment or return to it: its start, branches, snapshots and history."""
