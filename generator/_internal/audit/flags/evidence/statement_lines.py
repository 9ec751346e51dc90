"""Says for a flag where an unmatched line stands, and what else the statements show of it."""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Sequence
from decimal import Decimal

from generator._internal.audit.bank.bank_change import bank_folder
from generator._internal.audit.bank.bank_files import statement_name
from generator._internal.audit.bank.contradictions import CHARGES, contradiction, is_shown
from generator._internal.audit.bank.pair_lines import FAR_DAYS, grouped, nearest_equal
from generator._internal.audit.bank.reconcile import Outstanding, Reconciliation, reconciliations
from generator._internal.audit.flags.flagged_rows import flagged_row
from generator._internal.checks.bank_marks.bank_ledger import bank_ledger, bank_months
from generator._internal.checks.bank_marks.lines import Line, Statement, days_apart, months_of
from generator._internal.checks.books.named_party import is_for_many
from generator._internal.checks.books.officers import officers_named
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import FlaggedRow, short_digest
from generator._internal.model.period import Period
from generator._internal.system.lazy_regex import lazy_regex

_WAGES = lazy_regex("工资|报酬|误工")


def unmatched_items(result: Reconciliation, *, in_ledger: bool) -> list[Outstanding]:
    """Return one side's lines of the month that nothing has matched or cancelled."""
    own = (item for item in result.outstanding if item.line.day >= result.month.start)
    return [item for item in own if not (item.later or item.is_settled) and bool(item.line.row) == in_ledger]


def _left_over(books: Books) -> dict[str, dict[Hashable, list[Line]]]:
    """Return each entity's unmatched lines of all months, by amount."""
    lines: dict[str, list[Line]] = {}
    for result in books.once(reconciliations):
        items = (*unmatched_items(result, in_ledger=False), *unmatched_items(result, in_ledger=True))
        lines.setdefault(result.entity, []).extend(item.line for item in items)
    return {entity: grouped(own, lambda line: line.amount) for entity, own in lines.items()}


def equal_to(books: Books, result: Reconciliation, line: Line) -> Line | None:
    """Return the other side's nearest unmatched line of the same amount."""
    return _likeliest(line, books.once(_left_over)[result.entity][line.amount])


def _likeliest(line: Line, equal: Sequence[Line]) -> Line | None:
    # One party's is named however far off.
    own = (x for x in equal if bool(x.row) != bool(line.row) and same_party(x.party, line.party))
    return nearest_equal(line, equal) or min(own, key=lambda x: days_apart(x, line), default=None)


def said_of_equal(line: Line, other: Line) -> str:
    """Return that the other side has the amount of ``line``, and why that is no match."""
    said = (
        _("账上 {day} 有金额相同的一笔，但{reason}。")
        if other.row
        else _("对账单上 {day} 有金额相同的一笔，但{reason}。")
    )
    return said.format(day=other.day, reason=_(contradiction((line, other)) or N_("看不出是同一笔")))


def unseen_equal(books: Books, result: Reconciliation, line: Line) -> Line | None:
    """Return the nearest row of the same amount in the months that have no statement."""
    return _likeliest(line, books.once(_unseen_rows).get(result.entity, {}).get(line.amount, ()))


def _unseen_rows(books: Books) -> dict[str, dict[Hashable, list[Line]]]:
    """Return each entity's rows of the months that have no statement, by amount."""
    seen, found = {(x.entity, x.month) for x in books.once(reconciliations)}, {}
    for entity, months in books.once(bank_ledger).items():
        rows = (x for month in sorted(months) if (entity, month) not in seen for x in months[month].lines)
        found[entity] = grouped(rows, lambda row: row.amount)
    return found


def unseen_after(books: Books, results: Sequence[Reconciliation]) -> Iterator[tuple[Statement, list[Period]]]:
    """Yield each statement after which an account with money lacks some, and the months that it lacks."""
    lacking = {account for one in results for account in one.lacking}
    own = {(x.account, x.month): x for one in results for x in one.statements if x.account in lacking}
    for (account, month), statement in own.items():
        later = sorted(one for one in bank_months(books) if one > month)
        until = next((at for at, one in enumerate(later) if (account, one) in own), len(later))
        if statement.closing and until:
            yield statement, later[:until]


def said_of_gap(books: Books, result: Reconciliation, line: Line) -> str:
    """Return that the counterpart of ``line`` may be in a month whose statements are not all here."""
    seen = [x for x in books.once(reconciliations) if x.entity == result.entity]
    if line.row:
        is_seen = any(x.month.following == result.month and not x.awaits_statement for x in seen)
        return "" if is_seen or not result.difference else _("上个月的对账单不全或没有交来，也可能在那里。")
    row = unseen_equal(books, result, line)
    if row and contradiction((line, row)):
        return said_of_equal(line, row)
    return (
        _("账上 {day} 有金额相同的一笔，可能就是它；那个月的对账单还没有交来。").format(day=row.day)
        if row
        else ""
    )


def said_of_twin(books: Books, result: Reconciliation, line: Line) -> str:
    """Return that an equal line of its own side was matched with what fits ``line`` as well."""
    for pair in books.once(_pairs).get((result.entity, line.amount), ()):
        twin, other = pair if bool(pair[0].row) == bool(line.row) else pair[::-1]
        is_near = days_apart(line, other) <= FAR_DAYS and not contradiction((line, other))
        is_near &= not (months_of(twin) & months_of(other)) - months_of(line)
        if is_near and is_shown((line, other)) >= is_shown(pair):
            said = _(
                "同一边 {day} 另有金额相同的一笔，当作对上了；"
                "多出来的也可能是那一笔，或者同样金额的别的一笔，请一起看。"
            )
            return said.format(day=twin.day)
    return ""


def _pairs(books: Books) -> dict[tuple[str, Decimal], list[tuple[Line, ...]]]:
    """Return the matches of one line with one row, by entity and amount."""
    found: dict[tuple[str, Decimal], list[tuple[Line, ...]]] = {}
    for result in books.once(reconciliations):
        for match in result.matches:
            if len(match) == 2 and bool(match[0].row) != bool(match[1].row):
                found.setdefault((result.entity, match[0].amount), []).append(match)
    return found


def late_rows(results: Sequence[Reconciliation], days: int, *, at_bank: bool) -> list[tuple[Row, Decimal]]:
    """Return the rows booked ``days`` or more after the bank's line, or the incomes that late ``at_bank``."""
    found: dict[Row, Decimal] = {}
    for match in (match for result in results for match in result.matches):
        moved = [x.day for x in match if not x.row]
        for x in match if moved else ():
            gap = max(moved) - x.day if at_bank else x.day - min(moved)
            if x.row and gap.days >= days and (x.amount > 0 if at_bank else x.kind not in CHARGES):
                found[x.row] = abs(x.amount)
    return list(found.items())


def said_of_opposite(books: Books, result: Reconciliation, line: Line) -> str:
    """Return that the bank moved the amount of ``line`` the other way too, if that is unmatched also."""
    others = (x for x in books.once(_left_over)[result.entity].get(-line.amount, ()) if not x.row)
    if (other := min(others, key=lambda x: abs(x.day - line.day), default=None)) is None:
        return ""
    said = _("对账单上 {day} 有金额相同、方向相反的一笔，也没有和账对上；看不出是不是同一笔钱的一出一进。")
    return said.format(day=other.day)


def in_and_out(lines: Sequence[Line]) -> tuple[Decimal, Decimal]:
    """Return how much ``lines`` brought in and how much they took out."""
    return (
        sum((x.amount for x in lines if x.amount > 0), Decimal(0)),
        sum((-x.amount for x in lines if x.amount < 0), Decimal(0)),
    )


def by_direction(lines: Sequence[Line]) -> str:
    """Return in words what ``lines`` brought in and took out."""
    sums = zip((_("收入 {amount} 元"), _("支出 {amount} 元")), in_and_out(lines), strict=True)
    return _("，").join(said.format(amount=money(amount)) for said, amount in sums if amount)


def has_officer(books: Books, lines: Sequence[Line]) -> bool:
    """Return whether the bank gives one of ``lines`` a party named like an officer of any time."""
    return any(x.party and not x.row and officers_named(books, x.party, None) for x in lines)


def is_due_to_officers(books: Books, line: Line, match: Sequence[Line]) -> bool:
    """Return whether a row of the ledger is officers' pay, or a payout in which one has his share."""
    if line.row is None or not is_for_many(line.text):
        return False
    words = "，".join((line.row.role("category"), line.text, line.party))
    if "干部" in words or officers_named(books, words, line.day):
        return True
    return not _WAGES.search(line.text) and len({x.party for x in match if not x.row}) > 1


def said_of_officer(books: Books, lines: Sequence[Line]) -> str:
    """Return the sentence that the bank names somebody like an officer, if it does."""
    said = _("对账单上的对方户名里，有和现任或曾任村干部相同的姓名；同名的不一定是本人。")
    return said if has_officer(books, lines) else ""


def row_of(books: Books, line: Line) -> FlaggedRow:
    """Return where a line of either side stands."""
    if line.row:
        return flagged_row(line.row)
    statements = (one for result in books.once(reconciliations) for one in result.statements)
    own = (one for one in statements if one.account.number == line.account and line.day <= one.month.end)
    return statement_row(books, next(own), line)


def is_next_month(result: Reconciliation, line: Line | None) -> bool:
    """Return whether ``line`` is of the month after that of ``result``."""
    return line is not None and result.month.end < line.day <= result.month.following.end


def statement_row(books: Books, statement: Statement, line: Line | None = None) -> FlaggedRow:
    """Return a line of a statement, or its balance, without the bank's words."""
    cells = [("余额", f"{statement.closing:.2f}")]
    if line is not None:
        cells = [("日期", str(line.day)), ("收入" if line.amount > 0 else "支出", f"{abs(line.amount):.2f}")]
        cells += [("摘要", line.shown_kind.value)] if line.shown_kind else []
    return FlaggedRow(
        books.village.slug,
        LEDGER,
        statement.month.text,
        books.config.display_path(bank_folder(books) / statement_name(statement)),
        line.line if line else 0,
        "",
        _("{period} {what}").format(period=statement.month.title, what=_("银行对账单")),
        short_digest(*(text for _column, text in cells), *((line.text, line.party) if line else ())),
        tuple(cells),
    )


def said_of_next_month(books: Books, result: Reconciliation) -> str:
    """Return what the next month's ledger says of a line of the bank that no row resembles."""
    if result.month.following not in bank_months(books):
        return _("下个月的账还没有公开，或有错暂不公开。")
    return _("下个月的账上也没有对得上的。")
