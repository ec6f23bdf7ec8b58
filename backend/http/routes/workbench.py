"""Serves the routes that load and check edited code. Only the browser's sandbox has them: see `backend.http.in_page`."""

from backend.http.bodies import NewSession
from backend.http.check_bodies import CheckAsked, CheckState
from backend.http.route_policy import Cost, Router, Where
from backend.live.hosting.in_process_host import Sessions
from backend.workbench.answers import Code, Loaded, Output
from backend.workbench.checking import Checking
from backend.workbench.workbench import Workbench
from engine.check.failure import Kind


def router_for(sessions: Sessions) -> Router:
    """Return the routes of a new workbench, whose code runs in these sessions."""
    workbench = Workbench(sessions)
    router = Router(prefix="/api/workbench", tags=["workbench"])

    @router.post("/code", Where.SERVER, Cost.FREE)
    async def load(code: Code) -> Loaded:
        """Load a plug-in that replaces the previous plug-in, and end that plug-in's sessions."""
        return await workbench.load(code)

    @router.get("/output", Where.SERVER, Cost.FREE)
    async def output() -> Output:
        """What the loaded code has raised and printed."""
        return workbench.output()

    @router.post("/check", Where.SERVER, Cost.FREE)
    async def check(asked: CheckAsked) -> CheckState:
        """Begin to check the loaded code."""
        return _state(workbench.begin_check(asked.task()))

    @router.post("/check/next", Where.SERVER, Cost.FREE)
    async def next_cases() -> CheckState:
        """Simulate the next few cases."""
        return _state(workbench.continue_check())

    @router.delete("/check", Where.SERVER, Cost.FREE, status_code=204)
    async def cancel() -> None:
        """Cancel the check."""
        workbench.cancel_check()

    def _state(checking: Checking) -> CheckState:
        """Return a check's progress and report, and the request that opens its failing run, if there is one."""
        failure = checking.report.failure if checking.report else None
        asked = failure and {"scenario": failure.scenario, "from_s": failure.from_s, "play": False}
        return CheckState(
            progress=checking.progress,
            report=checking.report,
            open=NewSession.model_validate(asked) if asked else None,
            mistake=workbench.mistake_in_check if failure and failure.kind == Kind.RAISES else None,
        )

    return router
