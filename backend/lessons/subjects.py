"""Groups the lessons by subject, for *Learn* and the manual. A lesson's file does not name its subject."""

SUBJECTS = {
    "The virtual ring": (
        *("publish-subscribe", "why-a-ring", "from-tree-to-ring", "shortcuts", "subscribing"),
        *("side-by-side", "the-printed-rule", "density"),
    ),
    "Self-stabilisation": ("leases", "healing"),
    "The other papers": ("rows-meet-columns", "walking-away", "out-of-order"),
    "The radio": ("staying-silent", "hidden-terminals", "the-first-battery"),
}
"""The names of the built-in lessons. They are in the order of their files, so that their numbers ascend."""
OWN = "Added for this course"
"""The subject of a lecturer's own lessons."""


def subject_of(name: str) -> str:
    """Return the subject of the lesson with this name."""
    return next((subject for subject, names in SUBJECTS.items() if name in names), OWN)
