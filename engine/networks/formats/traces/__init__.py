"""Reads traces of links that change over time. Each reader collects its changes in a `recording.Recording`."""
