"""What every red flag states about itself, and how it raises a flag."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import cache
from inspect import get_annotations
from typing import ClassVar, Generic, Self, TypeVar

from generator._internal.audit.flags.flagged_rows import (
    flagged_row,
    lasting_name,
    quoted,
    variant_of,
    without_names_of,
)
from generator._internal.checks.books.readings import LaterMeeting, Reading, last_change, take_readings
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.figures import money
from generator._internal.config.county_config import CountyConfig
from generator._internal.messages import _, translate_term
from generator._internal.model.flag import Flag, NotCompared, in_file_order

# In 元, where the county sets no ``large_expense``.
LARGE_EXPENSE = Decimal(10_000)
# A flag lists its rows beside its message; a note has only its sentence.
_MOST_NAMED, MOST_NOTED = 8, 40
# These say when something should happen, not that it did.
_DUE_DAYS = ("约定付款日", "约定日", "到期日")
_Fact = TypeVar("_Fact")


class RedFlag(ABC):
    """One trace that misuse leaves in the records. Its page of the manual is made from what it states.

    Its annotated attributes are its numbers, which ``rule`` names in braces. A number that is called
    like one of the county's ``thresholds`` takes that value. ``kind`` is the misuse, ``question`` what the
    worklist asks, ``innocent`` the harmless explanations, and ``look_at`` what to see on a visit. It does not
    run in a village without a usable table of each item that it ``needs``, nor, if it ``names_persons``,
    without the private content folder. It runs without the items that it ``also_reads``, and says so if
    one of them is held back, or one that is read with them (``items_read``).
    With ``looks_back``, a row is compared with at most so many earlier ones.
    Only if it ``reads_parties`` do unused lines of payees make its flags uncertain: those of any later
    month, or only up to ``parties_ahead`` days after a flag's last table.
    """

    name: ClassVar[str]
    kind: ClassVar[str]
    title: ClassVar[str]
    question: ClassVar[str]
    rule: ClassVar[str]
    why: ClassVar[str]
    innocent: ClassVar[str]
    look_at: ClassVar[str]
    needs: ClassVar[tuple[str, ...]]
    also_reads: ClassVar[tuple[str, ...]] = ()
    names_persons: ClassVar[bool] = False
    reads_parties: ClassVar[bool] = True
    parties_ahead: ClassVar[int | None] = None
    looks_back: ClassVar[int] = 0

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
        return _("县里定的") if name in config.settings.thresholds else _("程序的默认值")

    @property
    def stated_rule(self) -> str:
        """Return the rule with its numbers."""
        return _(self.rule).format(**{name: getattr(self, name) for name in numbers_of(type(self))})

    def examine(self, books: Books) -> list[Flag | NotCompared]:
        """Return what ``find`` yields, with the minutes that it read sums in, and notes on rows let off."""
        try:
            found = list(self.find(books))
        finally:
            readings = take_readings(books)
        if not readings:
            return found
        flagged = {(r.item, r.stem, r.line) for one in found if isinstance(one, Flag) for r in one.rows}
        passed = (one for one in readings if _place(one.row) not in flagged)
        read: dict[tuple[str, str, int], list[Reading]] = {}
        for reading in readings:
            read.setdefault(_place(reading.row), []).append(reading)
        found = [_with_words(books, one, read) if isinstance(one, Flag) else one for one in found]
        return [*found, *self.on_minutes(books, passed)]

    def on_minutes(self, books: Books, readings: Iterable[Reading]) -> Iterator[NotCompared]:
        """Yield a note for each meeting and sum, with its words and the rows that it let off."""
        meetings: dict[object, dict[object, Reading]] = {}
        merged: dict[object, Reading] = {}
        for one in readings:
            before = merged.get(key := (one.meeting, _place(one.row)), one)
            merged[key] = one._replace(
                sums=tuple(sorted({*before.sums, *one.sums})), later=before.later + one.later
            )
        for one in merged.values():
            meetings.setdefault((one.meeting, one.sums, one.stating), {})[_place(one.row)] = one
        for own in (list(by_row.values()) for by_row in meetings.values()):
            first, totals, places = own[0], dict[str, Decimal](), []
            for row, amount, *_rest in own:
                # A project's row and its payments are the same money.
                item = row.resource.item.name
                totals[item] = totals.get(item, 0) + (amount or Decimal(0))
                places.append(title_with_amount(row, amount))
            reason = _("{rows}：{day} 的「{table}」像是提到了这件事，请读原话：「{words}」").format(
                rows=_("、").join(places),
                day=first.day,
                table=translate_term(first.meeting.resource.item.title),
                words=quoted(books, first.text, [first.meeting, *(one.row for one in own)]),
            )
            read = _("程序从中读到的钱数：{sums} 元。") if first.sums else _("程序没有从中读到可比的钱数。")
            reason += read.format(sums=_("、").join(map(money, first.sums)))
            reason += said_of_inferred([one.row for one in own if one.is_inferred])
            reason += "".join(dict.fromkeys(one.aside for one in own))
            for later in _later_than(own):
                reason += _("后来 {day} 的会议像是又提到了这件事或这次会议：「{words}」").format(
                    day=later.day, words=quoted(books, later.text, [later.meeting, *(one.row for one in own)])
                )
                reason += _said_of_vote(later)
            yield NotCompared(self.name, books.village.slug, reason, max(totals.values()) or None, True)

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
        first, listed = rows[0], next((row for row in rows if row.resource.item.is_private), None)
        naming = known_by or listed or _earliest(rows)
        if is_dated is None:
            column = first.table.schema.name_of("date")
            day = day or (None if column in _DUE_DAYS else first.day(column))
            stated = (row.day(name) for row in rows for name in row.table.values if name not in _DUE_DAYS)
            is_dated = day is not None and day in stated
        if any(row.reversals or row.rebookings for row in rows):
            rows, message = _with_reversals(rows), message + _said_of_reversals(rows)
            is_likely = is_likely or any(one.rival for row in rows for one in row.reversals)
        return Flag(
            self.name,
            first.resource.village.slug,
            subject if subject and listed is None else lasting_name(naming),
            day or first.resource.period.end,
            amount,
            without_names_of(rows, message),
            tuple(flagged_row(row, hides_words=listed is not None) for row in rows),
            is_likely,
            is_dated=is_dated,
            variant=variant_of(naming),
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

    def unproved(
        self, books: Books, reason: str, rows: Sequence[tuple[Row, Decimal | None]]
    ) -> Iterator[NotCompared]:
        """Yield one note for the ``rows``, each with its money, that are let pass on words alone."""
        if len(rows) > MOST_NOTED:
            rows = sorted(rows, key=lambda one: -(one[1] or 0))
        if rows:
            where = _("见{rows}。").format(rows=title_of_rows([row for row, _amount in rows], MOST_NOTED))
            total = sum((amount for _row, amount in rows if amount), Decimal(0))
            yield NotCompared(self.name, books.village.slug, reason + where, total or None, names_rows=True)


def _place(row: Row) -> tuple[str, str, int]:
    return row.resource.item.name, row.resource.stem, row.line


def said_as_read(sums: Iterable[Decimal]) -> str:
    """Return what a flag says after quoting the words in which ``sums`` were read."""
    read = _("程序从中读到的钱数：{sums} 元。").format(sums=_("、").join(map(money, sums)))
    return read + _("可能读错，请以原话为准。")


def said_of_inferred(rows: Sequence[Row]) -> str:
    """Return why ``rows``, if any, are put under a meeting whose words do not lead to them."""
    said = _("{rows}只是写了这次会议，或者和为这件事付的钱摘要相近，不能肯定是同一件事。")
    return said.format(rows=title_of_rows(rows)) if rows else ""


def _with_words(books: Books, flag: Flag, read: Mapping[tuple[str, str, int], Sequence[Reading]]) -> Flag:
    """Return ``flag`` with the minutes that were read for its rows; as only likely if sums were read."""
    own = [one for row in flag.rows for one in read.get((row.item, row.stem, row.line), ())]
    message = flag.message
    for one in {one.meeting: one for one in sorted(own, key=lambda one: bool(one.sums))}.values():
        words = quoted(books, one.text, [one.meeting, *(other.row for other in own)])
        if one.sums or words not in message:
            message += _("{day} 的会议原话：「{words}」").format(day=one.day, words=words)
            message += said_as_read(one.sums) if one.sums else ""
    changes = {(one.day, change): None for one in own if (change := last_change(one.later))}
    for day, change in changes:
        said = (
            _("{later} 的会议像是把 {day} 同意的钱数减到了 {amount} 元，所以按这个数算。")
            if change.left
            else _("{later} 的会议像是把 {day} 的决议撤销或否决了，所以那次同意没有算。")
        )
        message += said.format(later=change.day, day=day, amount=money(change.left or Decimal(0)))
    for later in _later_than(own):
        words = quoted(books, later.text, [later.meeting, *(one.row for one in own)])
        if (said := _("{day} 的会议原话：「{words}」").format(day=later.day, words=words)) not in message:
            message += said + _said_of_vote(later)
    is_read = bool(changes) or any(one.sums for one in own)
    return replace(flag, message=message, is_likely=flag.is_likely or is_read)


def _said_of_vote(later: LaterMeeting) -> str:
    return _("这一次表决没有通过。") if later.is_lost else ""


def _later_than(readings: Sequence[Reading]) -> list[LaterMeeting]:
    """Return each meeting that speaks again of what the ``readings`` approved, once and oldest first."""
    return sorted(
        {later.meeting: later for one in readings for later in one.later}.values(), key=lambda one: one.day
    )


def _with_reversals(rows: Sequence[Row]) -> list[Row]:
    more = (other for row in rows for one in row.reversals for other in (one.rival, one.row) if other)
    cited = {(id(row.table), row.index): row for row in (*rows, *more)}
    for other in (other for row in rows for one in row.rebookings for other in one.rows):
        cited.setdefault((id(other.table), other.index), other)
    return list(cited.values())


def _said_of_reversals(rows: Sequence[Row]) -> str:
    reversals, said = [one for row in rows for one in row.reversals], ""
    if taken := [one for one in reversals if one.amount]:
        said = _("{entries}已由{rows}冲销或退回 {amount} 元，这部分没有算。").format(
            entries=title_of_rows([row for row in rows if any(one.amount for one in row.reversals)]),
            rows=title_of_rows([one.row for one in taken]),
            amount=money(sum((one.amount for one in taken), Decimal(0))),
        )
    if doubtful := [one.row for one in reversals if one.rival]:
        said += _("{rows}看不出冲的是哪一笔，也可能是这里的一笔。").format(rows=title_of_rows(doubtful))
    for one in dict.fromkeys(one for row in rows for one in row.rebookings):
        said += _("{first}冲销后，{again}又记了同样多的钱，当作同一笔的重记，按原来的日子算。").format(
            first=title_of_rows([one.first]), again=title_of_rows(one.again)
        )
    return said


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
        lines = tables.setdefault(row.resource.title, {})
        if not row.resource.item.is_document:
            lines[str(row.line)] = None
    title = _("、").join(
        (_("「{table}」第 {line} 行") if lines else _("「{table}」")).format(
            table=table, line=_("、").join(lines)
        )
        for table, lines in tables.items()
    )
    return _("{rows}等 {count} 处").format(rows=title, count=len(rows)) if len(rows) > most else title


def title_with_amount(row: Row, amount: Decimal | None) -> str:
    """Return how a message names one row and its money, if it has any."""
    title = title_of_rows([row])
    return _("{row}（{amount} 元）").format(row=title, amount=money(amount)) if amount else title


@cache
def numbers_of(kind: type[RedFlag]) -> tuple[str, ...]:
    """Return the names of a red flag's numbers."""
    stated = {name: hint for base in reversed(kind.__mro__) for name, hint in get_annotations(base).items()}
    return tuple(name for name, hint in stated.items() if not str(hint).startswith("ClassVar"))


class CountyRedFlag(RedFlag, Generic[_Fact]):
    """A red flag that compares villages, or a village with its township or county.

    Each site is read alone and gives its facts, whatever ``needs`` says. They are pickled, cached and held
    for the whole county, so they must be few and small.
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
