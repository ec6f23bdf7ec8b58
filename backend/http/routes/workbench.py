"""The routes that run code. Only the application in the page's sandbox has them: see backend/http/in_page.py."""

from backend.http.policy import Cost, Router, Where
from backend.live.sessions import Sessions
from backend.workbench.answers import Code, Loaded, Output
from backend.workbench.workbench import Workbench


def router_for(sessions: Sessions) -> Router:
    """The routes of a workbench beside these sessions."""
    workbench = Workbench(sessions)
    router = Router(prefix="/api/workbench", tags=["workbench"])

    @router.post("/code", Where.SERVER, Cost.FREE)
    async def load(code: Code) -> Loaded:
        """Load a plug-in in place of the earlier one, whose sessions end."""
        return await workbench.load(code)

    @router.get("/output", Where.SERVER, Cost.FREE)
    async def output() -> Output:
        """What the loaded code has raised and printed."""
        return workbench.output()

    return router
