"""Adds `--columns` to the errors about a table's values, because a wrongly guessed role may be their real cause."""

from collections.abc import Iterator
from contextlib import contextmanager

from engine.core.errors import ScenarioError
from engine.networks.formats.format import Content
from engine.networks.formats.tables.table import table_of

_OFFER = "; or --columns to name the role of each column, if a role was guessed wrongly"


@contextmanager
def offering_columns(content: Content, has_columns: bool) -> Iterator[None]:
    """Within the block, append a hint about `--columns` to a table reader's errors about values.

    No hint is added unless the format `has_columns`, or if the user has already named the columns.
    """
    if not has_columns or content.has_chosen_columns:
        yield
        return
    table = table_of(
        content
    )  # errors in the table's structure, such as broken quotes, do not depend on roles
    try:
        yield
    except ScenarioError as error:
        # The roles in an edge list that Ringcast wrote (`is_ours`) are never guessed.
        if table.rows and not table.is_ours and _may_follow_from_roles(error, content.name):
            error.allowed += _OFFER
            # The exception's arguments hold a copy of the message, which must include the hint too.
            error.args = (str(error),)
        raise


def _may_follow_from_roles(error: ScenarioError, file: str) -> bool:
    """Return whether a wrongly guessed column may have caused the error, so that `--columns` is worth suggesting.

    That excludes errors about an option or a size limit, and errors that already suggest an option.
    """
    names_option = "--columns" in error.allowed or "--channel" in error.allowed
    return error.path.startswith(file) and not names_option and not error.problem.startswith("too many")
