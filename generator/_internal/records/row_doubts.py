"""The question whether a row is an entry, with the line that answers it; and when it is only a reminder."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from generator._internal.formats.cells.row_words import Role
from generator._internal.messages import _, join_texts, translate_term
from generator._internal.model.finding import Finding, Place
from generator._internal.model.item import TableSchema

# One of these findings stands for its whole column.
OF_A_COLUMN = ("date-ambiguous", "number-ambiguous")
# With these errors, every row is read all the same.
BESIDE_THE_ROWS = ("total-wrong", "header-personal")
_NAMES = {
    Role.OPENING: ("上月结转",),
    Role.CLOSING: ("本月结余",),
    Role.BALANCE: ("本月结余",),
    Role.TOTAL: ("合计", "本月结余"),
}


def lines_with_category(cells: Mapping[str, str], schema: TableSchema) -> list[dict[str, str]]:
    """Return a ledger's row as a question shows it: a line a side, with a category and no free text."""
    date, lead, income, expense, category = (
        schema.name_of(role) or "" for role in ("date", "lead", "income", "expense", "category")
    )
    common = {date: cells.get(date) or "2026-10-08", lead: "……", income: "", expense: ""}
    sides = {income: "其他收入", expense: "其他支出"}
    lines = (common | {side: cells[side], category: other} for side, other in sides.items() if cells[side])
    return [{name: text for name, text in line.items() if name} for line in lines]


def row_doubt(place: Place, what: str, lines: Sequence[Mapping[str, str]], role: Role) -> Finding:
    """Return the question whether a row is ``what``; ``lines`` make it an entry, if it is a ledger's."""
    if not lines:
        answer = _("请在表的最后加一行「合计」，把它算在内")
    elif len(lines) > 1:
        answer = _(
            "请把收入和支出分写成两行，各写上「类别」，没有这一列的加一列。例如表头是 {heading}，写 {line}"
        )
    elif role is Role.OPENING:
        answer = _("请写上它的「类别」，没有这一列的加一列。例如表头是 {heading}，这一行写 {line}")
    else:
        answer = _("请写上它的「类别」或「余额」，没有这一列的加一列。例如表头是 {heading}，这一行写 {line}")
    written = join_texts(" / ", (join_texts(",", map(translate_term, line.values())) for line in lines))
    answer = answer.format(
        heading=join_texts(",", map(translate_term, lines[0] if lines else ())), line=written
    )
    # A row that is named is checked; deleting it would hide a row that was forgotten.
    words = _NAMES.get(role, ())[: None if lines else 1]
    names = _("或").join(_("「{about}」").format(about=translate_term(word)) for word in words)
    remedy = _("请把它的名称写成{names}").format(names=names) if names else _("请删去这一行")
    return Finding.of("row-doubt", place, what=what, remedy=remedy, answer=answer)


def as_reminder(finding: Finding) -> Finding:
    """Return a question about a table that was shown before it was asked, and stays as it was."""
    return Finding.of("shown-doubt", finding.place, problem=finding.message, answer=finding.hint)
