"""One-line descriptions of changed rows, cells and sums, shared by all diff formats."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from decimal import Decimal

from generator.compare.changes.rows.balance_changes import BalanceChange
from generator.compare.changes.rows.manual_changes import AmountChange
from generator.compare.changes.rows.match_columns import ColumnMatch
from generator.compare.changes.rows.running_numbers import step_between
from generator.compare.changes.rows.table_diff import CellChange, RowAt, TableDiff
from generator.compare.changes.rows.text_table import CompareProblem
from generator.core.language import (
    _,
    glossed,
    join_clauses,
    ngettext,
    pgettext,
    translate_again,
    translate_term,
)
from generator.core.language.narrow_marks import with_narrow_marks
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.book_names import book_name
from generator.core.values.item import TableSchema

_MONEY = "元"
# A "run" is a range of consecutive rows that were renumbered alike. Only this many are listed.
_MOST_RUNS = 8
# A space beside a Chinese name separates an owner from an account. Other names may contain spaces.
_BETWEEN_NAMES = lazy_regex(r"(?<=[\u4e00-\u9fff]) | (?=[\u4e00-\u9fff])")
# Joins a figure and its unit. Pages pass their own format, which differs from that of the command line.
UnitFormat = Callable[[str, str], str]


def unit_after(figure: str, unit: str) -> str:
    """Return a figure with its unit as the command line prints it: 72.00 yuan."""
    return f"{figure} {translate_term(unit)}"


def signed(value: Decimal, unit: str, in_unit: UnitFormat = unit_after) -> str:
    """Format a change with its sign and unit, such as "+72.00 元" (yuan)."""
    number = f"{value:+,.2f}" if unit == _MONEY else f"{value:+,f}"
    return in_unit(number, unit).strip()


def quoted_cell(text: str) -> str:
    """Return a cell as a report quotes it, with English punctuation between English words."""
    return glossed(with_narrow_marks(text))


def named_cell(column: str, text: str) -> str:
    """Return "column value". The column's name is translated in the singular, even if it is also a unit."""
    return f"{translate_term(column, '1')} {quoted_cell(text)}"


def row_label(row: RowAt, difference: TableDiff, schema: TableSchema) -> str:
    """Return a row's label: its line, its key, and its description or, without a key, its person."""
    parts = [_("row {line}").format(line=row.line)] if row.line else []
    parts += [
        named_cell(name, cell) for name, cell in zip(difference.key, difference.key_of(row), strict=True)
    ]
    description_column = schema.name_of("lead")
    if description_column is None and not difference.key:
        description_column = schema.name_of("person")
    if (
        description_column is not None
        and description_column not in difference.key
        and description_column in difference.columns.names
    ):
        description = row.cells[difference.columns.names.index(description_column)]
        parts += [_("“{about}”").format(about=description)] if description else []
    return " ".join(parts)


def cell_text(cell: CellChange) -> str:
    """Return one cell as old → new, with a placeholder for an empty value."""
    nothing = _("(empty)")
    is_of_punctuation = with_narrow_marks(cell.before) == with_narrow_marks(cell.after)
    quote = glossed if is_of_punctuation else quoted_cell
    return _("{column} {before} → {after}").format(
        column=translate_term(cell.column),
        before=quote(cell.before) or nothing,
        after=quote(cell.after) or nothing,
    )


def filled_cells(row: RowAt, difference: TableDiff) -> str:
    """Return a row's cells as text, without its key and its empty cells."""
    cells = zip(difference.columns.names, row.cells, strict=True)
    parts = [named_cell(name, cell) for name, cell in cells if cell and name not in difference.key]
    return join_clauses(parts)


def column_lines(columns: ColumnMatch) -> Iterator[str]:
    """Yield one line for each added, removed or renamed column."""
    for name in columns.added:
        yield _("Column “{column}” added").format(column=translate_term(name, "1"))
    for name in columns.removed:
        yield _("Column “{column}” removed").format(column=translate_term(name, "1"))
    for old, new in columns.renamed:
        yield _("Column “{old}” renamed “{new}”").format(old=glossed(old), new=glossed(new))


def renumbered_lines(cells: Iterable[CellChange]) -> Iterator[str]:
    """Yield one line for each renumbered column, with ranges such as "002～004 → 003～005"."""
    columns: dict[str, list[list[CellChange]]] = {}
    for cell in cells:
        runs = columns.setdefault(cell.column, [])
        last = runs[-1][-1] if runs else None
        if last and step_between(last.before, cell.before) == step_between(last.after, cell.after) == 1:
            runs[-1].append(cell)
        else:
            runs.append([cell])
    for column, runs in columns.items():
        listed = join_clauses(map(_run_text, runs[:_MOST_RUNS]))
        if len(runs) > _MOST_RUNS:
            listed = _("{rows} and others, {count} in total").format(rows=listed, count=len(runs))
        yield _("{column} renumbered: {numbers}").format(column=translate_term(column), numbers=listed)


def _run_text(run: Sequence[CellChange]) -> str:
    first, last = run[0], run[-1]
    if first is last:
        return f"{first.before} → {first.after}"
    return f"{first.before}～{last.before} → {first.after}～{last.after}"


def counts_text(added: int, removed: int, changed: int) -> str:
    """Return how many rows were added, removed and changed, in few words."""
    parts = []
    if added:
        parts.append(ngettext("{count} row added", "{count} rows added", added).format(count=added))
    if removed:
        parts.append(ngettext("{count} row deleted", "{count} rows deleted", removed).format(count=removed))
    if changed:
        parts.append(ngettext("{count} row changed", "{count} rows changed", changed).format(count=changed))
    return join_clauses(parts)


def moves_text(moves: Iterable[AmountChange], in_unit: UnitFormat = unit_after) -> str:
    """Return the net change of each money column, and the gross change if that differs."""
    parts = []
    for move in moves:
        name = translate_term(move.column)
        if move.is_mixed:
            name = _("the “{name}” column").format(name=name)
        part = f"{name} {signed(move.net, move.unit, in_unit)}"
        if abs(move.net) != move.moved:
            moved = f"{move.moved:,.2f}" if move.unit == _MONEY else f"{move.moved:,f}"
            part += _(" (total movement {moved})").format(moved=in_unit(moved, move.unit).strip())
        parts.append(part)
    return join_clauses(parts)


def series_name(series: str) -> str:
    """Return the owner and the account of a balance, each in the current language."""
    name, *others = map(book_name, _BETWEEN_NAMES.split(series.strip()))
    for other in others:
        name = pgettext("a book", "{owner}, {account}").format(owner=name, account=other)
    return name


def effect_text(effect: BalanceChange, later: int = 0, in_unit: UnitFormat = unit_after) -> str:
    """Describe the effect on one balance, such as "closing balance +72.00 yuan, and 2 later periods"."""
    closing = signed(effect.closing, effect.unit, in_unit)
    book = series_name(effect.series)
    series = f"{book} " if book else ""
    if book:
        text = _("Effect on closing balance ({book}): {closing}").format(book=book, closing=closing)
    else:
        text = _("Effect on closing balance: {closing}").format(closing=closing)
    if effect.opening and not effect.is_typed:
        opening = signed(effect.opening, effect.unit, in_unit)
        text = _("{series}opening balance carried over {opening}, closing balance {closing}").format(
            series=series, opening=opening, closing=closing
        )
    if not later:
        return text
    suffix = ngettext(", and on {count} later period", ", and on {count} later periods", later)
    return text + suffix.format(count=later)


def refusal_text(refusal: CompareProblem, unread: str = "") -> str:
    """Return why tables were not compared, and where."""
    version = {"before": _("Earlier version "), "after": _("Later version ")}.get(unread, "")
    where = _("row {line}: ").format(line=refusal.line) if refusal.line and unread else ""
    return f"{version}{where}{translate_again(refusal.reason)}"
