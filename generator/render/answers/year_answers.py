"""Computes a year's answers from its ledgers: totals, categories, entities and large payments.

An "entity" is a body with its own money, such as the village or one of its groups. ``sums.choose`` picks its
second wording if some money has no standard category; see ``money_sums``.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal

from generator.core.config.catalogue.chart import divided_accounts
from generator.core.language import _, ngettext, npgettext, pgettext, translate_term, with_period
from generator.core.values.book_names import book_name
from generator.core.values.period import Period
from generator.core.values.resource import Resource, publishable
from generator.core.values.table import ZERO
from generator.read.folders.find_files import LEDGER
from generator.render.answers.answer import Answer
from generator.render.answers.counted_books import counted_books
from generator.render.answers.ledger_payments import LARGE, largest_unsorted, refunds_among
from generator.render.answers.ledger_wording import (
    Ledgers,
    LedgerWording,
    money_line,
    with_shares,
)
from generator.render.answers.passing_money import has_earmarked_money
from generator.render.answers.remarks.caveats import is_complete, remarks_on
from generator.render.answers.remarks.uncounted_tables import uncounted_remark
from generator.render.answers.time_spans import (
    STATEMENTS,
    bill_url,
    covered_days,
    covered_span,
    unfinished_gaps,
    year_gaps,
)
from generator.render.answers.year_comparison import (
    compare_with_last_year,
    finished_months,
)
from generator.render.data.item_coverage import item_coverage
from generator.render.data.ledger_summary import category_name
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import money_text

_MOST_LINES = 12


def parts_of_year(village_data: VillageData, item: str, year: int) -> Iterator[Answer]:
    """Yield income and expense of each quarter and half year that is over and wholly published."""
    coverage = item_coverage(village_data, item)
    finished = finished_months(village_data, coverage, year)
    stated = {resource.period for resource in publishable(village_data.items.get(STATEMENTS, ()))}
    periods = [Period.holding(date(year, month, 1), "quarter") for month in (1, 4, 7, 10)]
    for period in (*periods, *(Period.holding(date(year, month, 1), "half") for month in (1, 7))):
        year_files = coverage.files(year, period.months)
        is_made_of_parts = bool(year_files) and all(
            resource.period.months < period.months for resource in year_files
        )
        if is_made_of_parts and period.months <= finished and period not in stated:
            source = with_period(translate_term(year_files[-1].item.title), period.title)
            url = village_data.item_url(item)
            remarks = tuple(remarks_on(village_data, year_files, is_year=True))
            base = Answer(
                item=item,
                name="",
                asked=(),
                sentence="",
                span=period.title,
                start=period.start,
                end=period.end,
                source=source,
                url=url,
                remarks=remarks,
            )
            wording = LedgerWording(Ledgers(village_data, year_files), base, period.title)
            yield wording.flows(f"part_of_year/{period.text}", period.title)


def year_remarks(
    village_data: VillageData, counted: Sequence[Resource], held: Sequence[Resource]
) -> list[str]:
    """Return what the sums of a year's ledgers leave out, and what is doubtful in them."""
    # Missing months come last, because the answer's span shows them too.
    doubts = remarks_on(village_data, counted, is_year=True, first=unfinished_gaps(village_data, counted))
    stated = item_coverage(village_data, STATEMENTS).files(counted[-1].period.end.year)
    summed = (resource.period for resource in stated if village_data.is_whole(resource))
    gaps = list(year_gaps(village_data, counted, held, summed))
    if held:
        # The first of ``gaps`` names the held-back tables, which ``uncounted_remark`` does too.
        return [uncounted_remark(village_data, counted, held), *doubts, *gaps[1:]]
    return [*doubts, *gaps]


def answers_of_year(village_data: VillageData, item: str, year: int) -> Iterator[Answer]:
    """Yield the answers about the months of a year that are published, its income and expense first."""
    coverage = item_coverage(village_data, item)
    counted = coverage.files(year)
    if not counted:
        return
    books = Ledgers(village_data, counted)
    age = village_data.now("year").start.year - year
    span = covered_span(village_data, coverage, year)
    title = Period.holding(date(year, 1, 1), "year").title
    start, last = covered_days(village_data, coverage, year)
    end = last or counted[-1].period.end
    source = with_period(translate_term(counted[-1].item.title), span)
    url = bill_url(village_data, item, year)
    remarks = tuple(year_remarks(village_data, counted, coverage.held_in(year)))
    base = Answer(
        item=item,
        name="",
        asked=(),
        sentence="",
        span=span,
        start=start,
        end=end,
        source=source,
        url=url,
        remarks=remarks,
    )
    wording = LedgerWording(books, base, {0: _("this year"), 1: _("last year")}.get(age, title))
    lead = wording.flows("year", title)
    compared = _against_last_year(village_data, item, year)
    details = (*lead.details, compared) if compared else lead.details
    yield lead._replace(details=details, compared=compared)
    yield from _sides(wording, title)
    yield from wording.largest("year_largest", title)
    yield _large(wording, title)
    yield from _categories(wording, title)
    yield from _entities(wording, title)


def _against_last_year(village_data: VillageData, item: str, year: int) -> str:
    """Return the comparison with the year before; "" unless it covers all the answer's months."""
    ledgers = item_coverage(village_data, item)
    # Statements stand in for the village's main ledger only.
    coverage = counted_books(village_data, item) if item == LEDGER else ledgers
    months = ledgers.months(year)
    if not months <= coverage.summable_months(months & coverage.complete_months(year - 1), [year - 1]):
        return ""
    comparison = compare_with_last_year(village_data, coverage, year)
    if ledgers.held_in(year) or comparison.common != months or comparison.months != months:
        return ""
    phrases = {}
    for side in ("income", "expense"):
        difference = comparison.now[side] - comparison.before[side]
        if difference > 0:
            wording = _("{difference} higher")
        elif difference < 0:
            wording = _("{difference} lower")
        else:
            wording = _("equal")
        phrases[side] = wording.format(difference=money_text(abs(difference)))
    sentence = comparison.words.choose(
        _("Compared with the same months of {year}, income was {income} and spending {expense}."),
        _("Compared with the same months of {year}, money in was {income} and money out {expense}."),
    )
    return sentence.format(year=year - 1, **phrases)


def _sides(wording: LedgerWording, title: str) -> Iterator[Answer]:
    """Yield where the money came from, and where it went."""
    books = wording.books
    sums = wording.sums
    for name, side, question, text, heading in (
        (
            "income",
            "income",
            _("Where did the money come from in {period}?"),
            sums.choose(_("income was {amount}."), _("total money in was {amount}.")),
            sums.choose(_("Total income"), _("Total money in")),
        ),
        (
            "spending",
            "expense",
            sums.choose(
                _("Where did the money go in {period}?"),
                pgettext("unclassified", "Where did the money go in {period}?"),
            ),
            sums.choose(_("spending was {amount}."), _("total money out was {amount}.")),
            sums.choose(_("Total spending"), _("Total money out")),
        ),
    ):
        total = books.total(side)
        lines = books.category_lines(side)
        sentence = text.format(amount=money_text(total))
        details = sums.known_part(side)
        if side == "income":
            details += (_surplus(wording, total, books.total("expense")),)
        answer = wording.answer(name, question.format(period=title), sentence, heading, total)
        answer = answer._replace(lines=lines, lines_title=_("By category") if lines else "", details=details)
        yield with_shares(answer, books.by_entity(side))


def _surplus(span: LedgerWording, income: Decimal, expense: Decimal) -> str:
    """Return the sentence on the spending that accompanies an income, so that it is not taken for profit."""
    if span.sums.is_neutral:
        return _("Money out in the same period was {expense}.").format(expense=money_text(expense))
    if has_earmarked_money(span.books.village, span.base.end):
        return _("Spending in the same period was {expense}.").format(expense=money_text(expense))
    if income == expense:
        return _("Spending in the same period was also {expense}.").format(expense=money_text(expense))
    wording = (
        _("Spending in the same period was {expense}, which was {difference} less than income.")
        if income >= expense
        else _("Spending in the same period was {expense}, which was {difference} more than income.")
    )
    return wording.format(expense=money_text(expense), difference=money_text(abs(income - expense)))


def _entities(wording: LedgerWording, title: str) -> Iterator[Answer]:
    """Yield what each of several entities received, and what it spent."""
    income, expense, moved = (wording.books.by_entity(side) for side in ("income", "expense", "moved"))
    if len(income) <= 1:
        return
    sums = wording.sums
    for entity in income:
        words = {"period": title, "entity": book_name(entity)}
        entity_wording = wording.of_entity(entity)
        details = []
        if net := moved[entity]:
            text = (
                _(
                    "{entity} also received a net {amount} by internal transfer, "
                    "which is neither income nor spending."
                )
                if net > 0
                else _(
                    "{entity} also sent a net {amount} by internal transfer, "
                    "which is neither income nor spending."
                )
            )
            details.append(text.format(amount=money_text(abs(net)), **words))
        question = sums.choose(
            _("How much did {entity} receive in {period}?"),
            pgettext("unclassified", "How much did {entity} receive in {period}?"),
        )
        text = sums.choose(
            _("{entity} received {amount}."), pgettext("unclassified", "{entity} received {amount}.")
        )
        heading = sums.choose(_("Income of {entity}"), _("Money in: {entity}"))
        received = entity_wording.answer(
            name=f"entity_income/{entity}",
            question=question.format(**words),
            text=text.format(amount=money_text(income[entity]), **words),
            heading=heading.format(**words),
            value=income[entity],
        )
        yield received._replace(details=(_surplus(wording, income[entity], expense[entity]), *details))

        question = sums.choose(
            _("How much did {entity} spend in {period}?"), _("How much did {entity} pay out in {period}?")
        )
        text = sums.choose(_("{entity} spent {amount}."), _("{entity} paid out {amount}."))
        heading = sums.choose(_("Spending of {entity}"), _("Money out: {entity}"))
        spent = entity_wording.answer(
            name=f"entity_spending/{entity}",
            question=question.format(**words),
            text=text.format(amount=money_text(expense[entity]), **words),
            heading=heading.format(**words),
            value=expense[entity],
        )
        yield spent._replace(details=tuple(details))


def _categories(wording: LedgerWording, title: str) -> Iterator[Answer]:
    """Yield the sum of each category that the ledgers state."""
    books = wording.books
    # The default category is filled in by the program, also where a ledger's own column was left out.
    fields = (field for resource in books.resources for field in resource.table.schema.fields)
    unstated = {field.default for field in fields if field.role == "category"}
    sums = wording.sums
    for name, side, question, text in (
        (
            "income_of",
            "income",
            _("How much came in as {category} in {period}?"),
            sums.choose(
                _("{amount} was booked as income under “{category}”."),
                _("{amount} came in under “{category}”."),
            ),
        ),
        (
            "spending_on",
            "expense",
            sums.choose(
                _("How much was spent on {category} in {period}?"),
                _("How much was paid out under {category} in {period}?"),
            ),
            sums.choose(
                _("{amount} was booked as spending under “{category}”."),
                _("{amount} went out under “{category}”."),
            ),
        ),
    ):
        categories = list(books.by_category(side))
        divided = divided_accounts(category for category, _value, _shares in categories)
        for category, value, shares in categories:
            if category and category not in unstated:
                label = category_name(category, is_rest=category in divided)
                sentence = text.format(category=label, amount=money_text(value))
                asked = question.format(period=title, category=label)
                answer = wording.answer(f"{name}/{category}", asked, sentence, label, value)
                quote = largest_unsorted(books.village, books.resources, category)
                yield with_shares(answer._replace(details=quote), shares)


def _large(wording: LedgerWording, title: str) -> Answer:
    """Return the payments from ``LARGE`` up, each with its remark."""
    large = [payment for payment in wording.books.payments if payment.amount >= LARGE]
    total = sum((payment.amount for payment in large), ZERO)
    sums = wording.sums
    size = money_text(LARGE)
    text = sums.choose(
        _("no payment reached {size}."), pgettext("unclassified", "no payment reached {size}.")
    )
    if not is_complete(wording.books.village, wording.books.resources):
        text = sums.choose(
            _("The books may be incomplete, so it is not known whether any payment reached {size}."),
            pgettext(
                "unclassified",
                "The books may be incomplete, so it is not known whether any payment reached {size}.",
            ),
        )
    if large:
        text = sums.choose(
            ngettext(
                "there was {count} payment of {size} or more, totalling {amount}.",
                "there were {count} payments of {size} or more, totalling {amount}.",
                len(large),
            ),
            npgettext(
                "unclassified",
                "there was {count} payment of {size} or more, totalling {amount}.",
                "there were {count} payments of {size} or more, totalling {amount}.",
                len(large),
            ),
        )
    question = sums.choose(
        _("Which payments were ¥10,000 or more in {period}?"),
        pgettext("unclassified", "Which payments were ¥10,000 or more in {period}?"),
    ).format(period=title)
    sentence = text.format(size=size, count=len(large), amount=money_text(total))
    heading = sums.choose(_("Total of large payments"), pgettext("unclassified", "Total of large payments"))
    answer = wording.answer("large", question, sentence, heading, total if large else None)
    lines = list(wording.books.payment_lines(large[:_MOST_LINES], has_remarks=True))
    if rest := large[_MOST_LINES:]:
        rest_total = sum((payment.amount for payment in rest), ZERO)
        lines.append(money_line(_("{count} others").format(count=len(rest)), rest_total))
    return answer._replace(
        lines=tuple(lines),
        lines_title=_("Every entry") if lines else "",
        may_name_persons=True,
        details=refunds_among(large),
    )
