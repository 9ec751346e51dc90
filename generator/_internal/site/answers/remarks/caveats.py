"""What the program knows against the tables that an answer rests on; every answer takes it from here.

With a caveat an answer has a remark and compares nothing. If rows may be missing, it denies nothing either.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import timedelta
from functools import lru_cache
from typing import NamedTuple

from generator._internal.checks.arithmetic.continuity import Continuity
from generator._internal.checks.books.rows import notes_of
from generator._internal.messages import N_, _, translate_term
from generator._internal.model.period import Period
from generator._internal.model.resource import Resource
from generator._internal.model.table import Table
from generator._internal.site.answers.named_persons import lists_persons, names_somebody
from generator._internal.site.answers.remainders import UNPAID
from generator._internal.site.answers.remarks.left_out_accounts import not_carried_remarks
from generator._internal.site.answers.remarks.passed_on import Doubt, doubts_of, told
from generator._internal.site.answers.remarks.repeats import GROUP_ENTITY, like_labels, restate_each_other
from generator._internal.site.answers.time_spans import files_by_period, files_of, months_of, months_text
from generator._internal.site.parts.number_text import join_sentences
from generator._internal.site.village_data import VillageData

_TOTAL = N_("表里有一行像是合计，可能算重了。")
_OPENING = N_("有一笔期初余额，以前的表里没有。")
# The warnings that have a remark of their own, and whether rows may be missing. Others keep their words.
_WARNINGS = {
    "total-suspected": (_TOTAL, False),
    "total-unlabelled": (_TOTAL, False),
    "repeated": (N_("表里有重复的行，可能算重了。"), False),
    "balance-unknown": (_OPENING, False),
    "opening-undeclared": (_OPENING, False),
    "category-opening": (N_("有一行写作结转，却可能算进了收支。"), False),
    "sequence-gap": (N_("表里的编号不连续，可能少了几行。"), True),
}
# ``not_carried_remarks`` tells of a missing balance.
_SAID = {*_WARNINGS, "balance-missing"}
# For so long an entity or a file that has gone is missed.
_MEMORY = timedelta(days=366)
_OTHER_NOTES = ("说明", "催收情况")
# What can change no figure's meaning: a meeting's name, a reference, a number of entries, "none".
_BARE = (
    r"[\d年月日./-]*(?:(?:[村居]民|成员|户主|党员)(?:代表)?(?:会议|大会)|村?两委会议?)(?:通过|决定|同意|追认)?"
    r"|(?:合同|项目)[\d-]+|(?:逐笔)?见(?:应收款|收益分配)|共\d+笔(?:，最大一笔：.*)?|无|[-—/]"
)
_BARE_NOTE = re.compile(rf"(?:(?:{_BARE})(?:[，,；;。（）()]+|$)|[（(])*")
# A ledger's amount is what was paid, whatever the rate.
_RATE = re.compile(r"(?:[\d.]+[人户亩份]，)?每(?:[人户亩份工天]|小时|公斤)[\d.]+元[，；]?|^[\d.]+个工$")
# With one of these in its note, a row's rate may not be the usual one.
BACK_PAY = re.compile("补发|补差|差额|追补")
# With one of these in its note, the agreed day may not tell when a row's money is due.
_TERMS = re.compile("[交缴付还欠收拨息期年季月日]|逾|到账|结[算清]")
# With one of these in its note, a row's money may not have been paid out.
_NOT_PAID_OUT = re.compile("(?:[未没]有?|[欠缓待停])发(?![票现生包])")
_MOST_QUOTED, _QUOTED_LETTERS = 2, 40
_MOST_TERMS, _TERMS_LETTERS = 4, 100


class RowNote(NamedTuple):
    """What the clerk wrote beside a row. A note that ``is_personal`` is counted, and never quoted."""

    period: Period
    label: str
    text: str
    is_personal: bool


class About(NamedTuple):
    """The rows of an answer: those with ``key`` in ``column``, or all. ``label`` is what they are called."""

    column: str = ""
    key: object = None
    label: str = ""


_ALL = About()


class _Caveat(NamedTuple):
    """A remark; ``period`` is None if it names its table itself. ``labels`` are all that it concerns."""

    period: Period | None
    text: str
    may_hide_rows: bool
    labels: tuple[str, ...] = ()


def remarks_on(
    village_data: VillageData, resources: Sequence[Resource], *, is_year: bool = False, about: About = _ALL
) -> list[str]:
    """Return the remarks on tables of one item, or on some of their rows; a year's have months."""
    remarks = [
        _("{row}：{request}").format(row=_named(own), request=text) if own and is_year else text
        for text, own in _periods_by_remark(village_data, resources, about).items()
    ]
    # A document says whose it is in its span, as does one of several files.
    tables = [one for one in resources if one.item.period_kind and not one.item.is_document]
    if entities_of([file for one in tables for file in files_of(village_data, one)]) == {GROUP_ENTITY}:
        remarks.insert(0, _("这里只有组级集体的记录，没有村一级的。"))
    return remarks


def with_earlier(
    village_data: VillageData, remarks: Sequence[str], earlier: Sequence[Resource], about: About
) -> list[str]:
    """Return ``remarks`` and those on a year's ``earlier`` tables; what holds for both is said once."""
    said = list(remarks)
    for text, own in _periods_by_remark(village_data, earlier, about).items():
        both = (
            join_sentences(text, _("{periods}的表也有这个问题。").format(periods=_named(own))) if own else ""
        )
        if both and text in said:
            said[said.index(text)] = both
        elif both not in said:
            said.append(_("{row}：{request}").format(row=_named(own), request=text) if own else text)
    return said


def _periods_by_remark(
    village_data: VillageData, resources: Sequence[Resource], about: About
) -> dict[str, set[Period]]:
    periods: dict[str, set[Period]] = {}
    doubts = [one for one in _doubts(resources) if one.concerns(about.column, about.key)]
    for resource, text in told(doubts) if doubts else ():
        periods.setdefault(text, set()).add(resource.period)
    label = about.label
    for period, text, _may_hide_rows, labels in _caveats(village_data, resources):
        if not (label and labels) or label in labels or label in like_labels({label, *labels}):
            periods.setdefault(text, set()).update([period] if period else [])
    return periods


def _doubts(resources: Sequence[Resource]) -> list[Doubt]:
    return [doubt for one in resources if one.findings for doubt in doubts_of(one, _SAID)]


def is_complete(village_data: VillageData, resources: Sequence[Resource]) -> bool:
    """Return whether no row is known to be missing from the periods of ``resources``."""
    paths = {resource.path for resource in resources}
    has_all = all(file.path in paths for one in resources for file in files_of(village_data, one))
    return has_all and not any(caveat.may_hide_rows for caveat in _caveats(village_data, resources))


def can_compare(village_data: VillageData, now: Sequence[Resource], before: Sequence[Resource]) -> bool:
    """Return whether the tables of two periods are whole, beyond doubt, and of the same entities."""
    return entities_of(now) == entities_of(before) and all(
        own
        and village_data.unfinished.isdisjoint(one.path for one in own)
        and is_complete(village_data, own)
        and not any(_caveats(village_data, own))
        and not _doubts(own)
        for own in (now, before)
    )


def partial_periods(village_data: VillageData, item_name: str) -> set[Period]:
    """Return the periods whose published tables are only a part."""
    return {
        period
        for period, files in village_data.once(files_by_period, item_name).items()
        if (shown := [one for one in files if not one.is_held_back]) and not is_complete(village_data, shown)
    }


def entities_of(resources: Sequence[Resource]) -> set[str]:
    """Return the accounting entities that have rows; only those that a schema lists, which name nobody."""
    entities: set[str] = set()
    for resource in resources:
        schema = resource.table.schema
        if name := schema.name_of("entity"):
            listed = schema.field_named(name).constraints.get("enum", ())
            entities |= set(resource.table.values.get(name, ())).intersection(listed)
    return entities


def _named(periods: set[Period]) -> str:
    return min(periods).title if len(periods) == 1 else months_text(months_of(periods))


def _caveats(village_data: VillageData, resources: Sequence[Resource]) -> Iterator[_Caveat]:
    for resource in resources:
        yield from village_data.once(_of_table, resource)


def _of_table(village_data: VillageData, resource: Resource) -> list[_Caveat]:
    period, files = resource.period, files_of(village_data, resource)
    held = [one for one in files if one.is_held_back]
    caveats = [
        _Caveat(None, _("{title}待更正，没有算在里面。").format(title=one.title), True) for one in held
    ]
    if not held:
        lacks = [_Caveat(period, text, True) for text in not_carried_remarks(village_data, files)]
        caveats += lacks or _lacking(village_data, files)
    if (
        len(files) > 1
        and resource.item.is_ledger
        and restate_each_other([one for one in files if not one.is_held_back])
    ):
        caveats.append(_Caveat(period, _("这一期的几张表里有相同的行，加在一起可能算重了。"), False))
    for finding in resource.findings:
        if finding.code in _WARNINGS:
            text, may_hide_rows = _WARNINGS[finding.code]
            caveats.append(_Caveat(period, _(text), may_hide_rows))
    return caveats


def _lacking(village_data: VillageData, files: Sequence[Resource]) -> list[_Caveat]:
    """Return a remark on each entity that a recent period had and ``files`` lack, or else on their number."""
    item, period = files[0].item, files[0].period
    if item.period_kind is None or item.schemes or files[0].is_forgotten:
        return []
    # Where balances are carried, rows that ended at zero may go: only an entity's own file is missed.
    is_carried = item.has_check(Continuity)
    present, fewer = entities_of(files), []
    last_seen: dict[str, Period] = {}
    for earlier, own in village_data.once(files_by_period, item.name).items():
        if period.start - _MEMORY <= earlier.end < period.start and (len(own) > 1 or not is_carried):
            had = {one.owner for one in own if one.owner} if is_carried else entities_of(own)
            last_seen |= dict.fromkeys(sorted(had - present), earlier)
            if len(own) > len(files) and not is_carried and not all(one.owner for one in own):
                wording = _("{period}有 {count} 张表，这一期只有 {fewer} 张，可能不全。")
                fewer = [wording.format(period=earlier.title, count=len(own), fewer=len(files))]
    caveats = []
    for entity, earlier in last_seen.items():
        labels = _rows_of(village_data, village_data.once(files_by_period, item.name)[earlier], entity)
        body = translate_term(entity)
        text = _("这一期的表里没有{entity}的，{period}的表里有。").format(entity=body, period=earlier.title)
        if labels:
            named = _("、").join(_("「{label}」").format(label=label) for label in labels)
            text += _("那一期{entity}的是{rows}。").format(entity=body, rows=named)
        caveats.append(_Caveat(period, text, True, labels))
    return caveats or [_Caveat(period, text, True) for text in fewer]


def _rows_of(village_data: VillageData, files: Sequence[Resource], entity: str) -> tuple[str, ...]:
    """Return what an entity's few rows were about, so that a reader sees whether they concern her answer."""
    labels: dict[str, None] = {}
    for resource in files:
        table, item = village_data.tables.get(resource.path), resource.item
        if table is None or item.is_private or item.is_ledger or lists_persons(table.schema):
            return ()
        leads, entities = (
            table.texts.get(table.schema.name_of(role) or "", ()) for role in ("lead", "entity")
        )
        labels |= {label: None for label, own in zip(leads, entities, strict=False) if own == entity}
    if not 0 < len(labels) <= _MOST_QUOTED or not all(labels) or any(map(names_somebody, labels)):
        return ()
    return tuple(labels)


def row_notes(village_data: VillageData, resource: Resource, part: str = "") -> dict[int, RowNote]:
    """Return by row the public notes of a table that may bear on what its figures mean."""
    if resource.item.is_document and not part:
        return {}  # ``document_notes`` has a document's own
    table, item = resource.parts[part] if part else village_data.tables[resource.path], resource.item
    labels = table.texts.get(table.schema.name_of("lead") or "", ())
    notes = {}
    for index, written in enumerate(_written_notes(resource, table)):
        if written and (text := " ".join(written.split()).rstrip("。")) and not is_bare(text, item.is_ledger):
            label = labels[index] if labels else ""
            is_personal = item.is_private or lists_persons(table.schema) or names_somebody(text)
            notes[index] = RowNote(resource.period, label, text, is_personal)
    return notes


def _written_notes(resource: Resource, table: Table) -> Sequence[str]:
    notes = notes_of(resource.item, table)
    for field in () if resource.item.is_ledger else table.schema.fields:
        if field.name in _OTHER_NOTES and not field.role and field.name in table.texts:
            notes = [" ".join(both).strip() for both in zip(notes, table.texts[field.name], strict=True)]
    return notes


@lru_cache(maxsize=4_096)
def is_bare(text: str, is_ledger: bool) -> bool:
    """Return whether a note can change no figure's meaning."""
    text = text.replace(" ", "")
    return _BARE_NOTE.fullmatch(_RATE.sub("", text) if is_ledger else text) is not None


def quoted_note(note: RowNote) -> str:
    """Return the note of a single row; of one that is about a person, only that there is a note."""
    return _("这一行另有备注，请看原表") if note.is_personal else _("备注：{note}").format(note=note.text)


def terms_remark(notes: Sequence[RowNote], period: Period) -> str:
    """Return ``notes_remark`` for money with agreed days: a note on time or paying is never merely counted.

    Notes on unpaid money come first. Of one that is personal or finds no room, only the row is named.
    """
    terms = [
        note for note in notes if _TERMS.search(note.text) and note.label and not names_somebody(note.label)
    ]
    if not terms:
        return notes_remark(notes, period)
    quotes: list[str] = []
    named, room = [], _TERMS_LETTERS
    for note in sorted(terms, key=lambda note: not UNPAID.search(note.text)):
        if note.is_personal or len(quotes) == _MOST_TERMS or len(note.text) > room:
            named.append(_("「{label}」").format(label=note.label))
        else:
            quotes.append(_("「{label}」备注：{note}").format(label=note.label, note=note.text))
            room -= len(note.text)
    if named:
        rows = _("、").join(named[:_MOST_TERMS])
        rows = _("{names}等").format(names=rows) if named[_MOST_TERMS:] else rows
        quotes.append(_("{rows}的备注说到时间或付款，请看原表").format(rows=rows))
    if rest := len(notes) - len(terms):
        quotes.append(_("另有 {count} 行有备注，见原表").format(count=rest))
    return _("{text}。").format(text=_("；").join(quotes))


def notes_remark(notes: Iterable[RowNote], period: Period | None) -> str:
    """Return the notes of the rows that an answer about ``period`` counts, or how many they are.

    Among too many, those on money that is not paid out are still quoted.
    The table may have more notes: those of other rows, and those that can change no figure's meaning.
    """
    notes = list(notes)
    if quotes := _quotes(notes, period):
        return quotes
    unpaid = [note for note in notes if _NOT_PAID_OUT.search(note.text)]
    if not (quotes := _quotes(unpaid, period)):
        return _counted(notes, period)
    return join_sentences(quotes, _counted([note for note in notes if note not in unpaid], period))


def _counted(notes: Sequence[RowNote], period: Period | None) -> str:
    if not notes:
        return ""
    own = {note.period for note in notes}
    wording = (
        _("有 {count} 行的备注可能和这里说的有关，见原表。")
        if own == {period}
        else _("有 {count} 行的备注可能和这里说的有关，见 {period}的原表。")
    )
    return wording.format(count=len(notes), period=_named(own))


def _quotes(notes: Sequence[RowNote], period: Period | None) -> str:
    """Return all ``notes`` with their rows; "" if they are too many or too long, or one is about a person."""
    periods: dict[tuple[str, str], set[Period]] = {}
    for note in notes:
        periods.setdefault((note.label, note.text), set()).add(note.period)
    if (
        not 0 < len(periods) <= _MOST_QUOTED
        or sum(len(label + text) for label, text in periods) > _QUOTED_LETTERS
        or any(note.is_personal or not note.label or names_somebody(note.label) for note in notes)
    ):
        return ""
    quotes = (
        (_("「{label}」备注：{note}") if own == {period} else _("{period}「{label}」备注：{note}")).format(
            period=_named(own), label=label, note=text
        )
        for (label, text), own in periods.items()
    )
    return _("{text}。").format(text=_("；").join(quotes))
