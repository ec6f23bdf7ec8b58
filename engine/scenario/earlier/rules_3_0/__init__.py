"""Holds the rules by which version 3.0 chose omitted settings, for its lessons and exercises, which have no record.

These rules never change. They leave out that version's refusals, and the rules that still apply: the radio, the area,
the subscriber and a mesh's roles and hop limit. `record.py` is the entrance.
"""
