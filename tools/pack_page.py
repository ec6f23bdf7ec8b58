"""Packs the Python code of the standalone HTML file. frontend/bundle/page.ts runs this module in Pyodide."""

import asyncio
import gzip
import json
import marshal
import py_compile
import re
import sys
import zipfile
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from backend import examples
from backend.http.in_page import PREPARED, server
from backend.lessons.exercise_file import without_solution
from backend.live.timeline.snapshot_cache import Prepared
from backend.live.tracks import size_limits
from backend.settings import Settings
from engine.scenario.scenario import load_scenario
from tools import notices

SERVER = Path("/server")
STDLIB = Path("/stdlib")
LEFT_OUT = (
    "anyio/_backends/_trio", "anyio/pytest_plugin", "backend/real/", "backend/server/",
    "backend/live/running/testbed_session", "engine/compiled/", "engine/kernels/", "engine/plugin_reload",
    "engine/networks/data/bake", "engine/networks/data/mapped",
    "idna", "numpy/__init__.cython", "numpy/_core/include/",
    "numpy/_core/lib/", "numpy/_pyinstaller/", "numpy/conftest", "numpy/ctypeslib/", "numpy/distutils/", "numpy/f2py/",
    "numpy/fft/",
    "numpy/lib/recfunctions", "numpy/ma/", "numpy/polynomial/", "numpy/random/", "numpy/testing/",
    "numpy/typing/mypy_plugin", "pydantic/mypy",
    "starlette/testclient", "_yaml/", "yaml/_yaml", "yaml/cyaml",
    "annotated_types/test_cases", "anyio/_core/_tempfile", "anyio/functools", "anyio/itertools", "anyio/to_interpreter",
    "anyio/to_process", "defusedxml/lxml", "defusedxml/xmlrpc", "fastapi/.agents/", "pydantic/experimental/",
    "starlette/authentication", "starlette/config", "starlette/endpoints", "starlette/middleware/authentication",
    "starlette/middleware/cors", "starlette/middleware/gzip", "starlette/middleware/sessions", "starlette/middleware/wsgi",
    "starlette/schemas", "starlette/templating",
    "chardet/cli", "chardet/evaluation", "chardet/models/training_metadata", "dateutil/rrule",
    "dateutil/tz/win", "dateutil/zoneinfo/", "tzdata",
    "markdown_it/_punycode", "markdown_it/cli/", "markdown_it/port", "markdown_it/tree", "mdurl",
)  # fmt: skip
"""Commands and the compiled engine, which do not run in a browser, and parts of packages that nobody uses here."""
FOR_PLUGINS = ("ringcast/__init__", "ringcast/_packages", "ringcast/_roles", "ringcast/declare")
"""The part of the Python API that edited code can use. The rest simulates runs and sweeps for a user's program."""
REPLACED = {
    "numpy/linalg/__init__.py": "eig = eigvals = inv = lstsq = matrix_power = None",
    "pydantic/v1/__init__.py": "class BaseModel: pass",
    "numpy/_core/_add_newdocs.py": "",
    "numpy/_core/_add_newdocs_scalars.py": "",
    "markdown_it/common/normalize_url.py": "",
    "markdown_it/renderer.py": "RendererHTML = RendererProtocol = id",
    "markdown_it/rules_block/table.py": "table = None",
    "markdown_it/rules_core/linkify.py": "linkify = None",
    "markdown_it/rules_core/replacements.py": "replace = None",
    "markdown_it/rules_core/smartquotes.py": "smartquotes = None",
    "markdown_it/rules_inline/linkify.py": "linkify = None",
    "markdown_it/rules_inline/strikethrough.py": "tokenize = postProcess = None",
}
"""A third of numpy solves equations, which no engine does. FastAPI imports pydantic 1 only to refuse its models.
Two files are documentation. Lessons need neither HTML as output, nor the rules of markdown-it-py beyond CommonMark."""
READ = (
    "anyio/__init__", "anyio/abc/__init__", "engine/core/", "engine/interpreted/", "engine/layers/", "engine/protocols/",
    "ringcast/",
)  # fmt: skip
"""Their sources are read while they run."""
OURS = ("backend/", "engine/", "ringcast/")
_DOCUMENTED = (*READ, "engine/commands/", "engine/plain/")
"""Only these modules keep their documentation, which views show. The scenario's schema is among the `ANSWERS`."""
STDLIB_LEFT_OUT = (
    "_pydatetime", "_pydecimal", "_pyio", "_pyrepl/", "bdb", "cmd", "ctypes/", "doctest", "ensurepip/", "ftplib",
    "http/cookiejar", "http/server", "idlelib/", "imaplib", "logging/config", "logging/handlers", "mailbox", "modulefinder",
    "multiprocessing/", "optparse", "pdb", "pickletools", "plistlib", "poplib", "profile", "pstats", "pydoc", "smtplib",
    "socketserver", "tarfile", "tkinter/", "trace.", "turtle", "unittest/", "wave", "wsgiref/", "xml/dom/",
    "xmlrpc/",
    "_markupbase", "asyncio/__main__", "asyncio/proactor_events", "asyncio/tools", "asyncio/windows_", "cProfile", "code.",
    "compileall", "concurrent/futures/interpreter", "concurrent/futures/process", "concurrent/interpreters/",
    "configparser", "email/mime/", "filecmp", "fileinput", "getopt", "getpass", "html/parser", "netrc", "pty", "pyclbr",
    "pyodide/console", "rlcompleter", "runpy", "shelve", "sysconfig/__main__", "tabnanny", "tomllib/",
    "urllib/robotparser", "zipapp",
)  # fmt: skip
ENCODINGS = re.compile(
    r"encodings/(?!__init__|aliases|ascii|charmap|cp1252|cp437|idna|latin_1|punycode|utf"
    r"|cp037|cp932|cp949|euc_|gb|hz|iso2022|shift_jis)"
)
"""Those that no file in use has. chardet needs the second line, even for the encodings that it is told to rule out."""
DOCUMENTED = ("_pyodide/", "pyodide/")
"""Pyodide reads its own documentation while it starts."""
ANSWERS = (
    f"/api/examples/{examples.ORDER[0]}",
    "/api/gallery",
    "/api/networks",
    "/api/protocols",
    "/api/schemas/scenario",
)
"""The routes that the web UI requests first. Their responses never change."""


async def pack() -> str:
    """Write /server.marshal and /python_stdlib.zip, and return `ANSWERS` with the answers, and the licences, as JSON.

    The first has the files by name: Python unpacks that four times as fast as a ZIP. page.ts compresses both.
    """
    _prepare()
    answers = await _answers()
    files: dict[str, bytes] = {}
    for path in sorted(SERVER.rglob("*"), key=lambda path: (path.suffix, path)):
        name = path.relative_to(SERVER).as_posix()
        if path.is_file() and path.suffix not in (".pyc", ".pyi") and not _left_out(name):
            files |= _packed(path, name)
    Path("/server.marshal").write_bytes(marshal.dumps(files))
    _pack_stdlib()
    licences = notices.own() + "".join(map(notices.of_package, sorted(SERVER.glob("*.dist-info"))))
    licences = notices.with_standard_texts(licences + notices.inside("Pyodide"))
    return json.dumps({"answers": answers, "licences": licences}, ensure_ascii=False)


def _pack_stdlib() -> None:
    """Compile the modules that the server has imported, which would else take half of every start.

    The others stay sources, which are smaller.
    """
    files = (getattr(module, "__file__", None) or "" for module in list(sys.modules.values()))
    imported = {file.partition(".zip/")[2] for file in files}
    if "asyncio/__init__.py" not in imported:
        raise RuntimeError("Pyodide does not import its standard library from a ZIP of sources")
    with zipfile.ZipFile("/stdlib.zip") as given, zipfile.ZipFile("/python_stdlib.zip", "w") as archive:
        for name in given.namelist():
            if name.startswith(STDLIB_LEFT_OUT) or ENCODINGS.match(name):
                continue
            if name in imported:
                level = 0 if name.startswith(DOCUMENTED) else 2
                archive.writestr(f"{name}c", _compile(Path(given.extract(name, STDLIB)), level))
            else:
                archive.writestr(name, given.read(name))


def _compile(path: Path, level: int) -> bytes:
    """The module's bytecode. `level`: 2 drops docstrings and assertions."""
    mode = py_compile.PycInvalidationMode.UNCHECKED_HASH
    compiled = py_compile.compile(str(path), "/module.pyc", None, True, level, mode)
    assert compiled is not None
    return Path(compiled).read_bytes()


def _left_out(name: str) -> bool:
    licence = "dist-info/" in name and not name.endswith(("METADATA", "entry_points.txt"))
    replaced = name.startswith(("numpy/linalg/", "pydantic/v1/")) and name not in REPLACED
    tests = "tests" in name and not name.startswith(OURS)
    api = name.startswith("ringcast/") and not name.startswith(FOR_PLUGINS)
    # pip prefers chardet's wheel for Linux, which has the modules of the pure wheel beside their compiled forms.
    compiled = name.endswith(".so") and (name.startswith("chardet/") or "__mypyc." in name)
    return licence or replaced or tests or api or compiled or name.startswith(LEFT_OUT)


def _packed(path: Path, name: str) -> dict[str, bytes]:
    """Return the archive's entries for this file by name: its bytecode, its content, or both."""
    if name.endswith("-linux-gnu.so"):
        raise RuntimeError(f"{name} does not run in a browser: its package has no wheel for browsers")
    if name.startswith("backend/lessons/exercises/"):
        path.write_text(without_solution(path.read_text("utf-8")), "utf-8")
    if name.startswith("backend/workbench/originals/") and path.suffix == ".gz":
        # The versions of a protocol are nearly equal, so they shrink far more when they are compressed together.
        return {name: gzip.compress(gzip.decompress(path.read_bytes()), compresslevel=0, mtime=0)}
    if name.endswith("dist-info/METADATA"):  # the package's README follows the first empty line
        return {name: path.read_bytes().partition(b"\n\n")[0]}
    # The names that a protocol's class counts are found by their columns, which the bytecode compiled here lacks.
    is_class = name.startswith("engine/protocols/") and b"engine.plain" in path.read_bytes()
    if path.suffix != ".py" or is_class:
        return {name: path.read_bytes()}
    level = 0 if name.startswith(OURS) and name.startswith(_DOCUMENTED) else 2
    if level:
        source = REPLACED.get(name, path.read_text("utf-8"))
        path.write_text(re.sub(r'\bDoc\(\s*r?""".*?"""\s*\)', 'Doc("")', source, flags=re.DOTALL), "utf-8")
    compiled = _compile(path, level)
    if name.startswith(READ):
        cached = f"{Path(name).parent}/__pycache__/{path.stem}.cpython-314.pyc"
        return {name: path.read_bytes(), cached: compiled}
    return {f"{name}c": compiled}


def _prepare() -> None:
    """Simulate the two examples of the introduction up to the times at which their sessions begin, and save them."""
    with TemporaryDirectory() as folder:
        prepared = Prepared(Path(folder), 0)
        for name in examples.INTRODUCTION:
            scenario = load_scenario(examples.scenario(name))
            build = partial(size_limits.build, scenario, Settings.from_env({}))
            prepared.example(name, examples.from_s(name), build)
        prepared.save(PREPARED)


async def _answers() -> dict[str, object]:
    """Start the server, and return its response to each route in `ANSWERS`."""
    found: dict[str, object] = {}
    done = asyncio.Event()

    def note(id: int, kind: str, data: str | bytes, status: int, headers: dict[str, str]) -> None:
        assert status == 200, data
        found[ANSWERS[id]] = json.loads(data)
        if len(found) == len(ANSWERS):
            done.set()

    application = server(note)
    await application.start()
    for id, address in enumerate(ANSWERS):
        application.request(id, "GET", address)
    await done.wait()
    await application.stop()
    return found
