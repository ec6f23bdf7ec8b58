"""Runs the unchanged rules of a protocol as a real node, with a real clock and over UDP. See docs/real-network.md.

From the bottom up:

    frames, link    encrypted frames; neighbours, broadcast, and unicast with acknowledgements
    host            the state, the timers and `net` of one node
    topics          numbered parts that subscribers can request again; MQTT topics and retained messages
    node, mqtt      the asyncio API, and the bridge to a broker
    watched, mirror a process of a testbed, and the engine that shows such processes as a run

Only `udp`, `mqtt` and the testbed open sockets. All other modules get a `Context`, so tests run them in virtual time.
"""
