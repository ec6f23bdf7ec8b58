"""Warns of a generator or coroutine that a class creates but that nothing runs, such as a process in the style of SimPy."""

from types import AsyncGeneratorType, CodeType, CoroutineType, GeneratorType

from engine.core.author_code.code_warnings import warn_at

REMEDY = (
    "Remove yield and async, let the function end, and continue with self.after(seconds, …) or self.every"
)


def never_runs(code: CodeType) -> str:
    """Return the problem of a call that only creates a generator or coroutine with this code."""
    return f"{code.co_name} never runs, because calling it only creates a generator or coroutine that nothing uses"


def warn_of_result(result: object) -> None:
    """Warn if a timer's function has returned a generator or coroutine that has not started."""
    if isinstance(result, GeneratorType) and result.gi_frame is not None and not result.gi_suspended:
        code = result.gi_code
    elif isinstance(result, AsyncGeneratorType):
        code = result.ag_code
    elif isinstance(result, CoroutineType):
        code = result.cr_code
        result.close()  # or Python would warn too
    else:
        return
    warn_at(code.co_filename, code.co_firstlineno, never_runs(code), REMEDY)
