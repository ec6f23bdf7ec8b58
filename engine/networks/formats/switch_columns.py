"""Finds the columns of a table of links that may say that some rows are not links, such as `status` or `pdr`."""

from collections.abc import Iterator, Sequence
from functools import cached_property

from engine.networks.formats.cells import FAILURE, FLAGS, MISSING, STATES
from engine.networks.formats.parsed_table import Table, cells_of, level_in
from engine.networks.formats.ratio_columns import has_shares, roles_of_share
from engine.networks.formats.scales import shares_in
from engine.networks.formats.titles import is_count_of, is_delivery_ratio, is_loss

FEW_COLUMNS = 4
"""Among more columns than these, a zero in a column with an unknown name is an ordinary value."""
Pairs = Sequence[tuple[str, ...]]


def repeated_rows(pairs: Pairs) -> list[tuple[int, int]]:
    """Return the previous row and the current row wherever a pair of nodes occurs again.

    >>> repeated_rows([("a", "b"), ("b", "c"), ("a", "b")])
    [(0, 2)]
    """
    last_row_of: dict[tuple[str, ...], int] = {}
    repeats = []
    for row, pair in enumerate(pairs):
        if pair in last_row_of:
            repeats.append((last_row_of[pair], row))
        last_row_of[pair] = row
    return repeats


def repeated_links(pairs: Pairs) -> list[tuple[int, int]]:
    """Return the same as `repeated_rows`, regardless of the order of the two nodes."""
    return repeated_rows([tuple(sorted(pair)) for pair in pairs])


def switch_columns(table: Table, pairs: Pairs, meanings: dict[int, str]) -> Iterator[tuple[str, int]]:
    """Yield (role, column index) for each unused column that could mark some rows, but not all, as "no link".

    `meanings` has what each unused column's name suggests, such as "state" or "quality", by column index. `pairs` has
    the two nodes of each row if the links have times, and is otherwise empty.

    >>> list(switch_columns(table("source,target,status", "a,b,up", "b,c,down"), [], {2: "state"}))
    [('state', 2)]
    """
    columns = [_Column(table, k, meaning) for k, meaning in meanings.items()]
    # The rows in which a link recurs are needed only to see whether a column with two values alternates.
    repeats = repeated_links(pairs) if any(column.is_binary for column in columns) else []
    for column in filter(_may_switch, columns):
        roles = _possible_roles(column, columns, repeats, is_timed=bool(pairs))
        if any(_removes_some_links(column, role) for role in roles):
            yield from ((role, column.k) for role in roles)


class _Column:
    """An unused column, with its distinct cells in lower case."""

    def __init__(self, table: Table, k: int, meaning: str) -> None:
        self.table, self.k, self.meaning, self.name = table, k, meaning, table.title(k)
        self.values = set(cells_of(table, k))
        self.is_binary = len(self.values) == 2
        self.is_flag = self.values <= FLAGS.keys()
        self.has_state_words = not self.values.isdisjoint(STATES)

    @cached_property
    def levels(self) -> set[float | None]:
        """The numbers that the cells stand for. None stands for any unknown word."""
        return set(map(level_in, self.values.difference(MISSING)))


def _may_switch(column: _Column) -> bool:
    """Return whether the column could say which rows of an edge list are working links.

    Constants, row numbers, properties such as `wireless`, and numbers such as costs or times cannot.
    """
    if len(column.values) < 2 or column.meaning == "property" or column.table.is_counted(column.k):
        return False
    if column.meaning in ("attribute", "time", "duration"):
        # Such a column qualifies only if it also has words, such as `timeout` or `down`. None stands for an unknown word.
        return None in column.levels or column.has_state_words
    return True


def _possible_roles(
    column: _Column, columns: list[_Column], repeats: list[tuple[int, int]], is_timed: bool
) -> list[str]:
    """Return the roles (`state`, `pdr` or `loss`) in which the column could mark rows as "no link".

    `columns` are all unused columns, and `repeats` the pairs of rows that are about the same link.
    """
    # The column is named as a link quality, and has no unknown words.
    if column.meaning == "quality" and None not in column.levels:
        return _roles_of_quality(column, is_timed)
    if (
        _has_telling_zero(column, columns, is_timed)
        or _reports_failures(column)
        or _alternates(column, repeats)
    ):
        return _roles_of_state(column)
    return []


def _roles_of_quality(column: _Column, is_timed: bool) -> list[str]:
    """Return the roles that a numeric column named as a link quality, such as `lqi`, may have.

    Fractions may be a `pdr` or a `loss`. Other numbers can only be a `state`, in which 0 means "no link".

    >>> _roles_of_quality(_Column(table("source,target,lqi", "a,b,90", "b,c,0"), 2, "quality"), False)
    ['state']
    """
    is_share = has_shares(column.table, column.k) or is_delivery_ratio(column.name) or is_loss(column.name)
    roles = list(roles_of_share(column.name)) if is_share else ["state"]
    if not is_timed and column.levels == {0, 1} and is_count_of("received", column.name):
        roles.insert(0, "pdr")  # each row may be a packet
    return roles


def _has_telling_zero(column: _Column, columns: list[_Column], is_timed: bool) -> bool:
    """Return whether a 0 or a "no" in this column may mean that the row is not a link.

    If the unused `columns` are many, or include several yes/no columns, the value only describes the link. `is_timed`
    says that the rows have times.

    >>> valid = _Column(table("source,target,valid", "a,b,1", "b,c,0"), 2, "")
    >>> _has_telling_zero(valid, [valid], is_timed=False)
    True
    """
    # The column must have a 0 or a "no", and no unknown words, for which `levels` has None.
    if None in column.levels or 0 not in column.levels or len(columns) > FEW_COLUMNS:
        return False
    if column.is_flag and sum(other.is_flag for other in columns) > 1:
        return False
    # Without a header, a bare 0 counts only in a trace whose column has just two values, as on and off would.
    return bool(column.table.titles) or column.has_state_words or (is_timed and column.is_binary)


def _reports_failures(column: _Column) -> bool:
    """Return whether a column of an edge list seems to mark some links as failed.

    The signs are words such as `timeout`, an infinite routing cost, or a name such as `status` above two distinct
    values or words like `up` and `down`.

    >>> _reports_failures(_Column(table("source,target,etx", "a,b,1.2", "b,c,inf"), 2, ""))
    True
    """
    if column.meaning in ("", "state") and any(map(FAILURE.fullmatch, column.values)):
        return True
    if "inf" in column.values and column.name.lower() in ("etx", "cost", "metric"):
        return True
    return column.meaning == "state" and (column.is_binary or column.has_state_words)


def _alternates(column: _Column, repeats: list[tuple[int, int]]) -> bool:
    """Return whether the column has two values, and changes every time that a link occurs again.

    >>> _alternates(_Column(table("t,source,target,was", "0,a,b,an", "5,a,b,aus"), 3, ""), [(0, 1)])
    True
    """
    if not column.is_binary or not repeats:
        return False
    cells = cells_of(column.table, column.k)
    return all(cells[i] != cells[j] for i, j in repeats)


def _roles_of_state(column: _Column) -> list[str]:
    """Return the roles that a column which switches links on and off may have: `state`, and perhaps `loss` or `pdr`.

    `loss` is offered because a yes or a 1 may also mean "broken", whereas a word like `down` has only one meaning.

    >>> _roles_of_state(_Column(table("source,target,broken", "a,b,no", "b,c,yes"), 2, ""))
    ['state', 'loss']
    """
    roles = ["state"]
    # STATES without FLAGS are the words such as `up` and `down`, as opposed to yes and no.
    is_unambiguous = not column.values.isdisjoint(STATES.keys() - FLAGS.keys())
    if column.is_binary and not is_unambiguous and column.levels <= {0, 1, None}:
        roles.append("loss")
    if has_shares(column.table, column.k):
        roles += roles_of_share(column.name)
    return roles


def _removes_some_links(column: _Column, role: str) -> bool:
    """Return whether the column, read in this role, gives some rows a delivery ratio of 0 and others more."""
    shares = shares_in(column.table, role, column.k)
    return min(shares) == 0 < max(shares)
