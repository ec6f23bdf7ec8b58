"""Reproduces SPINE Fig. 15: messages from router to router for 64 subscriptions when peers have wrong positions. See
`spine_14`.
"""

from ringcast.research.figures.curves import Curves
from ringcast.research.figures.spine_14 import PLANS, compare, play

measure = Curves(
    axis="percent",
    label="share of peers with a random position, or position error of all peers (%)",
    plans=PLANS,
    play=lambda percent, plan: play(percent, plan, "subscription"),
    verdicts=lambda points: compare(points, "Fig. 15"),
    metric="underlay",
    unit="messages from router to router",
).measure
