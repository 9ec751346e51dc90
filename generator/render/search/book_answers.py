"""Breaks the answers of a ledger down for search: by owner, by category and by month.

An "owner" is a body with its own books, such as the collective. A "side" is "income" or "expense".
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.check.arithmetic.balances import no_balance_text
from generator.core.language import _, pgettext, with_label
from generator.core.values.book_names import book_name
from generator.core.values.table import ZERO
from generator.render.answers.answer import Answer, Doubt
from generator.render.answers.ledger_answers import period_wording
from generator.render.answers.ledger_wording import Ledgers, LedgerWording, flows_text, money_line
from generator.render.answers.time_spans import dated
from generator.render.data.item_coverage import item_coverage
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import join_words, money_text
from generator.render.village.year.money_kinds import money_kinds

# The side of each kind of answer about one owner, and about one category.
_OWNER_SIDES = {"entity_income": "income", "entity_spending": "expense"}
_CATEGORY_SIDES = {"income_of": "income", "spending_on": "expense"}


def with_breakdowns(village_data: VillageData, answers: Sequence[Answer]) -> Iterator[Answer]:
    """Yield ``answers``. Those of a ledger get their parts as lines, or are followed by further answers."""
    for answer in answers:
        if not village_data.latest_item(answer.item).is_ledger:
            yield answer
        elif answer.rule == "month":
            yield from _of_month(village_data, answer)
        elif answer.rule == "year":
            yield answer
            yield from _months_by_spending(answer, answers)
        elif answer.rule in _CATEGORY_SIDES:
            yield _by_owner(village_data, answer)
        else:
            yield _with_plain_questions(_by_category(village_data, answer))


def _books_of_year(village_data: VillageData, item: str, year: int) -> Ledgers:
    return Ledgers(village_data, item_coverage(village_data, item).files(year))


def _by_category(village_data: VillageData, answer: Answer) -> Answer:
    """Return an owner's income or spending with its categories; any other answer as it is."""
    side = _OWNER_SIDES.get(answer.rule)
    if side is None:
        return answer
    books = village_data.once(_books_of_year, answer.item, answer.end.year)
    return answer._replace(lines=books.category_lines(side, answer.subject), lines_title=_("By category"))


def _with_plain_questions(answer: Answer) -> Answer:
    """Return a year's income or spending with the further questions that its sum and its lines answer."""
    most = _("What was most spent on in {year}?")
    wordings = {
        "income": [_("What was the total income in {year}?")],
        "spending": [_("What was the total spending in {year}?"), most],
        "entity_spending": [with_label("{owner}", most)],
    }
    facts = {"year": answer.end.year, "owner": book_name(answer.subject)}
    questions = [wording.format(**facts) for wording in wordings.get(answer.rule, ())]
    return answer._replace(asked=(*answer.asked, *questions))


def _by_owner(village_data: VillageData, answer: Answer) -> Answer:
    """Return a category's sum with each owner's part. An owner who has no part in it is listed too."""
    side = _CATEGORY_SIDES[answer.rule]
    books = village_data.once(_books_of_year, answer.item, answer.end.year)
    if url := money_kinds(village_data).label_url(side, answer.subject):
        answer = answer._replace(url=url)
    if len(answer.owners) < 2:
        return answer
    shares = next(shares for category, _sum, shares in books.by_category(side) if category == answer.subject)
    lines = (money_line(book_name(owner), shares.get(owner, ZERO)) for owner in answer.owners)
    return answer._replace(lines=tuple(lines))


def _of_month(village_data: VillageData, month: Answer) -> Iterator[Answer]:
    """Yield a month's answer with the categories of its spending, and then one for each of several owners."""
    records = (record for record in village_data.items[month.item] if record.period.start == month.start)
    ledgers = [record for record in records if record.path in village_data.summaries]
    wording = period_wording(village_data, ledgers)
    if wording.books.total("expense") != month.value:
        # The answer is about only some of the month's files.
        yield month
        return
    title = wording.sums.choose(
        pgettext("short", "Where it went"), pgettext("short, unclassified", "Where it went")
    )
    yield month._replace(lines=wording.books.category_lines("expense"), lines_title=title)
    if len(month.owners) > 1:
        for owner in month.owners:
            yield _of_owner(wording, month, owner)._replace(lines_title=title)


def _of_owner(wording: LedgerWording, month: Answer, owner: str) -> Answer:
    books = wording.books
    income = books.by_entity("income")[owner]
    expense = books.by_entity("expense")[owner]
    question = with_label(book_name(owner), month.asked[0])
    sentence = flows_text(books.sums, income, expense)
    answer = wording.answer(f"entity_month/{owner}", question, sentence, month.heading, expense)
    doubts = [remark for remark in month.remarks if isinstance(remark, Doubt)]
    answer = answer.noting([*doubts, no_balance_text(*books.resources)])
    return answer._replace(lines=books.category_lines("expense", owner))


def _months_by_spending(year: Answer, answers: Sequence[Answer]) -> Iterator[Answer]:
    """Yield the months of a year in the order of their spending, if they add up to the year's."""
    key = ("month", year.item, year.end.year)
    months = [answer for answer in answers if (answer.rule, answer.item, answer.end.year) == key]
    if len(months) < 2 or sum(month.value or ZERO for month in months) != year.value:
        return
    months.sort(key=lambda month: month.value or ZERO, reverse=True)
    most = months[0].value or ZERO
    highest = join_words([month.span for month in months if month.value == most])
    sentence = _("the most paid out in one month was {amount}, in {months}.")
    yield year._replace(
        name=f"months@{year.end.year}",
        asked=(_("In which month of {year} was most paid out?").format(year=year.end.year),),
        sentence=dated(sentence.format(amount=money_text(most), months=highest), year.span),
        value=None,
        details=(),
        lines=tuple(money_line(month.span, month.value or ZERO, url=month.url) for month in months),
        lines_title="",
    )
