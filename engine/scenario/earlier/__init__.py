"""The door for the links, sessions, reports, counterexamples and rows of sweeps that other Ringcast versions stored.

No other package knows how these versions differ. A document is adapted when it is used, and stays as it was written,
because the id of a sweep and the name of a short link are hashes of their documents, and must not change. It is adapted
before it is validated, because today's defaults may not fit its other settings.

`stored_runs.py` is the entrance for runs. It writes the values that the storing version has used: those that it has
recorded (`recorded.py`), or the defaults of the versions before 3.0 (`defaults.py`). `pinned.py` then keeps today's rules
from choosing anything else. `files.py` is the entrance for the files that users open.
`signals.py` adapts the networks that today's radios would refuse. `rules_3_0/` computes the record that a lesson of
version 3.0 lacks.
"""
