"""Says that the ledger goes on after the day of a running figure, and which of its entries may change it."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date
from decimal import Decimal

from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.wording import (
    are_apart,
    citations_in,
    matter_of,
    party_of,
    plain,
    subject_of,
)
from generator._internal.messages import _
from generator._internal.model.answer_rule import AnswerRule
from generator._internal.model.resource import Resource
from generator._internal.site.answers.figures import Rows, number
from generator._internal.site.answers.named_persons import names_somebody
from generator._internal.site.answers.remainders import with_remainders
from generator._internal.site.answers.remarks.other_claims import settled_since
from generator._internal.site.answers.running_figures import is_running, rule_named, table_day
from generator._internal.site.answers.time_spans import DEBTS
from generator._internal.site.parts.number_text import YUAN, day
from generator._internal.site.village_data import VillageData
from generator._internal.site.year.passing_money import LOAN, entries_in, money_of
from generator._internal.site.year.refunds import place_of

# Beside this column a row has only a reason. A short one, such as 租金, is what any entry may give.
_OTHER_SIDE, _REASON, _SHORT_REASON = "对方", "事由", 2
_PARTIES = (_OTHER_SIDE, "承包方", "施工单位")
_YEAR = re.compile(r"(20\d\d) ?年")
_REPAYING, _SHORT_NAME = re.compile("^[归偿]?还"), 3
_MOST_NAMED = 2


def changed_since(village_data: VillageData, resource: Resource, answer_name: str) -> Iterator[str]:
    """Yield on which day the table of an answer's running figures was last changed after its posting."""
    item = resource.item
    if resource.path in village_data.tables and is_running(item, rule_named(item, answer_name)):
        changed = village_data.once(table_day, resource).changed
        if changed is not None:
            yield _("这张表 {day}改过；改过的数，可能算到更晚的日子。").format(day=day(changed))


def since_then(village_data: VillageData, resource: Resource, answer_name: str) -> Iterator[str]:
    """Yield what has been published since the day of an answer's running figures; nothing is netted."""
    item, rule = resource.item, rule_named(resource.item, answer_name)
    if rule is None or resource.path not in village_data.tables or not is_running(item, rule):
        return
    end, changed = village_data.once(table_day, resource)
    goes_on = list(ledger_goes_on(village_data, end, changed))
    rows = _rows_of(village_data, resource, rule, answer_name)
    # An event that has left nothing over is finished.
    if item.period_kind is None and (left := item.schema.name_of("balance")) and not any(rows.cells(left)):
        return
    yield from goes_on
    if goes_on and item.name == DEBTS and rule.each in ("", item.schema.name_of("entity")):
        yield from _loans_since(village_data, end, set(rows.cells(rule.each)) if rule.each else None)
    if goes_on and not item.is_private and (rule.each or item.name != DEBTS):
        yield from _named_since(village_data, resource, rows, end)
    yield from settled_since(village_data, resource, rows, end)


def ledger_goes_on(village_data: VillageData, end: date, changed: date | None = None) -> Iterator[str]:
    """Yield a remark if the published ledger has entries after ``end``; a table ``changed`` may have them."""
    if not (entries := village_data.once(_entries_after, end)):
        return
    # A month without entries is booked too.
    over = (one.period.end for one in village_data.once(_ledgers) if village_data.is_past(one.period.end))
    last = max([entries[-1].day, *over])
    wording = (
        _("村里的账已经记到 {month}，{day}以后的收付没有算在这里。")
        if changed is None
        else _("村里的账已经记到 {month}，{day}以后的收付不一定都算在这里。")
    )
    month = _("{year} 年 {first} 月").format(year=last.year, first=last.month)
    yield wording.format(month=month, day=day(end))


def _loans_since(village_data: VillageData, end: date, entities: set[str] | None) -> Iterator[str]:
    """Yield what all ``entities``, or those given, borrowed, lent or paid back after ``end``, by side."""
    loans = [
        entry
        for entry in village_data.once(_entries_after, end)
        if (entities is None or entry.entity in entities)
        and money_of(village_data, entry.row.resource.item.name).kinds.get(place_of(entry)) == LOAN
    ]
    for side, is_income in ((_("收入"), True), (_("支出"), False)):
        if (total := sum((one.amount for one in loans if one.is_income == is_income), Decimal(0))) > 0:
            yield _("从摘要看，那以后的{side}里有借款或还款 {amount}。").format(
                side=side, amount=number(total, YUAN).text
            )


def _rows_of(village_data: VillageData, resource: Resource, rule: AnswerRule, answer_name: str) -> Rows:
    """Return the rows of the main table that an answer is about."""
    table, choice = village_data.once(with_remainders, resource), rule.sentences[0].rows
    if choice.part:
        return Rows(table.schema, ())
    key = answer_name.partition("/")[2].removesuffix(f"@{resource.stem}")
    cells = table.values[rule.each] if rule.each else [key] * len(table)
    rows = Rows(table.schema, [(table, index) for index, cell in enumerate(cells) if str(cell) == key])
    return rows.chosen(choice, resource.period.end.year)


def _named_since(village_data: VillageData, resource: Resource, rows: Rows, end: date) -> Iterator[str]:
    """Yield the newest entries after ``end`` that cite or name one of ``rows``."""
    own = {index for _table, index in rows.rows}
    found = [entry for entry, named in village_data.once(_naming, resource, end) if named & own]
    if found:
        entries = _("；").join(map(_told, found[-_MOST_NAMED:]))
        wording = (
            _("那以后账上像是有关的：{entries}。")
            if len(found) <= _MOST_NAMED
            else _("那以后账上像是有关的有 {count} 笔，最近的：{entries}。")
        )
        yield wording.format(count=len(found), entries=entries)


def _told(entry: LedgerEntry) -> str:
    text = _("{day}{side} {amount}").format(
        day=day(entry.day),
        side=_("收入") if entry.is_income else _("支出"),
        amount=number(entry.amount, YUAN).text,
    )
    if names_somebody(entry.summary):
        return text
    return _("{text}（{qualifiers}）").format(text=text, qualifiers=entry.summary)


def _naming(village_data: VillageData, resource: Resource, end: date) -> list[tuple[LedgerEntry, set[int]]]:
    """Return the entries after ``end`` with the rows whose number they cite, or else whose name they have."""
    table, things = village_data.tables[resource.path], resource.item.things
    lead = "" if _OTHER_SIDE in table.values else table.schema.name_of("lead") or ""
    matters = [(row, one, matter_of(one)) for row, one in enumerate(table.texts.get(lead, ())) if one]
    parties = [(row, party_of(one)) for name in _PARTIES for row, one in enumerate(table.texts.get(name, ()))]
    reasons = list(enumerate(table.texts.get(_REASON, ())))
    found = []
    for entry in village_data.once(_entries_after, end):
        if things and things.cited and (cited := citations_in(entry.summary, (things.cited,))):
            named = {row for row, key in enumerate(table.texts[things.key]) if (things.cited, key) in cited}
        else:
            text, subject = plain(entry.summary), subject_of(entry.summary)
            named = {row for row, party in parties if len(party) > 1 and party in text} | {
                row
                for row, name, matter in matters
                if ((len(matter) > 1 and matter in subject) or (len(name) > 1 and plain(name) in text))
                and not are_apart(name, text)
            }
            named = named or {row for row, party in parties if _shortens(subject, party)}
            # Two parties may be owed for one reason: an entry that names one is not the other's.
            named = named or {row for row, one in reasons if _gives_reason(entry.summary, one)}
        if named:
            found.append((entry, named))
    return found


def _shortens(subject: str, party: str) -> bool:
    """Return whether an entry begins with the end of a party's name, or is its beginning: 还信用社."""
    rest = _REPAYING.sub("", subject)
    is_end = len(party) > _SHORT_NAME and rest.startswith(party[-_SHORT_NAME:])
    return is_end or (len(rest) > _SHORT_NAME and party.startswith(rest))


def _gives_reason(summary: str, reason: str) -> bool:
    """Return whether an entry has all of a debt's reason, with its year: a fee comes again every year."""
    own = subject_of(reason)
    return (
        len(own) > _SHORT_REASON
        and own in subject_of(summary)
        and all(year in summary for year in _YEAR.findall(reason))
        and not are_apart(reason, summary)
    )


def _ledgers(village_data: VillageData) -> list[Resource]:
    return [
        one
        for own in village_data.items.values()
        for one in own
        if one.item.is_ledger and one.path in village_data.tables and village_data.has_come(one.period.start)
    ]


def _entries_after(village_data: VillageData, end: date) -> list[LedgerEntry]:
    ledgers = (one for one in village_data.once(_ledgers) if one.period.end > end)
    entries = (entry for one in ledgers for entry in village_data.once(entries_in, one) if entry.day > end)
    return sorted(entries, key=lambda entry: entry.day)
