"""Protocols in ordinary Python: a class with methods becomes a layer of the interpreted engine.

`protocol` has what an author uses, and `layer` builds the declaration that the rest of Ringcast reads. The reasons are in
docs/adr/0016-a-class-becomes-a-layer.md.
"""
