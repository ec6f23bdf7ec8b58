"""Traces of links that change over time. Each reader notes its changes in a `recording.Recording`."""
