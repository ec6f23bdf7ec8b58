"""Turns Spark's exceptions into one-line messages for the user."""

import errno
import re

from engine.core.errors import ScenarioError

TROUBLE = "ringcast-trouble: "
"""The prefix that marks the message of a task's RuntimeError as meant for the user."""
MAX_LENGTH = 600
_WRAPPERS = re.compile(
    r"An error occurred while calling \S+"
    r"|^: |^\(?(?:\w+\.)+Spark\w*Exception[:)] "
    r"|Job aborted due to stage failure: .*?most recent failure: "
    r"|SQLSTATE: \w+;?",
    re.MULTILINE,
)
"""Matches the boilerplate that Py4J and Spark put around a message."""


class Cancelled(Exception):
    """The job was cancelled."""


def reason(error: BaseException) -> str:
    """Why a job failed, in one line."""
    text = str(error)
    # With the class before the marker, since a traceback also shows the line of source that raised the error.
    if match := re.search(rf"RuntimeError: {TROUBLE}([^\n\"]*)", text):
        return match[1].strip()
    if isinstance(error, ScenarioError):
        return text
    if isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT):
        return f"the disk is full ({error.strerror}); free some space, then resume"
    if isinstance(error, OSError) and error.strerror:
        return f"{error.filename or 'out'}: {error.strerror}"
    source = "Python worker" if "Traceback (most recent call last)" in text else "Spark"
    return f"{source}: {spark_message(error)}"


def spark_message(error: BaseException) -> str:
    """Return the message of a Spark error and its root cause, without stack traces and access tokens."""
    text = without_tokens(str(error))
    if grpc_error := re.match(r'<\w+ of RPC that terminated with:.*?details = "([^\n]*)"', text, re.DOTALL):
        return grpc_error[1][:MAX_LENGTH]
    # Cut off Java's stack trace.
    main_text = re.split(r"\n\s*(?:\tat |JVM stacktrace:|Driver stacktrace:)", text)[0]
    if "Traceback (most recent call last)" in main_text:
        # A Python worker has failed. The lines of its traceback that are not indented hold the exception's message.
        last_traceback = main_text.rpartition("Traceback (most recent call last)")[2].splitlines()[1:]
        lines = [line for line in last_traceback if not line.startswith(" ")]
    else:
        # Strip the boilerplate twice, because removing one prefix can move another to the start of a line.
        lines = _WRAPPERS.sub("", _WRAPPERS.sub("", main_text)).splitlines()
    message = " ".join(" ".join(lines).split())[:MAX_LENGTH] or type(error).__name__
    # Java lists the root cause last. Append it, unless it is a traceback or the message contains it already.
    causes = re.findall(r"^Caused by: [\w.$]+: (.+)", text, re.MULTILINE)
    if causes and not causes[-1].startswith("Traceback") and causes[-1].strip()[:80] not in message:
        return f"{message} Caused by: {causes[-1].strip()[:MAX_LENGTH]}"
    return message


def without_tokens(text: str) -> str:
    """The text without the parameters of Connect addresses, and without passwords in addresses."""
    text = re.sub(r"(?i)(sc://[^\s;]*);\S*", r"\1", text)
    text = re.sub(r"(?i)(token=|bearer )[^\s;'\"]+", r"\1…", text)
    return re.sub(r"://[^\s/]*@", "://", text)
