"""Tells the search page how to add up a year's ledger rows in the index."""

from __future__ import annotations

from generator.check.books.table_sums import GRANT
from generator.core.language import _, npgettext
from generator.core.language.translate import current_language
from generator.core.values.book_names import book_name
from generator.core.values.period import month_name
from generator.core.values.table import ZERO
from generator.render.answers.answer import Answer, kept_remarks
from generator.render.answers.ledger_payments import entries_in, file_of
from generator.render.answers.remarks.caveats import remarks_on
from generator.render.data.item_coverage import item_coverage
from generator.render.data.item_ledger import ledger_of
from generator.render.data.money_sums import MoneySums
from generator.render.data.village_data import VillageData
from generator.render.parts.page_language import is_english_throughout
from generator.render.search.search_text import cell_roles
from generator.subjects.finance.rows import EntryKind, LedgerEntry

_FIRST_CELLS = ["date", "lead", "income", "expense"]
_FEN = 100


def ledger_cells(village_data: VillageData, year: Answer) -> dict[str, object] | None:
    """Return the ledgers behind the answer on a ``year``; None if their lines do not begin alike.

    Each of ``pages`` has its address, the cell of its entity, the rows that the sums leave out, the
    negative rows that take back another, each with that row's page and index, and the rows of income that
    was not earned. The page adds nothing up unless all its rows give ``fen``. ``remarks`` is the note on a
    total of some months. ``owners`` translates the entities in the index; in an English county, each page
    ends with the entity of each row instead.
    """
    counted = item_coverage(village_data, year.item).files(year.end.year)
    money = village_data.sums_of(counted)
    numbers = {resource.path: number for number, resource in enumerate(counted)}
    summed = {
        entry for resource in counted for entry in village_data.once(entries_in, resource, money.is_neutral)
    }
    cited = {
        refund.by.row: (numbers[refund.of.row.resource.path], refund.of.row.index)
        for refund in village_data.once(ledger_of, year.item).refunds
        if refund.is_sure and refund.of in summed and refund.by in summed
    }
    pages = []
    owners: set[str] = set()
    sums = [ZERO, ZERO]
    for resource in counted:
        table = village_data.tables.get(resource.path)
        roles = cell_roles(table) if table is not None else []
        if roles[: len(_FIRST_CELLS)] != _FIRST_CELLS:
            return None
        entries = village_data.once(entries_in, resource, money.is_neutral)
        factor = file_of(village_data, resource).yuan_per_unit
        for entry in entries:
            # The first sum is the income, and the second the expense.
            sums[not entry.is_income] += factor * entry.amount
        skipped = set(range(len(resource.table))).difference(entry.row.index for entry in entries)
        refunds = {str(entry.row.index): cited[entry.row] for entry in entries if entry.row in cited}
        unearned = [entry.row.index for entry in entries if entry.is_income and _is_given(entry)]
        page: list[object] = [
            village_data.resource_url(resource).removeprefix(village_data.url),
            roles.index("entity") if "entity" in roles else -1,
            sorted(skipped),
            refunds,
            unearned,
        ]
        own_owners = resource.table.texts.get(resource.table.schema.name_of("entity") or "", ())
        if is_english_throughout(village_data.config.settings.language):
            page.append([book_name(owner) for owner in own_owners])
        else:
            owners.update(own_owners)
        pages.append(page)
    # The digits are grouped, because the privacy gate would take a very large sum for an account number.
    fen = [f"{int(_FEN * amount):,}" for amount in sums]
    month_names = [month_name(month) for month in range(1, 13)] if current_language() else []
    return {
        "pages": pages,
        "fen": fen,
        "remarks": kept_remarks(remarks_on(village_data, counted, is_year=True)),
        "monthNames": month_names,
        "owners": {name: book_name(name) for name in sorted(owners) if book_name(name) != name},
        "words": _total_words(money),
    }


def _is_given(entry: LedgerEntry) -> bool:
    """Return whether the village did not earn an entry of income, such as a grant or a loan."""
    return entry.kind is EntryKind.PASSING or entry.category in GRANT.categories


def _entry_count(number: int) -> str:
    """Return the form of "{count} entries" that suits ``number``. The script fills in the count."""
    return npgettext("in a ledger", "{count} entry", "{count} entries", number)


def _total_words(money: MoneySums) -> dict[str, str]:
    """Return the messages with which the script reports a total of ledger rows."""
    return {
        "totalAsked": _("What is the total {side} for entries that mention {words}?"),
        "total": _(
            "In the ledger for {span}, {side} with {words} in the description comes "
            "to {amount} in {entries}. Entries with different wording are not included."
        ),
        "none": _(
            "The ledger for {span} has no {side} with {words} in the description. "
            "It may be recorded under different wording."
        ),
        "onlyOtherSide": _("These words appear only in {other} ({entries}), not in {side}."),
        "totalShort": _("{span}: {amount} in {entries}"),
        "entry": _entry_count(1),
        "entries": _entry_count(2),
        "gross": _("This is revenue before costs, not profit."),
        "rest": _("{count} others"),
        "month": _("{first_name} {year}"),
        "months": _("{first_name}–{last_name} {year}"),
        "yuan": _("¥{amount}"),
        "quoted": _("“{word}”"),
        "and": _(", "),
        "income": money.label("income").lower(),
        "spending": money.label("expense").lower(),
    }
