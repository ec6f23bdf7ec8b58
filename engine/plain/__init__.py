"""Runs protocols written in ordinary Python, by turning a class with methods into a layer of the interpreted engine.

`protocol` has what an author uses, and `layer` builds the declaration that the rest of Ringcast reads. The reasons are in
docs/adr/0016-a-class-becomes-a-layer.md.
"""
