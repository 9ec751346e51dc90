"""What every red flag states about itself, and how it raises a flag."""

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
from generator.check.books.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, translate_message
from generator.core.values.flag import Flag, NotCompared, in_file_order
from generator.core.values.spoken_references import row_keys
from generator.subjects.finance.rows import Row

# In 元, where the county sets no ``large_expense``.
LARGE_EXPENSE = Decimal(10_000)
_MOST_NAMED = 8
# These say when something should happen, not that it did.
_DUE_DAYS = ("约定付款日", "约定日", "到期日")
_Fact = TypeVar("_Fact")


class RedFlag(ABC):
    """One trace that misuse leaves in the records. Its entry in the manual is made from what it states.

    Its annotated attributes are its numbers, which ``rule`` names in braces. A number that is called
    like one of the county's ``thresholds`` takes that value. ``kind`` is the misuse, ``question`` what the
    worklist asks, ``innocent`` the harmless explanations, and ``look_at`` what to see on a visit. It does not
    run in a village without a usable table of each item that it ``needs``, nor, if it ``names_persons``,
    without the private content folder. It runs without the items that it ``also_reads``, and says so if
    one of them is held back, or one that is read with them (``items_read``).
    Only if it ``reads_parties`` do unused lines of payees make its flags uncertain: those of any later
    month, or only up to ``parties_ahead`` days after a flag's last table.
    """

    name: ClassVar[str]
    kind: ClassVar[str]
    title: ClassVar[str]
    question: ClassVar[str]
    rule: ClassVar[str]
    example: ClassVar[str] = ""
    why: ClassVar[str]
    innocent: ClassVar[str]
    look_at: ClassVar[str]
    needs: ClassVar[tuple[str, ...]]
    also_reads: ClassVar[tuple[str, ...]] = ()
    names_persons: ClassVar[bool] = False
    reads_parties: ClassVar[bool] = True
    parties_ahead: ClassVar[int | None] = None

    # No dataclass: making sixty of those would delay every build that has a changed row.
    def __init__(self, **numbers: object) -> None:
        vars(self).update(numbers)

    @classmethod
    def of(cls, config: CountyConfig) -> Self:
        """Return this red flag with the county's thresholds."""
        lines = config.settings.thresholds
        return cls(**{name: lines[name] for name in numbers_of(cls) if name in lines})

    @staticmethod
    def whose(name: str, config: CountyConfig) -> str:
        """Return whose line the number ``name`` is, for a message."""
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
        """Return a flag on ``rows``. Unless given, the day is the first row's, the subject the earliest's.

        Where a row is of a list, no words are kept of any row. Its subject is then that row's, or that of the
        earlier row that the matter is ``known_by``. Unless ``is_dated`` says, a day that no row states as
        past counts as the one up to which the records reach.
        What was taken off a row of the ledger is said and cited.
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
            rows = list(
                {row.place: row for row in (*rows, *(reversal.row for reversal in reversals))}.values()
            )
        taken = sum((reversal.amount for reversal in reversals), Decimal(0))
        return Flag(
            name=self.name,
            village=first.resource.village.slug,
            subject=subject if subject and listed is None else lasting_name(naming),
            day=day or first.resource.period.end,
            amount=amount,
            message=without_names_of(rows, message),
            rows=tuple(flagged_row(row, hides_words=listed is not None) for row in rows),
            is_likely=is_likely,
            is_dated=is_dated,
            variant=variant_of(naming),
            details=(_("Reversals and refunds of ¥{amount} are deducted.").format(amount=money(taken)),)
            if taken
            else (),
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
    """Return the first row, or if that is the ledger's its earliest, which later payments do not displace."""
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
    title = _(", ").join(
        (_("no. {number} of “{table}”") if numbers else _("“{table}”")).format(
            table=table, number=_(", ").join(numbers)
        )
        for table, numbers in tables.items()
    )
    return (
        _("{rows} and others, {count} in total").format(rows=title, count=len(rows))
        if len(rows) > most
        else title
    )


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
