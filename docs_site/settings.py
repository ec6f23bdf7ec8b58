"""Generates the table in docs/settings.md from the declarations of the settings."""

from pydantic.fields import FieldInfo

from backend.settings import PREFIX, Settings
from docs_site.markup import plain, sentence, table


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
