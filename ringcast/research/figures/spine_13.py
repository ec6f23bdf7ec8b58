"""Reproduces SPINE Fig. 13: messages from router to router for 100 publications, by their number of characters. See
`spine_12`.
"""

from ringcast.research.figures.curves import Curves, Plan
from ringcast.research.figures.spine_12 import compare, publish

PLANS = {"quick": Plan((1, 9), 4), "full": Plan((1, 3, 5, 7, 9), 20)}

measure = Curves(
    axis="attributes",
    label="characters of each publication",
    plans=PLANS,
    play=lambda length, plan: publish(100, length, plan.runs),
    verdicts=lambda points: compare(points, "Fig. 13", "characters"),
    metric="underlay",
    unit="messages from router to router",
).measure
