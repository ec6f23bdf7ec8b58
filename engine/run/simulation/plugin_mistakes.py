"""Converts an exception in a plug-in's rule during a run into an error that names the plug-in's file and line."""

from collections.abc import Callable
from functools import wraps
from typing import Any, cast

from engine.core.errors import Interruption, OutsideSubset, ScenarioError
from engine.plugins import blame


def mistake_of(run: object) -> ScenarioError | None:
    """Return the error with which a plug-in's rule has stopped the run, or None if the run has not stopped."""
    return vars(run).get("mistake")


def has_stopped(run: object) -> bool:
    """Whether a rule has raised an error, after which the run cannot continue."""
    return mistake_of(run) is not None


def blames_plugin[Method: Callable[..., Any]](method: Method) -> Method:
    """Decorate a method of `Run` so that an exception in a plug-in raises PluginError, with the exception as its cause.

    A rule that raised has done only some of its work, so the run cannot continue: later calls raise the same error again.
    Ctrl-C can arrive inside any rule, so it stops the run too.
    """

    @wraps(method)
    def blaming(run: Any, *args: Any, **given: Any) -> Any:
        """Call the method, and turn an unexpected exception of a plug-in protocol into a stored PluginError."""
        if mistake := mistake_of(run):
            raise mistake
        try:
            return method(run, *args, **given)
        except ScenarioError, OutsideSubset, Interruption, MemoryError:
            raise
        except KeyboardInterrupt:
            remedy = "a new run, or a run that resumes from an earlier snapshot"
            run.mistake = ScenarioError(
                "run", "Ctrl-C", remedy, "this run was interrupted, perhaps inside a rule"
            )
            raise
        except (Exception, SystemExit) as error:
            # Only a plug-in has an `origin`. An exception in a built-in protocol is passed on unchanged.
            spec = getattr(run, "protocol", None)
            if spec is not None and spec.origin is not None:
                run.mistake = blame.while_playing(error, spec)
                raise run.mistake from error
            raise

    return cast(Method, blaming)
