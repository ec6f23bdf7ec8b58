"""Defines the scenario on which all protocols are compared, and its variations. It needs no optional dependency."""

from typing import Any

TRAFFIC_S = 40
"""When the publications begin."""
BASE = {
    "version": 1,
    "topology": {"kind": "geometric", "n": 36, "mean_degree": 6, "side_m": 100},
    "radio": {"kind": "ideal"},
    "protocol_defaults": "declared",
    "workload": {
        "publishers": 4,
        "subscribers": 8,
        "subscribe_s": 20,
        "rate_per_s": 0.1,
        "start_s": TRAFFIC_S,
        "end_s": 100,
    },
    "events": [
        {"t": 60, "do": "fail-node", "nodes": {"role": "router", "count": 1}},
        {"t": 70, "do": "restore-node", "nodes": {"role": "failed"}},
    ],
    "warmup_s": TRAFFIC_S,
    "duration_s": 130,
}
FIRST, COLLIDING, WALKING = "36 nodes", "Frames collide", "Everybody walks"
SETTINGS: dict[str, dict[str, Any]] = {
    FIRST: {},
    "16 nodes": {"topology.n": 16},
    "64 nodes": {"topology.n": 64},
    "Twice the neighbours": {"topology.mean_degree": 12},
    COLLIDING: {"radio": {"kind": "unit-disk"}},
    WALKING: {
        "topology.allow_disconnected": True,
        "mobility": {
            "kind": "waypoint",
            "speed_m_per_s": 1,
            "width_m": 100,
            "height_m": 100,
            "steady_start": False,
        },
    },
}
