"""The edits that a clerk can make to the facts, and seeded mixtures of them.

An edit only changes facts. What it amounts to is decided in ``prediction``, from the states before and after.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from copy import deepcopy
from dataclasses import dataclass, replace
from random import Random

from tests.support.edits.facts import (
    COLUMN_BOOKS,
    DEBTOR,
    MAPPED_BOOK,
    NAMED_BOOK,
    NOVEMBER,
    OCTOBER,
    OTHER_DEBTOR,
    OWN_WORD,
    PHONE,
    SEPTEMBER,
    Entry,
    Village,
    first_village,
)

_NEW_TEXTS = ("Ditch clearing", "Notice board", "Seedlings")
_REASONS = ("Checked against the vouchers", "Asked by the supervisors", "Found at the yearly audit")
# The rows that name somebody. Edits prefer them, so that a removed name has a chance to return.
_NAMING_ROWS = ("Gate hung by Marlow Pruitt", "Culvert dug by Ansel Whitlock", "Travel advance")


class Clerk:
    """Edits a village. The edits of one clerk often meet in the same month and row."""

    def __init__(self, rng: Random, village: Village) -> None:
        self.village = deepcopy(village)
        self._rng = rng
        self._texts = list(_NEW_TEXTS)
        self._favourite = rng.choice([*_NAMING_ROWS, rng.choice(list(self.village.entries))])
        month = self.village.entries[self._favourite].month
        self._month = OCTOBER if month == NOVEMBER else month

    def _pick(self, fits: Callable[[Entry], bool] = lambda _entry: True) -> str:
        keys = [key for key, entry in self.village.entries.items() if fits(entry)]
        if self._favourite in keys and self._rng.random() < 0.7:
            return self._favourite
        return self._rng.choice(keys)

    def _entry(self, fits: Callable[[Entry], bool] = lambda _entry: True) -> Entry:
        return self.village.entries[self._pick(fits)]

    # Plain edits.

    def change_amount(self) -> None:
        self._entry().amount += self._rng.choice((9, 71, 1303))

    def change_amount_in_named_file(self) -> None:
        if NAMED_BOOK in self.village.books:
            self._entry(lambda entry: entry.book == NAMED_BOOK).amount += 71

    def change_opening_balance(self) -> None:
        self.village.books[self._rng.choice(COLUMN_BOOKS)].opening += 2150

    def change_statement(self) -> None:
        self.village.sundries += 37

    def change_description(self) -> None:
        self._entry(lambda entry: entry.book != MAPPED_BOOK).description = self._texts.pop()

    def change_category(self) -> None:
        self._entry(lambda entry: entry.book in COLUMN_BOOKS and not entry.is_in).category = "Taxes"

    def add_row(self) -> None:
        text = self._texts.pop()
        day = 26 + len(self._texts)
        book = self._rng.choice(COLUMN_BOOKS)
        self.village.entries[text] = Entry(book, self._month, day, text, "Office costs", False, 43 * day)

    def delete_row(self) -> None:
        del self.village.entries[self._pick(lambda entry: entry.book in COLUMN_BOOKS)]

    def change_votes(self) -> None:
        election = self._rng.choice(list(self.village.elections.values()))
        self._rng.choice(list(election.candidates.values())).stations[0] -= 13

    def reword_rule(self) -> None:
        clause = self.village.editions[2025][self._rng.choice(("rubbish", "firewood"))]
        clause.text = f"{clause.text.rstrip('.')} near the {self._rng.choice(('school', 'shrine'))}"

    def change_fee(self) -> None:
        if self.village.fees:
            self._rng.choice(list(self.village.fees.values())).amount += 29

    def change_batch_total(self) -> None:
        self.village.batches["totals"].amount += 310

    def change_listed_amount(self) -> None:
        recipients = self.village.batches["list"].recipients
        recipients[self._rng.choice(list(recipients))] += 85

    # Rearrangements, which change nothing.

    def split_by_account(self) -> None:
        self.village.filings[self._month].split = "account"

    def split_by_owner(self) -> None:
        self.village.filings[OCTOBER].split = "owner"

    def join_files(self) -> None:
        self.village.filings[SEPTEMBER].split = ""

    def split_by_date(self) -> None:
        self.village.filings[self._month].second_part = self._rng.choice((8, 13))

    def join_owners_files(self) -> None:
        self.village.filings[SEPTEMBER].split = "joined"

    def convert_ledger(self) -> None:
        filing = self.village.filings[self._month]
        filing.suffix = "yaml" if filing.suffix == "csv" else "csv"

    def convert_fees(self) -> None:
        self.village.fee_suffix = "yaml"

    def reorder_mapping(self) -> None:
        self.village.mapping.is_reordered = True

    def emphasise_rule(self) -> None:
        self.village.editions[2025]["straw"].is_bold = True

    def split_idle_books(self) -> None:
        self.village.filings[NOVEMBER].split = "owner"

    # Edits that correct nothing.

    def restate_idle_book(self) -> None:
        books = [book for book in ("first group", NAMED_BOOK) if book in self.village.books]
        if self.village.brought_forward:
            self.village.brought_forward.add((self._rng.choice(books), NOVEMBER))

    def omit_idle_book(self) -> None:
        self.village.brought_forward.discard(("cash", NOVEMBER))

    def attach_receipt(self) -> None:
        self._entry(lambda entry: entry.book != MAPPED_BOOK).has_receipt = True

    def lower_threshold(self) -> None:
        self.village.large_expense = 4000

    # Changes of meaning.

    def rename_account(self) -> None:
        self.village.books["bank"].account = "Credit union"

    def move_to_other_owner(self) -> None:
        entry = self._entry(lambda entry: entry.book in ("bank", "first group"))
        entry.book = "first group" if entry.book == "bank" else "bank"

    def move_to_other_account(self) -> None:
        entry = self._entry(lambda entry: entry.book in ("bank", "cash"))
        entry.book = "cash" if entry.book == "bank" else "bank"

    def move_to_other_month(self) -> None:
        entry = self._entry(lambda entry: entry.book == "bank" and entry.month in (SEPTEMBER, OCTOBER))
        entry.month = OCTOBER if entry.month == SEPTEMBER else SEPTEMBER

    def rename_owners_file(self) -> None:
        if NAMED_BOOK in self.village.books:
            self.village.books[NAMED_BOOK].owner = "Group 3"

    def call_spending_a_loan(self) -> None:
        self.village.words[self._rng.choice((OWN_WORD, "Repairs and upkeep"))] = "Lent"

    def swap_money_columns(self) -> None:
        self.village.mapping.is_swapped = True

    def map_other_description(self) -> None:
        self.village.mapping.shows_job = True

    def outdent_clause(self) -> None:
        self.village.editions[2025]["trees"].depth = 1

    def keep_old_rules_elsewhere(self) -> None:
        editions = self.village.editions
        editions[2023] = deepcopy(editions[2025])
        editions[2025]["noise"].text = "Fireworks are allowed."

    def swap_editions(self) -> None:
        editions = self.village.editions
        editions[2024], editions[2025] = editions[2025], editions[2024]

    def call_by_election_general(self) -> None:
        self.village.elections["2025-08-20"].is_general = True

    def change_outgoing_member(self) -> None:
        self.village.elections["2025-08-20"].outgoing = "Zheng Bing"

    def change_winner(self) -> None:
        candidates = self.village.elections["2025-08-20"].candidates
        candidates["Sun Ji"], candidates["Qian Geng"] = candidates["Qian Geng"], candidates["Sun Ji"]

    def redate_totals(self) -> None:
        self.village.batches["totals"].period = "2025-06"

    def redate_list(self) -> None:
        self.village.batches["list"].period = "2025-09"

    def call_totals_supplementary(self) -> None:
        self.village.batches["totals"].kind = "supplementary"

    def call_list_supplementary(self) -> None:
        self.village.batches["list"].kind = "supplementary"

    # Changes of what the site never showed.

    def move_votes_between_stations(self) -> None:
        stations = self.village.elections["2025-03-10"].candidates["Zhou Jia"].stations
        stations[0] -= 60
        stations[1] += 60

    def change_sub_account(self) -> None:
        for entry in self.village.entries.values():
            entry.category = entry.category.replace(DEBTOR, OTHER_DEBTOR)

    # Removals of a name.

    def withdraw_ledger(self) -> None:
        village = self.village
        village.books.pop(NAMED_BOOK, None)
        village.entries = {key: entry for key, entry in village.entries.items() if entry.book != NAMED_BOOK}

    def withdraw_fees(self) -> None:
        self.village.fees = {}

    def drop_column_from_schema(self) -> None:
        self.village.shows_fee_notes = False

    def replace_recipient(self) -> None:
        recipients = self.village.batches["list"].recipients
        if "Barnaby Thorne" in recipients:
            recipients["Perpetua Vane"] = recipients.pop("Barnaby Thorne")

    def with_phone_number(self) -> Village:
        """Return a copy of the village with a cell that the scan refuses."""
        key = self._pick(lambda entry: entry.book != MAPPED_BOOK)
        village = deepcopy(self.village)
        entry = village.entries[key]
        village.entries[key] = replace(entry, description=f"{entry.description} {PHONE}")
        return village


# This edit takes two commits: the second removes the number again, before anything is published.
LEAK = "with_phone_number"
# An entry that is edited while it moves is deleted and added, so only known mixtures have this edit.
_MOVE = "move_to_other_month"
EDITS = tuple(name for name in vars(Clerk) if not name.startswith("_") and name != _MOVE)
# Half of the mixtures take only these edits, which can meet in one file or row.
_LEDGER_EDITS = (
    *("change_amount", "change_description", "change_category", "add_row", "delete_row"),
    *("split_by_account", "split_by_owner", "join_files", "convert_ledger", "rename_account"),
    *("move_to_other_owner", "move_to_other_account", "rename_owners_file", "call_spending_a_loan"),
    *("swap_money_columns", "map_other_description", "split_by_date", "join_owners_files"),
    *("change_amount_in_named_file", "change_opening_balance", "change_statement", "split_idle_books"),
    *("restate_idle_book", "omit_idle_book", "attach_receipt", "lower_threshold"),
)
# Without a log, only commits to a record's own file are known to have changed what was posted.
_NOT_IN_RECORDS = ("call_spending_a_loan", "swap_money_columns", "map_other_description")
EDITS_WITHOUT_LOG = (
    *(name for name in _LEDGER_EDITS if name not in _NOT_IN_RECORDS),
    *("change_votes", "reword_rule", "change_fee", "change_batch_total"),
)


@dataclass(frozen=True)
class Commit:
    """The village after a commit. One that ``has_leak`` is never published."""

    village: Village
    reason: str
    has_leak: bool = False


def commits_of(
    groups: Sequence[Sequence[str]], seed: int = 0, village: Village | None = None
) -> list[Commit]:
    """Return one commit for each group of ``EDITS``."""
    clerk = Clerk(Random(seed), village or first_village())
    commits = []
    for names, reason in zip(groups, _REASONS, strict=False):
        for name in names:
            if name == LEAK:
                commits.append(Commit(clerk.with_phone_number(), reason, has_leak=True))
            else:
                getattr(clerk, name)()
        commits.append(Commit(deepcopy(clerk.village), reason))
    return commits


def mixture(seed: int, choices: Sequence[Sequence[str]] = (EDITS, _LEDGER_EDITS)) -> list[list[str]]:
    """Return one to three edits from one of the ``choices``, grouped into commits."""
    rng = Random(seed)
    names = rng.sample(rng.choice(choices), rng.choice((1, 2, 2, 3, 3, 3)))
    groups = [[names[0]]]
    for name in names[1:]:
        if rng.random() < 0.5:
            groups.append([])
        groups[-1].append(name)
    return groups
