"""The part of an import's report about the existing tables that follow a correction."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from generator.importer.import_results import ImportedTable, ImportReport
from generator.messages import _


def following_facts(report: ImportReport) -> dict[str, Any]:
    """Return what ``--format json`` says of the tables that follow; nothing when there are none."""
    return {"following": list(map(_facts, report.following))} if report.following else {}


def _facts(table: ImportedTable) -> dict[str, Any]:
    draft = table.draft
    return {
        "village": draft.village.slug,
        "item": draft.item.name,
        "period": draft.period.text,
        "slug": draft.slug,
        "path": table.target.shown,
        "state": table.state,
        "rows": _moved_rows(table),
        "register": table.register,
        "registered": table.is_registered,
    }


def following_lines(report: ImportReport, *, is_dry: bool) -> Iterator[str]:
    """Yield the outcome of each table that follows."""
    for table in report.following:
        if not table.is_sound:
            text = _("加 --replace 时，{path} 有 {rows} 行的结余或合计跟着改")
        elif is_dry:
            text = _("将跟着改 {path}，{rows} 行的结余或合计")
        else:
            text = _("跟着改了 {path}，{rows} 行的结余或合计")
        draft = table.draft
        title = f"{draft.village.name} {draft.item.title} {draft.period.title}"
        text = text.format(path=table.target.shown, rows=_moved_rows(table))
        yield _("{title}：{text}").format(title=title, text=text)
        if table.is_registered:
            yield "  " + _("公开登记簿：{line}").format(line=table.register)
        elif table.entry is not None:
            text = _("请在公开登记簿补一行，写上{missing}：{line}")
            yield "  " + text.format(missing="、".join(table.entry.missing), line=table.register)


def _moved_rows(table: ImportedTable) -> int:
    changes = table.target.difference
    return len(changes.added) + len(changes.changed) + len(changes.followed)
