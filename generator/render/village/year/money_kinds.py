"""Adds up a village's books by kind of money: one category on one side, such as spending on repairs.

Other pages list money under the village's own words, called labels here. All labels that mean the same
standard category are one kind, so a change of wording does not look like a change in spending.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from decimal import Decimal
from functools import cache, cached_property
from hashlib import sha256
from itertools import groupby
from typing import NamedTuple

from generator.check.arithmetic.own_words import row_sides
from generator.check.arithmetic.sides import categories_of
from generator.core.config.catalogue.chart import (
    CHART,
    divided_accounts,
    is_chart_category,
    may_include,
    read_title,
)
from generator.core.language import _, translate_term
from generator.core.names.pinyin import typed
from generator.core.values.english_names import choice_in_english
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO
from generator.read.formats.cells.units import money_factor
from generator.read.grids.account_words import private_sub_accounts
from generator.read.tables.standard_words import standard_word
from generator.render.answers.ledger_payments import file_of
from generator.render.answers.remarks.caveats import remarks_on
from generator.render.data.ledger_summary import LedgerSummary, category_labels, category_name
from generator.render.data.village_data import VillageData
from generator.render.village.year.ledger_year import LedgerYear, ledger_years, span_of, year_url
from generator.subjects.finance.coverage import entries_outside
from generator.subjects.finance.ledger_file import is_earned_or_spent, kind_of
from generator.subjects.finance.rows import EntryKind
from generator.subjects.finance.totals import SIDES

TONES = {"income": "in", "expense": "out"}
_DIGEST_LENGTH = 8


class MoneyKind(NamedTuple):
    """A category on the side "income" or "expense". ``slug`` is the last part of its pages' addresses.

    Only a kind that ``is_standard`` is known to be earned or spent. A custom word or a loan is not.
    """

    side: str
    category: str
    slug: str
    is_standard: bool
    # Whether the schema lists the category for the other side only.
    is_misplaced: bool = False
    # Whether the category is an account, some of whose sub-accounts are kinds of their own.
    is_rest: bool = False

    @property
    def tone(self) -> str:
        """Return the CSS class of the side."""
        return TONES[self.side]

    @property
    def is_account(self) -> bool:
        """Return whether the kind is a statutory account that no standard category matches."""
        return self.category in CHART and is_chart_category(self.category, self.side)

    @property
    def name(self) -> str:
        """Return the category as a page prints it."""
        if self.is_misplaced:
            return _("Entries filed under “{category}”").format(category=translate_term(self.category))
        return category_name(self.category, is_rest=self.is_rest)

    def choose(self, *, earned: str, spent: str, came: str, went: str) -> str:
        """Return the wording for income, for expense, or for neutral money in or money out."""
        if self.side == "income":
            return earned if self.is_standard else came
        return spent if self.is_standard else went


class KindPeriod(NamedTuple):
    """One published period: the sum of each kind in 元, over all its files and entities.

    A period ``is_sound`` if it is over, and nothing is known to be missing from it or counted twice.
    """

    period: Period
    summaries: tuple[LedgerSummary, ...]
    sums: dict[MoneyKind, Decimal]
    is_sound: bool

    @property
    def files(self) -> list[Resource]:
        """Return the period's published tables."""
        return [summary.resource for summary in self.summaries]

    def unsorted(self, kind: MoneyKind) -> list[Decimal]:
        """Return the sums that may belong to ``kind`` although their category does not say so."""
        amounts = []
        for summary in self.summaries:
            for (side, word), amount in summary.unclassified.items():
                if side == kind.side and (kind.is_standard or not word):
                    amounts.append(amount * (money_factor(summary.unit) or 1))
        return amounts + self._undivided(kind)

    def _undivided(self, kind: MoneyKind) -> list[Decimal]:
        """Return the sums of the accounts that include ``kind``, in books that keep no sub-accounts."""
        if kind.side != "expense" or kind in self.sums:
            return []
        wider = [
            amount
            for money_kind, amount in self.sums.items()
            if money_kind.side == kind.side and may_include(money_kind.category, kind.category)
        ]
        labels = (label for summary in self.summaries for _entity, label in summary.expense_by)
        return wider if wider and not divided_accounts(labels) else []

    def is_exact(self, kind: MoneyKind) -> bool:
        """Return whether the sum of ``kind`` is complete, so that it can be compared."""
        return self.is_sound and not self.unsorted(kind)


class KindYear(NamedTuple):
    """A year's periods, oldest first, and the labels and entities that each of its kinds has."""

    bill: LedgerYear
    span: str
    periods: list[KindPeriod]
    labels: dict[MoneyKind, set[str]]
    entities: dict[MoneyKind, set[str]]

    @property
    def months(self) -> set[int]:
        """Return the months that the year's sums cover."""
        return self.bill.coverage.months(self.bill.year)


class MoneyKinds:
    """The ``years`` with published books, newest first, and the kind of each side and label."""

    def __init__(self, village_data: VillageData) -> None:
        self._url = year_url(village_data)
        self._words = village_data.checked_village.package.words
        self._by_label: dict[tuple[str, str], MoneyKind | None] = {}
        self._divided = set(self._narrowed_accounts(village_data.summaries.values()))
        self.years = [
            self._year(village_data, ledger_year)
            for ledger_year in ledger_years(village_data)
            if ledger_year.summaries
        ]

    def __iter__(self) -> Iterator[MoneyKind]:
        return iter(sorted(set(filter(None, self._by_label.values()))))

    def url(self, kind: MoneyKind) -> str:
        """Return the address of a kind's page."""
        return f"{self._url}{kind.slug}/"

    def former_urls(self, kind: MoneyKind) -> list[str]:
        """Return a kind's addresses in version 0.5, to which English names and accounts were custom words."""
        labels = [label for (_side, label), label_kind in self._by_label.items() if label_kind == kind]
        written = {*labels, *self._written_words.get(kind, ())}
        words = {word for word in written if kind.is_standard and self._is_english_name(word, kind)}
        words.update(label for label in labels if label in CHART)
        words.update(self._written_accounts.get(kind, ()))
        words.difference_update(money_kind.category for money_kind in self if money_kind.side == kind.side)
        return [f"{self._url}{kind.tone}-{_address_of(word, ())}/" for word in sorted(words)]

    @cached_property
    def _written_words(self) -> dict[MoneyKind | None, set[str]]:
        """Return the words in each kind's category cells, including English names, which are not labels."""
        words: dict[MoneyKind | None, set[str]] = {}
        for summary in (ledger for year in self.years for ledger in year.bill.summaries):
            table = summary.resource.table
            name = table.schema.name_of("category") or ""
            if table.has_own_words(name):
                for side, word in set(zip(row_sides(table), table.written_words(name), strict=True)):
                    if side and word:
                        words.setdefault(self._kind(summary, side, word), set()).add(word)
        return words

    @cached_property
    def _written_accounts(self) -> dict[MoneyKind | None, set[str]]:
        """Return each kind's accounts as written. Private ones are left out, as a digest can be guessed."""
        accounts: dict[MoneyKind | None, set[str]] = {}
        for summary in (ledger for year in self.years for ledger in year.bill.summaries):
            table = summary.resource.table
            field = table.schema.chart_field
            if field is None or not table.former.digested_categories:
                continue
            rows = zip(row_sides(table), table.former.digested_categories, strict=True)
            for side, word in set(rows):
                if side and field.is_own(word) and read_title(word) and not private_sub_accounts(word, field):
                    accounts.setdefault(self._kind(summary, side, word), set()).add(word)
        return accounts

    def _is_english_name(self, label: str, kind: MoneyKind) -> bool:
        # A name may stand for another category on the opposite side, as Dividend does among the income.
        is_mapped = any(line.word == label for line in self._words)
        return bool(choice_in_english(label, [kind.category])) or (
            label.isascii() and label != kind.category and not is_mapped
        )

    def newest_year(self, kind: MoneyKind) -> KindYear:
        """Return the newest year with entries of ``kind``, with which its page opens."""
        return next(year for year in self.years if kind in year.labels)

    def labelled(self, side: str, label: str) -> MoneyKind | None:
        """Return the kind of the money that is listed under ``label``; None if it has no category."""
        return self._by_label.get((side, label))

    def label_url(self, side: str, label: str) -> str:
        """Return the address of the page that includes the money under ``label``, or ""."""
        kind = self.labelled(side, label)
        return self.url(kind) if kind else ""

    def category_of(self, item: DisclosureItem, side: str, word: str) -> str:
        """Return the standard category that ``word`` means in the books of ``item``, or else ``word``."""
        ledger = item.ledger or item
        name = ledger.schema.name_of("category")
        if name is None:
            return word
        return standard_word(ledger, ledger.schema.field_named(name), word, side, self._words)

    def _narrowed_accounts(self, summaries: Iterable[LedgerSummary]) -> Iterator[str]:
        """Yield each account that has a sub-account with a category of its own."""
        labels = {
            (side, label): summary.resource.item
            for summary in summaries
            for side, sums in zip(SIDES, (summary.income_by, summary.expense_by), strict=True)
            for _entity, label in sums
        }
        for (side, label), item in labels.items():
            title = read_title(label)
            if title and title.sub_accounts and self.category_of(item, side, label) != title.account:
                yield title.account

    def _year(self, village_data: VillageData, bill: LedgerYear) -> KindYear:
        year = KindYear(bill, span_of(village_data, bill), [], {}, {})
        for period, group in groupby(bill.summaries, lambda summary: summary.resource.period):
            summaries = tuple(group)
            sums: dict[MoneyKind, Decimal] = {}
            for kind, label, entity, amount in self._amounts(summaries):
                sums[kind] = sums.get(kind, ZERO) + amount
                year.labels.setdefault(kind, set()).add(label)
                year.entities.setdefault(kind, set()).add(entity)
            files = [summary.resource for summary in summaries]
            is_sound = all(map(village_data.is_whole, files)) and not remarks_on(village_data, files)
            year.periods.append(KindPeriod(period, summaries, sums, is_sound))
        return year

    def _amounts(self, summaries: Iterable[LedgerSummary]) -> Iterator[tuple[MoneyKind, str, str, Decimal]]:
        """Yield the kind, label, entity and amount in 元 of each sum that has a category."""
        for summary in summaries:
            factor = money_factor(summary.unit) or 1
            amounts = dict(summary.passing)
            for side, sums in zip(SIDES, (summary.income_by, summary.expense_by), strict=True):
                amounts |= {(side, *key): amount for key, amount in sums.items()}
            for (side, entity, label), amount in amounts.items():
                if (side, label) not in self._by_label:
                    self._by_label[side, label] = self._kind(summary, side, label)
                if kind := self._by_label[side, label]:
                    yield kind, label, entity, factor * amount

    def _kind(self, summary: LedgerSummary, side: str, label: str) -> MoneyKind | None:
        ledger = summary.resource.item.ledger or summary.resource.item
        name = ledger.schema.name_of("category")
        if name is None:
            return None
        column = ledger.schema.field_named(name)
        opposite = categories_of(ledger, "expense" if side == "income" else "income")
        misplaced = (
            category
            for (_side, category), misplaced_label in summary.misplaced.items()
            if misplaced_label == label
        )
        category = next(misplaced, "") or self.category_of(ledger, side, label)
        entry_kind = kind_of(ledger, category, side)
        if category in ("", column.default) or entry_kind in (EntryKind.OPENING, EntryKind.TRANSFER):
            return None
        listed = column.words or column.constraints.get("enum", ())
        is_standard = is_earned_or_spent(ledger, category, side) and category not in opposite
        slug = f"{TONES[side]}-{_address_of(category, tuple(listed))}"
        return MoneyKind(side, category, slug, is_standard, category in opposite, category in self._divided)


def money_kinds(village_data: VillageData) -> MoneyKinds:
    """Return the kinds of a village, computed once."""
    return village_data.once(MoneyKinds)


def is_comparable_sum(amount: Decimal) -> bool:
    """Return whether a sum can be compared. A negative sum reflects a refund of an earlier period's money."""
    return amount >= 0


def total_of(kind: MoneyKind, periods: Iterable[KindPeriod]) -> Decimal:
    """Return the sum of a kind over ``periods``."""
    return sum((period.sums.get(kind, ZERO) for period in periods), ZERO)


def total_in_months(village_data: VillageData, kind: MoneyKind, year: KindYear, months: set[int]) -> Decimal:
    """Return the sum of a kind in some months of a year, which may be only a part of a file."""
    kinds = money_kinds(village_data)
    periods = [period for period in year.periods if period.period.months & months]
    total = total_of(kind, periods)
    for summary in (
        summary for period in periods if period.period.months - months for summary in period.summaries
    ):
        file = file_of(village_data, summary.resource)
        outside = entries_outside(file, months, with_passing=True)
        entries = [entry for entry in outside if entry.is_income == (kind.side == "income")]
        for entry, label in zip(entries, category_labels(entries, kind.side, summary.misplaced), strict=True):
            if kind == kinds.labelled(kind.side, label):
                total -= entry.amount * file.yuan_per_unit
    return total


def _address_of(category: str, listed: tuple[str, ...]) -> str:
    """Return the pinyin of a listed category. A custom word may be anything, so it gets a digest."""
    return _spellings(listed).get(category) or sha256(category.encode()).hexdigest()[:_DIGEST_LENGTH]


@cache
def _spellings(categories: tuple[str, ...]) -> dict[str, str]:
    """Return the pinyin of the categories; of two that sound alike, only that of the first."""
    first: dict[str, str] = {}
    for category in categories:
        first.setdefault(typed(category).partition(" ")[0], category)
    return {category: pinyin for pinyin, category in first.items() if pinyin.isascii() and pinyin.isalpha()}
