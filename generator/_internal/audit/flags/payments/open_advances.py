"""The red flag for an advance or a loan that stays in somebody's hands."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import timedelta
from decimal import Decimal

from generator._internal.audit.flags.like_entries import said_of_like_entries, sought_for_debt
from generator._internal.audit.flags.payments.advances import (
    ON_ACCOUNT,
    Advance,
    advances_of,
    counted_returns,
    is_given_back,
    repaid_advances,
    rows_of,
    sought_for,
)
from generator._internal.audit.flags.payments.likeness import NEIGHBOURS, payee_groups
from generator._internal.audit.flags.payments.loan_words import (
    ADVANCE,
    NO_ADVANCE,
    RECEIVABLE,
    SIGNED_FOR,
    is_advance,
    is_lent,
    is_lent_or_settled,
    is_to_come_back,
    is_unaccounted,
    own_words,
    prepayments,
)
from generator._internal.audit.flags.payments.paid_back import (
    OWED_TO_US,
    is_party_of,
)
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books.decisions import DecisionState, decision_of
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.phrases.entry_parts import adds_interest, interest_in
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import party_of, plain
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared


class OpenAdvance(RedFlag):
    """Money advanced or lent that has not come back."""

    name = "open-advance"
    kind = N_("挪用")
    title = N_("预支、暂借的钱一直没有结清")
    question = N_("这笔钱现在在谁手里，什么时候还？")
    rule = N_(
        "摘要写着借钱（借某人、暂借、续借）、预支、先付钱后结算，或者预付考察、活动等经费的支出，"
        "和备注写明是借出、预支的支出（借调、借用场地这类费用不算），"
        "过了 {days} 天还没有退回或报账；或者债权债务表里这样的一笔还有余额，"
        "而且过了约定日、没有约定日，或者已经挂了一整期。开会同意、又没有到约定日的，不算。"
        "没有票据的，列为没有比对：只退回一部分就写着结清、余款的，和再没有下文的预付货款。"
        "付出的往来款也算，此前收过对方这么多往来款、或者表里写着欠对方钱的除外。"
        "摘要写着领取、支取，摘要或备注又写着事后报账、待报账、多退少补这类话的，也算预支，工资和补贴除外；"
        "只写着还要报账、看不出是谁领了钱的，没有票据就列为没有比对；"
        "摘要以「支」开头或者是经费、差旅、考察、招商的钱，写着凭票结算、回来结算的也一样，工程款和验收后结算的除外。"
        "替人垫付的，和备注写着待归还、待收回的，也算借出；写明还的是更早的借款的，不算还这一笔。"
        "摘要或备注写着「年底归还」这样的期限、付的又不是货款、租金或押金的，也算借出；其余写着以后要还的，列为没有比对。"
        "借款人交来的本金、本息，没有写「还」也算还。"
        "此后对方相同、写着借款人或者金额相同的其余收入，不减去，在疑点里列出。"
        "备注写着借条、欠条的，摘要只说支款、领款就算借出，否则列为没有比对；哪里都没有这类字眼的借款，查不出来。"
        "连本带息还的，写了各是多少就只算本金，没有写的列为没有比对。"
        "冲销了的还款、利息和别的借款人还的钱，不算还。看不出还的是哪一笔的，几笔合在一起算，都列出；写着结清的，只当作结清了最小的一笔。"
        "收款人不是同一个、写的人或事又不完全一样的还款（王某和李某也是两个人），先按金额减去，并列为没有比对。"
        "摘要写明这一笔是付利息、还款、报销或结算的，只凭字面就不当作预支；写着未还、月底归还或已还的，照样查。"
        "写着借给某人的，不论利息和用途，都算借出。只写其他应收款、内部往来的，列为没有比对。"
        "只写「借款」、看不出谁借给谁的：写着本息，或者债权债务表里对方的债减了这一笔的，是还款；"
        "写着本金，或者付给村里还欠着这么多钱的人的，列为没有比对。"
        "「垫付」村里自己的开支、钱付给个人的，可能是报销，也列为没有比对。"
        "借款担保费这类借款的费用不算预支，列为没有比对。"
        "还清后 7 天内又借给同一个人、钱数不少于一半的，当作同一笔，从头一次算起。"
        "过了 {days} 天才结清的，不提出，列为没有比对；只在债权债务表里、已经没有余额的，不列。"
        "同一个人几次借款都按时还了、合起来超过 {days} 天的两倍的，列为没有比对。"
        "账上没有还、债权债务表里却没有余额的，也列为没有比对。"
        "一笔还款只和此前最近的 48 笔预支比；预付货款的下文只在此后的 240 笔支出以内找；"
        "看不到收款人时，另有可能没有结清的，只在最后 240 笔预支里找。"
        "已经作为村干部的预支或欠款提出的，并在那一条里问。"
    )
    why = N_("挪用的钱常常以借款的名义挂在账上，账是平的，钱不在。")
    innocent = N_("预支的钱不久就报了账，只是账上没有写明是哪一笔。")
    look_at = N_("借条和批准人，钱用在了哪里，有没有还款或报账的凭证。")
    needs = ()
    also_reads = (LEDGER, "debts", "meeting")

    days: int = 60

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each open advance, with its rows in the ledger and in the debts."""
        debts = {
            (row.text("主体"), row.text("编号")): row
            for row in books.rows("debts")
            if row.text("种类") in OWED_TO_US
            and ADVANCE.search(plain(row.text("事由") + "/" + row.text("对方")).replace(ON_ACCOUNT, ""))
        }
        advances = books.once(advances_of)
        named = {key for key, row in debts.items() if any(is_party_of(books, a.entry, row) for a in advances)}
        written_off: list[tuple[Row, Decimal]] = []
        undivided: list[tuple[Row, Decimal]] = []
        overdue: dict[int, dict[Advance, Row | None]] = {}
        for advance in advances:
            entry, due = advance.entry, advance.since + timedelta(self.days)
            key = next((key for key, row in debts.items() if is_party_of(books, entry, row)), None) or next(
                (key for key, row in debts.items() if key not in named and _is_listed(entry, row)), None
            )
            debt = debts.pop(key) if key else None
            if advance.left <= 0:
                if late := advance.said_if_late(self.days):
                    rows = [(entry.row, entry.booked), *((row, None) for row in advance.further_rows)]
                    yield from self.unproved(books, late + advance.caveat, rows)
                continue
            if due > books.as_of:
                if any((books.as_of - one.entry.day).days >= self.days for one in advance.rivals):
                    undivided.append((entry.row, advance.left))
                continue
            if debt and _is_in_order(books, debt, entry.remark):
                written_off += [] if debt.number("期末余额") else [(entry.row, advance.left)]
                continue
            if not books.covers(advance.since, due):
                reason = _("{day} 预支或借出一笔，此后 {days} 天的账不全，不知道有没有结清。")
                if debt and self._is_stale(books, debt):
                    yield self._of_debt(books, debt)
                else:
                    where = _("见{rows}。").format(rows=title_of_rows([entry.row]))
                    yield self.not_compared(
                        books, reason.format(day=entry.day, days=self.days) + where, advance.left
                    )
                continue
            overdue.setdefault(id(advance.together), {})[advance] = debt
        yield from (self._of_advances(books, own) for own in overdue.values())
        reason = _("有的预支还没有到期；退回的钱看不出还的是哪一笔，没有结清的也可能是更早的一笔。")
        yield from self.unproved(books, reason, undivided)
        for debt in debts.values():
            if self._is_stale(books, debt) and not _is_in_order(books, debt, ""):
                yield self._of_debt(books, debt)
        reason = _("有的预支在账上找不到退回或报账，债权债务表里像是它的一笔却没有余额，无法核对。")
        yield from self.unproved(books, reason, written_off)
        yield from self._closed_by_words(books, advances)
        reason = _("有的预支当作还了或报了账，但后一笔写的人或事和它不完全一样，不能肯定是同一笔。")
        doubted: dict[Row, Decimal | None] = {a.entry.row: a.doubtful for a in advances if a.doubtful}
        doubted |= {back.row: None for a in advances if a.doubtful for back in a.returns}
        yield from self.unproved(books, reason, list(doubted.items()))
        returned = books.once(counted_returns)
        mixed = (e for e in books.incomes if e.row in returned and adds_interest(e) and not interest_in(e))
        reason = _("有的还款连本带息，看不出各是多少，都当作了本金，可能还有没有还的。")
        yield from self.unproved(books, reason, [(one.row, one.amount) for one in mixed])
        reason = _("有的人借了又还、还了又借，每一次都没有过期，合起来拿着的时间却很长。")
        yield from self.unproved(books, reason, list(self._held_in_turns(books)))
        fees = [e for e in books.payments if is_advance(e.summary) and not is_lent(e)]
        reason = _("有的支出写着借款，末尾却是一种费或税，没有当作借出的钱。")
        yield from self.unproved(books, reason, [(one.row, one.amount) for one in fees])
        either = [e for e in books.payments if is_lent(e) and is_given_back(books, e) is None]
        reason = _("有的支出写着借款或垫付，可能是还给对方的钱，没有当作借出的钱。")
        yield from self.unproved(books, reason, [(one.row, one.amount) for one in either])
        signed = (e for e in books.payments if SIGNED_FOR.search(e.remark) and not is_lent(e))
        reason = _("有的支出备注里写着借条或欠条，看不出是谁欠谁，没有当作借出的钱。")
        yield from self.unproved(
            books, reason, [(e.row, e.amount) for e in signed if not NO_ADVANCE.search(plain(e.summary))]
        )
        booked = (e for e in books.payments if RECEIVABLE.search(e.summary) and not is_lent(e))
        reason = _("有的支出写着其他应收款或内部往来，看不出是不是借出的钱。")
        yield from self.unproved(books, reason, [(e.row, e.amount) for e in booked])
        awaited = (e for e in books.payments if is_unaccounted(e.summary, e.remark) and not is_lent(e))
        reason = _(
            "有的支出写着还要报账、结算或多退少补，没有附票据；看不出是不是有人先领了钱，没有当作预支。"
        )
        yield from self.unproved(books, reason, [(e.row, e.amount) for e in awaited if not e.row.receipts])
        both = (e for e in books.payments if is_lent_or_settled(e) and e.row not in returned)
        reason = _("有的支出先写着借款、预支，又写着报销、结算或退还，没有对上以前的预支；也可能是借出的钱。")
        yield from self.unproved(books, reason, [(e.row, e.amount) for e in both])
        promised = (e for e in books.payments if is_to_come_back(e.summary, e.remark) and not is_lent(e))
        reason = _("有的支出写着以后要还或退回，看不出是谁还给谁、还的是不是钱，没有当作借出的钱。")
        yield from self.unproved(books, reason, [(e.row, e.amount) for e in promised])
        reason = _("有的预付款没有附票据，账上也没有后续的付款，不知道东西到了没有。")
        yield from self.unproved(books, reason, [(one.row, one.amount) for one in prepayments(books)])

    def _closed_by_words(self, books: Books, advances: Sequence[Advance]) -> Iterator[NotCompared]:
        """Yield a note for each word for which the rest of an advance was taken as spent."""
        closed: dict[str, list[tuple[Row, Decimal | None]]] = {}
        for advance in advances:
            if advance.unproved and advance.closing:
                word, row = advance.closing
                closed.setdefault(word, []).extend([(advance.entry.row, advance.unproved), (row, None)])
        reason = _(
            "有的预支在账上只对上一部分；后一笔写着「{word}」，程序就当作结清了。其余的钱没有附票据，无法核对。"
        )
        for word, rows in closed.items():
            yield from self.unproved(books, reason.format(word=word), rows)

    def _held_in_turns(self, books: Books) -> Iterator[tuple[Row, Decimal | None]]:
        """Yield the loans that one borrower repaid in time and held long in all; the largest has its sum."""
        turns: dict[str, dict[LedgerEntry, int]] = {}
        for entry, day in books.once(repaid_advances).items():
            payee = parties_of(books, entry).payee
            who = party_of(books.once(payee_groups).get(payee, payee)) or own_words(entry.summary)
            if who and (days := (day - entry.day).days) <= self.days:
                turns.setdefault(who, {})[entry] = days
        for own in (own for own in turns.values() if sum(own.values()) > 2 * self.days):
            largest = max(own, key=lambda one: one.booked)
            yield from ((one.row, one.booked if one is largest else None) for one in own)

    def _of_advances(self, books: Books, overdue: dict[Advance, Row | None]) -> Flag:
        """Return the flag on advances that are judged together, each with its row in the debts."""
        first, left = next(iter(overdue)), sum((one.left for one in overdue), Decimal(0))
        own = list(dict.fromkeys([*overdue, *first.together]))
        message = (
            _("{day} 起 {count} 笔共预支或借出 {amount} 元，")
            if first.rivals
            else _("{day} 预支或借出 {amount} 元，")
        ) + _("还有 {left} 元在账上找不到退回或报账。")
        message += _("已有的记录里看不到在 {days} 天（程序的默认值）内结清。")
        message = message.format(
            day=min(one.entry.day for one in own),
            count=len(own),
            amount=money(sum((one.entry.booked for one in own), Decimal(0))),
            days=self.days,
            left=money(left),
        )
        caveat = first.caveat + _without_payees(books, first, books.once(advances_of))
        if doubtful := sum((one.doubtful for one in own), Decimal(0)):
            caveat += _("已经减去的钱里，有 {amount} 元不能肯定是还这里的。").format(amount=money(doubtful))
        head, *others = rows_of(own)
        rows = [head, *filter(None, overdue.values()), *others]
        sought = (sought_for(books, one) for one in overdue)
        caveat += said_of_like_entries(books, sought, books.once(counted_returns))
        return self.flag(rows, left, message + caveat, is_likely=bool(caveat))

    def _is_stale(self, books: Books, debt: Row) -> bool:
        """Return whether the latest table still has the debt, and it is old, overdue or has no term."""
        period, due = debt.resource.period, debt.day("约定日")
        is_latest = period == books.resources("debts")[-1].period
        return is_latest and (bool(debt.number("期初余额")) or due is None or due < period.end)

    def _of_debt(self, books: Books, debt: Row) -> Flag:
        left, due = debt.number("期末余额") or Decimal(0), debt.day("约定日")
        message = _("债权债务表里一笔预支或借出的钱，到 {day} 还有 {left} 元没有收回。").format(
            day=debt.resource.period.end, left=money(left)
        )
        message += _("约定 {day} 归还。").format(day=due) if due else _("没有写约定日。")
        message += said_of_like_entries(books, [sought_for_debt(debt, left)], ())
        return self.flag([debt], left, message)


def _without_payees(books: Books, advance: Advance, advances: Sequence[Advance]) -> str:
    """Return the sentence that only payees, which are not here, tell whose advance came back."""
    if books.config.settings.private_content is not None:
        return ""
    words = ("", own_words(advance.entry.summary))
    others = [
        one.entry.row
        for one in advances[-20 * NEIGHBOURS :]
        if one is not advance
        and any(
            back.day >= max(advance.entry.day, one.entry.day) and own_words(back.summary) in words
            for back in (*one.returns, *advance.returns)
        )
    ]
    said = _("这里没有不公开的目录，看不到收款人；没有结清的也可能是{rows}，金额也会不同。")
    return said.format(rows=title_of_rows(others)) if others else ""


def _is_listed(entry: LedgerEntry, debt: Row) -> bool:
    sums = debt.number("期初余额"), debt.number("本期增加")
    return entry.day <= debt.resource.period.end and (entry.amount in sums or entry.booked in sums)


def _is_in_order(books: Books, debt: Row, cited: str) -> bool:
    """Return whether a debt is settled, or is a loan that a meeting decided and that is not due yet."""
    left, due = debt.number("期末余额"), debt.day("约定日")
    if not left or due is None or due < books.as_of:
        return not left
    about, day = debt.text("对方") + debt.text("事由"), debt.resource.period.end
    decision = decision_of(books, debt.text("备注") or cited, about, left, day, row=debt)
    return decision.state is DecisionState.DECIDED
