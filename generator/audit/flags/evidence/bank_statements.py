"""Red flags from the bank's statements: lines that only one side has, and balances that differ.

A line has a ``row`` if it is from the ledger, and none if it is from the bank. A flag here has ``details``
only if the bank's party has the name of an official.
"""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Iterator, Sequence
from datetime import timedelta
from decimal import Decimal

from generator.audit.bank.bank_change import bank_folder
from generator.audit.bank.bank_files import statement_name
from generator.audit.bank.pair_lines import FAR_DAYS
from generator.audit.bank.reconcile import missing_months, reconciliations
from generator.audit.bank.reconciliation import Reconciliation
from generator.audit.bank.sheets import side_of
from generator.audit.flags.flagged_rows import flagged_row
from generator.audit.flags.red_flag import LARGE_EXPENSE, RedFlag
from generator.check.bank_marks.bank_ledger import LedgerMonth, bank_ledger, book_title
from generator.check.bank_marks.lines import CHARGES, BankError, MoneyLine, Statement, size_of
from generator.check.cross_checks.officers import officers_named
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.language import N_, _, join_list, ngettext, with_period
from generator.core.values.flag import Flag, FlaggedRow, NotCompared, short_digest

_USUAL_DELAY = timedelta(days=15)
_Found = Iterator[Flag | NotCompared]


class _BankFlag(RedFlag):
    kind = N_("The ledger and the bank disagree")
    needs = (LEDGER,)
    reads_parties = False

    def find(self, books: Books) -> _Found:
        """Name the months that lack a statement, and yield the flags of the statements on file."""
        if not books.package.bank_files:
            yield self.not_compared(books, _("There is no bank statement; not compared"))
            return
        try:
            missing = books.once(missing_months)
        except BankError as error:
            yield self.not_compared(books, str(error))
            return
        for entity, months in missing.items():
            sentence = _("{entity} is missing bank statements, so these months were not compared: {months}")
            named = join_list(month.text for month in months)
            yield self.not_compared(books, sentence.format(entity=book_title(entity), months=named))
        for result in books.once(reconciliations):
            yield from self.look(books, result)

    @abstractmethod
    def look(self, books: Books, result: Reconciliation) -> _Found:
        """Yield the flags of one month."""


def _is_overdue(books: Books, result: Reconciliation) -> bool:
    """Return whether the next month's ledger is in, or should be."""
    following = result.month.following
    return following in books.months or books.as_of > following.end + _USUAL_DELAY


def _unmatched_sentence(result: Reconciliation, line: MoneyLine) -> str:
    return _("The account of {entity} has a transaction of ¥{amount} on {day}: {side}. ").format(
        entity=book_title(result.ledger.name or result.entity),
        day=line.day,
        amount=money(abs(line.amount)),
        side=side_of(line),
    )


def _as_gap(flag: Flag) -> NotCompared:
    return NotCompared(flag.name, flag.village, flag.message, flag.amount, gap=flag._replace(is_likely=True))


class OnlyAtBank(_BankFlag):
    """The bank moved money that the ledger lacks."""

    name = "only-at-bank"
    title = N_("On the bank statement but not in the ledger")
    question = N_("Why is this bank transaction missing from the ledger, or recorded differently?")
    rule = N_(
        "A transaction on the bank statement is not in the ledger, even if an explanation was given. "
        "For a transaction under ¥{large_expense:,} in the last ten days of the month, "
        "the rule waits for next month's ledger. For fees and interest under ¥{petty:,} a month, "
        "it waits two months. A transaction booked more than {late} days late is noted but not flagged. If "
        "the amount matches but the payee is clearly different and no one has verified it, the transaction "
        "is flagged only if it is large, is a cash withdrawal, or the payee has the same name as an official."
    )
    example = N_("On 12 January the bank received ¥900 of rent that the ledger does not include.")
    why = N_(
        "If money is taken secretly, or received but not recorded, the ledger still adds up. "
        "The only trace is at the bank."
    )
    innocent = N_(
        "The receipt has not been submitted yet; fees or interest were not entered; "
        "it was entered under another entity or as cash."
    )
    look_at = N_(
        "Ask the bank for the voucher: who made the payment, and where it went. "
        "Check who keeps the cheque stubs and seals."
    )

    large_expense: Decimal = LARGE_EXPENSE
    petty: Decimal = Decimal(10)
    late: int = 30

    def look(self, books: Books, result: Reconciliation) -> _Found:
        """Yield a flag for each line, and one for the month's fees and interest."""
        unmatched = [item.line for item in result.unmatched]
        lines = [line for line in unmatched if not line.row and line.day >= result.month.start]
        ahead = books.once(bank_ledger).get(result.entity, {}).get(result.month.following, LedgerMonth())
        for line in lines:
            if line.kind in CHARGES:
                continue
            is_early = result.is_under_way(line) and not _is_overdue(books, result)
            may_be_transfer = result.lacking and not (line.outsider or line.is_cash)
            if not may_be_transfer and (not is_early or abs(line.amount) >= self.large_expense):
                # Cite an unmatched row of the same amount too, so that its flag is merged into this one.
                equal = [row for row in unmatched if row.row and row.amount == line.amount]
                flag = self._on(books, result, [line, *equal[-1:]], _unmatched_sentence(result, line))
                may_be_booked = result.is_last and any(row.amount == line.amount for row in ahead.lines)
                yield flag._replace(is_likely=is_early or may_be_booked)
        charges = [line for line in lines if line.kind in CHARGES]
        if charges and _is_overdue(books, result):
            sentence = ngettext(
                "The ledger is missing {count} fee or interest entry for {month}.",
                "The ledger is missing {count} fee or interest entries for {month}.",
                len(charges),
            ).format(month=result.month.title, count=len(charges))
            if size_of(charges) >= self.petty or (books.last_day - result.month.end).days > FAR_DAYS:
                yield self._on(books, result, charges, sentence)
        yield from self._other_payees(books, result)
        yield from self._odd_matches(books, result)

    def _other_payees(self, books: Books, result: Reconciliation) -> _Found:
        for question in result.payees:
            if question.answer:
                continue
            first = question.lines[0]
            if first.is_cash:
                sentence = _("¥{amount} was drawn in cash, but booked as a payment.")
            else:
                sentence = _(
                    "The amounts match (¥{amount}), but the bank and the ledger name different parties."
                )
            flag = self._on(books, result, question.lines, sentence.format(amount=money(question.amount)))
            flag = flag._replace(amount=question.amount, is_likely=True)
            is_grave = question.amount >= self.large_expense or first.is_cash or flag.details
            yield flag if question.is_contrary and first.amount < 0 and is_grave else _as_gap(flag)

    def _odd_matches(self, books: Books, result: Reconciliation) -> _Found:
        for match in (sorted(match, key=lambda line: line.day) for match in result.matches):
            first = match[0]
            days = (match[-1].day - match[0].day).days
            if first.row or first.kind in CHARGES or first.day < result.month.start:
                continue
            if not any(line.row for line in match):
                sentence = _(
                    "The bank statement shows a payment and a receipt that cancel out, "
                    "and neither is in the ledger."
                )
                flag = self._on(books, result, match, sentence)
                flag = flag._replace(subject=f"{first.day}/{flag.amount:.2f}", is_likely=True)
                is_grave = days and flag.details and size_of(match) >= self.large_expense
                yield flag if is_grave else _as_gap(flag)
            elif days >= self.late:
                sentence = ngettext(
                    "It was booked {days} day after the bank transaction.",
                    "It was booked {days} days after the bank transaction.",
                    days,
                ).format(days=days)
                yield _as_gap(self._on(books, result, match, sentence))

    def _on(self, books: Books, result: Reconciliation, lines: Sequence[MoneyLine], sentence: str) -> Flag:
        day = lines[0].day
        rows = tuple(_row_of(books, line) for line in lines)
        subject = f"{result.entity}/{day}/{lines[0].amount:.2f}"
        officer = _said_of_officer(books, lines)
        return Flag(
            name=self.name,
            village=books.village.slug,
            subject=subject,
            day=day,
            amount=size_of(lines),
            message=sentence,
            rows=rows,
            details=officer,
        )


class OnlyInLedger(_BankFlag):
    """The ledger has a bank row that the bank lacks."""

    name = "only-in-ledger"
    title = N_("In the ledger but not on the bank statement")
    question = N_("Why is this ledger entry missing from the bank statement?")
    rule = N_(
        "A ledger entry for the bank account appears on neither this month's statement nor next month's. "
        "If next month's ledger is published or due but its statement has not been submitted, "
        "entries that have an explanation or fall in the last ten days of the month are noted but not "
        "flagged. Income that reached the bank more than {late} days after it was booked is also only noted."
    )
    example = N_(
        "The ledger has ¥18000 of rent on 28 January that had not reached the bank by the end of February."
    )
    why = N_(
        "A fictitious payment can cover up money that was taken. "
        "Income that was booked but not deposited is still in someone's hands."
    )
    innocent = N_(
        "A cheque has not been cashed yet; the transaction was actually in cash; "
        "it went through another account."
    )
    look_at = N_(
        "Check the bank slip for this entry. "
        "If there is none, ask the other party whether they received or paid the money."
    )

    late: int = 30

    def look(self, books: Books, result: Reconciliation) -> _Found:
        """Yield a flag for each row."""
        yield from self._unmatched_rows(books, result)
        yield from self._late_deposits(result)

    def _unmatched_rows(self, books: Books, result: Reconciliation) -> _Found:
        if result.lacking or (result.is_last and not _is_overdue(books, result)):
            return
        for item in result.unmatched:
            line = item.line
            if not line.row or line.day < result.month.start:
                continue
            sentence = _unmatched_sentence(result, line)
            flag = self.flag([line.row], abs(line.amount), sentence, is_likely=result.is_last)
            may_clear = result.is_under_way(line) or (result.is_last and item.explanation)
            yield _as_gap(flag) if may_clear else flag

    def _late_deposits(self, result: Reconciliation) -> _Found:
        for match in result.matches:
            for line in match:
                if line.amount <= 0 or not line.row:
                    continue
                days = max(((other.day - line.day).days for other in match if not other.row), default=0)
                if days >= self.late and line in result.ledger.lines:
                    sentence = ngettext(
                        "It reached the bank {days} day after it was booked.",
                        "It reached the bank {days} days after it was booked.",
                        days,
                    ).format(days=days)
                    yield self.gap([line.row], line.amount, sentence)


class BankBalanceDiffers(_BankFlag):
    """The balances differ by more than the outstanding lines."""

    name = "bank-balance-differs"
    title = N_("The adjusted balances differ")
    question = N_("Why do the ledger and the bank still differ after allowing for outstanding items?")
    rule = N_(
        "The ledger and bank balances still differ after allowing for outstanding items. "
        "The same difference in consecutive months counts as one flag."
    )
    example = N_("Every line matches, yet the bank's balance is ¥9000 short.")
    why = N_(
        "The difference dates from before the first statement was submitted. "
        "Money taken at that time still shows as a gap between the balances."
    )
    innocent = N_(
        "Another account or a time deposit has no statement on file; "
        "an earlier cheque has not been cashed yet."
    )
    look_at = N_(
        "Have the bank list all the village's accounts, "
        "and get earlier statements to find the month in which the difference appeared."
    )

    def look(self, books: Books, result: Reconciliation) -> _Found:
        """Yield a flag where a difference first appears."""
        entity_results = (
            other
            for other in books.once(reconciliations)
            if other.entity == result.entity and not other.lacking
        )
        before = [other for other in entity_results if other.month < result.month][-1:]
        if result.lacking or result.difference in (0, *(other.difference for other in before)):
            return
        day = result.month.end
        amount = abs(result.difference)
        sentence = _(
            "On {day}, the ledger balance of {entity} was ¥{book} and the bank balance was ¥{bank}. "
            "After allowing for outstanding items, they still differ by ¥{amount}."
        ).format(
            entity=book_title(result.ledger.name or result.entity),
            day=day,
            book=money(result.ledger.closing),
            bank=money(result.bank_balance),
            amount=money(amount),
        )
        rows = tuple(_statement_row(books, statement) for statement in result.statements)
        subject = f"{result.entity}/{result.month.text}"
        is_likely = bool(result.unmatched)
        yield Flag(
            name=self.name,
            village=books.village.slug,
            subject=subject,
            day=day,
            amount=amount,
            message=sentence,
            rows=rows,
            is_likely=is_likely,
            is_dated=False,
        )


def _said_of_officer(books: Books, lines: Sequence[MoneyLine]) -> tuple[str, ...]:
    """Return a sentence if the bank names a party with the name of a current or former official."""
    sentence = _(
        "The other party on the statement has the same name as a current or former official, "
        "but may be a different person."
    )
    if any(line.party and not line.row and officers_named(books, line.party, None) for line in lines):
        return (sentence,)
    return ()


def _row_of(books: Books, line: MoneyLine) -> FlaggedRow:
    """Return the flagged row for a line of either side."""
    if line.row:
        return flagged_row(line.row)
    statements = (statement for result in books.once(reconciliations) for statement in result.statements)
    of_account = (
        statement
        for statement in statements
        if statement.account.number == line.account and line.day <= statement.month.end
    )
    return _statement_row(books, next(of_account), line)


def _statement_row(books: Books, statement: Statement, line: MoneyLine | None = None) -> FlaggedRow:
    """Return a line of a statement, or its balance, without the bank's words."""
    cells = [("余额", f"{statement.closing:.2f}")]
    private_words: tuple[str, ...] = ()
    lead_column = ""
    if line is not None:
        cells = [("日期", str(line.day)), ("收入" if line.amount > 0 else "支出", f"{abs(line.amount):.2f}")]
        private_words = (line.text, line.party)
        if line.shown_kind:
            lead_column = "摘要"
            cells.append((lead_column, line.shown_kind.value))
    return FlaggedRow(
        village=books.village.slug,
        item=LEDGER,
        stem=statement.month.text,
        file=books.config.display_path(bank_folder(books) / statement_name(statement)),
        line=line.line if line else 0,
        key="",
        title=with_period(_("bank statement"), statement.month.title),
        digest=short_digest(*(text for _column, text in cells), *private_words),
        cells=tuple(cells),
        lead_column=lead_column,
    )
