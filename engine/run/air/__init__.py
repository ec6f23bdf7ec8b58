"""Describes the frames of a publication, for the map, the air view, previews and *Why?*."""
