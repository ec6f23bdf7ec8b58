"""Lets the checker search for a message order that solves a lesson's reordering challenge."""

from dataclasses import replace

from backend.lessons.answers import Reordering
from engine.check import exhaustive
from engine.check.report import finished
from engine.check.task import Task
from engine.core.promises import Assumption
from engine.registry import protocol
from engine.run.run import Run


def breaks_fifo(run: Run) -> bool:
    """Whether commands have reordered the messages of a protocol that assumes FIFO links."""
    return Assumption.FIFO in run.protocol.promised.assumptions and run.simulation.has_reordered()


def search(name: str) -> Reordering:
    """Search for an order of messages in which the protocol `name` delivers wrongly if its links are not FIFO.

    This is the checker's short search. Return the number of visited states, and the first counterexample if there is one.
    """
    promised = protocol(name).promised
    assumptions = dict(promised.assumptions)
    assumptions.pop(Assumption.FIFO, None)
    # A task with `times` ignores wrong variables, so only a wrong delivery ends the search.
    task = Task(promised.made, times=replace(promised, assumptions=assumptions))
    states, counterexample = 0, None
    for job in exhaustive.jobs(name, task, short=True):
        if job.family == "orders" and counterexample is None:
            result = finished(exhaustive.run(job))
            states, counterexample = states + result.states, result.found
    return Reordering(
        states=states,
        sentence="" if counterexample is None else counterexample.sentence(),
        scenario=None if counterexample is None else counterexample.document(),
    )
