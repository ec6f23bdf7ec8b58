"""Shared by the tests of the exhaustive search."""

from dataclasses import replace

from engine.check import exhaustive
from engine.check.report import finished
from engine.check.task import Task
from engine.registry import PROTOCOLS


def finish(job):
    return finished(exhaustive.run(job))


def search(name, *families, task=None, **options):
    """The last result, and the coverage by family. The search stops at its first failure."""
    jobs = exhaustive.jobs(name, task or Task(), **options)
    jobs = [job for job in jobs if job.family in families or not families]
    results = []
    for job in jobs:
        results.append(finish(job))
        if results[-1].found or results[-1].unconfirmed:
            break
    return results[-1], {entry.family: entry for entry in exhaustive.summarise(jobs, results)}


def forget_assumptions(name):
    """The fixture `own_registry` undoes this."""
    spec = PROTOCOLS[name]
    PROTOCOLS[name] = replace(spec, promises=replace(spec.promised, assumptions={}))
