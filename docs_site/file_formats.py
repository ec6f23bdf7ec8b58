"""Generates the table of the formats of network files, from their declarations."""

from docs_site.markup import plain, table
from engine.networks.formats.registry import FORMATS
from engine.scenario.read_file import all_formats


def overview() -> str:
    """A row for each format, which says whether Ringcast also writes it."""
    written = {form.name for form in FORMATS if form.write}
    rows = (
        (f"`{form.name}`", plain(form.title), "yes" if form.name in written else "") for form in all_formats()
    )
    return table(("`--format`", "content", "also for `--to`"), rows)
