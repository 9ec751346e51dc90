"""Formats the history of rows for the terminal."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator.compare.changes.rows.table_diff import CellChange
from generator.compare.diff.diff_phrases import cell_text, named_cell
from generator.compare.row_history.record_log import ChangeDict
from generator.compare.row_history.row_log import RowLog, VersionDict
from generator.core.language import _, glossed, join_clauses, join_texts, translate_term


def row_log_lines(log: RowLog) -> Iterator[str]:
    """Yield the output lines for each row and its versions, followed by notes about missing history."""
    for row in log:
        label = row["label"] and _("“{about}”").format(about=row["label"])
        key = join_texts(" ", map(glossed, row["row"].split(" ")))
        gone = _(" (this row was deleted)") if row["is_deleted"] else ""
        yield join_texts(" ", filter(None, (row["title"], translate_term(row["part"]), key, label))) + gone
        for version in row["versions"]:
            heading, *lines = version_lines(version)
            yield from (f"  {heading}", *(f"      {line}" for line in lines))
        yield ""
    for change in log.changes:
        yield from _change_lines(change)
    if not (log or log.changes):
        yield _("No row has changed since it was committed")
    yield from log.notes


def _change_lines(change: ChangeDict) -> Iterator[str]:
    commit = _("Commit {commit}").format(commit=change["commit"][:7])
    yield join_texts(" · ", (change["title"], change["day"], commit))
    lines = list(change["meanings"])
    if amount := Decimal(change["amount"]):
        lines.append(_("¥{amount} involved").format(amount=f"{amount:,.2f}"))
    if change["meanings"] and change["reason"]:
        lines.append(_("Reason: {reason}").format(reason=change["reason"]))
    yield from (f"      {line}" for line in lines)
    yield ""


def version_lines(version: VersionDict) -> Iterator[str]:
    """Yield the output lines for one version: its date and kind, its cells, its reason and its author."""
    kinds = {
        "added": _("entered"),
        "changed": _("Changed"),
        "renumbered": _("renumbered"),
        "removed": _("Deleted"),
    }
    commit = _("Commit {commit}").format(commit=version["commit"][:7])
    published = version["published"] and _("published {day}").format(day=version["published"])
    kind = kinds.get(version["kind"]) or _("earliest version here")
    yield " · ".join(filter(None, (f"{version['day']} {kind}", commit, published)))
    cells = [CellChange(column, before, after) for column, (before, after) in version["cells"].items()]
    if version["kind"] in ("changed", "renumbered"):
        yield from map(cell_text, cells)
    else:
        yield join_clauses(named_cell(cell.column, cell.before or cell.after) for cell in cells)
    if version["reason"] or version["kind"] in ("changed", "removed"):
        yield _("Reason: {reason}").format(reason=version["reason"] or _("No reason given"))
    reviewed = version["reviewed"] and _("reviewed by {role}").format(role=version["reviewed"])
    if makers := join_texts(" · ", filter(None, (version["role"], reviewed, version["author"]))):
        yield makers
