"""Computes a ledger's answers from its summaries: the balance, a month, a year, the largest payments."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from functools import cached_property

from generator._internal.checks.arithmetic.balances import RunningBalance, flows_of
from generator._internal.formats.cells.units import money_factor
from generator._internal.messages import N_, _, ngettext, translate_term
from generator._internal.model.period import Period
from generator._internal.model.resource import Resource
from generator._internal.model.table import ZERO
from generator._internal.site.answers.answer import Answer, AnswerLine
from generator._internal.site.answers.declared.declared_answers import entities_remark
from generator._internal.site.answers.figures import change, number, unrounded
from generator._internal.site.answers.ledger_payments import (
    LARGE,
    Payment,
    decision_on,
    payments_of,
    questioned_sentence,
    standing,
)
from generator._internal.site.answers.remarks.caveats import (
    can_compare,
    entities_of,
    is_complete,
    notes_remark,
    remarks_on,
    row_notes,
)
from generator._internal.site.answers.remarks.other_categories import other_categories
from generator._internal.site.answers.time_spans import (
    STATEMENTS,
    bill_url,
    files_of,
    months_of,
    months_text,
    other_files,
    part_span,
    previous,
    source_of,
    year_gaps,
    year_span,
)
from generator._internal.site.ledger_summary import EntityTotals, LedgerSummary
from generator._internal.site.parts.number_text import YUAN, day, in_unit, join_sentences
from generator._internal.site.village_data import VillageData
from generator._internal.site.year.entry_remarks import (
    SIDES,
    entry_remarks,
    moved_remarks,
    passing_remarks,
    payment_remarks,
)

_LARGEST, _MOST_LINES = 5, 12
_CASH = N_("现金")
# The answers that add up entries, with the sides that their sentences tell of.
_SUMS: dict[str, Sequence[str]] = {
    **dict.fromkeys(("month", "year", "part_of_year", "income", "entity_income"), SIDES),
    **dict.fromkeys(("spending", "spending_on", "entity_spending"), SIDES[1:]),
    "income_of": SIDES[:1],
}


def _yuan(value: Decimal) -> str:
    return in_unit(unrounded(value), YUAN)


def _line(label: str, value: Decimal, note: str = "", url: str = "") -> AnswerLine:
    return AnswerLine(label, _yuan(value), value, note, url)


def negative_remarks(sums: Iterable[tuple[str, Decimal]]) -> tuple[str, ...]:
    """Return a remark on each category below zero, which makes the total smaller than its other parts."""
    remark = _("{category}是负数（{amount}）：冲销或退回的更多，可能是以前记的钱；合计里已经减去。")
    return tuple(
        remark.format(category=translate_term(category) or _("没有写类别"), amount=_yuan(value))
        for category, value in sums
        if value < 0
    )


class _Books:
    """Published ledgers of one item, oldest first, added up in 元."""

    def __init__(self, village_data: VillageData, resources: Sequence[Resource]) -> None:
        self.village, self.resources = village_data, resources
        summaries = [village_data.summaries[resource.path] for resource in resources]
        self._summaries = [(summary, money_factor(summary.unit) or 1) for summary in summaries]

    def by_entity(self, figure: str) -> dict[str, Decimal]:
        """Return each entity's sum of one figure of ``EntityTotals``."""
        sums: dict[str, Decimal] = {}
        for summary, factor in self._summaries:
            for account in summary.accounts:
                sums[account.entity] = sums.get(account.entity, ZERO) + factor * getattr(account, figure)
        return sums

    def total(self, figure: str) -> Decimal:
        """Return the sum of one figure over all entities."""
        return sum(self.by_entity(figure).values(), ZERO)

    def flows(self) -> str:
        """Return the sentence on what came in and what went out."""
        income, expense = (_yuan(self.total(side)) for side in ("income", "expense"))
        return _("收入 {income}，支出 {expense}。").format(income=income, expense=expense)

    def by_category(self, side: str) -> list[tuple[str, Decimal, dict[str, Decimal]]]:
        """Return the categories of income or expense, largest first, each with its sum and entities."""
        sums: dict[str, dict[str, Decimal]] = {}
        for summary, factor in self._summaries:
            for (entity, category), value in getattr(summary, f"{side}_by").items():
                shares = sums.setdefault(category, {})
                shares[entity] = shares.get(entity, ZERO) + factor * value
        rows = [(category, sum(shares.values(), ZERO), shares) for category, shares in sums.items()]
        return sorted(rows, key=lambda row: (-row[1], row[0]))

    def negative(self, side: str) -> tuple[str, ...]:
        """Return a remark on the categories of one side whose sum is below zero."""
        if all(
            value >= 0
            for summary, _factor in self._summaries
            for value in getattr(summary, f"{side}_by").values()
        ):
            return ()
        return negative_remarks((category, value) for category, value, _shares in self.by_category(side))

    @cached_property
    def payments(self) -> list[Payment]:
        """Return the payments, largest first."""
        return standing(payments_of(self.village, self.resources))

    def label(self, payment: Payment) -> str:
        """Return what a payment was for, without the number of its project or contract."""
        label = payment.label or payment.category
        return self.village.things.label_and_thing(label)[0] or label

    def payment_lines(
        self, payments: Iterable[Payment], *, has_remarks: bool = False
    ) -> Iterator[AnswerLine]:
        """Yield a line for each payment, which leads to its row."""
        for payment in payments:
            notes = [payment.day_text, translate_term(payment.entity)]
            if has_remarks:
                notes += (payment.note, decision_on(self.village, payment))
            url = f"{self.village.url}{payment.url}"
            yield _line(
                payment.marked(self.label(payment)), payment.amount, _("，").join(filter(None, notes)), url
            )

    def notes_on(self, payments: Sequence[Payment]) -> tuple[str, ...]:
        """Return the remarks on what of ``payments`` passed through or came back, and on their notes."""
        public = (one for one in payments if one.resource.path in self.village.tables)
        notes = (self.village.once(row_notes, one.resource, "").get(one.row) for one in public)
        first, last = self.resources[0].period, self.resources[-1].period
        money = payment_remarks(self.village, self.resources, {one.place for one in payments})
        return (*money, *filter(None, [notes_remark(filter(None, notes), first if first == last else None)]))

    def entity_lines(self) -> tuple[AnswerLine, ...]:
        """Return each entity's expense and income, where there are several."""
        income, expense = self.by_entity("income"), self.by_entity("expense")
        return tuple(
            _line(translate_term(entity), spent, _("收入 {amount}").format(amount=_yuan(income[entity])))
            for entity, spent in expense.items()
            if len(expense) > 1
        )


class _Wording:
    """Makes the answers about one span of time; ``when`` is what people call it today."""

    def __init__(self, books: _Books, base: Answer, when: str) -> None:
        self.books, self.base, self._when = books, base, when
        self._asked = {rule.name: rule.asked for rule in books.resources[-1].item.answers}

    def answer(self, name: str, question: str, text: str, heading: str, value: Decimal | None) -> Answer:
        """Return an answer that begins with the span; ``name`` may end in "/" and a category or entity."""
        rule, _slash, category = name.partition("/")
        asked = (
            words.format(when=self._when, category=category, entity=category, account=category)
            for words in self._asked.get(rule, ())
        )
        base, books, remarks = self.base, self.books, self.base.remarks
        if rule in _SUMS:
            is_part = category and rule != "part_of_year"
            own = {"entity" if rule.startswith("entity") else "category": category} if is_part else {}
            remarks += entry_remarks(books.village, books.resources, _SUMS[rule], **own)
        return Answer(
            base.item,
            name,
            (question, *asked),
            _("{span}，{text}").format(span=base.span, text=text),
            *(base.span, base.start, base.end, base.source, base.url),
            heading if value is not None else "",
            value,
            YUAN if value is not None else "",
            remarks=remarks,
            is_outgoing="balance" not in rule and "income" not in rule,
        )

    def of_entity(self, entity: str) -> _Wording:
        """Return the wording for one entity, with a remark if its books cover only some of the months."""
        resources, summaries = self.books.resources, self.books.village.summaries
        months = months_of(
            one.period
            for one in resources
            if any(own.entity == entity for own in summaries[one.path].accounts)
        )
        if months == months_of(one.period for one in resources):
            return self
        remark = _("{entity}只有 {months}的账。").format(
            entity=translate_term(entity), months=months_text(months)
        )
        return self.remarking(remark)

    def remarking(self, remark: str) -> _Wording:
        """Return this wording with one more remark."""
        return _Wording(self.books, self.base._replace(remarks=(*self.base.remarks, remark)), self._when)

    def flows(self, name: str, title: str) -> Answer:
        """Return what came in and what went out."""
        question = _("{period}收了多少，花了多少？").format(period=title)
        answer = self.answer(name, question, self.books.flows(), _("一共支出"), self.books.total("expense"))
        lines = self.books.entity_lines()
        remarks = (*answer.remarks, *self.books.negative("expense"), *self.books.negative("income"))
        # Its page, picture and loudspeaker text have the balance too.
        remarks += moved_remarks(self.books.village, self.books.resources[-1])
        return answer._replace(lines=lines, lines_title=_("各本账的支出") if lines else "", remarks=remarks)

    def largest_sentence(self) -> str:
        """Return the sentence on the largest payment, "" if there was none."""
        if not self.books.payments:
            return ""
        first = self.books.payments[0]
        wording = (
            _("最大一笔支出是 {day}「{label}」{amount}。")
            if first.day
            else _("最大一笔支出是「{label}」{amount}。")
        )
        text = wording.format(day=first.day_text, label=self.books.label(first), amount=_yuan(first.amount))
        return _joined(text, first.caution and _("{text}。").format(text=first.caution))

    def largest(self, name: str, title: str) -> Iterator[Answer]:
        """Yield the largest payments, if there was any."""
        if payments := self.books.payments:
            question = _("{period}最大的几笔支出是什么？").format(period=title)
            answer = self.answer(
                name, question, self.largest_sentence(), _("最大一笔支出"), payments[0].amount
            )
            lines = tuple(self.books.payment_lines(payments[:_LARGEST]))
            remarks = (*answer.remarks, *self.books.notes_on(payments[:_LARGEST]))
            yield answer._replace(lines=lines, lines_title=_("最大的几笔"), remarks=remarks)


def _last_day(village_data: VillageData, resources: Sequence[Resource]) -> date | None:
    return max(filter(None, map(village_data.covered_until, resources)), default=None)


def _period_wording(village_data: VillageData, resources: Sequence[Resource]) -> _Wording:
    """Return the wording for one ledger, or for several files of one period together."""
    resource = resources[-1]
    period = resource.period
    span, last = period.title, _last_day(village_data, resources)
    if last != period.end:
        wording = _("{period}（记到 {day}）") if last else _("{period}（还没有过完）")
        span = wording.format(period=span, day=day(last))
    remarks = tuple(remarks_on(village_data, resources))
    source, url = village_data.once(source_of, resource), village_data.item_url(resource.item.name)
    if len(resources) == 1:
        span, url = part_span(span, resource), village_data.resource_url(resource)
        remarks = (*other_files(village_data, resource), *remarks)
    base = Answer(
        resource.item.name, "", (), "", span, period.start, last or period.end, source, url, remarks=remarks
    )
    when = period.title
    if period.kind == "month":
        now = village_data.now("month")
        when = _("这个月") if period == now else _("上个月") if period.following == now else when
    return _Wording(_Books(village_data, resources), base, when)


def month_remarks(village_data: VillageData, resources: Sequence[Resource]) -> tuple[str, ...]:
    """Return all that the page of a period says beside its income, expense and balance."""
    return _period_wording(village_data, resources).flows("month", "").remarks


def month_answer(village_data: VillageData, resources: Sequence[Resource]) -> Answer:
    """Return the answer that leads the ledgers of one period: their income and expense."""
    wording, period = _period_wording(village_data, resources), resources[-1].period
    books, month = wording.books, wording.flows("month", period.title)
    texts = [month.sentence]
    before = [one for one in previous(village_data, resources[-1]) if one.path in village_data.summaries]
    if month.end == period.end and can_compare(village_data, resources, before):
        spent = [one.total("expense") for one in (books, _Books(village_data, before))]
        # A total below zero is refunds; a difference from it is not what was spent more or less.
        if min(spent) >= 0 and (compared := change(*(number(one, YUAN) for one in spent))):
            texts.append(_("支出{change}。").format(change=compared.text))
            earlier = passing_remarks(village_data, before, before[0].period.title, SIDES[1:])
            month = month._replace(remarks=(*month.remarks, *earlier))
    return month._replace(sentence=_joined(*texts, wording.largest_sentence()))


def largest_answers(village_data: VillageData, resources: Sequence[Resource]) -> Iterator[Answer]:
    """Yield the largest payments of the ledgers of one period, if there was any."""
    return _period_wording(village_data, resources).largest("largest", resources[-1].period.title)


def balance_answer(village_data: VillageData, resources: Sequence[Resource]) -> Answer:
    """Return what is left at the end of the ledgers of one period."""
    books, base = _Books(village_data, resources), _period_wording(village_data, resources).base
    last = _last_day(village_data, resources)
    span = _("到 {day}").format(day=day(last)) if last else base.span
    closing, remarks = books.by_entity("closing"), _balance_remarks(village_data, resources)
    total = sum(closing.values(), ZERO)
    answer = _Wording(books, base._replace(span=span, remarks=remarks), "").answer(
        "balance",
        _("账上还有多少钱？"),
        _("账上结余 {amount}。").format(amount=_yuan(total)),
        _("账上还有"),
        total,
    )
    lines = tuple(
        _line(translate_term(entity), value) for entity, value in closing.items() if len(closing) > 1
    )
    return answer._replace(lines=lines, lines_title=_("各本账的结余") if lines else "")


def entity_balances(village_data: VillageData, resources: Sequence[Resource]) -> Iterator[Answer]:
    """Yield what each of several entities has left at the end of the ledgers of one period."""
    books = _Books(village_data, resources)
    closing = books.by_entity("closing")
    wording = _Wording(books, balance_answer(village_data, resources), "")
    for entity, value in closing.items() if len(closing) > 1 else ():
        name = translate_term(entity)
        question, heading = _("{entity}账上还有多少钱？"), _("{entity}账上还有")
        text = _("{entity}账上结余 {amount}。").format(entity=name, amount=_yuan(value))
        yield wording.answer(
            f"entity_balance/{entity}", question.format(entity=name), text, heading.format(entity=name), value
        )


def account_balances(village_data: VillageData, resources: Sequence[Resource]) -> Iterator[Answer]:
    """Yield what is left in cash, and what in the bank, at the end of the ledgers of one period."""
    closing: dict[str, dict[str, Decimal]] = {}
    for resource in resources:
        by, name_of = (
            (resource.item.check(RunningBalance) or RunningBalance()).by,
            resource.table.schema.name_of,
        )
        factor = money_factor(village_data.summaries[resource.path].unit) or 1
        for flow in flows_of(resource) if name_of("account") in by else ():
            series = dict(zip(by, map(str, flow.series), strict=True))
            shares = closing.setdefault(series[name_of("account") or ""], {})
            entity = series.get(name_of("entity") or "", "")
            shares[entity] = shares.get(entity, ZERO) + factor * flow.closing
    wording = _Wording(_Books(village_data, resources), balance_answer(village_data, resources), "")
    for account, shares in closing.items():
        name, value = translate_term(account), sum(shares.values(), ZERO)
        question = _("{account}还有多少钱？").format(account=name)
        text = _("{account}结余 {amount}。").format(account=name, amount=_yuan(value))
        yield _with_shares(wording.answer(f"account_balance/{account}", question, text, name, value), shares)
    if closing and not any(_CASH in account for account in closing):
        question = _("{account}还有多少钱？").format(account=_(_CASH))
        text = _("公开的账里没有单列现金。账上结余 {amount}。").format(
            amount=_yuan(wording.books.total("closing"))
        )
        yield wording.answer(f"account_balance/{_CASH}", question, text, "", None)


def parts_of_year(village_data: VillageData, item: str, year: int) -> Iterator[Answer]:
    """Yield income and expense of each quarter and half year that is over and wholly published."""
    counted, held = ledgers_of_year(village_data, item, year)
    stated = {one.period for one in village_data.items.get(STATEMENTS, ()) if not one.is_held_back}
    periods = [Period.holding(date(year, month, 1), "quarter") for month in (1, 4, 7, 10)]
    for period in (*periods, *(Period.holding(date(year, month, 1), "half") for month in (1, 7))):
        months = months_of([period])
        own = [one for one in counted if months_of([one.period]) < months]
        is_whole = months_of(one.period for one in own) - months_of(one.period for one in held) == months
        if is_whole and village_data.is_past(period.end) and period not in stated:
            source = _("{period} {what}").format(period=period.title, what=translate_term(own[-1].item.title))
            url, remarks = village_data.item_url(item), tuple(remarks_on(village_data, own, is_year=True))
            base = Answer(
                item, "", (), "", period.title, period.start, period.end, source, url, remarks=remarks
            )
            wording = _Wording(_Books(village_data, own), base, period.title)
            yield wording.flows(f"part_of_year/{period.text}", period.title)


def _balance_remarks(village_data: VillageData, resources: Sequence[Resource]) -> tuple[str, ...]:
    """Return what the balance of the ledgers of one period leaves out."""
    count = sum(not one.is_held_back for one in files_of(village_data, resources[-1]))
    others = [] if len(resources) >= count else [_("这一期还有别的表，没有算在里面。")]
    return (*others, *remarks_on(village_data, resources), *moved_remarks(village_data, resources[-1]))


def year_remarks(
    village_data: VillageData, counted: Sequence[Resource], held: Sequence[Resource]
) -> list[str]:
    """Return what the sums of a year's ledgers leave out, and what is doubtful in them."""
    return list(dict.fromkeys((*year_gaps(counted, held), *remarks_on(village_data, counted, is_year=True))))


def answers_of_year(village_data: VillageData, item: str, year: int) -> Iterator[Answer]:
    """Yield the answers about the months of a year that are published, its income and expense first."""
    counted, held = ledgers_of_year(village_data, item, year)
    if not counted:
        return
    books, age = _Books(village_data, counted), village_data.now("year").start.year - year
    span, title = year_span(village_data, counted), Period.holding(date(year, 1, 1), "year").title
    end = village_data.covered_until(counted[-1]) or counted[-1].period.end
    source = _("{period} {what}").format(period=span, what=translate_term(counted[-1].item.title))
    url, remarks = bill_url(village_data, item, year), tuple(year_remarks(village_data, counted, held))
    base = Answer(item, "", (), "", span, counted[0].period.start, end, source, url, remarks=remarks)
    wording = _Wording(books, base, {0: _("今年"), 1: _("去年")}.get(age, title))
    lead = wording.flows("year", title)
    compared, remark = _against_last_year(books, item, is_whole=not held and end == counted[-1].period.end)
    earlier = passing_before(village_data, _same_months(books, item)) if compared else ()
    yield lead._replace(
        sentence=_joined(lead.sentence, compared),
        remarks=(*lead.remarks, *earlier, *filter(None, [remark])),
        uncompared=remark,
    )
    yield from _sides(wording, title)
    yield from wording.largest("year_largest", title)
    yield _large(wording, title)
    yield from _categories(wording, title)
    yield from _entities(wording, title)


def entity_sentence(year: int, account: EntityTotals, summaries: Sequence[LedgerSummary]) -> str:
    """Return what one entity received and spent in the months of a year that ``summaries`` cover."""
    months = months_text(months_of(summary.resource.period for summary in summaries))
    income, expense = (
        number(value, summaries[-1].unit or YUAN).text for value in (account.income, account.expense)
    )
    span = _("{name}（{unit}）").format(
        name=_("{year} 年 {months}").format(year=year, months=months), unit=translate_term(account.entity)
    )
    return _("{span}，{text}").format(
        span=span, text=_("收入 {income}，支出 {expense}。").format(income=income, expense=expense)
    )


def ledgers_of_year(village_data: VillageData, item: str, year: int) -> tuple[list[Resource], list[Resource]]:
    """Return a year's published ledgers, and those that are held back."""
    resources = [
        resource for resource in village_data.items.get(item, ()) if resource.period.end.year == year
    ]
    counted = [resource for resource in resources if resource.path in village_data.summaries]
    return counted, [resource for resource in resources if resource.is_held_back]


def _same_months(books: _Books, item: str) -> list[Resource]:
    """Return the published ledgers of the year before, as far as ``books`` have their months."""
    counted, _held = ledgers_of_year(books.village, item, books.resources[-1].period.end.year - 1)
    months = months_of(resource.period for resource in books.resources)
    return [resource for resource in counted if months_of([resource.period]) <= months]


def passing_before(village_data: VillageData, resources: Sequence[Resource]) -> tuple[str, ...]:
    """Return what only passed through the ledgers of an earlier year with which a year is compared."""
    months = months_text(months_of(one.period for one in resources))
    span = _("{year} 年 {months}").format(year=resources[-1].period.end.year, months=months)
    return passing_remarks(village_data, resources, span)


def _against_last_year(books: _Books, item: str, *, is_whole: bool) -> tuple[str, str]:
    """Return the comparison with the same months of the year before, or a remark on why there is none."""
    year = books.resources[-1].period.end.year - 1
    counted, held = ledgers_of_year(books.village, item, year)
    months = months_of(resource.period for resource in books.resources)
    same = _same_months(books, item)
    has_all = months_of(one.period for one in same) == months and not months & months_of(
        r.period for r in held
    )
    if not has_all:
        remark = _("没有 {year} 年同样几个月的完整的账，不作比较。").format(year=year)
        # What last year's books do have is told, unless it would need remarks of its own.
        if held or not counted or remarks_on(books.village, counted):
            return "", remark
        span = year_span(books.village, counted)
        flows = _("{span}，{text}").format(span=span, text=_Books(books.village, counted).flows())
        return "", _joined(remark, flows, *passing_remarks(books.village, counted))
    if not is_whole:
        return "", ""
    pairs = (
        [[one for one in own if month in months_of([one.period])] for own in (books.resources, same)]
        for month in months
    )
    if not all(can_compare(books.village, now, then) for now, then in pairs):
        return "", not_compared(books.resources, same)
    before, phrases = _Books(books.village, same), {}
    for side in ("income", "expense"):
        difference = books.total(side) - before.total(side)
        wording = (
            _("多 {difference}") if difference > 0 else _("少 {difference}") if difference else _("一样")
        )
        phrases[side] = wording.format(difference=_yuan(abs(difference)))
    return _("和 {year} 年同期比，收入{income}，支出{expense}。").format(year=year, **phrases), ""


def not_compared(now: Sequence[Resource], before: Sequence[Resource]) -> str:
    """Return why the ledgers of the same months of two years are not compared."""
    if changed := sorted(entities_of(now) ^ entities_of(before)):
        return _("{entities}的账只有一年有，不作比较。").format(
            entities=_("、").join(map(translate_term, changed))
        )
    return _("两年的账有不全或要核对的地方，不作比较。")


def _sides(wording: _Wording, title: str) -> Iterator[Answer]:
    """Yield where the money came from, and where it went."""
    books = wording.books
    for name, side, question, text, heading in (
        ("income", "income", _("{period}的钱从哪里来？"), _("一共收入 {amount}。"), _("一共收入")),
        ("spending", "expense", _("{period}的钱花到哪里去了？"), _("一共支出 {amount}。"), _("一共支出")),
    ):
        total = books.total(side)
        lines = tuple(
            _line(translate_term(category) or _("没有写"), value)
            for category, value, _shares in books.by_category(side)
            if value
        )
        said = text.format(amount=_yuan(total))
        if len(lines) > 1 and total >= (lines[0].value or ZERO) > max(ZERO, lines[1].value or ZERO):
            most = _("最多的是{category}，{amount}。").format(category=lines[0].label, amount=lines[0].figure)
            said = join_sentences(said, most)
        if side == "income":
            said = join_sentences(said, _surplus(total, books.total("expense")))
        answer = wording.answer(name, question.format(period=title), said, heading, total)
        remarks = (*answer.remarks, *books.negative(side))
        answer = answer._replace(lines=lines, lines_title=_("按类别") if lines else "", remarks=remarks)
        yield _with_shares(answer, books.by_entity(side))


def _surplus(income: Decimal, expense: Decimal) -> str:
    """Return what was spent of an income, lest it be taken for profit."""
    if income == expense:
        return _("同期支出也是 {expense}。").format(expense=_yuan(expense))
    wording = (
        _("同期支出 {expense}，收的比花的多 {difference}。")
        if income >= expense
        else _("同期支出 {expense}，花的比收的多 {difference}。")
    )
    return wording.format(expense=_yuan(expense), difference=_yuan(abs(income - expense)))


def _entities(wording: _Wording, title: str) -> Iterator[Answer]:
    """Yield what each of several entities received, and what it spent."""
    income, expense, moved = (wording.books.by_entity(side) for side in ("income", "expense", "moved"))
    for entity in income if len(income) > 1 else ():
        words = {"period": title, "entity": translate_term(entity)}
        own = wording.of_entity(entity)
        if net := moved[entity]:
            text = (
                _("{entity}另有内部转账净转入 {amount}，不算收支。")
                if net > 0
                else _("{entity}另有内部转账净转出 {amount}，不算收支。")
            )
            own = own.remarking(text.format(amount=_yuan(abs(net)), **words))
        text = _("{entity}收入 {amount}。").format(amount=_yuan(income[entity]), **words)
        yield own.answer(
            f"entity_income/{entity}",
            _("{period}{entity}收入多少？").format(**words),
            _joined(text, _surplus(income[entity], expense[entity])),
            _("{entity}的收入").format(**words),
            income[entity],
        )
        yield own.answer(
            f"entity_spending/{entity}",
            _("{period}{entity}支出多少？").format(**words),
            _("{entity}支出 {amount}。").format(amount=_yuan(expense[entity]), **words),
            _("{entity}的支出").format(**words),
            expense[entity],
        )


def _categories(wording: _Wording, title: str) -> Iterator[Answer]:
    """Yield the sum of each category."""
    books = wording.books
    for name, side, question, text in (
        (
            "income_of",
            "income",
            _("{period}{category}收了多少？"),
            _("按账上记的类别，{category}一共收了 {amount}。"),
        ),
        (
            "spending_on",
            "expense",
            _("{period}{category}花了多少？"),
            _("按账上记的类别，{category}一共花了 {amount}。"),
        ),
    ):
        for category, value, shares in books.by_category(side):
            if category:
                label = translate_term(category)
                said = text.format(category=label, amount=_yuan(value))
                asked = question.format(period=title, category=label)
                answer = wording.answer(f"{name}/{category}", asked, said, label, value)
                others = other_categories(
                    books.village, books.resources, category, is_income=side == "income"
                )
                remarks = (*others, *answer.remarks, *negative_remarks([(category, value)]))
                yield _with_shares(answer._replace(remarks=remarks), shares)


def _with_shares(answer: Answer, shares: Mapping[str, Decimal]) -> Answer:
    parts = [(entity, _yuan(value)) for entity, value in shares.items() if value]
    if len(parts) < 2:
        return answer
    remark = entities_remark(_yuan(sum(shares.values(), ZERO)), parts)
    return answer._replace(remarks=(*answer.remarks, remark), shares=remark)


def _large(wording: _Wording, title: str) -> Answer:
    """Return the payments from ``LARGE`` up, each with its remark."""
    large = [payment for payment in wording.books.payments if payment.amount >= LARGE]
    total, size = sum((payment.amount for payment in large), ZERO), _yuan(LARGE)
    text = _("没有 {size}以上的支出。")
    if not is_complete(wording.books.village, wording.books.resources):
        text = _("有没有 {size}以上的支出，账不全，还说不准。")
    if large:
        text = ngettext("{size}以上的支出有 {count} 笔，共 {amount}。", len(large))
    question = _("{period}有哪些过万的支出？").format(period=title)
    said = text.format(size=size, count=len(large), amount=_yuan(total))
    if count := sum(payment.is_questioned for payment in large):
        said = _joined(said, questioned_sentence(count))
    answer = wording.answer("large", question, said, _("过万的支出合计"), total if large else None)
    lines = list(wording.books.payment_lines(large[:_MOST_LINES], has_remarks=True))
    if rest := large[_MOST_LINES:]:
        lines.append(
            _line(_("其余 {count} 项").format(count=len(rest)), sum((one.amount for one in rest), ZERO))
        )
    return answer._replace(
        lines=tuple(lines),
        lines_title=_("每一笔") if lines else "",
        may_name_persons=True,
        remarks=(*answer.remarks, *wording.books.notes_on(large)),
    )


def _joined(first: str, *others: str) -> str:
    for text in filter(None, others):
        first = join_sentences(first, text)
    return first
