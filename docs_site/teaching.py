"""Declares the aim and the estimated duration of each lesson and exercise. Only the manual shows them."""

from backend.lessons.document import LessonFile

AIMS = {
    "publish-subscribe": "Explain publishers, subscribers and channels, and count transmissions.",
    "why-a-ring": "Compare the costs of flooding, a ring and PSVR.",
    "from-tree-to-ring": "Derive a virtual ring from a spanning tree.",
    "shortcuts": "Predict a publication's route over shortcuts.",
    "subscribing": "Say which nodes must learn of a new subscriber.",
    "side-by-side": "Argue why each subscriber gets exactly one copy.",
    "the-printed-rule": "Find two errors in published pseudo-code, and see how a test can miss them.",
    "density": "Explain how shortcuts exploit the links that a tree leaves unused.",
    "leases": "Explain how leases remove wrong routes, and what shorter leases cost.",
    "healing": "Define self-stabilisation, and explain why layers heal from the bottom up.",
    "rows-meet-columns": "Explain how SPINE lets publications meet subscriptions in a grid.",
    "walking-away": "Explain how MFT-PubSub keeps publications for a mobile subscriber.",
    "out-of-order": "Show that a protocol depends on FIFO links.",
    "staying-silent": "Weigh the air time that managed flooding saves against its misses.",
    "hidden-terminals": "Explain why carrier sense cannot prevent all collisions.",
    "the-first-battery": "Say when a tree outlasts flooding on sleeping radios.",
    "write-flooding": "Write a message handler that floods a tree.",
    "stop-duplicates": "Suppress duplicates with bounded memory.",
    "mend-the-rule": "Correct PSVR's forwarding rule with the help of counterexamples.",
    "add-leases": "Make routes self-stabilising with leases.",
}
"""What a student should be able to do afterwards."""
EXERCISE_MINUTES = {"write-flooding": 15, "stop-duplicates": 30, "mend-the-rule": 45, "add-leases": 60}
"""Guesses for a student who knows Python."""
STEP_MINUTES, QUESTION_MINUTES, CHALLENGE_MINUTES = 2, 1, 5


def minutes(lesson: LessonFile) -> int:
    """Estimate how long a lesson takes, to the nearest five minutes."""
    *steps, _challenge = lesson.steps
    questions = sum(step.question is not None for step in steps)
    return 5 * round((STEP_MINUTES * len(steps) + QUESTION_MINUTES * questions + CHALLENGE_MINUTES) / 5)
