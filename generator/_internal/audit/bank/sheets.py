"""Puts a reconciliation into the usual form of a 银行存款余额调节表, as text and as a page to print.

Of a bank's line it shows day, amount, kind, and the other party only if that is an organisation.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal
from typing import NamedTuple

from generator._internal.audit.bank.bank_files import Explanation
from generator._internal.audit.bank.contradictions import contradiction
from generator._internal.audit.bank.pair_lines import grouped, nearest_equal
from generator._internal.audit.bank.questions import Question
from generator._internal.audit.bank.reconcile import (
    DROPPED_ROWS,
    UNSURE_DIFFERENCE,
    Outstanding,
    Reconciliation,
)
from generator._internal.checks.bank_marks.lines import Line, LineKind, size_of, total
from generator._internal.checks.books.named_party import is_firm, is_go_between
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _, translate_term
from generator._internal.privacy.detectors.named_facts import masked_text
from generator._internal.records.marks_file import Mark
from generator._internal.reports.report_html import render_report
from generator._internal.system.lazy_regex import lazy_regex

_ORGANISATION = lazy_regex("[^ ,，、]+(?:公司|合作社|局|政府|财政所|供电所|委员会|银行|信用社|联社)")
# By whether only the ledger has it, and whether it came in.
_SIDES = {
    (False, True): N_("银行已收，账上未收"),
    (False, False): N_("银行已付，账上未付"),
    (True, True): N_("账上已收，银行未收"),
    (True, False): N_("账上已付，银行未付"),
}


class SheetItem(NamedTuple):
    """One outstanding line in words; one with a ``reference`` can be explained."""

    side: str
    day: str
    amount: str
    what: str
    state: str
    reference: str
    is_open: bool


class SheetQuestion(NamedTuple):
    """A question in words, with the ``lines`` that it is about; it is open while it has no ``answer``."""

    text: str
    lines: Sequence[str]
    answer: str
    reference: str


class Sheet(NamedTuple):
    """One 调节表. Each of ``rows`` has a label and a figure of the ledger's side, then of the bank's.

    ``notes`` say what was not compared; ``unproved`` are the matches that rest on amount and day alone.
    """

    entity: str
    month: str
    title: str
    basis: str
    rows: Sequence[tuple[str, str, str, str]]
    difference: str
    items: Sequence[SheetItem]
    verdict: str
    agrees: bool
    is_marked: bool
    questions: Sequence[SheetQuestion]
    notes: Sequence[str]
    unproved_text: str
    unproved: Sequence[str]


def sheets_of(results: Iterable[Reconciliation], marks: Iterable[Mark]) -> list[Sheet]:
    """Return the sheets; ``marks`` are those that stand."""
    by_key = {(mark.month, mark.entity): mark for mark in marks}
    return [_sheet(result, by_key.get((result.month.text, result.entity))) for result in results]


def _sheet(result: Reconciliation, mark: Mark | None) -> Sheet:
    def column(label: str, balance: Decimal, *, in_ledger: bool) -> Iterator[tuple[str, str]]:
        lines = result.only(in_ledger=in_ledger)
        yield label, money(balance)
        for is_income, form in ((True, _("加：{what}")), (False, _("减：{what}"))):
            amount = total([line for line in lines if (line.amount > 0) == is_income])
            yield form.format(what=_(_SIDES[in_ledger, is_income])), money(abs(amount))
        yield _("调节后余额"), money(balance + total(lines))

    book = column(_("账面余额"), result.ledger.closing, in_ledger=False)
    bank = column(_("银行对账单余额"), result.bank_balance, in_ledger=True)
    basis = _("{accounts}；银行 {bank} 笔，账上 {book} 笔；截至 {day}；单位：元").format(
        accounts=_("、").join(statement.account.title for statement in result.statements),
        bank=sum(len(statement.lines) for statement in result.statements),
        book=len(result.ledger.lines),
        day=result.month.end,
    )
    left = grouped((x.line for x in result.outstanding if not x.later), lambda line: line.amount)
    sizes = {match: size_of(match) for match in result.unproved}
    unproved = sorted(sizes, key=lambda match: (-sizes[match], match[0].day))
    unproved_text = _("有 {count} 处，共 {amount} 元，只凭金额和日期对上，没有证实钱给了谁、从谁来。").format(
        count=len(unproved), amount=money(sum(sizes.values(), Decimal(0)))
    )
    return Sheet(
        result.entity,
        result.month.text,
        f"{result.month.title} {translate_term(result.entity)}".strip(),
        basis,
        [(*left, *right) for left, right in zip(book, bank, strict=True)],
        money(result.difference),
        [
            _item(item, nearest_equal(item.line, left.get(item.line.amount, ())))
            for item in result.outstanding
        ],
        _verdict(result, mark),
        result.agrees,
        mark is not None,
        list(map(_question, result.questions)),
        list(_notes(result, mark)),
        unproved_text if unproved else "",
        list(map(_match, unproved)),
    )


def _match(match: Sequence[Line]) -> str:
    def what(line: Line) -> str:
        if line.row:
            return _what(line)
        hidden = (
            _("单位或商户，户名不显示")
            if is_firm(line.party) or is_go_between(line.party)
            else _("可能是个人，户名不显示")
        )
        party = "" if _ORGANISATION.fullmatch(line.party) else hidden if line.party else _("没有给出对方")
        return _("对账单：{what}").format(what=f"{_what(line)} {party}".strip())

    return " / ".join(f"{x.day} {money(x.amount)} {what(x)}" for x in match)


def _question(question: Question) -> SheetQuestion:
    if question.account is not None:
        text = _("{account}没有这个月的对账单。请交来；已经销户或那时还没有开户的，写一次说明即可。")
        text = text.format(account=question.account.title)
    else:
        text = _(
            "下面 {count} 处，共 {amount} 元，只有金额相同。请对照银行回单，都没有错的，写一条说明确认。"
        )
        amount = sum((size_of(match) for match, _why in question.doubts), Decimal(0))
        text = text.format(count=len(question.doubts), amount=money(amount))
    lines = [
        _("{row}：{request}").format(row=_(why), request=_match(match)) for match, why in question.doubts
    ]
    return SheetQuestion(text, lines, _said(question.explanation), question.reference)


def _notes(result: Reconciliation, mark: Mark | None) -> Iterator[str]:
    if mark is not None and not result.agrees:
        yield _("网页上还写着「已与银行对账」，重新对账以后才会撤下。")
    if result.is_difference_unsure:
        yield _(UNSURE_DIFFERENCE)
    if result.follows_gap:
        yield _(DROPPED_ROWS)
    if result.has_open_end:
        yield _("对账单没有期末余额、合计或笔数；末尾缺不缺，要等下个月的对账单接上才知道。")


def _verdict(result: Reconciliation, mark: Mark | None) -> str:
    if result.agrees:
        if mark is None:
            return _("每一笔都对上或有说明，调节后余额相符；还没有记为已与银行对账。")
        return _("每一笔都对上或有说明，调节后余额相符；{day} 记为已与银行对账。").format(day=mark.day)
    reasons = [_("还缺{account}的对账单").format(account=account.title) for account in result.lacking]
    for in_ledger, side in ((False, _("银行有 {what}")), (True, _("账上有 {what}"))):
        unmatched = [x.line for x in result.outstanding if x.is_open and bool(x.line.row) == in_ledger]
        if not unmatched:
            continue
        income, paid = (abs(total([x for x in unmatched if x.amount * sign > 0])) for sign in (1, -1))
        text = (
            _("{count} 笔没有对上，收 {income} 元，付 {paid} 元")
            if income and paid
            else _("{count} 笔没有对上，共 {amount} 元")
        )
        what = text.format(
            count=len(unmatched), income=money(income), paid=money(paid), amount=money(income + paid)
        )
        reasons.append(side.format(what=what))
    for question in (question for question in result.questions if not question.explanation):
        reasons.append(
            _("还缺{account}的对账单").format(account=question.account.title)
            if question.account
            else _("{count} 处只有金额相同，还没有人确认").format(count=len(question.doubts))
        )
    if result.gap:
        reasons.append(_("和下个月对账单的期初差 {amount} 元").format(amount=money(result.gap)))
    if result.difference and not result.lacking:
        differs = _("调节后还差 {amount} 元：这个月以前就有出入，或还有别的账户")
        reasons.append(differs.format(amount=money(abs(result.difference))))
    return _("没有对平：{reasons}。").format(reasons=_("；").join(reasons))


def side_of(line: Line) -> str:
    """Return which side has a line that the other lacks, and whether it came in."""
    return _(_SIDES[line.row is not None, line.amount > 0])


def _what(line: Line) -> str:
    if line.row is not None and (serial := line.row.text("序号")):
        return _("账上序号 {serial}：{summary}").format(serial=serial, summary=masked_text(line.text))
    if line.row is not None:
        return _("账上第 {line} 行：{summary}").format(line=line.line, summary=masked_text(line.text))
    kind = _(line.shown_kind.value) if line.shown_kind else ""
    kind = _("冲正或退回") if line.kind is LineKind.REVERSAL else kind
    return " ".join(filter(None, (kind, line.party if _ORGANISATION.fullmatch(line.party) else "")))


def _said(said: Explanation | None) -> str:
    return _("已说明（{by}，{day}）：{text}").format(by=said.by, day=said.day, text=said.text) if said else ""


def _item(item: Outstanding, equal: Line | None) -> SheetItem:
    line, said = item.line, item.explanation
    if item.later:
        undone = (
            _("{day} 账上冲销，银行没有这一笔") if line.row else _("{day} 在银行一出一进相抵，没有对到账上")
        )
        matched = _("{day} 暂算对上，那个月的对账单还不全") if item.is_provisional else _("{day} 已对上")
        state = (undone if item.is_undone else matched).format(day=max(other.day for other in item.later))
    elif said is not None:
        state = _said(said)
    elif equal is not None and (reason := contradiction((line, equal))):
        state = _("有金额相同的一笔，但{reason}").format(reason=_(reason))
    elif "-" in item.reference:
        state = _("到这个月底还没有对上，这个月也没有说明")
    else:
        state = _("没有对上")
    amount = money(abs(line.amount))
    return SheetItem(side_of(line), str(line.day), amount, _what(line), state, item.reference, item.is_open)


def sheets_text(village: str, sheets: Iterable[Sheet]) -> Iterator[str]:
    """Yield the lines of the sheets for a terminal."""
    for sheet in sheets:
        yield from (f"{_('银行存款余额调节表')}  {village} {sheet.title}", sheet.basis)
        figures = [row[at : at + 2] for at in (0, 2) for row in sheet.rows]
        for label, figure in (*figures, (_("差额"), sheet.difference)):
            yield f"  {label}{'　' * (12 - len(label))}{figure:>16}"
        for item in sheet.items:
            words = (item.day, item.side, f"{item.amount:>12}", item.what, item.state, item.reference)
            yield "  " + "  ".join(filter(None, words))
        for question in sheet.questions:
            yield f"  {question.text}  {question.reference}"
            yield from (f"    {line}" for line in (*question.lines, question.answer) if line)
        if sheet.unproved:
            yield "  " + _("只凭金额和日期对上的")
            yield from (f"    {line}" for line in sheet.unproved)
        yield from (*filter(None, (sheet.verdict, sheet.unproved_text, *sheet.notes)), "")


def sheets_html(village: str, sheets: Sequence[Sheet]) -> str:
    """Return the sheets as a page that loads nothing, one to a sheet of paper."""
    return render_report("bank.html.j2", f"{village} {_('银行存款余额调节表')}", (), sheets=sheets)
