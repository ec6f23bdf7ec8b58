"""Lists the formats of network and movement files, and previews a file so that the user can choose how to read it."""

import io
from collections.abc import Sequence
from contextlib import suppress
from itertools import islice

from pydantic import BaseModel, Field

from backend.catalogue.form_words import in_form_words
from backend.errors import ErrorBody, FileCandidate, FilePreview, Problem
from engine.core.errors import ScenarioError
from engine.documents.device_info import may_have_secrets
from engine.mobility.formats.registry import FORMATS as MOVEMENT_FORMATS
from engine.networks.explicit import OWN_KEYS, SIGNALS
from engine.networks.formats.choice import Question
from engine.networks.formats.format import COLUMNS as ROLES
from engine.networks.formats.format import Content, UnclearFormat, shown_name
from engine.networks.formats.ratio_columns import with_measures
from engine.networks.formats.registry import FORMATS
from engine.networks.formats.tables.table import table_of
from engine.networks.formats.traces.k7 import channels_in
from engine.scenario.read_file import all_formats

LINES, LINE_LENGTH = 8, 200
ROWS, COLUMNS, CELL_LENGTH = 3, 40, 40


class NetworkFormat(BaseModel):
    """A format of network files or of movement files."""

    name: str = Field(description="the value of the parameter `format`")
    title: str
    writable: bool = Field(description="`ringcast topology --to` can write it")
    extensions: list[str] = Field(description="the usual file extensions, such as `.csv`")
    has_columns: bool = Field(
        description="whether this is a table format; the parameter `columns` then names the columns"
    )
    moves: bool = Field(description="whether this is a format for node movements")


class RefusedFile(Exception):
    """An uploaded file cannot be read. `body` is the error response, with a preview of the file."""

    def __init__(
        self,
        error: ScenarioError,
        data: bytes,
        filename: str,
        max_size: int,
        sheet: str = "",
        header: int | None = None,
        columns: Sequence[str] = (),
    ) -> None:
        """Build the response from the `error` that reading the file has raised. The other arguments are for `preview`."""
        super().__init__(str(error))
        # The error may offer the user a choice: the formats that could fit, or several ways to read the file.
        candidates = list(error.candidates) if isinstance(error, UnclearFormat) else []
        readings = error.readings if isinstance(error, Question) else ()
        file_preview = preview(
            data, filename, max_size, candidates, readings[0].sheet if readings else sheet, header, columns
        )
        file_preview.readings = [FileCandidate(**reading._asdict()) for reading in readings]
        file_preview.allowed = "one of the readings below" if readings else in_form_words(error.allowed)
        self.body = ErrorBody(error=Problem(**error.as_dict()), preview=file_preview)


def listed() -> list[NetworkFormat]:
    """Return all formats of network and movement files that Ringcast can read."""
    writable = {form.name for form in FORMATS if form.write is not None}
    movement_formats = {form.choice for form in MOVEMENT_FORMATS}
    return [
        NetworkFormat(
            name=form.name,
            title=form.title,
            writable=form.name in writable,
            extensions=list(form.extensions),
            has_columns=form.has_columns,
            moves=form.name in movement_formats,
        )
        for form in all_formats()
    ]


def preview(
    data: bytes,
    filename: str,
    max_size: int,
    candidates: list[str],
    sheet: str = "",
    header: int | None = None,
    columns: Sequence[str] = (),
) -> FilePreview:
    """Return the first lines and rows of a file, as far as it can be read, and the role of each column.

    A role is a column's meaning, such as "source" or "x". `columns` are the roles that the user has chosen, `sheet` and
    `header` select the table in the file, and `candidates` are the names of the formats to offer. The preview also lists
    the sheets of a workbook, and the radio channels of a K7 connectivity trace. A file that may have secrets is not shown.
    """
    result = FilePreview(
        first_lines=[], first_rows=[], columns=[], candidates=candidates, readings=[], sheets=[]
    )
    with suppress(ScenarioError):
        content = Content(data, shown_name(filename), max_size, sheet=sheet, header=header, reads_k7=True)
        result.sheets = [title for title, text in content.sheets.items() if text]
        if may_have_secrets(content.data):
            return result
        lines = islice(io.StringIO(content.text, newline=None), LINES)
        result.first_lines = [_shortened(line.rstrip("\n"), LINE_LENGTH) for line in lines]
        if content.is_k7:
            result.channels = channels_in(content)
        # Text that is neither XML nor JSON is shown as a table, beginning with its header row if it has one.
        elif not content.is_xml and not content.text.lstrip().startswith("{"):
            table = table_of(content.sample)
            rows = [table.titles] * bool(table.titles) + [row.cells for row in table.rows[:ROWS]]
            result.first_rows = [[_shortened(cell, CELL_LENGTH) for cell in row[:COLUMNS]] for row in rows]
            result.columns = ["-"] * max(map(len, result.first_rows), default=0)
            for role, k in _roles(content.sample, columns).items():
                # Set the role of column k, unless that column is beyond the preview.
                result.columns[k : k + 1] = [role] * (k < len(result.columns))
    return result


def _roles(content: Content, columns: Sequence[str]) -> dict[str, int]:
    """Return the column index for each meaning (role) of a table's columns, such as "source" or "x".

    `columns` are the user's choices. Choices that do not fit the table are returned as given, so the user can fix them.
    """
    chosen = [role if (role := given.strip().lower()) in ROLES else "-" for given in columns]
    try:
        table = table_of(content.chosen(chosen, None))
        # A table without coordinates lists links, so its columns for link states and delivery ratios count too.
        roles = table.columns if table.is_placed else with_measures(table, table.columns)
        return roles | table.exactly((*SIGNALS, *OWN_KEYS), roles.values(), bool(chosen))
    except ScenarioError:
        return {role: k for k, role in enumerate(chosen) if role != "-"}


def _shortened(text: str, length: int) -> str:
    """Cut the text to `length` characters and an ellipsis, and replace unprintable characters by spaces."""
    shown = "".join(c if c.isprintable() or c == "\t" else " " for c in text[:length])
    return shown + ("…" if len(text) > length else "")
