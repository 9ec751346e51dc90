"""Says what the other tables have as owed to the village; one debt may be in several, so none is added."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from generator._internal.checks.arithmetic.stray_totals import entry_rows
from generator._internal.messages import _
from generator._internal.model.answer_rule import RowChoice, Sentence, pieces_of
from generator._internal.model.resource import Resource
from generator._internal.site.answers.answer_rows import has_doubtful_total
from generator._internal.site.answers.figures import Rows, figure_of
from generator._internal.site.answers.named_persons import names_somebody
from generator._internal.site.answers.remainders import with_remainders
from generator._internal.site.answers.time_spans import DEBTS, files_by_period
from generator._internal.site.village_data import VillageData


class _Columns(NamedTuple):
    """Who owes and how much, and which rows of the table are owed to the village."""

    debtor: str
    amount: str
    where: dict[str, tuple[str, ...]]
    # A debtor may go by the name of what it has leased: 砖厂.
    also_called: str = ""


_TABLES = {
    "contracts": _Columns("承包方", "欠收", {}, "标的"),
    "debts": _Columns("对方", "期末余额", {"种类": ("应收款", "其他债权")}),
    "receivables": _Columns("对方", "尚欠", {}),
}
_MOST_NAMED = 2


def tells_of_claims(resource: Resource, sentence: Sentence) -> bool:
    """Return whether a sentence says how much is owed to the village."""
    columns = _TABLES.get(resource.item.name)
    if columns is None or all(name != columns.amount for _words, name, _form in pieces_of(sentence.say)):
        return False
    where = sentence.rows.where
    return all(name in where and set(where[name]) <= set(words) for name, words in columns.where.items())


def other_claims(village_data: VillageData, resource: Resource, only: Rows | None = None) -> str:
    """Return what the other tables have open, or ""; with ``only``, under the names of those rows."""
    column = _TABLES[resource.item.name].debtor
    if only is not None and column not in only.rows[0][0].values:
        return ""
    debtors = None if only is None else _names(resource, only)
    parts = []
    for other, named in village_data.once(_open_rows, resource):
        if named is None:
            parts += [_("{title}待更正").format(title=other.title)] if debtors is None else []
        elif found := [own for names, own in named if debtors is None or names & debtors]:
            parts.append(_told(other, Rows(found[0].schema, [row for own in found for row in own.rows])))
    wording = (
        _("别的表里记着没有收到的：{tables}。可能有同一笔，不能相加。")
        if debtors is None
        else _("别的表里，同一个名字下记着没有收到的：{tables}。可能有同一笔，不能相加。")
    )
    return wording.format(tables=_("；").join(parts)) if parts else ""


def settled_since(village_data: VillageData, resource: Resource, rows: Rows, end: date) -> Iterator[str]:
    """Yield a remark if a table of debts after ``end`` has nothing left under the name of one who owes."""
    own, debts = _TABLES.get(resource.item.name), _TABLES[DEBTS]
    if own is None or not rows.rows or own.amount not in rows.rows[0][0].values:
        return
    owing = rows.chosen(RowChoice(having=own.amount), end.year)
    for other in _other_tables(village_data, resource) if owing.rows else ():
        table = village_data.tables.get(other.path) if other.item.name == DEBTS else None
        if table is None or other.period.end <= end or other.item.is_private:
            continue
        if not {debts.debtor, debts.amount, *debts.where} <= table.values.keys():
            continue
        claims = Rows(table.schema, [(table, index) for index in entry_rows(other.item, table)])
        by_name = claims.chosen(RowChoice(where=debts.where), end.year).grouped(debts.debtor)
        debtors = _names(resource, owing)
        settled = [one for one in by_name if one in debtors and set(by_name[one].cells(debts.amount)) == {0}]
        if settled:
            is_named = len(settled) <= _MOST_NAMED and not any(map(names_somebody, settled))
            names = (
                _("、").join(settled) if is_named else _("这里的 {count} 个欠款方").format(count=len(settled))
            )
            yield _("后来的「{title}」里，{names}名下的余额是 0 元。").format(title=other.title, names=names)


def _names(resource: Resource, rows: Rows) -> set[object]:
    """Return what the debtors of ``rows`` are called."""
    columns, table = _TABLES[resource.item.name], rows.rows[0][0]
    own = (name for name in (columns.debtor, columns.also_called) if name in table.values)
    return {cell for name in own for cell in rows.cells(name) if cell}


def _told(other: Resource, rows: Rows) -> str:
    figure = figure_of(rows, _TABLES[other.item.name].amount, "sum")
    if figure is None or has_doubtful_total(other):
        return _("{title}也有，请看原表").format(title=other.title)
    text = _("{title} {amount}").format(title=other.title, amount=figure.text)
    lead = rows.schema.name_of("lead")
    labels = list(dict.fromkeys(rows.cells(lead))) if lead else []
    if not 0 < len(labels) <= _MOST_NAMED or not all(labels) or any(map(names_somebody, labels)):
        return text
    return _("{text}（{qualifiers}）").format(text=text, qualifiers=_("、").join(labels))


def _open_rows(
    village_data: VillageData, resource: Resource
) -> list[tuple[Resource, list[tuple[set[object], Rows]] | None]]:
    """Return the other tables with their open rows and their debtors; None for one that is held back."""
    found: list[tuple[Resource, list[tuple[set[object], Rows]] | None]] = []
    for other in _other_tables(village_data, resource):
        columns = _TABLES[other.item.name]
        if other.is_held_back:
            found.append((other, None))
        elif other.path in village_data.tables and not other.item.is_private:
            table = village_data.once(with_remainders, other)
            if {columns.debtor, columns.amount, *columns.where} <= table.values.keys():
                rows = Rows(table.schema, [(table, index) for index in entry_rows(other.item, table)])
                rows = rows.chosen(
                    RowChoice(where=columns.where, having=columns.amount), other.period.end.year
                )
                singles = (Rows(rows.schema, [row]) for row in rows.rows)
                found.append((other, [(_names(other, one), one) for one in singles]))
    return found


def _other_tables(village_data: VillageData, resource: Resource) -> Iterator[Resource]:
    """Yield the newest files of each other item; beside an old record, the newest of its time."""
    own = village_data.once(files_by_period, resource.item.name)
    is_old = any(period > resource.period and village_data.has_come(period.start) for period in own)
    for name in _TABLES:
        files = village_data.once(files_by_period, name) if name != resource.item.name else {}
        periods = [
            period
            for period in files
            if village_data.has_come(period.start) and (not is_old or period.start <= resource.period.end)
        ]
        yield from files[max(periods)] if periods else ()
