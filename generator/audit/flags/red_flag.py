"""What every red flag states about itself, and how it raises a flag.

A *red flag* is a rule, and a *flag* one case that it finds. A flag's *subject* is what it is about, and
determines its id. ``is_likely`` marks a flag that is uncertain. A *gap* only reports a missing link, and
becomes a flag if an auditor asks about it.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from functools import cache
from inspect import get_annotations
from typing import ClassVar, Generic, Self, TypeVar

from generator.audit.flags.flagged_rows import (
    flagged_row,
    lasting_name,
    variant_of,
    without_names_of,
)
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_list, translate_message
from generator.core.values.flag import Flag, NotCompared, in_file_order
from generator.core.values.spoken_references import row_keys
from generator.subjects.finance.rows import Row

# The threshold in yuan, if the county does not set ``large_expense``.
LARGE_EXPENSE = Decimal(10_000)
_MOST_NAMED = 8
# These columns hold planned dates, so they do not date an event.
_DUE_DAYS = ("约定付款日", "约定日", "到期日")
_Fact = TypeVar("_Fact")


class RedFlag(ABC):
    """A rule that finds one trace of misuse in the records. Its page in the manual is generated from it.

    A subclass declares its thresholds as annotated attributes that are not class variables, and ``rule``
    names them in braces. The county's ``thresholds`` override those with the same name.
    """

    name: ClassVar[str]
    kind: ClassVar[str]  # the misuse that it may reveal
    title: ClassVar[str]
    question: ClassVar[str]  # what the worklist asks
    rule: ClassVar[str]
    example: ClassVar[str] = ""
    why: ClassVar[str]
    innocent: ClassVar[str]  # the harmless explanations
    look_at: ClassVar[str]  # what to check on a visit
    # The rule runs only in a village that has a usable table of each of these items.
    needs: ClassVar[tuple[str, ...]]
    # The rule runs without these items, but reports it if one is withheld; see ``items_read``.
    also_reads: ClassVar[tuple[str, ...]] = ()
    # Whether the rule compares personal names, and so needs the private content folder.
    names_persons: ClassVar[bool] = False
    # Whether its flags become uncertain when lines in a file of payees no longer match the ledger.
    reads_parties: ClassVar[bool] = True
    # How many days after a flag's last table such lines matter; None for any later month.
    parties_ahead: ClassVar[int | None] = None

    # This is not a dataclass, because creating sixty of those would slow down every build with a change.
    def __init__(self, **numbers: object) -> None:
        vars(self).update(numbers)

    @classmethod
    def of(cls, config: CountyConfig) -> Self:
        """Return this red flag with the county's thresholds."""
        lines = config.settings.thresholds
        return cls(**{name: lines[name] for name in numbers_of(cls) if name in lines})

    @staticmethod
    def whose(name: str, config: CountyConfig) -> str:
        """Return the words that say whether the county or the program set the threshold ``name``."""
        return _("set by the county") if name in config.settings.thresholds else _("the program's default")

    @property
    def stated_rule(self) -> str:
        """Return the rule with its numbers."""
        return translate_message(self.rule).format(
            **{name: getattr(self, name) for name in numbers_of(type(self))}
        )

    @abstractmethod
    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield the flags that one village's records raise, and what in them could not be compared."""

    def standing(self, books: Books) -> Iterator[tuple[str, str]]:
        """Yield subjects, each with the sentence on what the records still show if its flag is gone."""
        return iter(())

    def flag(
        self,
        rows: Sequence[Row],
        amount: Decimal | None,
        message: str,
        *,
        day: date | None = None,
        subject: str = "",
        is_likely: bool = False,
        known_by: Row | None = None,
        is_dated: bool | None = None,
    ) -> Flag:
        """Return a flag on ``rows``, which also cites any reversals of them.

        By default, the date is the first row's and the subject is the earliest row's. If a row is from a
        private list, the text of all rows is left out, and the subject is that row's or that of ``known_by``.

        A flag ``is_dated`` by default if a row states its date as a past event. Otherwise the date only shows
        how far the records reach.
        """
        first = rows[0]
        listed = next((row for row in rows if row.resource.item.is_private), None)
        naming = known_by or listed or _earliest(rows)
        if is_dated is None:
            column = first.table.schema.name_of("date")
            day = day or (None if column in _DUE_DAYS else first.day(column))
            stated = (row.day(name) for row in rows for name in row.table.values if name not in _DUE_DAYS)
            is_dated = day is not None and day in stated
        reversals = [reversal for row in rows for reversal in row.reversals]
        if reversals:
            cited = (*rows, *(reversal.row for reversal in reversals))
            rows = list({row.place: row for row in cited}.values())
        details: tuple[str, ...] = ()
        if taken := sum((reversal.amount for reversal in reversals), Decimal(0)):
            details = (_("Reversals and refunds of ¥{amount} are deducted.").format(amount=money(taken)),)
        if not subject or listed is not None:
            subject = lasting_name(naming)
        return Flag(
            name=self.name,
            village=first.resource.village.slug,
            subject=subject,
            day=day or first.resource.period.end,
            amount=amount,
            message=without_names_of(rows, message),
            rows=tuple(flagged_row(row, hides_words=listed is not None) for row in rows),
            is_likely=is_likely,
            is_dated=is_dated,
            variant=variant_of(naming),
            details=details,
        )

    def gap(
        self, rows: Sequence[Row], amount: Decimal | None, message: str, *, subject: str = ""
    ) -> NotCompared:
        """Return the note that no link was found for ``rows``, which is no fault of the village."""
        flag = self.flag(rows, amount, message, subject=subject, is_likely=True)
        return NotCompared(self.name, flag.village, flag.message, amount, gap=flag)

    def not_compared(self, books: Books, reason: str, amount: Decimal | None = None) -> NotCompared:
        """Return the note that something of this village could not be compared."""
        return NotCompared(self.name, books.village.slug, reason, amount)


def _earliest(rows: Sequence[Row]) -> Row:
    """Return the first row; for the ledger, the earliest, so that later payments do not change the id."""
    if rows[0].resource.item.name != LEDGER:
        return rows[0]
    entries = (row for row in rows if row.resource.item.name == LEDGER)
    return min(entries, key=lambda row: (row.role("date"), row.role("lead")))


def title_of_rows(rows: Sequence[Row], most: int = _MOST_NAMED) -> str:
    """Return how a message names the first of ``rows``, without their text, which may name a person."""
    tables: dict[str, dict[str, None]] = {}
    for row in in_file_order(rows[:most], lambda row: (row.resource.path, row.line)):
        numbers = tables.setdefault(row.resource.title, {})
        if not row.resource.item.is_document:
            numbers[row_keys(row.table, row.table.schema)[row.index]] = None
    titles = []
    for table, numbers in tables.items():
        form = _("no. {number} of “{table}”") if numbers else _("“{table}”")
        titles.append(form.format(table=table, number=join_list(numbers)))
    title = join_list(titles)
    if len(rows) > most:
        return _("{rows} and others, {count} in total").format(rows=title, count=len(rows))
    return title


def title_with_amount(row: Row, amount: Decimal | None) -> str:
    """Return how a message names one row and its money, if it has any."""
    title = title_of_rows([row])
    return _("{row} (¥{amount})").format(row=title, amount=money(amount)) if amount else title


@cache
def numbers_of(kind: type[RedFlag]) -> tuple[str, ...]:
    """Return the names of a red flag's numbers."""
    stated = {name: hint for base in reversed(kind.__mro__) for name, hint in get_annotations(base).items()}
    return tuple(name for name, hint in stated.items() if not str(hint).startswith("ClassVar"))


class CountyRedFlag(RedFlag, Generic[_Fact]):
    """A red flag that compares villages, or a village with its township or county.

    Each site is read alone and gives its facts, whatever ``needs`` says. They are pickled, cached and held
    for the whole county, so they must be few and small. A site that gives no facts must get no flag from
    the comparison, so that a report on such a site need not read the others.
    """

    compares_villages: ClassVar[bool] = True

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield nothing, unless one village alone can raise this flag too."""
        return iter(())

    @abstractmethod
    def facts(self, books: Books) -> Iterable[_Fact]:
        """Return what the comparison needs to know of one village, township or the county."""

    @abstractmethod
    def compare(self, facts: Sequence[_Fact], config: CountyConfig) -> Iterator[Flag | NotCompared]:
        """Yield the flags that the facts of all raise."""
