"""Makes a folder for a static host from the standalone HTML file.

frontend/bundle/page.ts builds the standalone HTML file, which holds the program's assets as `data:` URLs in an embedded
JSON document. In the folder the assets are separate files, so that the HTML loads first and browsers cache the rest.

The folder also has a copy of the HTML named after the version, with its own assets. A newer version leaves those files
alone, so whatever was embedded or cited stays as it was.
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
from backend.system.outputs import replacing
from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError

DOCUMENT = re.compile(
    r'(?<=<script type="application/json" id="ringcast-server">).*?(?=</script>)', re.DOTALL
)
_JOINT = '</script><script type="text/plain" data-continued>'
"""Separates the pieces of the JSON document in the standalone HTML file. WebKit parses one large element slowly."""
WASM = "pyodide.asm.wasm"
MARK = ".ringcast-page"
"""Lists the files of a folder that `publish` has written. It replaces no others."""
DOCS = built("docs", ROOT / "build" / "docs")


def docs() -> Path | None:
    """Return the folder of the built documentation, or None if it has not been built."""
    return DOCS if (DOCS / "index.html").is_file() else None


def with_values(page: str, **values: str) -> str:
    """Return the HTML with empty fields of its JSON document filled in, such as the `run` to open or its `address`."""
    for name, value in values.items():
        page = page.replace(f'"{name}":""', f'"{name}":{_in_script(value)}', 1)
    return page


def publish(file: Path, out: Path, address: str = "", site: Path | None = None) -> None:
    """Write the folder `out` for a static host, including a copy of the standalone HTML `file`.

    The folder's own HTML pages load their assets from separate files. `address` is the URL at which the folder will be
    served, and `site` is the folder of the documentation, which is copied too.
    Raises ScenarioError, before anything is written, if a file that Ringcast did not write would be replaced.
    """
    page = with_values(file.read_text("utf-8"), address=address)
    if site is not None and address:  # the standalone HTML file is shared without its folder
        page = with_values(page, docs=address.removesuffix("index.html").rstrip("/") + "/docs/index.html")
    # The HTML embeds a JSON document that holds all assets as `data:` URLs.
    joined = page.replace(_JOINT, "")
    embedded = DOCUMENT.search(joined)
    assert embedded is not None
    document: dict[str, Any] = json.loads(embedded[0])
    # Check all paths that will be written, before the first file changes.
    output_paths = {
        "index.html",
        "ringcast.html",
        f"{ENGINE_VERSION}.html",
        "python/LICENSES.txt",
        f"python/{ENGINE_VERSION}",
    }
    if site is not None and (out / "docs").resolve() != site.resolve():
        output_paths |= {
            f"docs/{path.relative_to(site).as_posix()}" for path in site.rglob("*") if path.is_file()
        }
    _claim(out, output_paths)
    (out / "python" / ENGINE_VERSION).mkdir(parents=True, exist_ok=True)
    _write_whole(out / "ringcast.html", page.encode())
    # A static host may name no encoding, so the file begins with a byte order mark.
    _write_whole(out / "python" / "LICENSES.txt", document["licences"].encode("utf-8-sig"))
    if site is not None:
        document["docs"] = "docs/index.html"
        if (out / "docs").resolve() != site.resolve():
            shutil.copytree(site, out / "docs", dirs_exist_ok=True)
    # Move each embedded asset into its own file, and let the document refer to that file.
    document["worker"] = _write(out, "worker.js", _content(document["worker"]))
    for name, asset in document["files"].items():
        content = _content(asset["url"])
        if name == WASM:  # stored uncompressed, so that browsers cache the compiled code
            content = gzip.decompress(content)
        # Not .gz, for some servers would have browsers unpack it.
        asset["url"] = _write(out, name if name == WASM else f"{Path(name).stem}.bin", content)
        asset["bytes"] = len(content)
    page = joined[: embedded.start()] + _in_script(document) + joined[embedded.end() :]
    for name in (
        ENGINE_VERSION,
        "index",
    ):  # last, because its time tells the server that the folder is up to date
        _write_whole(out / f"{name}.html", page.encode())


def _claim(out: Path, names: set[str]) -> None:
    """Record these files as written by Ringcast. Raises ScenarioError if one exists that Ringcast did not write."""
    # The marker file lists the files that earlier calls have written. Version 2.0 left no such file.
    marker = out / MARK
    our_files = set(marker.read_text("utf-8").splitlines()) if marker.exists() else _written_by_2_0(out)
    for name in sorted(names - our_files):
        if (out / name).exists():
            allowed = "another folder, or this folder after you have moved the file away"
            raise ScenarioError(
                "--out", str(out / name), allowed, "this would overwrite a file that Ringcast did not write"
            )
    out.mkdir(parents=True, exist_ok=True)
    _write_whole(marker, "".join(f"{name}\n" for name in sorted(our_files | names)).encode())


def _written_by_2_0(out: Path) -> set[str]:
    """Return the files in `out` that version 2.0 wrote, which left no `MARK` file.

    Its HTML files contain our JSON document, which refers to the assets and the documentation.
    """
    our_files: list[Path] = []
    for page in filter(Path.is_file, out.glob("*.html")):
        if embedded := DOCUMENT.search(page.read_text("utf-8", "replace")):
            our_files.append(page)
            our_files += out.glob("python/*") if '"worker":"python/' in embedded[0] else ()
            our_files += out.glob("docs/**/*") if '"docs":"docs/index.html"' in embedded[0] else ()
    return {path.relative_to(out).as_posix() for path in our_files}


def _content(url: str) -> bytes:
    """Decode a base64 `data:` URL."""
    return base64.b64decode(url.partition(",")[2])


def _write(out: Path, name: str, content: bytes) -> str:
    """Write an asset, and return its relative URL, which changes with the content."""
    path = f"python/{ENGINE_VERSION}/{name}"
    _write_whole(out / path, content)
    return f"{path}?{hashlib.sha256(content).hexdigest()[:8]}"


def _write_whole(path: Path, content: bytes) -> None:
    """Write a file so that neither a full disk nor an interruption can leave half of it."""
    with replacing(path) as part:
        part.write_bytes(content)


def _in_script(value: object) -> str:
    """Return the value as JSON that is safe inside a <script> element."""
    return json.dumps(value, ensure_ascii=False, separators=(",", ":")).replace("<", "\\u003c")
