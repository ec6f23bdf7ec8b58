"""Saves sessions to disk, and notices if the engine or a plug-in has changed since a session was saved."""
