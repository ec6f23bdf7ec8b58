"""The sources build where file names ignore case, as on Windows and macOS."""

import re
from collections import Counter

import pytest

from tools import build_backend, install
from tools.console import ROOT


@pytest.mark.slow
def test_no_two_sources_differ_only_in_case():
    names = Counter(str(path).casefold() for path in install.sources(*build_backend.SOURCES))
    assert [name for name, count in names.items() if count > 1] == []


@pytest.mark.slow
def test_frontend_imports_resolve_to_the_same_files_on_a_case_insensitive_file_system():
    """`./lesson.svelte` means lesson.svelte.ts, but would find Lesson.svelte. Write `./lesson.svelte.js` then."""
    sources = [path for path in install.sources("frontend") if path.suffix in (".ts", ".svelte")]
    folded = {str(path).casefold(): path for path in sources}
    wrong = []
    for path in sources:
        for name in re.findall(r"""['"](\.\.?/[^'"\n]+)['"]""", path.read_text("utf-8")):
            asked = (path.parent / name).resolve()
            for suffix in ("", ".ts"):
                meant = asked.with_name(asked.name + suffix)
                if folded.get(str(meant).casefold(), meant) != meant:
                    wrong.append(f"{path.relative_to(ROOT)}: {name}")
                if meant.is_file():
                    break
    assert wrong == []
