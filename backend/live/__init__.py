"""Runs live sessions: simulates each run at the chosen speed, and streams it to its viewers over WebSockets."""
