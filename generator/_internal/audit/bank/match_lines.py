"""Matches the bank's lines with the ledger's over consecutive months, the surest way first."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Sequence
from datetime import date
from decimal import Decimal
from itertools import accumulate, chain, combinations

from generator._internal.audit.bank.contradictions import BY_BANK, CHARGES, NEAR_DAYS
from generator._internal.audit.bank.group_lines import BONDS, GROUP_DAYS, step_of, sums_by, unlikely_sums
from generator._internal.audit.bank.pair_lines import FAR_DAYS, Key, Pair, grouped, look_alike, pairs_by
from generator._internal.checks.bank_marks.lines import Line, LineKind, days_apart, months_of, total
from generator._internal.checks.books.wording import are_alike, party_of, plain
from generator._internal.model.table import ZERO

_SURE_DAYS, _ROUND = 3, 100
# Books that have this share of their lines on the bank's own day are taken to be kept to the day.
_PUNCTUAL = 0.97
_FEW, _STRONG_BONDS = 12, 3


class Matching:
    """``matches`` are sets of lines that cancel each other; ``bank`` and ``book`` hold the rest, by day."""

    def __init__(self, bank: Iterable[Line], book: Iterable[Line]) -> None:
        self.bank, self.book = (dict.fromkeys(sorted(side, key=lambda x: x.day)) for side in (bank, book))
        self.matches: list[tuple[Line, ...]] = []
        self._booked = {line.amount: line.day for line in self.book}

    def _take(self, found: Iterable[Sequence[Line]]) -> None:
        for lines in list(found):
            match = tuple(part for line in lines for part in line.parts or (line,))
            self.matches.append(match)
            for line in match:
                (self.book if line.row else self.bank).pop(line, None)

    def match_near(self) -> None:
        """Match what lies a few days apart: one with one, reversals, and several with one."""
        bank, book, may_shift = self.bank, self.book, not self._is_punctual()
        # What the bank took back, unknown to the ledger, paid for no row.
        undone = [x for x in bank if x.party and BY_BANK.search(x.text) and x.amount not in self._booked]
        pairs = _reversed(list(bank), undone, GROUP_DAYS) if undone else ()
        self._take((line, fix) for line, fix in pairs if line.party == fix.party and line.day <= fix.day)
        batches = [
            (wholes, list(sums_by(list(lines), bond, 0)))
            for wholes, lines in ((book, bank), (bank, book))
            for bond, _days in BONDS[:_STRONG_BONDS]
        ]
        # A sum that comes every month may be nearer to another month's than to its own.
        pairs = pairs_by(bank, book, _by_months, FAR_DAYS)
        self._take(x for x in pairs if abs(_month(x[0]) - _month(x[1])) <= 1 and look_alike(*x))
        if billed := [row for row in book if row.sellers]:
            self._take(pairs_by(bank, billed, _by_party, NEAR_DAYS))
        for key in (_by_words, _by_party, _by_amount_and_cash):
            self._take(pairs_by(bank, book, key, NEAR_DAYS, may_shift=may_shift))
        for _round in range(2):
            for wholes, sums in batches:
                self._take_batches(wholes, sums)
            self._take(pairs_by(bank, book, _by_amount_and_cash, NEAR_DAYS, may_shift=may_shift))
        self._take(_reversed(list(book), list(book), FAR_DAYS))
        self._take(_reversed(list(bank), list(bank), GROUP_DAYS))
        for account in sorted({line.account for line in bank}):
            inside = [line for line in bank if not line.outsider]
            paid = [line for line in inside if line.account == account and line.amount < 0]
            arrived = [line for line in inside if line.account != account and line.amount > 0]
            self._take(
                pairs_by((x for x in paid if x.kind is not LineKind.CASH), arrived, _by_size, _SURE_DAYS)
            )
        self._take_corrected()
        for bond, days in BONDS:
            for wholes, lines in ((bank, book), (book, bank)):
                self._take(pairs_by(wholes, sums_by(list(lines), bond, days), _by_amount_and_cash, days))
        # A row may speak of cash where the bank does not, or move money to cash without the word.
        self._take(pairs_by(bank, book, _by_amount, NEAR_DAYS))
        self._take(_charges(bank, book))
        for wholes, lines in ((bank, book), (book, bank)) * 2:
            self._take(unlikely_sums(list(wholes), list(lines)))

    def _take_batches(self, wholes: dict[Line, None], sums: Sequence[Line]) -> None:
        """Match ``sums``, and undo the pairs that up to half of their parts made by a round amount."""
        left = {*self.bank, *self.book}
        sums = [batch for batch in sums if 2 * len(left.intersection(batch.parts)) >= len(batch.parts)]
        pair_of = {line: match for match in self.matches if len(match) == 2 for line in match} if sums else {}
        free = (
            batch
            for batch in sums
            if all(x in left or (x in pair_of and step_of(x.amount) >= _ROUND) for x in batch.parts)
        )
        found = pairs_by(wholes, free, _by_amount_and_cash, GROUP_DAYS)
        undone = {pair_of[part] for _whole, batch in found for part in batch.parts if part in pair_of}
        for line in chain.from_iterable(undone):
            (self.book if line.row else self.bank)[line] = None
        self.matches = [match for match in self.matches if match not in undone]
        self._take(found)
        for side in (self.bank, self.book):
            in_order = sorted(side, key=lambda line: (line.day, line.account, line.line, line.amount))
            side.clear()
            side.update(dict.fromkeys(in_order))

    def _is_punctual(self) -> bool:
        def shared(key: Key) -> int:
            return (Counter(map(key, self.bank)) & Counter(map(key, self.book))).total()

        return shared(lambda line: (line.amount, line.day)) >= _PUNCTUAL * shared(_by_amount)

    def _take_corrected(self) -> None:
        """Match a row and its later correction with the one line that the bank has."""
        rows = grouped(self.book, lambda line: line.row and line.row.role("category"))
        fixes = [line for line in self.book if line.kind is LineKind.REVERSAL and line.row]
        for fix in fixes[: _FEW**2]:
            sums = [
                Line(row.day, row.amount + fix.amount, parts=(row, fix))
                for row in rows[fix.row and fix.row.role("category")]
                if row is not fix
                and row in self.book
                and row.day <= fix.day
                and are_alike(row.text, fix.text)
            ]
            if fix in self.book and sums:
                self._take(pairs_by(self.bank, sums, _by_amount, NEAR_DAYS)[:1])

    def match_opening(self, gap: Decimal, first_day: date, before: Sequence[Line]) -> Decimal:
        """Match what was under way on ``first_day``, if that makes the whole ``gap``; return what is left.

        ``gap`` is the bank's opening less the ledger's, and ``before`` are the ledger's earlier rows.
        """
        if not gap:
            return gap
        since = (line for line in self.bank if line.day >= first_day)
        cleared = [(-pair[0].amount, pair) for pair in pairs_by(since, before, _by_amount, FAR_DAYS)]
        late = [(x.amount, (x,)) for x in self.book if 0 <= (x.day - first_day).days < NEAR_DAYS]
        for claims in (cleared, [*cleared, *late]):
            if (chosen := _making([amount for amount, _lines in claims], gap)) is not None:
                self._take(claims[at][1] for at in chosen)
                return ZERO
        return gap

    def match_far(self) -> None:
        """Match what was cleared or booked weeks later, where more than a round amount speaks for it."""
        theirs = grouped(self.book, _by_amount)
        ours = grouped(self.bank, _by_amount)
        self._take(
            (line, row)
            for line, row in pairs_by(self.bank, self.book, _by_amount, FAR_DAYS)
            if abs(_month(line) - _month(row)) <= 1
            and (
                look_alike(line, row)
                or step_of(line.amount) < _ROUND
                # A cheque that is cashed in the next month.
                or (
                    _month(row) < _month(line)
                    and line.kind is not LineKind.CASH
                    and len(ours[line.amount]) == len(theirs[line.amount]) == 1
                )
            )
        )

    def match_ahead(self, after: Sequence[Line]) -> None:
        """Match with the rows of the ledger's next month, most of which have lines that are not here yet."""
        self._take(_reversed(list(self.book), after, FAR_DAYS))
        self._take(_charges(self.bank, after))
        taken = set(chain.from_iterable(self.matches))
        # An amount that the last weeks had too comes every month.
        fresh = (
            row
            for row in after
            if row not in taken and (row.day - self._booked.get(row.amount, date.min)).days > FAR_DAYS
        )
        self._take(
            (line, row)
            for line, row in pairs_by(self.bank, fresh, _by_amount_and_cash, FAR_DAYS)
            if _month(row) - _month(line) == 1
            and (
                step_of(line.amount) < _ROUND
                or days_apart(line, row) <= (NEAR_DAYS if look_alike(line, row) else GROUP_DAYS)
            )
        )


def _month(line: Line) -> int:
    return line.day.year * 12 + line.day.month


def _by_amount(line: Line) -> Hashable:
    return line.amount


def _by_size(line: Line) -> Hashable:
    return abs(line.amount)


def _by_amount_and_cash(line: Line) -> Hashable:
    return line.amount, line.kind is LineKind.CASH


def _by_words(line: Line) -> Hashable:
    # A bank's line has its own word for the transaction before the payer's.
    return (line.amount, plain(line.text.rpartition("｜")[2])) if line.text else None


def _by_months(line: Line) -> Hashable:
    months = months_of(line)
    return (line.amount, months) if months and line.kind is LineKind.PLAIN else None


def _by_party(line: Line) -> Hashable:
    party = line.party or next(iter(line.sellers), "")
    return (line.amount, party_of(party)) if party else None


def _reversed(lines: Sequence[Line], later: Sequence[Line], days: int) -> list[Pair]:
    """Return lines of one side, each with the reversal among ``later`` that cancels it."""
    fixes = [line for line in later if line.kind is LineKind.REVERSAL]
    others = (line for line in lines if line.kind is not LineKind.REVERSAL)
    return pairs_by(
        others, fixes, lambda x: (x.account, -x.amount if x.kind is LineKind.REVERSAL else x.amount), days
    )


def _charges(bank: Iterable[Line], book: Iterable[Line]) -> list[Pair]:
    """Return the bank's fees or interest with the row that books them: of a month, one, or a run."""

    def key(line: Line) -> Hashable:
        return line.amount, line.kind

    def left(side: Iterable[Line]) -> list[Line]:
        taken = {line for whole, row in pairs for line in (whole, *whole.parts, row)}
        return [line for line in side if line.kind in CHARGES and line not in taken]

    pairs: list[Pair] = []
    months = grouped(left(bank), lambda x: (_month(x), x.kind)).values()
    pairs += pairs_by(map(_as_one, months), left(book), key, FAR_DAYS)
    pairs += pairs_by(left(bank), left(book), key, FAR_DAYS)
    lines = left(bank)
    for row in left(book)[: _FEW**2]:
        if run := _run_of(
            [x for x in lines if x.kind is row.kind and 0 <= _month(row) - _month(x) <= 12], row
        ):
            pairs.append((_as_one(run), row))
            lines = left(lines)
    return pairs


def _as_one(lines: Sequence[Line]) -> Line:
    return Line(lines[-1].day, total(list(lines)), kind=lines[0].kind, parts=tuple(lines))


def _run_of(lines: Sequence[Line], row: Line) -> Sequence[Line]:
    """Return the oldest successive ``lines`` that add up to ``row`` and end shortly before it."""
    starts = {ZERO: 0}
    for end, so_far in enumerate(accumulate(line.amount for line in lines), 1):
        if so_far - row.amount in starts and days_apart(lines[end - 1], row) <= FAR_DAYS:
            return lines[starts[so_far - row.amount] : end]
        starts[so_far] = end
    return ()


def _making(amounts: Sequence[Decimal], wanted: Decimal) -> Sequence[int] | None:
    """Return the places of the amounts that make ``wanted``: the fewest of a few, or all but one of many."""
    places = range(len(amounts))
    if len(amounts) <= _FEW:
        choices = (choice for size in places for choice in combinations(places, size + 1))
        return next((choice for choice in choices if sum(amounts[at] for at in choice) == wanted), None)
    excess = sum(amounts) - wanted
    if excess and excess not in amounts:
        return None
    spare = amounts.index(excess) if excess else -1
    return [at for at in places if at != spare]
