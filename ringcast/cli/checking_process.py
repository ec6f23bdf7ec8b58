"""Checks plug-ins in a separate process, so that there is a report whatever their code does.

This is not a sandbox: the code has the rights of the user who runs the command.
"""

import faulthandler
import multiprocessing
import os
import signal
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

import psutil
from pydantic import TypeAdapter

from backend.system.lifeline import end_with_parent
from engine.check.jobs import Runner, in_this_process
from engine.check.report import CheckProgress, CheckReport, Outcome, check, finished, unchecked
from engine.check.task import Task
from engine.core.errors import ScenarioError
from engine.plugins import load
from engine.plugins.folder import read_source
from engine.registry import BUILT_IN, add, check_used, plugin_mistake

GRACE_S = 2.0
"""This long after the timeout, the child process ends itself if the command has not ended it."""
_MESSAGE: TypeAdapter[CheckProgress | CheckReport] = TypeAdapter(CheckProgress | CheckReport)


def chosen(name: str | None, plugins: Sequence[Path]) -> str:
    """Load the plug-ins, and return the protocol to check: `name`, or else the last one defined. Raises ScenarioError."""
    defined = [
        add(load.load_answer(str(file.resolve()), read_source(file), BUILT_IN.values())) for file in plugins
    ]
    name = name or defined[-1][-1].name
    check_used(plugins, [name], "{} as the protocol to check")
    return name


def check_apart(
    name: str | None,
    plugins: Sequence[Path],
    task: Task,
    timeout_s: float,
    on_progress: Callable[[CheckProgress], None],
    runner: Runner = in_this_process,
) -> CheckReport:
    """Run a check in a child process. Return a report even if a plug-in does not load, hangs or ends that process.

    `name` is the protocol to check, by default the last protocol that `plugins` define. `runner` executes the check's
    jobs, and may start worker processes for them.
    """
    plugin_source = ""
    # Even a report without a verdict identifies the last plug-in by a hash of its source.
    with suppress(ScenarioError):  # the process reports it
        plugin_source = read_source(plugins[-1]) if plugins else ""

    def without_result(outcome: Outcome, sentence: str) -> CheckReport:
        """Return the report of a check that ended without a verdict, with `sentence` as the reason."""
        return unchecked(task, outcome, sentence, plugin_source)

    context = multiprocessing.get_context("spawn")
    receiver, sender = context.Pipe(duplex=False)
    # Nothing is sent through this pipe. It closes when this process dies, and the child then ends itself.
    child_lifeline, lifeline = context.Pipe(duplex=False)
    arguments = name, plugins, task, runner, plugin_source, sender, child_lifeline, timeout_s
    process = context.Process(target=_work, args=arguments)  # a daemon could not start workers
    deadline = time.monotonic() + timeout_s
    process.start()
    sender.close()
    child_lifeline.close()
    progress = None
    try:
        while (remaining_s := deadline - time.monotonic()) > 0 and receiver.poll(remaining_s):
            message = _MESSAGE.validate_json(receiver.recv_bytes())
            if isinstance(message, CheckReport):
                return message
            on_progress(progress := message)
    except EOFError, OSError:
        # The pipe has closed without a report. After the deadline, that counts as a timeout.
        if time.monotonic() < deadline:
            return without_result("error", "The code ended its process before the check was over.")
    finally:
        with suppress(psutil.Error):
            child = psutil.Process(process.pid)
            child.suspend()  # so that it starts no further workers
            for worker in child.children(recursive=True):
                with suppress(psutil.Error):
                    # loky's resource tracker ends by itself, after it has deleted the workers' semaphores.
                    if "loky.backend.resource_tracker" not in " ".join(worker.cmdline()):
                        worker.kill()
        process.kill()
        process.join()
        receiver.close()
        lifeline.close()
    advice = _advice(task, progress, is_built_in=not plugins)
    return without_result(
        "timeout",
        f"The check did not end within {timeout_s:g} s, so it was stopped without a verdict. {advice}",
    )


def _advice(task: Task, progress: CheckProgress | None, *, is_built_in: bool = False) -> str:
    """Return advice for the user after a timeout, with how far a search got. A check may simply need more time."""
    remedy = f"Use a longer --timeout{' or fewer --nodes' * task.exhaustive}"
    remedy += "." if is_built_in else ", or look for an infinite loop."
    if progress is None or progress.stage != "search":
        return remedy
    return (
        f"The search was cut short after {progress.done:,} of {progress.total:,} parts and "
        f"{progress.states:,} states. {remedy}"
    )


def _work(
    name: str | None,
    plugins: Sequence[Path],
    task: Task,
    runner: Runner,
    text: str,
    sender: Any,
    lifeline: Any,
    timeout_s: float,
) -> None:
    """Run the check in the child process, and send its progress and its report to the parent through the pipe `sender`.

    The process ends itself when the parent closes the pipe `lifeline`, or shortly after `timeout_s`. An exception becomes
    a report with the outcome "error", for which `text` is the plug-in's source.
    """
    end_with_parent(lifeline)
    # This watchdog ends the process even if a plug-in never releases the interpreter lock.
    faulthandler.dump_traceback_later(timeout_s + GRACE_S, exit=True, file=os.open(os.devnull, os.O_WRONLY))
    # The file descriptors 1 and 2 are standard output and standard error.
    if task.exercise is not None:  # an answer would print in every case; the workers inherit this
        os.dup2(os.open(os.devnull, os.O_WRONLY), 2)
    os.dup2(2, 1)  # what the code prints must not get into a report on standard output
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the parent ends this process

    def send(message: CheckProgress | CheckReport) -> None:
        sender.send_bytes(message.model_dump_json().encode())

    try:
        send(finished(check(chosen(name, plugins), task, runner), send))
    except (Exception, SystemExit) as error:  # a plug-in may raise anything
        user_error = plugin_mistake(error) or (error if isinstance(error, ScenarioError) else None)
        sentence = str(user_error or f"{type(error).__name__}: {error}")
        send(unchecked(task, "error", sentence.encode(errors="replace").decode(), text))
