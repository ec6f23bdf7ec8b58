"""Tests every predefined sweep question on every example, demo and network, with all its points and seeds."""

from tests.backend.jobs.test_ready_questions import run_questions


def test_every_predefined_sweep_question_gets_an_answer():
    run_questions("complete")
