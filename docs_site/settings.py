"""Generates the table in docs/settings.md from the declarations of the settings: `python -m docs_site.settings`.

The table is committed, so that an operator can read and search it in a clone without building the manual.
"""

from pydantic.fields import FieldInfo

from backend.settings import PREFIX, ROOT, Settings
from docs_site.markup import plain, sentence, table

PAGE = ROOT / "docs" / "settings.md"
MARK = "<!-- python -m docs_site.settings writes this table -->"


def reference() -> str:
    """Return a table with a row for each environment variable."""
    rows = [
        (f"`{PREFIX}{name.upper()}`", _default(field), plain(sentence(field.description or "")))
        for name, field in Settings.model_fields.items()
    ]
    return table(("variable", "default", "meaning"), rows)


def _default(field: FieldInfo) -> str:
    """Return the default as it is written in the environment. A default that depends on the machine is left out."""
    if isinstance(field.default, int | float):
        return f"{field.default:.12g}"
    return f"`{field.default}`" if isinstance(field.default, str) and field.default else ""


if __name__ == "__main__":
    introduction = PAGE.read_text("utf-8").partition(MARK)[0]
    PAGE.write_text(f"{introduction}{MARK}\n\n{reference()}\n", "utf-8")
