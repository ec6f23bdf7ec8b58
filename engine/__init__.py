"""This package is Ringcast's deterministic simulation engine.

It reads no clock, opens no socket, and draws random numbers only from its own seeded streams. It does use files: it
reads networks, plug-ins and the source of protocols, and it writes compiled code and the folders of sweeps.
"""

ENGINE_VERSION = "3.1.0"
