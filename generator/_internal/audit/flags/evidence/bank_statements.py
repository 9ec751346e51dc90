"""Red flags from the bank's statements: lines that only one side has, and balances that differ."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import timedelta
from decimal import Decimal

from generator._internal.audit.bank.contradictions import CHARGES, is_others_charge
from generator._internal.audit.bank.reconcile import (
    DROPPED_ROWS,
    UNSURE_DIFFERENCE,
    Outstanding,
    Reconciliation,
    reconciliations,
)
from generator._internal.audit.bank.sheets import side_of
from generator._internal.audit.flags.evidence.statement_lines import (
    by_direction,
    equal_to,
    has_officer,
    in_and_out,
    is_due_to_officers,
    is_next_month,
    late_rows,
    row_of,
    said_of_equal,
    said_of_gap,
    said_of_next_month,
    said_of_officer,
    said_of_opposite,
    said_of_twin,
    statement_row,
    unmatched_items,
    unseen_after,
    unseen_equal,
)
from generator._internal.audit.flags.red_flag import LARGE_EXPENSE, MOST_NOTED, RedFlag, title_of_rows
from generator._internal.audit.flags.unseen_records import months_named
from generator._internal.checks.bank_marks.bank_ledger import bank_ledger
from generator._internal.checks.bank_marks.lines import BankError, Line, size_of
from generator._internal.checks.bank_marks.standing_marks import standing_marks
from generator._internal.checks.books.named_party import payees_named
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.calendar.obligations import due_of
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _, translate_term
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.period import Period

_USUAL_DELAY = timedelta(days=15)
_TWO_MONTHS = 62


class _BankFlag(RedFlag):
    kind = N_("账和银行对不上")
    needs = (LEDGER,)
    parties_ahead = 1  # the next month, which may still book a line

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield the flags of the months that have statements."""
        if not books.package.bank_files:
            yield self.not_compared(books, _("没有银行对账单，没有比对"))
            return
        try:
            yield from self.look(books, books.once(reconciliations))
        except BankError as error:
            yield self.not_compared(books, str(error))

    @abstractmethod
    def look(self, books: Books, results: Sequence[Reconciliation]) -> Iterator[Flag | NotCompared]:
        """Yield the flags of the village's reconciliations."""

    def pending(
        self, books: Books, result: Reconciliation, items: Sequence[Outstanding]
    ) -> Iterator[NotCompared]:
        """Yield a note of the unmatched ``items``, which the next month may still match."""
        reason = _("{month}有 {count} 笔没有和银行对上，见调节表；下个月的账公开或到期时还没有对上，就是疑点")
        return self.let_pass(
            books, reason.format(month=result.month.title, count=len(items)) + _("。"), items
        )

    def cancelled(self, books: Books, result: Reconciliation, *, in_ledger: bool) -> Iterator[NotCompared]:
        """Yield a note of one side's lines that only cancel others, as money taken and put back does."""
        own = (x for x in result.outstanding if x.is_settled and x.line.day >= result.month.start)
        reason = _("有几笔只在银行或只在账上有，对账时有过说明，金额正好相抵；也可能是取走以后又存回。")
        items = [x for x in own if bool(x.line.row) == in_ledger]
        amount = max(in_and_out([x.line for x in items]))
        return (note._replace(amount=amount) for note in self.let_pass(books, reason, items))

    def let_pass(self, books: Books, reason: str, items: Sequence[Outstanding]) -> Iterator[NotCompared]:
        """Yield a note that names one side's ``items``: rows of the ledger, or the bank's days."""
        lines = [item.line for item in items]
        if rows := [(line.row, abs(line.amount)) for line in lines if line.row]:
            yield from self.unproved(books, reason, rows)
        elif lines:
            days = _("、").join(map(str, sorted({line.day for line in lines})))
            total = sum((abs(line.amount) for line in lines), Decimal(0))
            reason += said_of_officer(books, lines) + _("见对账单上 {days} 的各笔。").format(days=days)
            yield self.not_compared(books, reason, total)

    def on_matches(self, books: Books, reason: str, matches: Sequence[Sequence[Line]]) -> NotCompared:
        """Return a note with the money of ``matches``, and their rows or else the bank's days."""
        amount = sum(map(size_of, matches), Decimal(0))
        if rows := [x.row for match in sorted(matches, key=size_of, reverse=True) for x in match if x.row]:
            reason += _("见{rows}。").format(rows=title_of_rows(rows, MOST_NOTED))
        if days := sorted({x.day for match in matches if not any(x.row for x in match) for x in match}):
            reason += _("见对账单上 {days} 的各笔。").format(days=_("、").join(map(str, days)))
        return self.not_compared(books, reason, amount)._replace(names_rows=True)


def _marked(books: Books) -> set[tuple[str, str]]:
    return {(mark.month, mark.entity) for mark in standing_marks(books)}


def _is_wrongly_marked(books: Books, result: Reconciliation) -> bool:
    """Return whether a month no longer agrees for a private reason, of which its page cannot know."""
    return not result.agrees and (result.month.text, result.entity) in books.once(_marked)


def _is_overdue(books: Books, result: Reconciliation) -> bool:
    """Return whether a month's unmatched lines are flags: once the ledger of the next is in or should be."""
    following, item = result.month.following, books.config.catalogue.versions[LEDGER][-1]
    period = Period.holding(following.start, item.period_kind or "month")
    due = due_of(item, period, books.village.kind, books.config)[0]
    is_early = following not in books.months and books.as_of <= (
        due.day if due else period.end + _USUAL_DELAY
    )
    return not is_early or _is_wrongly_marked(books, result)


class OnlyAtBank(_BankFlag):
    """The bank moved money that the ledger lacks."""

    name = "only-at-bank"
    title = N_("银行有，账上没有")
    question = N_("银行的这一笔，为什么账上没有，或者记的不一样？")
    rule = N_(
        "对账单上的一笔，到下个月的账公开或到期时，账上还没有；有说明而一直不入账的也算。一个月的手续费和利息合成一条，收入和支出分开写，"
        "金额取大的一边。"
        "有说明而正好相抵的几笔、写着冲正的一出一进、只是金额相同而还没有人确认的，列为没有比对。有人确认过的不问。"
        "对方户名里有村干部姓名的，写明这一点，不写姓名；这样的一笔只凭金额和账对上、又不是干部报酬的，列为没有比对；"
        "发给许多人的分红、补贴不算。"
        "对账单没有对方户名，或者村里没有干部名册的，看不出来。"
        "银行收付 {late} 天以后、下个月底以前才记账的，"
        "和账上最近三个月里每月不到 {petty} 元的手续费、利息，列为没有比对。"
        "写着冲正的一出一进，对方和村干部同名、不在同一天、又在 {large_expense} 元以上的，照样问。"
        "账上写全了几个收款人，银行却还付给和村干部同名的人，又没有人确认的，也问。"
    )
    why = N_("私自取走的钱、收了不入账的钱，账上自己加得平，只在银行留下痕迹。")
    innocent = N_("票据还没有报来；手续费、利息漏记；记到了别的主体或现金账上。")
    look_at = N_("向银行调这一笔的凭证，看是谁办的、钱到了哪里；核对支票存根和印鉴由谁保管。")

    large_expense: Decimal = LARGE_EXPENSE
    petty: Decimal = Decimal(10)
    late: int = 30

    def look(self, books: Books, results: Sequence[Reconciliation]) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each line, and one for a month's fees and interest."""
        seen = {(result.entity, result.month) for result in results}
        for entity, months in books.once(bank_ledger).items():
            if lacking := sorted(
                p for p, m in months.items() if (entity, p) not in seen and (m.opening or m.lines)
            ):
                reason = _("{entity}有 {count} 个月没有对账单，没有比对：{months}")
                reason = reason.format(
                    entity=translate_term(entity), count=len(lacking), months=months_named(lacking)
                )
                yield self.not_compared(books, reason)
        yield from self._unconfirmed(books, results)
        reason = _("有的钱在银行收付以后，过了 {late} 天以上才记账；看不出是不是事后找的名目。")
        yield from self.unproved(
            books, reason.format(late=self.late), late_rows(results, self.late, at_bank=False)
        )
        for result in results:
            if _is_wrongly_marked(books, result):
                reason = _("{month}现在对不平，网页上却还写着「已与银行对账」，请重新对账")
                yield self.not_compared(books, reason.format(month=result.month.title))
            if result.awaits_statement:
                reason = _("{month}还缺一个账户的对账单，没有比对")
                yield self.not_compared(books, reason.format(month=result.month.title))
            yield from self.cancelled(books, result, in_ledger=False)
            items = unmatched_items(result, in_ledger=False)
            if not _is_overdue(books, result):
                yield from self.pending(books, result, items)
                continue
            is_charge = {
                item: item.line.kind in CHARGES and not is_others_charge(item.line) for item in items
            }
            charges = [item for item in items if is_charge[item]]
            is_recent = (books.last_day - result.month.end).days <= _TWO_MONTHS
            if is_recent and sum(abs(item.line.amount) for item in charges) < self.petty:
                yield from self.let_pass(
                    books, _("有几笔小额的手续费、利息还没有记账，可能要几个月合记一笔。"), charges
                )
                charges = []
            for group in filter(None, (*([item] for item in items if not is_charge[item]), charges)):
                lines = [item.line for item in group]
                amount = max(in_and_out(lines))
                message = (
                    _("{entity}的账户 {month}有 {count} 笔手续费、利息，账上没有：{sums}。")
                    if group is charges
                    else _("{entity}的账户 {day} 有一笔 {amount} 元：{side}。")
                ).format(
                    entity=translate_term(result.entity),
                    month=result.month.title,
                    day=lines[0].day,
                    count=len(lines),
                    amount=money(amount),
                    side=side_of(lines[0]),
                    sums=by_direction(lines),
                )
                gap = "" if group is charges else said_of_gap(books, result, lines[0])
                if equal := equal_to(books, result, lines[0]):
                    message += said_of_equal(lines[0], equal)
                    message += _("请先问这两笔是不是一回事，钱实际给了谁、从谁来。")
                    lines.append(equal)
                elif gap and (unseen := unseen_equal(books, result, lines[0])):
                    lines.append(unseen)
                if group is not charges and not is_next_month(result, equal):
                    message += gap or said_of_next_month(books, result)
                message += "" if group is charges else said_of_opposite(books, result, lines[0])
                message += said_of_officer(books, lines) + said_of_twin(books, result, lines[0])
                message += _("这个月还缺一个账户的对账单。") if result.awaits_statement else ""
                if (
                    is_own := group is not charges
                    and bool(lines[0].party)
                    and not (lines[0].outsider or equal)
                ):
                    message += _("对方是本村的户名，另一头可能在别的账户、别的主体或没有交来的对账单里。")
                message += _("对账时有过说明。") if all(item.explanation for item in group) else ""
                rows = tuple(row_of(books, line) for line in lines)
                yield Flag(
                    self.name,
                    books.village.slug,
                    f"{result.entity}/{lines[0].day}/{lines[0].amount:.2f}",
                    lines[0].day,
                    amount,
                    message,
                    rows,
                    bool(gap) or is_own,
                )

    def _to_unnamed_officers(self, books: Books, matches: Iterable[Sequence[Line]]) -> Iterator[Flag]:
        """Yield a flag for each row that lists all its payees, and of which the bank paid an officer too."""
        for match in matches:
            booked = [x for x in match if x.row]
            if len(booked) != 1 or (row := booked[0].row) is None or "等" in (payee := booked[0].party):
                continue
            is_list = len(payees_named(payee)) > 1 and not is_due_to_officers(books, booked[0], booked)
            paid = [x for x in match if x.amount < 0 and x.party not in payee and has_officer(books, [x])]
            if is_list and paid:
                amount = in_and_out(paid)[1]
                message = _("账上 {day} 的一笔写着几个收款人，银行把其中 {amount} 元付给了没有写着的人。")
                message = message.format(day=booked[0].day, amount=money(amount)) + said_of_officer(
                    books, paid
                )
                flag = self.flag([row], amount, message, is_likely=True)
                yield replace(flag, rows=(*flag.rows, *(row_of(books, x) for x in paid)))

    def _unconfirmed(self, books: Books, results: Sequence[Reconciliation]) -> Iterator[Flag | NotCompared]:
        """Yield notes on the matches that wait for a person's word, and on what a bank is said to undo."""
        questions = (one for result in results for one in result.questions if not one.explanation)
        doubts = dict(doubt for one in questions for doubt in one.doubts)
        yield from self._to_unnamed_officers(books, doubts)
        for why in dict.fromkeys(doubts.values()):
            alike = [match for match in doubts if doubts[match] == why]
            reason = _("有 {count} 处和银行只是金额相同，还没有人确认，见调节表：{reason}。")
            yield self.on_matches(books, reason.format(count=len(alike), reason=_(why)), alike)
        if own := [
            match
            for match in dict.fromkeys((*doubts, *_unproved(results)))
            if has_officer(books, match)
            and any(x.row and not is_due_to_officers(books, x, match) for x in match)
        ]:
            reason = _("有的账只凭金额和银行对上，而对账单上的对方户名里有和现任或曾任村干部相同的姓名。")
            yield self.on_matches(books, reason, own)
        at_bank = [match for match in _unproved(results) if not any(line.row for line in match)]
        if moved := [match for match in at_bank if match[0].account != match[-1].account]:
            reason = _("两个账户一出一进，没有对到账上，当作了它们之间的转账；看不出中间有没有经过别的账户。")
            yield self.on_matches(books, reason, moved)
        undone: dict[str, list[Sequence[Line]]] = {}
        reason = _(
            "银行有一出一进，两笔相抵，没有拿来和账对；写着冲正或退汇，分不出是银行写的还是汇款人写的。"
        )
        for match in (match for match in at_bank if match[0].account == match[-1].account):
            said, day, amount = said_of_officer(books, match), match[0].day, size_of(match)
            if said and amount >= self.large_expense and day != match[-1].day:
                rows = tuple(row_of(books, line) for line in match)
                yield Flag(
                    self.name,
                    books.village.slug,
                    f"{day}/{amount:.2f}",
                    day,
                    amount,
                    reason + said,
                    rows,
                    True,
                )
            else:
                undone.setdefault(said, []).append(match)
        yield from (self.on_matches(books, reason + said, matches) for said, matches in undone.items())


def _unproved(results: Sequence[Reconciliation]) -> list[tuple[Line, ...]]:
    return list(dict.fromkeys(match for result in results for match in result.unproved))


class OnlyInLedger(_BankFlag):
    """The ledger has a bank row that the bank lacks."""

    name = "only-in-ledger"
    title = N_("账上有，银行没有")
    question = N_("账上记在银行存款里的这一笔，银行为什么没有？")
    rule = N_(
        "账上银行存款的一笔，到下个月的账公开或到期时，交来的对账单里还没有；有说明的，下个月的对账单里也没有才算。"
        "有说明而正好相抵的几笔，和只凭金额和日期对上的，列为没有比对。有人确认过的不问。"
        "收入记账 {late} 天以后才到银行的，也列为没有比对。"
    )
    why = N_("虚记的支出能抵掉取走的钱；记了收入却没有存进去的钱，还在个人手里。")
    innocent = N_("支票还没有兑付；其实是现金收付；走的是另一个账户。")
    look_at = N_("看这一笔的银行回单；没有回单的，问对方收到或交过没有。")

    late: int = 30

    def look(self, books: Books, results: Sequence[Reconciliation]) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each row."""
        seen = {(result.entity, result.month) for result in results if not result.awaits_statement}
        for result in results:
            if result.lacking:
                reason = _("{month}还缺一个账户的对账单，没有比对").format(month=result.month.title)
                yield self.not_compared(books, reason)
                reason = _("账上有的几笔，交来的对账单里没有；可能走的是还缺对账单的那个账户。")
                yield from self.let_pass(books, reason, unmatched_items(result, in_ledger=True))
                continue
            is_sure = (result.entity, result.month.following) in seen
            unmatched = unmatched_items(result, in_ledger=True)
            items = [item for item in unmatched if is_sure or item.is_open]
            reason = _(
                "账上有、银行没有的几笔，只有对账时的说明；下个月的对账单还没有交来或没有交齐，无法核对。"
            )
            yield from self.let_pass(books, reason, [x for x in unmatched if not (is_sure or x.is_open)])
            yield from self.cancelled(books, result, in_ledger=True)
            if not _is_overdue(books, result):
                yield from self.pending(books, result, items)
                continue
            for line in (item.line for item in items):
                message = _("{entity}账上 {day} 的 {amount} 元：{side}。").format(
                    entity=translate_term(result.entity),
                    day=line.day,
                    amount=money(abs(line.amount)),
                    side=side_of(line),
                )
                equal = equal_to(books, result, line)
                message += said_of_equal(line, equal) + said_of_officer(books, [equal]) if equal else ""
                message += _("这个月还缺一个账户的对账单。") if result.awaits_statement else ""
                if not is_sure:
                    message += _("下个月的对账单还没有交来或没有交齐，可能在那里。")
                elif not is_next_month(result, equal):
                    message += _("下个月的对账单里也没有对得上的。")
                gap = "" if equal else said_of_gap(books, result, line)
                message += said_of_twin(books, result, line) + gap
                if line.row is not None:
                    flag = self.flag(
                        [line.row], abs(line.amount), message, is_likely=bool(gap) or not is_sure
                    )
                    yield replace(flag, rows=(*flag.rows, row_of(books, equal))) if equal else flag
        reason = _("有的收入记账以后，过了 {late} 天以上才到银行；看不出这期间钱在谁手里。")
        yield from self.unproved(
            books, reason.format(late=self.late), late_rows(results, self.late, at_bank=True)
        )
        if matches := [match for match in _unproved(results) if any(line.row for line in match)]:
            reason = _("有 {count} 处，共 {amount} 元，只凭金额和日期和银行对上，没有证实钱给了谁、从谁来。")
            reason = reason.format(count=len(matches), amount=money(sum(map(size_of, matches), Decimal(0))))
            # They show no trace, and must not outrank the notes that do.
            yield self.on_matches(books, reason, matches)._replace(amount=None)


class BankBalanceDiffers(_BankFlag):
    """The balances differ by more than the outstanding lines."""

    name = "bank-balance-differs"
    title = N_("调节后的余额不符")
    question = N_("算上未达账项，账上和银行的余额为什么还不一样？")
    rule = N_("账面余额和对账单余额各自算上未达账项以后，还有差额。连着几个月同样的差额只算一条。")
    why = N_("差额来自交对账单以前的月份：那时取走的钱，一直留在余额里。")
    innocent = N_("还有一个账户或定期存款没有交对账单；更早开出的支票还没有兑付。")
    look_at = N_("请银行列出本村的全部账户，再要更早月份的对账单，找到差额出现的那个月。")

    def look(self, books: Books, results: Sequence[Reconciliation]) -> Iterator[Flag | NotCompared]:
        """Yield a flag where a difference first appears."""
        if months := sorted({x.month for x in results if x.is_difference_unsure and not x.difference}):
            yield self.not_compared(books, months_named(months) + _("：") + _(UNSURE_DIFFERENCE))
        last: dict[str, Decimal] = {}
        for statement, months in unseen_after(books, results):
            reason = _("{account}没有 {months} 的对账单；在这以前它还有钱，这期间的收付看不到。")
            yield self.not_compared(
                books,
                reason.format(account=statement.account.title, months=months_named(months)),
                statement.closing,
            )
        for result in results:
            difference = result.difference + result.lacking_balance
            before, last[result.entity] = last.get(result.entity), difference
            if difference and difference != before:
                message = _(
                    "{entity} {day} 账面余额 {book} 元，银行余额 {bank} 元，算上未达账项还差 {amount} 元。"
                ).format(
                    entity=translate_term(result.entity),
                    day=result.month.end,
                    book=money(result.ledger.closing),
                    bank=money(result.bank_balance),
                    amount=money(abs(difference)),
                )
                side = _("银行比账上少。") if difference < 0 else _("银行比账上多。")
                message += _(UNSURE_DIFFERENCE) if result.is_difference_unsure or result.follows_gap else side
                if before:
                    message += _("比起上一次对账，差额变动了 {amount} 元。").format(
                        amount=money(abs(difference - before))
                    )
                message += _("这个月还缺一个账户的对账单。") if result.awaits_statement else ""
                if result.lacking:
                    said = _(
                        "算差额时，给银行一边加了它此前最近的余额 {amount} 元；它这个月底有多少，不知道。"
                    )
                    message += said.format(amount=money(result.lacking_balance))
                message += _(DROPPED_ROWS) if result.follows_gap else ""
                rows = tuple(statement_row(books, statement) for statement in result.statements)
                subject = f"{result.entity}/{result.month.text}"
                yield Flag(
                    self.name,
                    books.village.slug,
                    subject,
                    result.month.end,
                    abs(difference),
                    message,
                    rows,
                    is_likely=result.awaits_statement or result.follows_gap or result.is_difference_unsure,
                    is_dated=False,
                )
