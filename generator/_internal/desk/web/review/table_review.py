"""What a reviewer is shown of one table.

Nothing is added up here: the figures come from the functions that write the public page.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from generator._internal.checks.arithmetic.balances import no_balance_text
from generator._internal.checks.arithmetic.continuity import (
    Continuity,
    account_prefix,
    carried_flows,
    reaches,
)
from generator._internal.checks.arithmetic.village_balance import balance_on
from generator._internal.checks.calendar.obligations import nil_lines
from generator._internal.checks.check_village import check_village
from generator._internal.checks.figures import money
from generator._internal.config.county_config import CountyConfig
from generator._internal.desk.web.review.list_names import names_text
from generator._internal.desk.web.review.table_rows import RowCard, row_cards
from generator._internal.desk.web.review.unusual_rows import Unusual, unusual_in
from generator._internal.desk.web.stores.table_location import TablePath
from generator._internal.desk.web.submitting.clerk_reminders import reminders_in
from generator._internal.desk.web.views.diff_view import TableChanges, table_changes
from generator._internal.git.queries import NO_VERSIONS
from generator._internal.messages import _, for_user, in_user_language, translate_term
from generator._internal.model.frozen import frozen
from generator._internal.model.period import read_stem
from generator._internal.model.reading import Reading
from generator._internal.model.resource import Package, Publication, Resource
from generator._internal.site.public_table import masked
from generator._internal.site.readings.record_readings import reading_of
from generator._internal.site.village.period.period_page import Equation, period_answer
from generator._internal.site.village_data import VillageData, village_data
from generator._internal.subjects.finance.balances import Series

# The kind and the text of each note that a submission has on one table.
Notes = Sequence[tuple[str, str]]


@frozen
class TableReview:
    """One table, document or nil report of a submission.

    ``equations`` and ``sentences`` are the lead of its public page, and ``counts`` a ledger's numbers of
    incomes and expenses. ``errors`` would keep it off that page. ``reading`` is what a commit of the
    table would print. ``text`` is a whole document, and ``changes`` what a correction
    changes. ``names`` says whether a list's names are displayed. A table ``is_outdated`` once it is approved
    and has been changed again. ``advice`` is for the reviewer alone. ``page`` is where a document is.
    ``mended`` is what differs from the version that was ``returned_for`` a reason. A table that merely
    ``follows`` another has the register's words for that.
    """

    title: str
    sentences: tuple[str, ...] = ()
    equations: tuple[Equation, ...] = ()
    counts: tuple[int, ...] = ()
    unit: str = ""
    errors: tuple[str, ...] = ()
    checked: tuple[str, ...] = ()
    doubted: tuple[str, ...] = ()
    unchecked: tuple[str, ...] = ()
    decided: tuple[str, ...] = ()
    reading: Reading | None = None
    by_rule: tuple[str, ...] = ()
    posting: str = ""
    names: str = ""
    advice: str = ""
    rows: tuple[RowCard, ...] = ()
    unusual: tuple[Unusual, ...] = ()
    text: TableChanges | None = None
    changes: TableChanges | None = None
    mended: TableChanges | None = None
    returned_for: str = ""
    follows: str = ""
    page: str = ""
    is_list: bool = False
    is_nil: bool = False
    is_update: bool = False
    is_outdated: bool = False

    @property
    def receipts(self) -> int:
        """Return how many receipts its rows have."""
        return sum(len(row.receipts) for row in self.rows)

    @property
    def signed_before(self) -> list[Unusual]:
        """Return those of ``unusual`` that are about rows which a correction leaves as they were."""
        changed = {row.number for row in self.changes.rows} if self.changes else set()
        return [one for one in self.unusual if changed and one.row and one.row.number not in changed]


def checked_data(package: Package, config: CountyConfig, today: date) -> VillageData:
    """Return a village as its pages would be written from ``package``."""
    return village_data(check_village(package, config, today), config, NO_VERSIONS)


def lines_of(package: Package, location: TablePath) -> list[Publication]:
    """Return the register's lines about a table."""
    key = (location.item.name, location.stem)
    return [line for line in package.publications if (line.item, line.stem) == key]


def review_of(
    village: VillageData,
    location: TablePath,
    content: bytes,
    notes: Notes = (),
    *,
    shows_persons: bool = False,
    is_alone: bool = False,
) -> TableReview:
    """Return a table of ``village``; of one that ``is_alone``, without its neighbours, nothing is checked."""
    item = location.item
    resource = next(one for one in village.items[item.name] if one.path == location.display_path)
    summary = village.summaries.get(resource.path)
    # The sentences of pages cannot be translated afterwards, as findings can.
    with in_user_language():
        equations, sentences = period_answer(village, resource)
        reading = None if resource.is_held_back else reading_of(village, resource)
    shown = None
    if not item.is_document and (shows_persons or not item.is_private):
        is_masked = item.is_private and item.names_during != "full"
        shown = masked(resource.table) if is_masked else resource.table
    rows = row_cards(shown) if shown is not None else ()
    opening = _Opening() if is_alone else _continuity(village, resource)
    if is_alone:
        resource = replace(resource, findings=())
    package, today = village.checked_village.package, village.checked_village.as_of
    names = names_text(item, location.slug, lines_of(package, location), today)
    has_entries = summary is not None and summary.income_count + summary.expense_count > 0
    return TableReview(
        location.title,
        () if equations else tuple(one for one in sentences if one != for_user(names)),
        equations,
        (summary.income_count, summary.expense_count) if summary is not None and has_entries else (),
        translate_term(summary.unit) if summary is not None else "",
        tuple(finding.message for finding in resource.findings if finding.is_error),
        checked=opening.checked,
        doubted=opening.doubted,
        names=names,
        reading=reading,
        unchecked=opening.unchecked,
        rows=rows,
        unusual=unusual_in(
            resource,
            summary,
            rows,
            reminders_in(notes, shown),
            keeps_receipts=village.config.settings.receipts is not None,
        ),
        text=table_changes(location, None, content) if item.is_document else None,
        page=location.address if item.is_document else "",
        is_list=item.is_private,
    )


@frozen
class _Opening:
    """What the period before a table proves of its opening balances, contradicts, and leaves open."""

    checked: tuple[str, ...] = ()
    doubted: tuple[str, ...] = ()
    unchecked: tuple[str, ...] = ()


def _continuity(village: VillageData, resource: Resource) -> _Opening:
    """Compare each account's opening with its last published closing."""
    if not _carries_balances(resource):
        return _Opening()
    earlier = (
        other
        for other in village.items[resource.item.name]
        if other.slug == resource.slug and other.period.end < resource.period.start
    )
    last = max(filter(_carries_balances, earlier), key=lambda other: other.period.end, default=None)
    closings = _closings(last) if last else {}
    flows = carried_flows(resource)
    # Only one file is compared, so name that file if its period has several.
    title = last.as_part(last.period.title) if last else ""
    gaps = tuple(
        _("{account}The opening balance is {opening}, but {period} closed with {closing}").format(
            account=account_prefix(resource, flow),
            opening=money(flow.opening),
            period=title,
            closing=money(closings[flow.series]),
        )
        for flow in flows
        if closings.get(flow.series, flow.opening) != flow.opening
    )
    if resource.path not in village.summaries:
        return _Opening(doubted=gaps)
    if why := no_balance_text(resource):
        return _Opening((), gaps, (why,))
    if last is not None and no_balance_text(last):
        return _Opening((), gaps, (_("The period before has no balance, so the opening was not checked"),))
    nil = {read_stem(line.stem) for line in nil_lines(village.checked_village.package, resource.item.name)}
    if last is None or not reaches(last.period, resource.period, nil, resource.slug):
        return _Opening(
            (), gaps, (_("There is no directly preceding period to compare the opening balance with"),)
        )
    openings = {flow.series: flow.opening for flow in flows if flow.opening}
    if openings == {series: closing for series, closing in closings.items() if closing}:
        return _Opening((_("The opening balance continues {period}").format(period=title),))
    return _Opening(
        (),
        gaps,
        (_("The opening balance is not quite the closing balance of {period}").format(period=title),),
    )


def _closings(table: Resource) -> dict[Series, Decimal]:
    """Return the known closing balance of each account, or of each row in a table such as that of debts."""
    if not table.item.is_ledger:
        return {flow.series: flow.closing for flow in carried_flows(table)}
    accounts = balance_on(table.period.end, [table]).listed
    return {account.series: account.closing for account in accounts if account.closing is not None}


def _carries_balances(resource: Resource) -> bool:
    return not resource.is_held_back and not resource.is_forgotten and resource.item.has_check(Continuity)
