"""Matches the bank's lines with the ledger's by amount, side and day; words only choose among candidates.

A line has a ``row`` if it is from the ledger (the ``book``), and none if it is from the bank. *Charges* are
the bank's fees and interest. An amount is *round* if it is a multiple of 100. A *whole* is one line that
equals the sum of several on the other side; see ``group_lines`` for the *bonds* that those must share.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Sequence
from itertools import accumulate, chain

from generator.audit.bank.group_lines import BONDS, GROUP_DAYS, small_sums, sums_by, unlikely_sums
from generator.audit.bank.pair_lines import (
    FAR_DAYS,
    NEAR_DAYS,
    Key,
    by_amount,
    grouped,
    look_alike,
    pairs_by,
)
from generator.check.bank_marks.lines import CHARGES, LineKind, Match, MoneyLine, days_apart, total
from generator.check.phrases.named_times import period_named
from generator.check.phrases.wording import party_of
from generator.core.values.period import Period
from generator.core.values.table import ZERO
from generator.read.formats.cells.plain_text import plain

_SURE_DAYS = 3
_ROUND = 100
_STRONG_BONDS = 3
_MOST_TRIED = 144
# If this share of the lines has the same date in the ledger and at the bank, the ledger's dates are trusted.
_PUNCTUAL = 0.97


class Matching:
    """``matches`` are sets of lines that cancel out; ``bank`` and ``book`` have the other lines, by date."""

    def __init__(self, lines: Iterable[MoneyLine], is_parted: Callable[[Match], bool]) -> None:
        in_order = sorted(lines, key=lambda line: line.day)
        self.bank = dict.fromkeys(line for line in in_order if not line.row)
        self.book = dict.fromkeys(line for line in in_order if line.row)
        self.matches: list[Match] = []
        self._taken: set[MoneyLine] = set()
        self._is_parted = is_parted
        self._booked = grouped(self.book, by_amount)

    def take(self, groups: Iterable[Sequence[MoneyLine]]) -> None:
        """Record each group as a match, unless a person rejected it or one of its lines is matched."""
        for lines in list(groups):
            match = tuple(part for line in lines for part in line.parts or (line,))
            if self._taken.isdisjoint(match) and not self._is_parted(match):
                self.matches.append(match)
                self._taken.update(match)
                for line in match:
                    (self.book if line.row else self.bank).pop(line, None)

    def free(self, lines: Iterable[MoneyLine]) -> list[MoneyLine]:
        """Return those of ``lines`` that are in no match."""
        return [line for line in lines if line not in self._taken]

    def match_near(self) -> None:
        """Match lines that are a few days apart, using the most reliable methods first."""
        bank = self.bank
        book = self.book
        may_shift = not self._is_punctual()
        # A payment that the bank reversed, and that the ledger never had, must not be matched with a row.
        unbooked = [line for line in bank if line.amount not in self._booked]
        self._take_reversed(bank, unbooked, _party, GROUP_DAYS)
        self.take(pairs_by(_charges(bank), _charges(book), by_amount, 1))
        self._take_monthly_charges(_charges(book), NEAR_DAYS)
        # A monthly payment may be nearer to another month's row than to its own, so use the month it names.
        same_period = pairs_by(bank, book, _by_period, FAR_DAYS)
        self.take(pair for pair in same_period if _is_next(*pair) and look_alike(*pair))
        for key in (_by_party, _by_words):
            self.take(pairs_by(bank, book, key, NEAR_DAYS, may_shift=may_shift))
        for _round in range(2):
            self._take_batches({*chain(*pairs_by(bank, book, _by_cash, NEAR_DAYS, may_shift=may_shift))})
        self.take(pairs_by(bank, book, _by_cash, NEAR_DAYS, may_shift=may_shift))
        self._take_one_sided()
        for bond, days in BONDS:
            for wholes, lines in ((bank, book), (book, bank)):
                self.take(pairs_by(wholes, sums_by(list(lines), bond, days), _by_cash, days))
        self._take_charges(list(book))
        for wholes, lines in ((bank, book), (book, bank)) * 2:
            self.take(unlikely_sums(list(wholes), list(lines)))
        # A cash withdrawal matches a payment only if no other row nearby has the same amount.
        for line, row in pairs_by(bank, book, by_amount, NEAR_DAYS):
            rivals = (rival for rival in self._booked[row.amount] if days_apart(rival, line) <= GROUP_DAYS)
            if not line.is_cash or all(rival is row for rival in rivals):
                self.take([(line, row)])
        self._take_small(list(book))

    def match_far(self) -> None:
        """Match lines that were cleared or booked by the next month; a round amount alone is not enough."""
        count = Counter(line.amount for line in (*self.bank, *self.book))
        for line, row in pairs_by(self.bank, self.book, _by_cash, FAR_DAYS):
            # Booked in an earlier month than it cleared, and no other unmatched line has this amount.
            is_cheque = (
                _month(row) < _month(line) and line.kind is not LineKind.CASH and count[row.amount] == 2
            )
            if _is_next(line, row) and (is_cheque or not _is_round(line) or look_alike(line, row)):
                self.take([(line, row)])

    def match_ahead(self, rows: Sequence[MoneyLine]) -> None:
        """Match with the ``rows`` of a month without statements.

        The rules are strict, because most of these rows belong to lines of the missing statement.
        """
        self._take_reversed(self.book, rows, _category, FAR_DAYS)
        self._take_charges(rows)
        self._take_small(rows)
        earlier = [line for line in self.bank if rows and _month(rows[0]) - _month(line) == 1]
        for line, row in pairs_by(earlier, self.free(rows), _by_cash, FAR_DAYS):
            is_new = row.amount not in self._booked
            days = days_apart(line, row)
            if is_new and (days <= GROUP_DAYS or not _is_round(row)):
                is_match = True
            else:
                is_match = days <= NEAR_DAYS and look_alike(line, row)
            if is_match:
                self.take([(line, row)])
        for bond, _days in BONDS[:_STRONG_BONDS]:
            self.take(pairs_by(sums_by(self.free(earlier), bond, 0), self.free(rows), _by_cash, GROUP_DAYS))

    def _is_punctual(self) -> bool:
        def shared(key: Key) -> int:
            return (Counter(map(key, self.bank)) & Counter(map(key, self.book))).total()

        return shared(lambda line: (line.amount, line.day)) >= _PUNCTUAL * shared(by_amount)

    def _take_batches(self, paired: set[MoneyLine]) -> None:
        """Match a day's batches, even if up to half of their parts are round amounts that are ``paired``."""
        for wholes, lines in ((self.book, self.bank), (self.bank, self.book)):
            for bond, _days in BONDS[:_STRONG_BONDS]:
                sums = sums_by([line for line in lines if line not in paired or _is_round(line)], bond, 0)
                loose = (
                    batch for batch in sums if 2 * len(paired.intersection(batch.parts)) <= len(batch.parts)
                )
                unpaired = (whole for whole in wholes if whole not in paired)
                self.take(pairs_by(unpaired, loose, _by_cash, GROUP_DAYS))

    def _take_one_sided(self) -> None:
        """Match reversals, transfers between the accounts, and rows with their later corrections."""
        bank, book = self.bank, self.book
        self._take_reversed(book, book, _category, FAR_DAYS)
        self._take_reversed(book, book, lambda line: line.day, 0)
        self._take_reversed(bank, bank, _party, GROUP_DAYS)
        internal = [line for line in bank if not line.outsider]
        self._take_reversed(bank, internal, lambda line: line.account, GROUP_DAYS)
        for account in sorted({line.account for line in bank}):
            inside = [line for line in bank if not line.outsider and line.kind is not LineKind.CASH]
            paid = [line for line in inside if line.account == account and line.amount < 0]
            arrived = [line for line in inside if line.account != account and line.amount > 0]
            self.take(pairs_by(paid, arrived, lambda line: abs(line.amount), _SURE_DAYS))
        for fix in [row for row in book if row.kind is LineKind.REVERSAL][:_MOST_TRIED]:
            rows = (
                row
                for row in book
                if row is not fix and row.day <= fix.day and _category(row) == _category(fix)
            )
            sums = [MoneyLine(row.day, row.amount + fix.amount, parts=(row, fix)) for row in rows]
            self.take(pairs_by(bank, sums, by_amount, NEAR_DAYS))

    def _take_reversed(
        self, lines: Iterable[MoneyLine], later: Iterable[MoneyLine], bond: Key, days: int
    ) -> None:
        def key(line: MoneyLine) -> Hashable:
            return line.account, bond(line), -line.amount if line.kind is LineKind.REVERSAL else line.amount

        if fixes := [line for line in later if line.kind is LineKind.REVERSAL]:
            self.take(
                pairs_by((line for line in lines if line.kind is not LineKind.REVERSAL), fixes, key, days)
            )

    def _take_monthly_charges(self, rows: Sequence[MoneyLine], days: int) -> None:
        """Match one row with a month's fees, those of one wording, or its fees less its interest."""
        bonds: tuple[Key, ...] = (
            lambda line: (_month(line), line.kind),
            lambda line: (_month(line), line.text),
            _month,
        )
        for bond in bonds:
            sums = [
                MoneyLine(
                    Period.holding(month_charges[0].day, "month").end,
                    total(month_charges),
                    kind=month_charges[0].kind,
                    parts=tuple(month_charges),
                )
                for month_charges in grouped(_charges(self.bank), bond).values()
            ]
            self.take(pairs_by(sums, self.free(rows), by_amount, days))

    def _take_small(self, rows: Sequence[MoneyLine]) -> None:
        """Match a month's small lines, whatever their text, with one row of that month or just after it."""
        by_month = grouped(rows, _month)
        for lines in grouped(self.bank, _month).values():
            month = _month(lines[0])
            soon_after = (row for row in by_month.get(month + 1, ()) if row.day.day <= NEAR_DAYS)
            self.take(small_sums(self.free((*by_month.get(month, ()), *soon_after)), lines))

    def _take_charges(self, rows: Sequence[MoneyLine]) -> None:
        """Match the bank's fees or interest with the row that books a month of them, one, or a run."""
        rows = [row for row in rows if row.kind in CHARGES or not _is_round(row)]
        self._take_monthly_charges(rows, FAR_DAYS // 2)
        self.take(pairs_by(_charges(self.bank), _charges(self.free(rows)), by_amount, FAR_DAYS))
        for row in sorted(self.free(rows), key=lambda row: row.kind not in CHARGES)[:_MOST_TRIED]:
            charges = [
                line
                for line in _charges(self.bank)
                if line.amount * row.amount > 0 and _month(line) <= _month(row)
            ]
            # Running totals, by which a run of consecutive charges that adds up to the row is found.
            starts = {ZERO: 0}
            for end, so_far in enumerate(accumulate(line.amount for line in charges), 1):
                if so_far - row.amount in starts and days_apart(charges[end - 1], row) <= FAR_DAYS:
                    self.take([(*charges[starts[so_far - row.amount] : end], row)])
                starts[so_far] = end


def _charges(lines: Iterable[MoneyLine]) -> list[MoneyLine]:
    return [line for line in lines if line.kind in CHARGES]


def _month(line: MoneyLine) -> int:
    return line.day.year * 12 + line.day.month


def _is_next(first: MoneyLine, second: MoneyLine) -> bool:
    return abs(_month(first) - _month(second)) <= 1


def _is_round(line: MoneyLine) -> bool:
    return not line.amount % _ROUND


def _category(line: MoneyLine) -> str:
    return line.cell("category")


def _party(line: MoneyLine) -> str:
    return party_of(line.party or next(iter(line.sellers), ""))


def _by_party(line: MoneyLine) -> Hashable:
    return (line.amount, party) if (party := _party(line)) else None


def _by_cash(line: MoneyLine) -> Hashable:
    return line.amount, line.kind is LineKind.CASH


def _by_words(line: MoneyLine) -> Hashable:
    # In a bank line, the bank's name for the transaction comes before the payer's text.
    return (line.amount, plain(line.text.rpartition("｜")[2])) if line.text else None


def _by_period(line: MoneyLine) -> Hashable:
    period = period_named(line.text, line.day) if "月" in line.text else None
    return (line.amount, period) if period else None
