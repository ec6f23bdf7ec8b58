"""Defines the WebSocket protocol, version 1, which docs/wire.md explains: its JSON messages and binary state frames.

`tools/gen_wire.py` turns the messages into `frontend/src/wire/messages.gen.ts`.
Times are virtual seconds. A node is an index into the latest world where the field says so, its id elsewhere.
"""
