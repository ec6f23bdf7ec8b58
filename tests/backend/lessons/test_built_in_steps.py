"""Tests the texts, options and screen parts in every step of the built-in lessons."""

import re

import pytest

from backend import examples, lessons
from backend.lessons.play import merged
from backend.settings import ROOT

NAMES = [lesson.name for lesson in lessons.titles()]

# If the text before the simulation, or the question, has these words, the step must show one of these parts.
NEEDS = {
    r"\b(on|around|across|into|cut|form) (the|a) ring|its ring": {"ring", "unfolding"},
    r"\bsecond picture": {"ring"},
    r"\bpositions? \d|\bp\d": {"positions"},
    r"\b(tree|root|parent|brokers?)\b": {"tree"},
    r"\b(arc|end point)s?\b": {"ring"},
    r"\bunfolding": {"unfolding"},
    r"\bPress Ring": {"switch"},
    r"\btimeline": {"layers"},
    r"\bchart": {"story"},
    r"\b[Ii]n flight": {"messages"},
    r"\bhas healed|up to date": {"story"},
}
# A step may show one of these parts only if its text speaks of it. A challenge shows what its solution needs.
REASONS = {
    "ring": r"\bring\b|position|interval|second picture",
    "unfolding": r"unfolding",
    "positions": r"position|\bp\d|interval|farthest ahead",
    "layers": r"layer",
    "messages": r"[Ii]n flight|messages back",
    "switch": r"Press Ring",
    "legend": r"legend",
    "battery": r"battery",
}
AMBER = {"copy": "ring", "copies": "ring", "band": "ring", "route": "map"}
"""The part of the screen that draws an amber thing. Everything else that is amber needs the part `control`."""
TERMS = [
    *("node", "transmission", "publication", "channel", "hop", "flooding", "ring", "PSVR", "root", "parent"),
    *("tree", "position", "shortcut", "duplicate", "lease", "layer", "broker", "adversary", "FIFO"),
]
PAPER_TERMS = ["interval", "goal", "end point", "entry", "stale", "candidate", "duplicate"]
"""The words in which the lessons explain PSVR's forwarding and its leases."""
THREE_LINES = 240
"""Characters that fit above the question on a projector of 1024×768."""


def told_first(step):
    """Return the plain text and the question that a step shows before it runs."""
    asked = [step.prediction.question] if step.prediction else []
    return re.sub(r"\*\*|`", "", " ".join([*step.before, *asked]))


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_each_lesson_step_displays_the_ui_elements_that_its_text_mentions(name):
    *steps, challenge = lessons.played(name).lesson.steps
    for step in (*steps, challenge):
        for words, parts in NEEDS.items():
            assert not re.search(words, told_first(step)) or parts & set(step.show), (step.title, words)
        assert len(re.sub(r"\*\*|`", "", " ".join(step.before))) <= THREE_LINES, step.title
    for step in steps:
        told = " ".join([told_first(step), *step.after])
        for part in REASONS.keys() & step.show:
            assert re.search(REASONS[part], told), (step.title, part)
        for marked in re.findall(r"amber (\w+)", told):
            assert AMBER.get(marked, "control") in step.show, step.title
        assert ("In the code" in told) == (step.source is not None), step.title
    assert "time" in challenge.show


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_quiz_options_share_one_format_and_the_correct_estimate_is_within_15_percent_of_the_result(name):
    for step in lessons.played(name).lesson.steps:
        if not step.prediction:
            continue
        options = step.prediction.options
        forms = {
            (option.startswith("about "), " " in option, "," in option or ":" in option) for option in options
        }
        assert len(forms) == 1, step.title
        if estimate := re.match(r"about (\d+)", options[step.prediction.right]):
            result = re.search(r"\*\*([\d.]+)\*\*", step.after[0])
            assert float(estimate[1]) == pytest.approx(float(result[1]), rel=0.15), step.title


def texts(step):
    """Return all paragraphs, the question and the options of a lesson step, without placeholders."""
    asked = [step.question.title, *step.question.options] if step.question else []
    return [re.sub(r"\{.*?\}", "", text.text) for text in (*step.before, *asked, *step.after)]


@pytest.mark.parametrize("term", sorted({*TERMS, *PAPER_TERMS}))
def test_the_first_paragraph_that_uses_a_term_introduces_it_in_bold(term):
    files = lessons.files(None)
    paragraphs = (text for name in NAMES for step in files[name].steps for text in texts(step))
    first = next(text for text in paragraphs if re.search(rf"\b{term}s?\b", text))
    assert re.search(rf"\*\*{term}s?\*\*", first)


def all_words(step):
    """Return everything that a student can read in a step, including its title, its labels and its refusals."""
    others = [text.text for text in (step.title, *step.labels, *step.goal)]
    return " ".join([*texts(step), *(re.sub(r"\{.*?\}|^.*, else:", "", text) for text in others)])


@pytest.mark.parametrize("term", PAPER_TERMS)
def test_no_title_label_or_refusal_uses_a_term_of_the_paper_before_the_step_that_explains_it(term):
    files = lessons.files(None)
    steps = (all_words(step) for name in NAMES for step in (files[name].intro, *files[name].steps))
    first = next(words for words in steps if re.search(rf"\b{term}s?\b", words, re.IGNORECASE))
    assert re.search(rf"\*\*{term}s?\*\*", first)
    assert f"\n| {term} | " in (ROOT / "docs" / "glossary.md").read_text("utf-8")


def test_no_lesson_or_exercise_has_another_word_for_an_interval():
    for path in lessons.FOLDER.rglob("*.md"):
        assert not re.search(r"\b(piece|stretch)", path.read_text("utf-8")), path.name


def test_only_the_step_on_the_papers_figure_4_restricts_shortcuts_to_links_outside_the_tree():
    """The examples of the paper's figures restrict them, and a lesson that names an example inherits that."""
    restricted = []
    for name in NAMES:
        file, document = lessons.files(None)[name], {}
        for step in (file.intro, *file.steps):
            changes = step.scenario or {}
            document = merged(
                examples.scenario(changes["example"]) if "example" in changes else document, changes
            )
            if document["protocol"].get("params", {}).get("shortcuts", "all-links") != "all-links":
                restricted.append(step.title.text)
    assert restricted == ["Why the paper counts seven"]


def test_lessons_keep_the_names_and_numbers_that_links_and_courses_use():
    assert NAMES[:10] == [
        *("publish-subscribe", "why-a-ring", "from-tree-to-ring", "shortcuts", "subscribing"),
        *("side-by-side", "the-printed-rule", "density", "leases", "healing"),
    ]


def test_every_lesson_has_a_short_summary_and_each_of_its_steps_declares_what_to_display():
    for title in lessons.titles():
        assert len(title.summary) <= 60, title.name
        assert all(step.show for step in lessons.files(None)[title.name].steps), title.name


@pytest.mark.slow
def test_steps_of_the_introductory_lessons_display_the_expected_map_ring_and_unfolding_views():
    first = lessons.played("publish-subscribe").steps[0]
    assert (first.show, [label.at for label in first.labels]) == (["map"], [["D"], ["E", "D"], ["G"]])
    assert lessons.played("why-a-ring").steps[1].show == ["ring", "count"]
    assert "unfolding" in lessons.played("from-tree-to-ring").steps[2].show


def test_the_hashes_under_which_lesson_results_are_stored_change_only_on_purpose():
    """A new hash discards the students' results, so the changelog must name the lesson."""
    assert [title.rules for title in lessons.titles()] == [
        *("8034fad4", "df999b3b", "6c921ce5", "1e108b37", "989bc259", "8a67c4b2", "177b4189"),
        *("970f6a12", "ae8e859b", "80417d87", "16dcb2fe", "c9ee7875", "f5bd5fd1", "7dda7a70"),
        *("3c626ad0", "1dc77141"),
    ]
