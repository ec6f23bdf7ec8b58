"""Builds the standalone HTML file, which runs without a server."""

from tools import docs, install, parts
from tools.console import CACHE, ROOT, say
from tools.steps import PYTHON, alone, carry_out, digest, step

WHEELS = CACHE / "page" / "wheels"
FILE = ROOT / parts.PAGE_FILE
_OTHER_SOURCES = (parts.PAGE_LOCK, "package-lock.json", "tools/pack_page.py", *parts.NOTICE_SOURCES)


def make(address: str) -> None:
    """Build the file, and a folder for a static host with it and the documentation."""
    install.install(tools=True)
    build()
    docs.build()
    folder = FILE.parent / "page"
    carry_out(
        "write the folder",
        [PYTHON, "-m", "ringcast", "page", "--out", folder, "--address", address],
        ours=True,
    )
    say(
        f"{FILE.relative_to(ROOT)} opens with a double click; {folder.relative_to(ROOT)} is for a static host"
    )


def build() -> None:
    """Build the file if anything in it has changed."""
    sources = install.sources("backend", "engine", "examples", "frontend", "ringcast")
    own = [ROOT / name for name in _OTHER_SOURCES]

    def work() -> None:
        download_wheels()
        carry_out("build the standalone HTML file", parts.page_file(WHEELS), ours=True)

    with alone():
        label = "Building the standalone HTML file (half a minute)"
        step(label, digest([*sources, *own]), CACHE / "page" / "made.stamp", FILE, work)


def download_wheels() -> None:
    """Fetch the packages of the lock that are missing."""
    key = digest([ROOT / parts.PAGE_LOCK])

    def download() -> None:
        for old in WHEELS.glob("*.whl"):
            old.unlink()
        carry_out("download the packages of the standalone HTML file", parts.browser_wheels(PYTHON, WHEELS))

    WHEELS.mkdir(parents=True, exist_ok=True)
    step("Downloading Python packages for browsers", key, WHEELS / "made.stamp", WHEELS, download)
