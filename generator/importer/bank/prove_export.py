"""Finds the order and the signs in which an export's balances add up, and verifies its stated figures.

A *reading* is one interpretation of the lines: an order, and a sign for each amount. A *break* is a line
whose balance is not the previous balance plus its amount.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import accumulate, pairwise, product

from generator.check.bank_marks.lines import BankError, ColumnsError
from generator.check.cross_checks.village_books import months_between
from generator.check.figures import money
from generator.core.language import _
from generator.core.values.period import Period
from generator.core.values.table import ZERO
from generator.importer.bank.export import Export, ExportLine

_Reading = tuple[Decimal, list[ExportLine]]


@dataclass(frozen=True, slots=True)
class ProvedExport:
    """An export's lines, oldest first, with balances that add up.

    A page may still be missing at an end that is not proved. ``strange`` is the first row with an
    unexplained figure, or 0.
    """

    opening: Decimal
    lines: Sequence[ExportLine]
    months: Sequence[Period]
    is_start_proved: bool
    is_end_proved: bool
    strange: int


def prove_export(export: Export, openings: Callable[[Period], Sequence[Collection[Decimal]]]) -> ProvedExport:
    """Return the export in order and with income positive; raises BankError.

    ``openings`` gives the balances with which a month starts: by the statements on file, and by the ledger.
    """
    stated = export.stated
    has_balances = any(line.balance is not None for line in export.lines)
    if not export.lines and not (export.days and {"opening", "closing"} & stated.keys()):
        raise BankError(
            _(
                "The statement has no transactions. For such a month, import a statement "
                "that shows its date range and balance, or export it together with the adjacent months"
            )
        )
    if export.lines and not has_balances and not {"opening", "closing"} <= stated.keys():
        raise ColumnsError(
            _(
                "The statement has no balances, so its completeness cannot be verified; "
                "export it with balances"
            )
        )
    months = _months(export)
    _require_all_pages(export)
    readings = [(_opening(lines, export), lines) for lines in _readings(export)]
    doubts = [_doubts(opening, lines, export) for opening, lines in readings]
    # If the balances break in every reading, the error is about the reading with the fewest breaks.
    fewest = min(doubts)
    best = [reading for reading, doubt in zip(readings, doubts, strict=True) if doubt == fewest]
    if any(fewest):
        opening, lines = best[0]
    else:
        opening, lines = _by_evidence(best, export, *openings(months[0]))
    if broken := next(_breaks(opening, lines), None):
        problem = _(
            "The balance in row {line} does not follow from the previous transaction (the difference is "
            "{amount} yuan). A page or some lines are missing; export the statement again"
        )
        raise BankError(problem.format(line=broken[0].row, amount=money(abs(broken[1]))))
    if problem := next(_contradictions(opening, lines, export), ""):
        raise BankError(problem)
    is_counted = any(
        names <= stated.keys() for names in ({"in", "out"}, {"count"}, {"in count", "out count"})
    )
    return ProvedExport(
        opening=opening,
        lines=lines,
        months=months,
        is_start_proved=is_counted or "opening" in stated,
        is_end_proved=is_counted or "closing" in stated,
        strange=next(_strange_rows(opening, lines, export), 0),
    )


def _by_evidence(
    readings: Sequence[_Reading], export: Export, on_file: Collection[Decimal], booked: Collection[Decimal]
) -> _Reading:
    """Choose among readings whose balances all add up; raises BankError if nothing decides.

    Several readings can add up, because no earlier balance shows the direction of the first transaction.
    """
    by_amounts = {}
    for opening, lines in reversed(readings):
        by_amounts[frozenset((line.row, line.amount) for line in lines)] = (opening, lines)
    rivals = list(by_amounts.values())
    totals = [sum(export.stated.get(side, ())) for side in ("in", "out")]
    joined = [(opening, lines) for opening, lines in rivals if opening and opening in on_file]
    summed = []
    for opening, lines in rivals:
        sums = [sum(max(sign * line.amount, ZERO) for line in lines) for sign in (1, -1)]
        if sums == totals:
            summed.append((opening, lines))
    as_booked = [(opening, lines) for opening, lines in rivals if opening in booked]
    # The ledger is what is being checked, so it decides only if the bank does not name the sides.
    last_resort: Sequence[_Reading] = []
    if not export.names_sides:
        last_resort = as_booked
    elif readings[0] in as_booked or not as_booked:
        last_resort = readings[:1]
    for fitting in (rivals, joined, summed, last_resort):
        if len(fitting) == 1:
            return fitting[0]
    problem = _(
        "It is unclear whether row {line} is income or an expense, because there is no earlier balance "
        "to compare it with. Export the statement together with the previous month"
    )
    raise BankError(problem.format(line=readings[0][1][0].row))


def _strange_rows(opening: Decimal, lines: Sequence[ExportLine], export: Export) -> Iterator[int]:
    """Yield the rows of figures that are not a balance, a count of the lines, or a sum of adjacent lines."""
    if not export.loose:
        return
    balances = set(map(abs, accumulate((line.amount for line in lines), initial=opening)))
    sides = [
        list(accumulate((max(sign * line.amount, ZERO) for line in export.lines), initial=ZERO))
        for sign in (1, -1)
    ]
    known = list(map(set, sides))
    counts = {len(lines), *Counter(line.amount > 0 for line in lines).values()}
    for figure in export.loose:
        is_sum = any(
            not sums.isdisjoint((side[figure.place] - figure.figure, side[figure.place] + figure.figure))
            for side, sums in zip(sides, known, strict=True)
        )
        is_count = figure.figure in counts and not set(figure.cell).isdisjoint("笔条数")
        # The balance of the day of printing may differ from the stated one.
        is_later = "余额" in figure.cell and "closing" in export.stated
        if not (is_sum or is_count or is_later or figure.figure in balances):
            yield figure.row


def _months(export: Export) -> list[Period]:
    days = [line.day for line in export.lines]
    first = min(days + export.days)
    last = max(days + export.days)
    months = list(months_between(first, last))
    whole_range = (months[0].start, months[-1].end)
    if len(set(export.days)) > 1 and (min(export.days), max(export.days)) != whole_range:
        problem = _(
            "The statement runs from {first} to {last}, not whole months; "
            "export it from the first day of a month to the last"
        )
        raise BankError(problem.format(first=min(export.days), last=max(export.days)))
    return months


def _require_all_pages(export: Export) -> None:
    pages = {page for page, _count in export.pages}
    count = max((total for _page, total in export.pages), default=0)
    if len(pages) < count:
        page = next(page for page in range(1, count + 1) if page not in pages)
        raise BankError(
            _("The statement has {count} pages and lacks page {page}; export it again").format(
                count=count, page=page
            )
        )
    serials = export.serials
    if serials and max(serials) > len(serials):
        serial = next(number for number in range(1, len(serials) + 2) if number not in serials)
        raise BankError(
            _("The statement lacks a page or some lines from number {serial} on; export it again").format(
                serial=serial
            )
        )


def _readings(export: Export) -> Iterator[list[ExportLine]]:
    """Yield the lines in each order and with each sign convention that banks use, the most usual first."""
    written = export.lines
    orders = [sorted(lines, key=lambda line: line.day) for lines in (written, written[::-1])]
    # Interest may be dated before the line above it.
    orders += [lines for lines in (written, written[::-1]) if lines not in orders and _months_ascend(lines)]
    if min((line.amount for line in written if line.is_outward), default=0) > 0:
        # Payments carry a minus as well as their column or flag.
        for lines in orders:
            yield [_signed(line, -1 if line.is_outward else line.amount) for line in lines]
    yield from orders
    for lines in orders:
        yield [_signed(line, -line.amount) for line in lines]
    if not written or (export.names_sides and "opening" not in export.stated):
        return
    if not all(line.amount > 0 and line.balance is not None for line in written):
        return
    # The amounts are in one column without signs, so the change of the balance gives each sign.
    for lines, first in product(orders, (Decimal(1), Decimal(-1))):
        balances = [line.balance or ZERO for line in lines]
        moves = (balance - previous for previous, balance in pairwise(balances))
        yield list(map(_signed, lines, (first, *moves)))


def _signed(line: ExportLine, sign: Decimal | int) -> ExportLine:
    return replace(line, amount=line.amount.copy_sign(sign))


def _months_ascend(lines: Sequence[ExportLine]) -> bool:
    return all(line.day.replace(day=1) <= following.day for line, following in pairwise(lines))


def _opening(lines: Sequence[ExportLine], export: Export) -> Decimal:
    for line, moved in zip(lines, accumulate(line.amount for line in lines), strict=True):
        if line.balance is not None:
            return line.balance - moved
    return (export.stated.get("opening") or export.stated["closing"])[0]


def _breaks(balance: Decimal, lines: Sequence[ExportLine]) -> Iterator[tuple[ExportLine, Decimal]]:
    for line in lines:
        balance += line.amount
        if line.balance is not None and line.balance != balance:
            yield line, line.balance - balance
            balance = line.balance


# Returns the number of breaks, and whether the lines contradict the stated figures.
def _doubts(opening: Decimal, lines: Sequence[ExportLine], export: Export) -> tuple[int, bool]:
    return sum(1 for _break in _breaks(opening, lines)), any(_contradictions(opening, lines, export))


def _contradictions(opening: Decimal, lines: Sequence[ExportLine], export: Export) -> Iterator[str]:
    """Yield where the lines differ from the stated figures, which may be given by page or by month."""
    balances = list(accumulate((line.amount for line in lines), initial=opening))
    stated = export.stated
    for name, computed, problem in (
        (
            "opening",
            opening,
            _(
                "The statement gives an opening balance of {stated} yuan, but its lines begin at {own} yuan: "
                "the first page or lines are missing"
            ),
        ),
        (
            "closing",
            balances[-1],
            _(
                "The statement gives a closing balance of {stated} yuan, but its lines end at {own} yuan: "
                "the last page or lines are missing"
            ),
        ),
    ):
        strange = sorted(set(stated.get(name, ())) - set(balances))
        if strange or computed not in stated.get(name, (computed,)):
            yield problem.format(stated=money((strange or stated[name])[0]), own=money(computed))
    amounts = [line.amount for line in lines]
    income = [amount for amount in amounts if amount > 0]
    expense = [-amount for amount in amounts if amount < 0]
    # Figures that are stated on each page either add up to the whole, or the last one is cumulative.
    figures = {name: {abs(sum(values, ZERO)), abs(values[-1])} for name, values in stated.items()}
    # A reversal may be written as a negative figure of its own side, so the totals are compared net.
    if "in" in figures and "out" in figures:
        net = {abs(money_in - money_out) for money_in in figures["in"] for money_out in figures["out"]}
        smaller_stated = min(*figures["in"], *figures["out"])
        smaller_side = min(sum(income), sum(expense))
        is_short = abs(sum(amounts, ZERO)) not in net or smaller_stated > smaller_side
    else:
        is_short = any(
            figures[side].isdisjoint((sum(income), sum(expense))) for side in {"in", "out"} & set(figures)
        )
    counts = figures.get("count") or {
        count_in + count_out
        for count_in in figures.get("in count", ())
        for count_out in figures.get("out count", ())
    }
    if len(alone := {"in count", "out count"} & set(figures)) == 1:
        is_short |= figures[alone.pop()].isdisjoint((len(income), len(expense)))
    if is_short or (counts and min(counts) > max(len(lines), len(export.serials))):
        yield _(
            "The lines do not add up to the statement's own totals or count: "
            "a page or some lines are missing; export it again"
        )
