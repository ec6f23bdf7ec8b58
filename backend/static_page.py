"""The page that needs no server: one file, and a folder for a static host made from it.

frontend/bundle/page.ts builds the file. It holds the program's parts as `data:` addresses in a JSON document. In a folder
they are files, so that the page itself comes first, and browsers keep the rest.

A folder also has the page under the number of its version, with parts of its own. A newer version leaves them alone, so
what was embedded or cited stays as it was.
"""

import base64
import gzip
import hashlib
import json
import re
import shutil
from pathlib import Path
from typing import Any

from backend.settings import ROOT, built
from engine import ENGINE_VERSION

DOCUMENT = re.compile(
    r'(?<=<script type="application/json" id="ringcast-server">).*?(?=</script>)', re.DOTALL
)
WASM = "pyodide.asm.wasm"
DOCS = built("docs", ROOT / "build" / "docs")


def docs() -> Path | None:
    """The folder of the documentation; None if `make docs` has not built it."""
    return DOCS if (DOCS / "index.html").is_file() else None


def with_values(page: str, **values: str) -> str:
    """The page with these values in its document: the `run` to open, the `address` where it is published."""
    for name, value in values.items():
        page = page.replace(f'"{name}":""', f'"{name}":{_in_script(value)}', 1)
    return page


def publish(file: Path, out: Path, address: str = "", site: Path | None = None) -> None:
    """Write a folder for a static host, with the one file in it. `site`: the documentation, which is copied."""
    page = with_values(file.read_text("utf-8"), address=address)
    if site is not None and address:  # the one file is passed on without its folder
        page = with_values(page, docs=address.removesuffix("index.html").rstrip("/") + "/docs/index.html")
    found = DOCUMENT.search(page)
    assert found is not None
    document: dict[str, Any] = json.loads(found[0])
    (out / "python" / ENGINE_VERSION).mkdir(parents=True, exist_ok=True)
    (out / "ringcast.html").write_text(page, "utf-8")
    (out / "python" / "LICENSES.txt").write_text(document["licences"], "utf-8")
    if site is not None:
        document["docs"] = "docs/index.html"
        if (out / "docs").resolve() != site.resolve():
            shutil.copytree(site, out / "docs", dirs_exist_ok=True)
    document["worker"] = _write(out, "worker.js", _content(document["worker"]))
    for name, part in document["files"].items():
        content = _content(part["url"])
        if name == WASM:  # as it is: browsers then keep what they compile of it
            content = gzip.decompress(content)
        # Not .gz, for some servers would have browsers unpack it.
        part["url"] = _write(out, name if name == WASM else f"{Path(name).stem}.bin", content)
        part["bytes"] = len(content)
    page = page[: found.start()] + _in_script(document) + page[found.end() :]
    for name in ("index", ENGINE_VERSION):
        (out / f"{name}.html").write_text(page, "utf-8")


def _content(url: str) -> bytes:
    return base64.b64decode(url.partition(",")[2])


def _write(out: Path, name: str, content: bytes) -> str:
    """Write a part, and return its address, which changes with the content."""
    path = f"python/{ENGINE_VERSION}/{name}"
    (out / path).write_bytes(content)
    return f"{path}?{hashlib.sha256(content).hexdigest()[:8]}"


def _in_script(value: object) -> str:
    return json.dumps(value, ensure_ascii=False, separators=(",", ":")).replace("<", "\\u003c")
