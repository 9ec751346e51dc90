"""Red flags for village money that stays in somebody's hands: advances, and cash."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import Decimal
from functools import lru_cache
from itertools import groupby, islice, pairwise
from operator import itemgetter
from typing import NamedTuple

from generator._internal.checks.books.decisions import DecisionState, decision_of
from generator._internal.checks.books.negation import accomplished
from generator._internal.checks.books.netting import REFUND
from generator._internal.checks.books.other_money import side_money
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.phrases.named_fees import fees_in
from generator._internal.checks.books.phrases.named_months import months_named
from generator._internal.checks.books.phrases.references import reference_in
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.stated_sums import LOAN
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import are_alike, are_apart, party_of, plain, subject_of
from generator._internal.checks.figures import money
from generator._internal.flags.payments.likeness import NEIGHBOURS, names_payee, same_payee
from generator._internal.flags.payments.paid_back import (
    LOAN_NOUN,
    OWED_TO_US,
    is_party_of,
    is_repayment,
    may_refund_outlay,
)
from generator._internal.flags.red_flag import RedFlag, title_of_rows
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.system.lazy_regex import lazy_regex

# Any 借 is a loan, unless it is part of another word, or what is paid is the hire of a thing.
_LENT = (
    "(?<!租)借(?![调阅读道鉴助宿方入]|记卡|(?![支款给出予])[^,;]*(?:租金|使用费|场地|台班|补偿)"
    "|用(?![^,;]*(?:经费|差旅|[资现]金))[^,;]*(?:费|工资|补[贴助]))[支款给出用予]?"
)
ADVANCE = lazy_regex(
    f"[预暂出挪]借|{_LENT}|贷[给予]|预[支领]|暂[付支领]|周转|往来款|备用[金款]|回来再?报[销账]"
    "|^垫[付支缴交资]|代垫|^[为替代帮给](?!村[里上委集]|集体)[^,;]{1,12}垫(?:[付支缴交资]|\\w+[费款])"
    "|(?<![优首率])先(?:[支领](?![付持援出导])|行?[支付拨].*(?:结算|报[销账]|多退))"
    "|(?:预[付拨]|先[付拨])[^,;]*(?:经费|考察|学习|差旅|活动|招商)"
)
# A remark tells of a loan where it says what the payment is, not where the money for it came from.
_NOTED = lazy_regex(
    "(?:^|[,;。])(?![^,;。]*(?:来源|[向从由]|支付|列支|本[金息]))"
    "(?:(?:此款)?[系属为]?(?:个人|临时)?[续再又]?借|[^,;。]*(?:[暂续出]借|借[支给]|预支))"
)
_AWAITED = lazy_regex(r"待\w{0,4}(?:归还|收回|扣回)")
# Either side may have signed for a debt; money that is only drawn, for nothing named, is the payee's.
_SIGNED_FOR = lazy_regex("[借欠][条据]")
_DRAWN = lazy_regex("[支领取拿用](?:款|钱|现金?)$")
_FORMER_YEARS = lazy_regex("[往历]年|以前年度")
# The noun for a loan, and then a fee with no verb between: 借款担保费, not 借款交学费.
_LOAN_AS_TOPIC = lazy_regex("(?<![暂预出挪])借款(?!.*(?:用于|[交缴付作给垫借支]|差旅))")
_PREPAID = lazy_regex("预[付拨]|(?<![优首率])先[付拨]")
# A settlement that is only promised.
_LATER = lazy_regex(
    "(?:[,;(]|先行?[支付拨领])[^,;]*?(?:后|待|再|回来|届时|下月|[年月]底|约定|据实|凭票|多退)[^;]*"
)
# What a payment says of its own return, which only another entry can show.
_CAME_BACK = lazy_regex(r"(?:已|[\d一二两三四五六十半]+个?[月日天号年][内前后])[^,;()]*")
_RETURN = lazy_regex("还(?![没未不欠要需有])|偿|[退收交缴转]回|退|冲|核销|结[算清]|报[销账]|抵扣|扣回")
_NO_ADVANCE = accomplished(f"利息|付息|周转[箱筐房]|{_RETURN.pattern}")
_IN_FULL = accomplished("[余尾]款|[结剩多]余|结[清算]|核销|报[销账]")
_LENDING = lazy_regex(
    "预[支借领付拨]|[暂出挪续再又转拆]?借[支给出用予]?|暂[付支领]|周转金?|往来款|备用[金款]|[归偿退]?还|[退收交缴转]?回|[退冲]|核销|结[算清余]|报[销账]|剩余"
)
# Money on account goes either way, so the word alone does not say who owes.
_ON_ACCOUNT = "往来款"
_FIRM = lazy_regex("(?:[场厂店队]|公司|合作社)$")
# How many of the latest advances a return is compared with.
_RECENT = 4 * NEIGHBOURS
_RENEWED_WITHIN = timedelta(7)
_OFTEN = 3


class _Fit(NamedTuple):
    """What shows that a return is for an advance, the weightiest first.

    ``party`` is -1 for another, 0 if unknown. It ``is_same`` if neither names anything that the other lacks.
    """

    party: int
    is_dated: bool
    is_same: bool
    is_doubtful: bool


@dataclass(slots=True, eq=False)
class Advance:
    """What is ``left`` of an advance, since the day on which something ``last`` came back.

    ``unproved`` is what an entry without a receipt only says was spent, and ``doubtful`` what came back in
    other words. It is ``together`` in one list with those that a return fits as well, and then only the sum
    of what is left of them is known. It ``renews`` those that its borrower repaid just before.
    """

    entry: LedgerEntry
    left: Decimal
    last: date
    unproved: Decimal = Decimal(0)
    doubtful: Decimal = Decimal(0)
    returns: list[LedgerEntry] = field(default_factory=list)
    together: list[Advance] = field(default_factory=list)
    renews: Sequence[Advance] = ()

    def __post_init__(self) -> None:
        self.together.append(self)

    @property
    def since(self) -> date:
        """Return the day from which its borrower has had the money."""
        return (self.renews[0] if self.renews else self).entry.day

    @property
    def rivals(self) -> list[Advance]:
        """Return the latest others that it is judged together with."""
        return [one for one in self.together[-_RECENT:] if one is not self]

    @property
    def further_rows(self) -> list[Row]:
        """Return the rows of its rivals, of those that it renews, and of what came back."""
        return _rows_of([self, *self.rivals])[1:]

    @property
    def caveat(self) -> str:
        """Return the sentences that what came back is not divided, and that it was lent again."""
        said = _("退回的钱看不出还的是哪一笔，{rows}合在一起算，没有分到各笔。")
        rows = [one.entry.row for one in self.together[-_RECENT:]]
        again = _("{day} 借出的钱还了以后几天又借给同一个人，当作了同一笔，从那一天算起。")
        return (said.format(rows=title_of_rows(rows)) if len(rows) > 1 else "") + (
            again.format(day=self.since) if self.renews else ""
        )

    def said_if_late(self, days: int) -> str:
        """Return the sentence that it was settled after more than ``days``; "" if in time, or not yet."""
        took = (self.last - self.since).days
        if took <= days or any(one.left > 0 for one in (self, *self.rivals)):
            return ""
        said = _("{day} 预支或借出的钱，按账上算到 {last} 已经结清，隔了 {took} 天，超过 {days} 天。")
        return said.format(day=self.since, last=self.last, took=took, days=days)


def _rows_of(advances: Sequence[Advance]) -> list[Row]:
    advances = [*advances, *(earlier for one in advances for earlier in one.renews)]
    entries = (*(one.entry for one in advances), *(back for one in advances for back in one.returns))
    return [entry.row for entry in dict.fromkeys(entries)]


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
        "没有票据的，列为没有比对：只退回一部分就写着结清的，和再没有下文的预付货款。"
        "付出的往来款也算，此前收过对方这么多往来款、或者表里写着欠对方钱的除外。"
        "替人垫付的，和备注写着待归还、待收回的，也算借出；写明还的是更早的借款的，不算还这一笔。"
        "备注写着借条、欠条的，摘要只说支款、领款就算借出，否则列为没有比对；哪里都没有这类字眼的借款，查不出来。"
        "冲销了的还款、利息和别的借款人还的钱，不算还。看不出还的是哪一笔的，几笔合在一起算，都列出；写着结清的，只当作结清了最小的一笔。"
        "收款人不是同一个、写的人或事又不完全一样的还款（王某和李某也是两个人），先按金额减去，并列为没有比对。"
        "摘要写明这一笔是付利息、还款、报销或结算的，只凭字面就不当作预支；写着未还、月底归还或已还的，照样查。"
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
            and ADVANCE.search(plain(row.text("事由") + "/" + row.text("对方")).replace(_ON_ACCOUNT, ""))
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
                    yield self._of_debt(debt)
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
                yield self._of_debt(debt)
        reason = _("有的预支在账上找不到退回或报账，债权债务表里像是它的一笔却没有余额，无法核对。")
        yield from self.unproved(books, reason, written_off)
        said = [(one.entry.row, one.unproved) for one in books.once(advances_of) if one.unproved]
        reason = _("有的预支写着已经报账，账上退回或报销的只有一部分，又没有附票据，无法核对。")
        yield from self.unproved(books, reason, said)
        reason = _("有的预支按金额算是还了，但还款写的人或事和它不完全一样，不能肯定是同一笔。")
        yield from self.unproved(books, reason, [(a.entry.row, a.doubtful) for a in advances if a.doubtful])
        reason = _("有的人借了又还、还了又借，每一次都没有过期，合起来拿着的时间却很长。")
        yield from self.unproved(books, reason, list(self._held_in_turns(books)))
        fees = [e for e in books.payments if _is_advance(e.summary) and not _is_lent(e)]
        reason = _("有的支出写着借款，末尾却是一种费或税，没有当作借出的钱。")
        yield from self.unproved(books, reason, [(one.row, one.amount) for one in fees])
        either = [e for e in books.payments if _is_lent(e) and _is_given_back(books, e) is None]
        reason = _("有的支出写着借款或垫付，可能是还给对方的钱，没有当作借出的钱。")
        yield from self.unproved(books, reason, [(one.row, one.amount) for one in either])
        signed = (e for e in books.payments if _SIGNED_FOR.search(e.remark) and not _is_lent(e))
        reason = _("有的支出备注里写着借条或欠条，看不出是谁欠谁，没有当作借出的钱。")
        yield from self.unproved(
            books, reason, [(e.row, e.amount) for e in signed if not _NO_ADVANCE.search(plain(e.summary))]
        )
        reason = _("有的预付款没有附票据，账上也没有后续的付款，不知道东西到了没有。")
        yield from self.unproved(books, reason, [(one.row, one.amount) for one in _prepayments(books)])

    def _held_in_turns(self, books: Books) -> Iterator[tuple[Row, Decimal | None]]:
        """Yield the loans that one borrower repaid in time and held long in all; the largest has its sum."""
        turns: dict[str, dict[LedgerEntry, int]] = {}
        for entry, day in books.once(repaid_advances).items():
            who = party_of(parties_of(books, entry).payee) or _own_words(entry.summary)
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
        ) + _("过了 {days} 天（程序的默认值），还有 {left} 元在账上找不到退回或报账。")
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
        head, *others = _rows_of(own)
        rows = [head, *filter(None, overdue.values()), *others]
        return self.flag(rows, left, message + caveat, is_likely=bool(caveat))

    def _is_stale(self, books: Books, debt: Row) -> bool:
        """Return whether the latest table still has the debt, and it is old, overdue or has no term."""
        period, due = debt.resource.period, debt.day("约定日")
        is_latest = period == books.resources("debts")[-1].period
        return is_latest and (bool(debt.number("期初余额")) or due is None or due < period.end)

    def _of_debt(self, debt: Row) -> Flag:
        left, due = debt.number("期末余额") or Decimal(0), debt.day("约定日")
        message = _("债权债务表里一笔预支或借出的钱，到 {day} 还有 {left} 元没有收回。").format(
            day=debt.resource.period.end, left=money(left)
        )
        message += _("约定 {day} 归还。").format(day=due) if due else _("没有写约定日。")
        return self.flag([debt], left, message)


def _without_payees(books: Books, advance: Advance, advances: Sequence[Advance]) -> str:
    """Return the sentence that only payees, which are not here, tell whose advance came back."""
    if books.config.settings.private_content is not None:
        return ""
    words = ("", _own_words(advance.entry.summary))
    others = [
        one.entry.row
        for one in advances[-20 * NEIGHBOURS :]
        if one is not advance
        and any(
            back.day >= max(advance.entry.day, one.entry.day) and _own_words(back.summary) in words
            for back in (*one.returns, *advance.returns)
        )
    ]
    said = _("这里没有不公开的目录，看不到收款人；没有结清的也可能是{rows}，金额也会不同。")
    return said.format(rows=title_of_rows(others)) if others else ""


def advances_of(books: Books) -> Sequence[Advance]:
    """Return the ledger's advances, with what later entries have left of each."""
    found: list[Advance] = []
    held: dict[LedgerEntry, Decimal] = {}
    for entry in books.net_entries:
        is_on_account = _ON_ACCOUNT in entry.summary
        if is_on_account and not entry.is_income and _pays_back(books, entry, held):
            continue
        if not entry.is_income and _is_lent(entry):
            if _is_given_back(books, entry) is not False:
                continue
            days = (one.day for one in entry.row.reversals if one.amount)
            earlier = next((one for one in found[: -_RECENT - 1 : -1] if _renews(books, entry, one)), None)
            renews = [*earlier.renews[:1], *earlier.renews[1:][-NEIGHBOURS:], earlier] if earlier else ()
            found.append(Advance(entry, entry.amount, max(days, default=entry.day), renews=renews))
        elif is_on_account or (found and _RETURN.search(f"{plain(entry.summary)}/{entry.remark}")):
            fits = _returned(books, entry, found[-_RECENT:])
            _settle(entry, fits, found[-_RECENT:])
            if is_on_account and entry.is_income and not fits:
                held[entry] = entry.amount
    return found


def repaid_advances(books: Books) -> dict[LedgerEntry, date]:
    """Return the advances that came back whole in money, each with the day; ask through ``books.once``."""
    return {
        one.entry: one.last
        for one in books.once(advances_of)
        if one.left <= 0 and sum(back.amount for back in one.returns if back.is_income) >= one.entry.amount
    }


def _is_given_back(books: Books, entry: LedgerEntry) -> bool | None:
    """Return whether what reads like an advance gives back what the village owes; None if it only may."""
    if entry.remark and _is_noted(entry.remark):
        return False
    if not ADVANCE.search(LOAN_NOUN.sub("", plain(entry.summary))):
        return "借款" in entry.summary and is_repayment(books, entry)
    is_outlay = may_refund_outlay(books, entry) and not ADVANCE.search(plain(entry.summary)[1:])
    return None if is_outlay else False


def _pays_back(books: Books, entry: LedgerEntry, held: dict[LedgerEntry, Decimal]) -> bool:
    """Return whether money on account goes to a creditor, or back to its payer; take that off ``held``."""
    own = [one for one in islice(reversed(held), _RECENT) if same_payee(books, one, entry) is not False]
    if sum(held[one] for one in own) < entry.amount:
        return any(
            row.text("种类") not in OWED_TO_US and is_party_of(books, entry, row)
            for row in books.rows("debts")
        )
    left = entry.amount
    for one in own:
        part = min(left, held[one])
        held[one], left = held[one] - part, left - part
    return True


def _renews(books: Books, entry: LedgerEntry, advance: Advance) -> bool:
    """Return whether ``entry`` lends again what the same person has just paid back in money."""
    taken = advance.entry
    if advance.left or not timedelta(0) <= entry.day - advance.last <= _RENEWED_WITHIN:
        return False
    is_repaid = sum(one.amount for one in advance.returns if one.is_income) >= taken.amount
    is_same = same_payee(books, taken, entry)
    if is_same is None:
        is_same = _own_words(taken.summary) == _own_words(entry.summary) != ""
    return is_same and is_repaid and taken.day < advance.last and 2 * entry.booked >= taken.booked


def _returned(books: Books, entry: LedgerEntry, advances: Sequence[Advance]) -> list[tuple[_Fit, Advance]]:
    """Return the open advances that ``entry`` may settle, the likeliest first."""
    words = f"{plain(entry.summary)}/{entry.remark}"
    is_named, ours = bool(ADVANCE.search(words)), _own_words(entry.summary)
    if not (entry.is_income or (is_named and _IN_FULL.search(words))):
        return []
    is_return = is_named or "还" in words or bool(_IN_FULL.search(entry.summary) or REFUND.search(words))
    unsettled = {id(one.together) for one in advances if one.left > 0}
    owing, found = [one for one in advances if id(one.together) in unsettled], []
    for one in owing:
        taken, theirs = one.entry, _own_words(one.entry.summary)
        is_same = same_payee(books, taken, entry)
        party = (
            1
            if is_same or names_payee(books, entry.summary, taken) or names_payee(books, taken.summary, entry)
            else -(is_same is False)
        )
        is_strange = party < 1 and min(len(ours), len(theirs)) > 1 and set(ours).isdisjoint(theirs)
        is_anothers = party < 0 and (is_strange or any(same_payee(books, x.entry, entry) for x in advances))
        is_firms = party < 1 and _FIRM.search(ours) and _FIRM.search(theirs) and not are_alike(ours, theirs)
        if is_anothers or is_firms or side_money(LOAN, entry, taken.summary) or _is_older(entry, taken):
            continue
        signs = 2 * (one.left == entry.booked) + 2 * (party > 0 or are_alike(taken.summary, entry.summary))
        if signs + is_return >= 3 or (is_named and (len(unsettled) == 1 or not ours)):
            times = reference_in(words, entry.day).times
            is_dated = any(time.day and time.holds(taken.day, entry.day) for time in times)
            payees = [party_of(parties_of(books, x).payee) for x in (taken, entry)]
            matter, other = (text.replace(payees[0], "").replace(payees[1], "") for text in (ours, theirs))
            is_ours = (is_same and (is_named or matter in other)) or (ours and ours == payees[0])
            is_doubtful = (
                party < 0 or are_apart(taken.summary, entry.summary) or not (is_ours or matter == other)
            )
            # A name alone does not say which of that person's advances is settled in full.
            is_told = matter == other and bool(matter or not _IN_FULL.search(entry.summary))
            found.append((_Fit(party, is_dated, is_told and not is_doubtful, is_doubtful), one))
    return sorted(found, key=lambda x: (x[0][:3], x[1].left == entry.booked, x[1].left > 0), reverse=True)


def _is_older(entry: LedgerEntry, taken: LedgerEntry) -> bool:
    """Return whether ``entry`` repays a loan of a time before ``taken``, which names no such time itself."""
    if _FORMER_YEARS.search(entry.summary):
        return taken.day.year == entry.day.year
    months = set(months_named(entry.summary, entry.day))
    is_before = bool(months) and max(months) < taken.day.replace(day=1)
    return is_before and months.isdisjoint(months_named(taken.summary, taken.day))


def _settle(entry: LedgerEntry, meant: Sequence[tuple[_Fit, Advance]], recent: Sequence[Advance]) -> None:
    """Take ``entry`` off the advances that it fits best, which become one matter, then off the next."""
    if not (meant and entry.amount):
        for _fit, advance in meant[:1]:
            advance.returns.append(entry)
        return
    (best, first), rest = meant[0], entry.amount
    tied = [one for fit, one in meant if fit[:3] == best[:3]]
    for one in tied:
        if one.together is not first.together:
            few, many = sorted((one.together, first.together), key=len)
            many += few
            for moved in few:
                moved.together = many
    is_in_full = bool(_IN_FULL.search(entry.summary)) and entry.amount == entry.booked
    if is_in_full:
        # Where the words leave it open, the least is written off.
        tied.sort(key=lambda one: (one.left < rest, one.left))
    doubts = dict.fromkeys(
        (*tied, *(one for one in recent if one.together is first.together)), best.is_doubtful
    )
    doubts |= {one: fit.is_doubtful or not best.is_doubtful for fit, one in meant if one not in doubts}
    for advance in (one for one in doubts if one.left > 0):
        share = min(rest, advance.left)
        advance.left, rest = advance.left - share, rest - share
        advance.returns.append(entry)
        advance.last = max(advance.last, entry.day)
        advance.doubtful += share if doubts[advance] else 0
        if is_in_full:
            if not (entry.row.receipts or advance.entry.row.receipts):
                advance.unproved = advance.left
            elif doubts[advance] or len(tied) > 1:
                advance.doubtful += advance.left
            advance.left = Decimal(0)
        if not (rest and entry.is_income):
            return


@lru_cache(maxsize=8_192)
def _own_words(summary: str) -> str:
    """Return whom or what a summary names, without the words for lending and returning."""
    return _LENDING.sub("", subject_of(summary))


def _prepayments(books: Books) -> Iterator[LedgerEntry]:
    """Yield what was paid ahead for goods or works, and has neither a receipt nor a later payment."""
    payments = books.payments
    for at, entry in enumerate(payments):
        if _PREPAID.search(entry.summary) and not (_is_lent(entry) or entry.row.receipts):
            later = payments[at + 1 : at + 20 * NEIGHBOURS]
            if not any(are_alike(entry.summary, one.summary) for one in later):
                yield entry


def _is_lent(entry: LedgerEntry) -> bool:
    """Return whether a payment's summary makes it an advance, or its remark does and the summary lets it."""
    if _is_advance(entry.summary) and not _is_fee_on_loan(entry.summary):
        return True
    is_noted = bool(entry.remark) and (
        _is_noted(entry.remark) or bool(_SIGNED_FOR.search(entry.remark) and _DRAWN.search(entry.summary))
    )
    return is_noted and not _NO_ADVANCE.search(plain(entry.summary))


@lru_cache(maxsize=8_192)
def _is_noted(remark: str) -> bool:
    text = plain(remark)
    return bool(_AWAITED.search(text) or (_is_advance(remark) and _NOTED.search(text)))


def _is_fee_on_loan(summary: str) -> bool:
    """Return whether a summary speaks of lending only to say what a fee is for."""
    fees, clauses = fees_in(summary)
    rest = [*clauses, *(_LOAN_AS_TOPIC.sub("", fee.before) + fee.ending for fee in fees)]
    return any(_LOAN_AS_TOPIC.search(fee.before) for fee in fees) and not any(map(ADVANCE.search, rest))


@lru_cache(maxsize=8_192)
def _is_advance(summary: str) -> bool:
    text = _LATER.sub("", plain(summary))
    if lent := ADVANCE.search(text):
        text = text[: lent.end()] + _CAME_BACK.sub("", text[lent.end() :])
    return bool(ADVANCE.search(plain(summary))) and not _NO_ADVANCE.search(text)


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


class CashAboveLimit(RedFlag):
    """More cash in the books than the limit, for longer than a payout takes."""

    name = "cash-above-limit"
    kind = N_("白条抵库")
    title = N_("账上的现金超过限额")
    question = N_("这些现金还在保险柜里吗？")
    rule = N_(
        "一个主体账上的现金超过 {cash_limit} 元，{days} 个工作日内没有发出去或存回银行。"
        "只看账户写着「现金」的行的结余；金额是最多时的结余。那几天的账不在这里的，列为没有比对。"
        "这几个工作日还没有过完的，先不问；没有那一年的放假安排的，按多两天的日历天数算。结余空着的行不看。"
        "取出又按时存回三次以上的，列为没有比对。"
    )
    why = N_("账上的现金多而不动，柜里放的可能是白条，钱已经被人拿去用了。")
    innocent = N_("取了现金准备发放，发放的日子推迟了。")
    look_at = N_("不打招呼，当面点一次现金，和账上的结余比。")
    needs = (LEDGER,)
    reads_parties = False

    cash_limit: Decimal = Decimal(5000)
    days: int = 3

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each stretch of days above the limit, on the row with which it begins."""
        for balances in _cash_balances(books).values():
            at, turns = 0, list[tuple[Row, Decimal]]()
            for is_above, run in groupby(balances, key=lambda one: one[1] > self.cash_limit):
                stretch = list(run)
                at += len(stretch)
                if not is_above:
                    continue
                start, first = stretch[0][0], stretch[0][2]
                allowed = books.config.workdays.after(start, self.days) or start + timedelta(self.days + 2)
                _day, peak, highest = max(stretch, key=itemgetter(1))
                if (balances[at][0] if at < len(balances) else books.as_of) <= allowed:
                    if (
                        at < len(balances)
                        and first.text("类别") == balances[at][2].text("类别") == "内部转账"
                    ):
                        turns.append((first, peak))
                    continue
                if not books.covers(start, allowed):
                    reason = _("账上的现金超过限额，此后几天的账不在这里，不知道有没有发出去或存回银行。")
                    yield from self.unproved(books, reason, [(first, peak)])
                    continue
                message = _("从 {day} 起账上的现金超过 {line} 元（{whose}），最多时 {amount} 元。").format(
                    day=start,
                    line=money(self.cash_limit),
                    whose=self.whose("cash_limit", books.config),
                    amount=money(peak),
                )
                if at < len(balances):
                    message += _("账上到 {day} 才降下来。").format(day=balances[at][0])
                else:
                    message += _("到已有的账的最后一笔，还没有降下来。")
                rises = (now[2] for before, now in pairwise(stretch) if now[1] > before[1])
                rows = {(row.resource.path, row.index): row for row in (first, highest, *rises)}
                yield self.flag(list(rows.values()), peak, message)
            if len(turns) >= _OFTEN:
                reason = _("超过限额的现金几次取出又存回，每一次都没有过期，看不出取来做什么。")
                most = max(turns, key=itemgetter(1))
                yield from self.unproved(
                    books, reason, [one if one is most else (one[0], None) for one in turns]
                )


def _cash_balances(books: Books) -> dict[str, list[tuple[date, Decimal, Row]]]:
    """Return day, balance and row of each entity's cash account, by day."""
    found: dict[str, list[tuple[date, Decimal, Row]]] = {}
    for resource in books.resources(LEDGER):
        table = resource.table
        accounts, entities, days, balances = (
            table.values.get(table.schema.name_of(role) or "", [None] * len(table))
            for role in ("account", "entity", "date", "balance")
        )
        for index, account in enumerate(accounts):
            if account == "现金" and balances[index] is not None:
                one = (days[index] or resource.period.end, balances[index], Row(resource, table, index))
                found.setdefault(entities[index] or "", []).append(one)
    return {entity: sorted(rows, key=itemgetter(0)) for entity, rows in found.items()}
