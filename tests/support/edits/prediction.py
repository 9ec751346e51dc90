"""Predicts what changed between two states of the village, by the rules of the manual.

Facts keep their keys across edits, so this model never has to pair rows. Where the manual allows several
readings, a prediction lists them all, and the reports must still agree with each other.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise, product

from tests.support.edits.facts import (
    DEBTOR,
    FEE_NOTE,
    MAPPED_BOOK,
    OTHER_DEBTOR,
    PASSING,
    PHONE,
    SEPTEMBER,
    Entry,
    Village,
)
from tests.support.edits.files import batch_stem, ledger_stem

# A text or figure that a report must contain. Of a tuple, one member is enough.
Fact = str | int | tuple[str | int, ...]


@dataclass(frozen=True)
class Change:
    """One change to the fact ``key``, which counts as one of the ``amounts``.

    Every report states the ``facts``. The ``texts`` are free text, which a request's comment never quotes.
    Only the auditor's reports need to state the ``audit_facts``.

    ``page`` is the record's address, if that page must mention the correction. A change that ``is_of_row``
    appears in ``cunwu log``. One that is not ``is_public`` is in the diff, but is not a correction.
    ``listed_under`` has the item and period of each ledger or statement that may list it as a correction.
    """

    key: str
    facts: tuple[Fact, ...] = ()
    amounts: tuple[int, ...] = (0,)
    audit_facts: tuple[Fact, ...] = ()
    texts: tuple[Fact, ...] = ()
    decision: str = ""
    page: str = ""
    is_of_row: bool = False
    is_removal: bool = False
    is_public: bool = True
    needs_reason: bool = True
    listed_under: tuple[str, ...] = ()


@dataclass(frozen=True)
class Prediction:
    """The changes between two states, and the texts that reports must leave out.

    ``untouched`` are the descriptions of rows that did not change. The ``withheld`` texts stay off the public
    site, and the ``secrets`` are in no report.
    """

    changes: tuple[Change, ...]
    untouched: tuple[str, ...]
    withheld: tuple[str, ...]
    secrets: tuple[str, ...]

    @property
    def corrections(self) -> list[Change]:
        return [change for change in self.changes if change.is_public]

    @property
    def amounts(self) -> set[int]:
        """Return the totals that the manual allows; most predictions have only one."""
        return {sum(choice) for choice in product(*(change.amounts for change in self.corrections))}


@dataclass(frozen=True)
class _ShownEntry:
    """An entry as it is read with the mapping and the words of its own time."""

    book: str
    description: str
    category: str
    is_in: bool
    amount: int
    is_counted: bool


def predict(before: Village, after: Village) -> Prediction:
    """Return what every report must say about the way from ``before`` to ``after``."""
    changes = (
        *_book_changes(before, after),
        *_entry_changes(before, after),
        *_restated_balances(before, after),
        *_statement_changes(before, after),
        *_total_changes(before, after),
        *_rule_changes(before, after),
        *_election_changes(before, after),
        *_batch_changes(before, after),
        *_fee_changes(before, after),
    )
    recipients = {*before.batches["list"].recipients, *after.batches["list"].recipients}
    secrets = (DEBTOR, OTHER_DEBTOR, PHONE, *sorted(recipients))
    return Prediction(changes, tuple(_untouched(before, after)), tuple(_withheld(before, after)), secrets)


def predict_by_commit(states: Sequence[Village]) -> Prediction:
    """Return the prediction for a county without a log, where each commit to a posted record counts."""
    steps = [predict(before, after) for before, after in pairwise(states)]
    changes = tuple(change for step in steps for change in step.changes)
    untouched = set.intersection(*(set(step.untouched) for step in steps))
    # A row that is deleted after its file was joined to another is an ordinary deletion, and is quoted.
    withheld = tuple(text for step in steps for text in step.withheld)
    whole = predict(states[0], states[-1])
    return replace(whole, changes=changes, untouched=tuple(sorted(untouched)), withheld=withheld)


def adds_private_name(before: Village, after: Village) -> bool:
    """Return whether a category has a new sub-account. Each names a person, so the scan refuses it."""
    return bool(_sub_accounts(after) - _sub_accounts(before))


def _sub_accounts(village: Village) -> set[str]:
    return {entry.category.partition("-")[2] for entry in village.entries.values()} - {""}


def _shown(village: Village, entry: Entry) -> _ShownEntry:
    description, is_in = entry.description, entry.is_in
    if entry.book == MAPPED_BOOK:
        description = entry.job if village.mapping.shows_job else description
        is_in = is_in != village.mapping.is_swapped
    category = entry.category.partition("-")[0]
    is_counted = village.words.get(category, category) not in PASSING
    return _ShownEntry(entry.book, description, category, is_in, entry.amount, is_counted)


def _book_changes(before: Village, after: Village) -> Iterator[Change]:
    for key, old in before.books.items():
        new = after.books.get(key)
        months = tuple(f"finance/{month}" for month in before.filings if month >= old.month)
        if new is None:
            # The entries are counted one by one. The manual does not say whether the opening is a row too.
            yield Change(key, amounts=(0, old.opening), is_removal=True, listed_under=months[:1])
            continue
        if old.owner != new.owner:
            # The published balance counts once. An entry that was edited too has its own amount.
            closing = before.balance(key, max(before.filings), day=32)
            yield Change(key, (old.owner, new.owner), (closing,), listed_under=months)
        elif old.account != new.account:
            yield Change(key, texts=(old.account, new.account), listed_under=months)
        if old.opening != new.opening:
            figures = (old.opening, new.opening)
            amounts = (abs(new.opening - old.opening),)
            yield Change(f"opening of {key}", figures, amounts, is_of_row=True, listed_under=months[:1])


def _restated_balances(before: Village, after: Village) -> Iterator[Change]:
    for book, month in sorted(before.brought_forward ^ after.brought_forward):
        is_removal = (book, month) in before.brought_forward
        yield Change(f"balance of {book} in {month}", is_removal=is_removal, is_public=False)
    # A book's opening row in a second part comes with its first entry there, and goes with its last.
    for month, filing in before.filings.items():
        old = filing.reopened_books(month, before.entries.values())
        new = filing.reopened_books(month, after.entries.values())
        for book in sorted(old ^ new):
            yield Change(f"balance of {book} within {month}", is_removal=book in old, is_public=False)
        # Those rows are dated to the first day of the second part.
        if filing.second_part != after.filings[month].second_part:
            for book in sorted(old & new):
                yield Change(f"date of the balance of {book} within {month}", is_public=False)


def _statement_changes(before: Village, after: Village) -> Iterator[Change]:
    """Yield the statements' own mistake. All their other figures only repeat the ledgers."""
    if before.statements and before.sundries != after.sundries:
        page = f"finance_summary/{SEPTEMBER}"
        figures = (before.sundries, after.sundries)
        amounts = (abs(after.sundries - before.sundries),)
        yield Change("sundries", figures, amounts, page=page, is_of_row=True, listed_under=(page,))


def _entry_changes(before: Village, after: Village) -> Iterator[Change]:
    for key, entry in (before.entries | after.entries).items():
        # The mapped ledger has a page of its own, and a withdrawn ledger has no page.
        has_page = entry.book != MAPPED_BOOK and entry.book in after.books
        month = f"finance/{entry.month}"
        old = before.entries.get(key, entry)
        if old.month != entry.month:
            # The entry counts once, in the month that it left. Both months list the row.
            left = f"finance/{old.month}"
            amounts = (entry.amount,)
            yield Change(
                key, amounts, amounts, page=month, is_of_row=True, is_removal=True, listed_under=(left,)
            )
        elif change := _entry_change(before, after, key):
            page = month if has_page and change.is_public else ""
            yield replace(change, page=page, listed_under=(month,))


def _entry_change(before: Village, after: Village, key: str) -> Change | None:
    old = before.entries.get(key)
    new = after.entries.get(key)
    if old is None:
        return Change(key, (new.amount,), (new.amount,), texts=(new.description,), is_of_row=True)
    if new is None:
        text = _shown(before, old).description
        return Change(key, (old.amount,), (old.amount,), (text,), is_of_row=True, is_removal=True)
    if change := _edited_entry(before, after, key):
        return change
    # Only a sub-account changed, or a receipt was attached.
    return Change(key, is_public=False) if old != new else None


def _edited_entry(before: Village, after: Village, key: str) -> Change | None:
    """Return the change of an entry that both states have. A row counts once, with its largest change."""
    old = _shown(before, before.entries[key])
    new = _shown(after, after.entries[key])
    old_book, new_book = before.books[old.book], after.books[new.book]
    if old == new:
        return None
    facts: list[Fact] = []
    texts: list[Fact] = []
    audit_facts: list[Fact] = []
    if old.amount != new.amount:
        facts += (old.amount, new.amount)
    if old.description != new.description:
        texts.append(new.description)
        audit_facts.append(old.description)
    if old.category != new.category:
        texts.append(new.category)
    if old.book != new.book and old_book.owner != new_book.owner:
        facts += (old_book.owner, new_book.owner)
    elif old.book != new.book:
        texts += ((old_book.account, after.books[old.book].account), new_book.account)
    is_same_money = replace(old, description=new.description, amount=new.amount) == new
    amounts = (old.amount, new.amount)
    if is_same_money:
        amounts = (abs(new.amount - old.amount),)
    # A new meaning of a word, a column or a file's name may be reported once, for all rows together.
    is_of_row = before.entries[key] != after.entries[key] or old.description != new.description
    return Change(key, tuple(facts), amounts, tuple(audit_facts), tuple(texts), is_of_row=is_of_row)


def _total_changes(before: Village, after: Village) -> Iterator[Change]:
    """Yield the totals that words.csv or the mapping changes. The rows themselves carry the amount."""
    for month in sorted({entry.month for entry in before.entries.values()}):
        for is_in in (True, False):
            # If rows were edited too, the totals may be those of either state's rows.
            pairs = [_changed_totals(before, after, rows, month, is_in=is_in) for rows in (before, after)]
            if all(pairs):
                old, new = zip(*dict.fromkeys(pairs[0] + pairs[1]), strict=True)
                yield Change(f"totals of {month}", (old, new))


def _changed_totals(
    before: Village, after: Village, rows: Village, month: str, *, is_in: bool
) -> list[tuple[int, int]]:
    """Return each total that the new meanings change in ``rows``: of the month, its files and their parts."""
    groups: dict[str, list[Entry]] = {}
    for entry in rows.entries.values():
        if entry.month == month:
            stem = ledger_stem(rows, entry.book, month)
            is_in_second_part = entry.day >= rows.filings[month].second_part
            for group in ("", stem, f"{stem}, second part: {is_in_second_part}"):
                groups.setdefault(group, []).append(entry)
    pairs = (
        (_total(before, group, is_in=is_in), _total(after, group, is_in=is_in)) for group in groups.values()
    )
    return [(old, new) for old, new in pairs if old != new]


def _total(meanings: Village, entries: list[Entry], *, is_in: bool) -> int:
    shown = (_shown(meanings, entry) for entry in entries)
    return sum(entry.amount for entry in shown if entry.is_counted and entry.is_in == is_in)


def _rule_changes(before: Village, after: Village) -> Iterator[Change]:
    """Yield the changed clauses of each edition. One that is no longer in force is still a record."""
    for year, old_edition in before.editions.items():
        page = f"village_rules/{year}"
        for key, new in after.editions[year].items():
            old = old_edition[key]
            if (old.text, old.depth) != (new.text, new.depth):
                texts = (old.text.rstrip("."), new.text.rstrip("."))
                yield Change(f"clause {key} of {year}", texts=texts, decision="rule", page=page)


def _election_changes(before: Village, after: Village) -> Iterator[Change]:
    for day, old_election in before.elections.items():
        page = f"election/{day}"
        new_election = after.elections[day]
        for name, old in old_election.candidates.items():
            new = new_election.candidates[name]
            if sum(old.stations) != sum(new.stations):
                decision = "tally" if old.is_elected == new.is_elected else "election"
                yield Change(name, (name, sum(old.stations), sum(new.stations)), decision=decision, page=page)
            elif old.stations != new.stations:
                yield Change(name, audit_facts=(old.stations[0], new.stations[0]), is_public=False)
    if left := _office_holders(before) - _office_holders(after):
        yield Change("committee", tuple(sorted(left)), decision="election")


def _office_holders(village: Village) -> set[str]:
    holders: set[str] = set()
    for _day, election in sorted(village.elections.items()):
        if election.is_general:
            holders.clear()
        holders.discard(election.outgoing)
        holders |= {name for name, candidate in election.candidates.items() if candidate.is_elected}
    return holders


def _batch_changes(before: Village, after: Village) -> Iterator[Change]:
    for key, old in before.batches.items():
        new = after.batches[key]
        difference = abs(new.total - old.total)
        facts = (old.total, new.total)
        if batch_stem(old) != batch_stem(new):
            # The manual does not say whether a batch's money counts when its period or kind changes.
            yield Change(key, facts, (difference, old.total, new.total))
        elif difference:
            yield Change(key, facts, (difference,))
        elif old.recipients != new.recipients:
            # The list's commitment shows that a row changed, but not which.
            yield Change(key)


def _fee_changes(before: Village, after: Village) -> Iterator[Change]:
    for lane, old in before.fees.items():
        new = after.fees.get(lane)
        if new is None:
            yield Change(lane, (old.amount,), (old.amount,), (lane,), is_of_row=True, is_removal=True)
        elif old.amount != new.amount:
            amounts = (abs(new.amount - old.amount),)
            figures = (old.amount, new.amount)
            yield Change(lane, figures, amounts, texts=(lane,), page="water/2025-09", is_of_row=True)
    if after.fees and before.shows_fee_notes != after.shows_fee_notes:
        yield Change("fee notes", needs_reason=False)


def _untouched(before: Village, after: Village) -> Iterator[str]:
    for key, entry in before.entries.items():
        if after.entries.get(key) != entry or _names(before, entry) != _names(after, entry):
            continue
        if _edited_entry(before, after, key) is None:
            yield _shown(before, entry).description


def _names(village: Village, entry: Entry) -> tuple[str, str]:
    book = village.books[entry.book]
    return book.owner, book.account


def _withheld(before: Village, after: Village) -> Iterator[str]:
    """Yield the texts that disappeared with their file, or through the mapping or the schema."""
    stems = {ledger_stem(after, entry.book, entry.month) for entry in after.entries.values()}
    texts = {_shown(after, entry).description for entry in after.entries.values()}
    for entry in before.entries.values():
        text = _shown(before, entry).description
        is_withdrawn = ledger_stem(before, entry.book, entry.month) not in stems
        if text not in texts and (is_withdrawn or entry.book == MAPPED_BOOK):
            yield text
    if not after.fees or not after.shows_fee_notes:
        yield FEE_NOTE
