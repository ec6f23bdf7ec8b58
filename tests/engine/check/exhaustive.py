"""Provides helpers that run parts of the exhaustive search in tests."""

from dataclasses import replace

from engine.check import exhaustive
from engine.check.report import finished
from engine.check.task import Task
from engine.registry import PROTOCOLS


def finish(job):
    """Run a job of the exhaustive search to its end, and return its result."""
    return finished(exhaustive.run(job))


def search(name, *families, task=None, **options):
    """Run these searches, by default all, up to the first failure. Returns the last result and each search's coverage."""
    jobs = exhaustive.jobs(name, task or Task(), **options)
    jobs = [job for job in jobs if job.family in families or not families]
    results = []
    for job in jobs:
        results.append(finish(job))
        if results[-1].found or results[-1].unconfirmed:
            break
    return results[-1], {entry.family: entry for entry in exhaustive.summarise(jobs, results)}


def forget_assumptions(name):
    """Remove the declared assumptions of a registered protocol. The fixture `own_registry` undoes this."""
    spec = PROTOCOLS[name]
    PROTOCOLS[name] = replace(spec, promises=replace(spec.promised, assumptions={}))
