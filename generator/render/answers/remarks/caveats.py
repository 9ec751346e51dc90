"""Why the tables that an answer rests on may be incomplete, or count something twice.

An answer with a caveat makes no comparison. If rows may be missing, it never says that something is absent.

An "entity" or "owner" is a body with its own money, and a "book" is its money in one account. A book that a
period's tables leave out is either "carried" at its last balance or omitted; see ``VillageBalance``.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import timedelta
from itertools import islice
from typing import NamedTuple

from generator.check.arithmetic.continuity import Continuity, left_behind
from generator.core.language import N_, _, translate_again, translate_message, translate_term, with_label
from generator.core.values.book_kinds import OwnerKind, owner_kind
from generator.core.values.book_names import book_name
from generator.core.values.finding import Finding
from generator.core.values.per_village import per_village
from generator.core.values.period import Period
from generator.core.values.resource import Resource, only_held_back, publishable
from generator.read.tables.row_doubts import UNSUMMED, list_warnings
from generator.render.answers.answer import Doubt, is_note
from generator.render.answers.remarks.carried_books import balance_in, carried_remark
from generator.render.answers.remarks.doubts import record_doubts
from generator.render.answers.remarks.left_out_accounts import not_carried_remarks
from generator.render.answers.remarks.repeats import restate_each_other
from generator.render.answers.remarks.settled_warnings import is_settled
from generator.render.answers.remarks.uncounted_tables import uncounted_remark
from generator.render.answers.time_spans import (
    files_by_period,
    files_of,
    months_of,
    months_text,
    one_of_each_period,
)
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import join_sentences

_TOTAL = N_("One row looks like a total, so some amounts may have been counted twice.")
_OPENING = N_("An opening balance does not appear in the earlier tables.")
# The warnings that have a remark of their own, and whether rows may be missing.
_WARNINGS = {
    "total-suspected": (_TOTAL, False),
    "total-unlabelled": (_TOTAL, False),
    "repeated": (N_("The table has duplicate rows, so some amounts may have been counted twice."), False),
    UNSUMMED: (N_("This list may be a plan, or not in yuan, so its amounts are not added up."), False),
    "balance-unknown": (_OPENING, False),
    "opening-undeclared": (_OPENING, False),
    "category-opening": (
        N_("A row marked as carried forward may have been counted as income or spending."),
        False,
    ),
    "sequence-gap": (N_("There is a gap in the row numbers, so rows may be missing."), True),
}
# How long a missing owner or file is still reported.
_MEMORY = timedelta(days=366)
_MOST_ACCOUNTS = 6


class _Caveat(NamedTuple):
    """A remark on the tables of one period."""

    period: Period
    text: str
    may_hide_rows: bool
    # The remark says which money the period's closing balance leaves out.
    is_about_balance: bool = False
    is_disagreement: bool = False
    # The remark names the books that the balance carries over from an earlier period.
    is_carried: bool = False


def remarks_on(
    village_data: VillageData,
    resources: Sequence[Resource],
    *,
    is_year: bool = False,
    first: Iterable[str] = (),
    names_carried: bool = True,
) -> list[str]:
    """Return the remarks on tables of one item; a year's have months. ``first`` go before the others.

    An answer has room for one note, so the first one also names every table that is not counted. Without
    ``names_carried``, the caller names those of the carried books that its own figure includes.
    """
    caveats = village_data.once(_most_important_first, *resources)
    periods: dict[str, set[Period]] = {}
    for caveat in caveats:
        if names_carried or not caveat.is_carried:
            periods.setdefault(caveat.text, set()).add(caveat.period)
    remarks = list(first)
    remarks += [
        _with_periods(text, remark_periods) if is_year else text for text, remark_periods in periods.items()
    ]
    names_absent_books = any(caveat.is_about_balance for caveat in caveats)
    if not names_absent_books and village_data.once(_are_groups_only, *resources):
        remarks.append(_("These records cover only the villagers' groups, not the village itself."))
    if uncounted := uncounted_remark(village_data, resources):
        note = next(filter(is_note, remarks), "")
        return [join_sentences(uncounted, note), *(remark for remark in remarks if remark != note)]
    return remarks


def list_doubts(resource: Resource) -> list[Doubt]:
    """Return the doubts about the totals of a list of persons, which are the same after its rows are gone."""
    codes = () if resource.is_held_back else list_warnings(resource)
    texts = dict.fromkeys(_WARNINGS[code][0] for code in codes)
    return [Doubt(translate_message(text)) for text in texts]


def _with_periods(remark: str, periods: set[Period]) -> str:
    when = min(periods).title if len(periods) == 1 else months_text(months_of(periods))
    text = with_label(when, remark)
    return Doubt(text) if isinstance(remark, Doubt) else text


def _are_groups_only(village_data: VillageData, *resources: Resource) -> bool:
    # Documents need no such remark, because their span names their owner.
    tables = [
        resource for resource in resources if resource.item.period_kind and not resource.item.is_document
    ]
    files = [file for resource in one_of_each_period(tables) for file in files_of(village_data, resource)]
    if set(map(owner_kind, entities_of(files))) != {OwnerKind.GROUP}:
        return False
    return not any(map(_has_unnamed_owner, files))


def partial_owners(village_data: VillageData, files: Sequence[Resource]) -> list[str]:
    """Return the owners whose books one period's ``files`` hold, unless those are all of the village's."""
    if any(map(_has_unnamed_owner, files)):
        return []
    balance = balance_in(village_data, files)
    present = list(dict.fromkeys(account.name("entity") for account in balance.listed))
    absent = (*balance.carried, *(account for account in balance.omitted if account.closing))
    lacks_owner = any(account.name("entity") not in present for account in absent)
    return present if lacks_owner or village_data.once(_are_groups_only, *files) else []


def _most_important_first(village_data: VillageData, *resources: Resource) -> list[_Caveat]:
    """Return figures that are known to be off, then what the last balance leaves out, and then doubts."""
    last = max((resource.period for resource in resources), default=None)
    return sorted(
        _caveats(village_data, resources),
        key=lambda caveat: (caveat.is_disagreement, caveat.is_about_balance and caveat.period == last),
        reverse=True,
    )


def is_complete(village_data: VillageData, resources: Sequence[Resource]) -> bool:
    """Return whether no row is known to be missing from the periods of ``resources``."""
    paths = {resource.path for resource in resources}
    has_all = all(
        file.path in paths
        for resource in one_of_each_period(resources)
        for file in files_of(village_data, resource)
    )
    if not has_all or uncounted_remark(village_data, resources):
        return False
    return not any(caveat.may_hide_rows for caveat in _caveats(village_data, resources))


def can_compare(village_data: VillageData, now: Sequence[Resource], before: Sequence[Resource]) -> bool:
    """Return whether the tables of two periods are whole, beyond doubt, and of the same entities."""
    if entities_of(now) != entities_of(before):
        return False
    return all(tables and is_beyond_doubt(village_data, tables) for tables in (now, before))


def is_beyond_doubt(village_data: VillageData, resources: Sequence[Resource]) -> bool:
    """Return whether tables are finished and complete, and have no caveat."""
    return (
        village_data.unfinished.isdisjoint(resource.path for resource in resources)
        and is_complete(village_data, resources)
        and not any(_caveats(village_data, resources))
    )


def entities_of(resources: Sequence[Resource]) -> set[str]:
    """Return the accounting entities that have rows: a ledger's owners, or the words that a schema lists."""
    entities: set[str] = set()
    for resource in resources:
        if name := resource.table.schema.name_of("entity"):
            entities |= _entities_in(resource, name)
    return entities


@per_village
def _entities_in(resource: Resource, name: str) -> frozenset[str]:
    column = resource.table.schema.field_named(name)
    cells = frozenset(resource.table.values.get(name, ()))
    if column.names_books and not resource.is_held_back:
        return cells - {None, column.default}
    return cells.intersection(column.constraints.get("enum", ()))


def _has_unnamed_owner(resource: Resource) -> bool:
    return any(
        resource.table.has_default(field.name)
        for field in resource.table.schema.book_fields
        if field.role == "entity"
    )


def _caveats(village_data: VillageData, resources: Sequence[Resource]) -> Iterator[_Caveat]:
    for resource in resources:
        yield from village_data.once(_of_table, resource)


def _of_period(village_data: VillageData, resource: Resource) -> list[_Caveat]:
    """Return the caveats that all files of a record's period share."""
    period = resource.period
    files = files_of(village_data, resource)
    caveats: list[_Caveat] = []
    lacks = [
        _Caveat(period, text, True, is_about_balance=True)
        for text in not_carried_remarks(village_data, files)
    ]
    if only_held_back(files):
        caveats += lacks
    else:
        balance = balance_in(village_data, files)
        # Nothing is paid from a fixed deposit. Any other book may have entries that are not published yet.
        if not all(account.book.is_deposit for account in balance.carried):
            lacks.append(
                _Caveat(period, carried_remark(balance), True, is_about_balance=True, is_carried=True)
            )
        caveats += lacks or _lacking(village_data, files)
    if len(files) > 1 and resource.item.is_ledger and restate_each_other(publishable(files)):
        twice = _("Some rows appear in more than one of this period's tables and may be counted twice.")
        caveats.append(_Caveat(period, Doubt(twice), False))
    return caveats


def _of_table(village_data: VillageData, resource: Resource) -> list[_Caveat]:
    period = resource.period
    first = files_of(village_data, resource)[0] if resource.position else resource
    caveats = list(village_data.once(_of_period, first))
    for finding in resource.findings:
        if is_settled(village_data, resource, finding):
            continue
        if finding.code in _WARNINGS:
            text, may_hide_rows = _WARNINGS[finding.code]
            caveats.append(_Caveat(period, Doubt(translate_message(text)), may_hide_rows))
    caveats += [_Caveat(period, doubt, False) for doubt in record_doubts(resource)]
    if disagreements := " ".join(islice(_disagreements(resource), _MOST_ACCOUNTS)):
        caveats.append(_Caveat(period, Doubt(disagreements), False, is_disagreement=True))
    if not resource.is_held_back:
        caveats += [_Caveat(period, text, False, is_disagreement=True) for text in conflict_remarks(resource)]
    return caveats


def _disagreements(resource: Resource) -> Iterator[str]:
    """Yield by how much a published table's balance differs from what the earlier periods give."""
    if resource.is_held_back:
        return
    for finding in left_behind(resource):
        wording = (
            _(
                "{series}This does not match the earlier periods, "
                "according to which the balance should be {difference} {unit} higher."
            )
            if finding.facts["is_short"]
            else _(
                "{series}This does not match the earlier periods, "
                "according to which the balance should be {difference} {unit} lower."
            )
        )
        unit = resource.item.schema.field_named(finding.place.column or "").unit
        series = translate_again(finding.facts["series"])
        yield wording.format(series=series, difference=finding.facts["difference"], unit=translate_term(unit))


def conflicting_sum(resource: Resource) -> Finding | None:
    """Return the first finding that a table's total or balance contradicts another item's table."""
    for finding in resource.findings:
        if finding.code in ("cross-total", "closing-differs"):
            return finding
    return None


def conflict_remarks(resource: Resource) -> Iterator[str]:
    """Yield a remark if a table's total or balance differs from that of another item's table."""
    if wrong_sum := conflicting_sum(resource):
        yield Doubt(_("Two tables disagree: {problem}.").format(problem=wrong_sum.translated()[0]))
    elif wider := next(
        (finding for finding in resource.findings if finding.code == "closing-includes"), None
    ):
        yield wider.translated()[0] + _(". ")


def _lacking(village_data: VillageData, files: Sequence[Resource]) -> list[_Caveat]:
    """Return a remark on each entity that a recent period had and ``files`` lack, or else on their number."""
    item, period = files[0].item, files[0].period
    if item.period_kind is None or item.schemes or files[0].private_list.is_forgotten:
        return []
    # If balances are carried forward, a row that ended at zero may be dropped, so only missing files count.
    is_carried = item.has_check(Continuity)
    present = entities_of(files)
    fewer = []
    last_seen: dict[str, Period] = {}
    for earlier, period_files in village_data.once(files_by_period, item.name).items():
        if period.start - _MEMORY <= earlier.end < period.start and (len(period_files) > 1 or not is_carried):
            had = (
                {resource.owner for resource in period_files} - {"", *item.schema.unnamed_book}
                if is_carried
                else entities_of(period_files)
            )
            last_seen |= dict.fromkeys(sorted(had - present), earlier)
            if (
                len(period_files) > len(files)
                and not is_carried
                and not all(resource.owner for resource in period_files)
            ):
                wording = _(
                    "{period} had {count} tables and this period has only {fewer}, so it may be incomplete."
                )
                fewer = [wording.format(period=earlier.title, count=len(period_files), fewer=len(files))]
    wording = _("This period's table has no rows for “{entity}”, although the table for {period} does.")
    gone = [
        wording.format(entity=book_name(entity), period=last_period.title)
        for entity, last_period in last_seen.items()
    ]
    return [_Caveat(period, text, True) for text in gone or fewer]
