"""Adds the code that the editor starts from to backend/workbench/originals: `python -m tools.keep_originals`.

Run it for each release, so that links to edited code stay short. It never replaces a file.
"""

import gzip

from backend import lessons
from backend.workbench import originals
from engine.plugins.starting_point import TEMPLATES, copy_of
from engine.registry import BUILT_IN


def present() -> dict[str, str]:
    """The built-in texts that the editor starts from, by origin."""
    texts = {name: copy_of(spec).text for name, spec in BUILT_IN.items()}
    exercises = (lessons.exercise(title.name).exercise for title in lessons.exercise_titles())
    texts |= {name: template().text for name, template in TEMPLATES.items()}
    return texts | {f"exercise:{e.name}": e.start for e in exercises}


def keep(texts: dict[str, str]) -> list[str]:
    """Write the texts that are not yet kept, and return the names of the new files."""
    written = []
    for origin, text in texts.items():
        crc = originals.checksum(text)
        path = originals.FOLDER / originals.file_name(origin, crc)
        if not path.exists():
            path.write_bytes(gzip.compress(text.encode(), mtime=0))
            written.append(path.name)
        elif originals.read(origin, crc) != text:
            raise SystemExit(
                f"{path.name} has another text with the same checksum. Change a character of {origin}."
            )
    return written


if __name__ == "__main__":
    print(
        "\n".join(f"added backend/workbench/originals/{name}" for name in keep(present()))
        or "Nothing has changed."
    )
