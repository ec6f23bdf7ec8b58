"""Limits the length of a lesson or an exercise, and how much it may simulate when a server opens it."""

MOST_LINES = 5_000
"""Outside the blocks with scenarios and code."""
MOST_LINES_IN_ALL = 200_000
MOST_CHARACTERS = 300_000
"""Outside the blocks with scenarios and code."""
DEEPEST_LIST = 6
LONGEST_PARAGRAPH = 10_000
"""Characters, also of any other line outside those blocks."""
LONGEST_CONDITION = 1_000
"""Characters of a line `Until:`, `Goal:`, `Show:` or `Label:`. A condition is evaluated twenty times per virtual second."""
LONGEST_LABEL = 40
"""Characters of the text of a label, which stands on the map in one line."""
MOST_LABELS = 12
"""In one step."""
MOST_STEPS = 200
MOST_S = 300.0
"""A step that takes longer will never end."""
MOST_EVENTS = 10_000_000
"""Engine events of all steps together."""
LONGEST_EXAMPLE_S = 3_600.0
"""Of the scenario of an exercise, which every check simulates."""
