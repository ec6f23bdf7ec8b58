"""Manages the edited code in this process. Loading new code ends the sessions and the check of the earlier code."""

from collections.abc import Iterator
from contextlib import contextmanager

from backend.catalogue.protocols import Protocol
from backend.errors import Refusal
from backend.live.hosting.in_process_host import Sessions
from backend.workbench.answers import Code, Loaded, Mistake, Output
from backend.workbench.checking import Checking
from backend.workbench.edited import Edited
from engine import registry
from engine.check.task import Task
from engine.core.errors import PluginError
from engine.plugins import blame

CHANGED = "the code has changed; run it again"


class Workbench:
    """Loads, registers and checks edited code. A process has only one, since protocols are registered globally."""

    def __init__(self, sessions: Sessions) -> None:
        self._sessions = sessions
        self._edited: Edited | None = None
        self._checking: Checking | None = None
        self.mistake_in_check: Mistake | None = None
        """The latest error in a case of the check. It may be excused, so it is no part of the output."""

    async def load(self, code: Code) -> Loaded:
        """Execute the edited file, and register its protocol in place of the previous version, whose sessions end.

        If the file has an error, the response describes it and the previous version stays loaded.
        """
        # Unchanged code is not executed again; only its output is reset.
        if self._edited is not None and self._edited.code == code:
            self._edited.start_again()
            return _loaded(self._edited)
        edited = Edited(code)
        try:
            response = _loaded(edited)
            if edited.spec is not None:
                registry.check_names([edited.spec])
        except PluginError as error:
            edited.spec = None
            edited.note(error)
            response = _loaded(edited)
        if edited.spec is None:
            edited.forget()
            return response
        await self._end_sessions()
        self.unload()
        self._edited = edited
        registry.add([edited.spec])
        # From here on, errors that the code raises in a run are reported to `_note`.
        blame.LISTENERS.append(self._note)
        return response

    def unload(self) -> None:
        """Forget the loaded code."""
        edited, self._edited, self._checking = self._edited, None, None
        if edited is not None and edited.spec is not None:
            blame.LISTENERS.remove(self._note)
            registry.remove(edited.spec.name)
            edited.forget()

    def output(self) -> Output:
        """What the loaded code has raised and printed."""
        edited = self._edited
        if edited is None or edited.spec is None:
            return Output(mistake=None, printed=[])
        # The output follows the newest live run that uses the edited protocol.
        runs = (track.run for session in reversed(self._sessions.live.values()) for track in session.tracks)
        return edited.output(
            next((run for run in runs if run.scenario.protocol.name == edited.spec.name), None)
        )

    def begin_check(self, task: Task) -> Checking:
        """Check the loaded code, in place of any other check. Raises Refusal, ScenarioError."""
        self._checking = None
        if self._edited is None or self._edited.spec is None:
            raise Refusal(409, "code", None, "code that loads without an error", "there is no code to check")
        self.mistake_in_check = None
        with self._muted():
            self._checking = Checking(self._edited.spec.name, task)
        return self._checking

    def continue_check(self) -> Checking:
        """Simulate a few more cases of the check. Raises Refusal, or ScenarioError, which ends the check."""
        # The check is taken out and put back only after success, so that an exception ends it.
        checking, self._checking = self._checking, None
        if checking is None:
            raise Refusal(
                409, "check", None, "a new check", "the check was cancelled, or the code has changed"
            )
        with self._muted():
            checking.go_on()
        self._checking = checking
        return checking

    def cancel_check(self) -> None:
        """Forget the check, if there is one."""
        self._checking = None

    @contextmanager
    def _muted(self) -> Iterator[None]:
        """Keep what the cases of a check raise and print out of the output."""
        edited = self._edited
        assert edited is not None
        edited.is_muted = True
        try:
            yield
        finally:
            edited.is_muted = False

    def _note(self, error: PluginError) -> None:
        """Record an error that the edited code has raised in a check or in a session."""
        if self._edited is None:
            return
        if self._edited.is_muted:
            self.mistake_in_check = self._edited.explained(error)
        else:
            self._edited.note(error)

    async def _end_sessions(self) -> None:
        """Delete all live sessions. A replay looks up its protocol by name, so it would mix both versions."""
        for id in list(self._sessions.live):
            await self._sessions.delete(id, CHANGED)


def _loaded(edited: Edited) -> Loaded:
    """Build the response to loading a file. Raises PluginError if the web UI cannot show the protocol's declaration."""
    protocol = None
    if (spec := edited.spec) is not None:
        assert spec.origin is not None
        try:
            protocol = Protocol.model_validate(registry.describe(spec))
            protocol.model_dump_json()
        except Exception as error:  # a declaration may hold any object
            # Keep only the field and the message of pydantic's first error, without its technical details.
            problem = " ".join(line.strip() for line in str(error).partition(" [type=")[0].splitlines()[-2:])
            remedy = "Give titles, summaries and help as text in quotes, and limits as numbers"
            raise PluginError(
                spec.origin.file, spec.origin.line, f"the declaration cannot be shown: {problem}", remedy
            ) from error
    return Loaded(protocol=protocol, **dict(edited.output()))
