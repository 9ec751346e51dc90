"""What search says that most was spent on in a year."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.core.language import _
from generator.render.answers.answer import Answer
from generator.render.answers.time_spans import dated

# Chinese ways of asking what most money was spent on.
_ASKED = ("哪方面花钱最多", "哪项支出最多", "什么花钱最多")
_IN_ENGLISH = ("What was most spent on?", "What cost the most?", "Where did most money go?")
_OF_CATEGORY = "What is the largest category of spending?"


def with_largest_categories(answers: Sequence[Answer]) -> Iterator[Answer]:
    """Yield ``answers``, and after each year's spending its largest category.

    If no stated category is the largest, the year's largest payments answer the question.
    """
    for answer in answers:
        rule = answer.name.partition("@")[0]
        if rule not in ("spending", "year_largest"):
            yield answer
            continue
        year = [other for other in answers if (other.item, other.span) == (answer.item, answer.span)]
        category = _largest_category(year)
        ways = tuple(f"{answer.end.year}年{way}" for way in _ASKED)
        if rule == "year_largest" and category is None:
            yield answer._replace(
                asked=(*answer.asked, *ways), search=answer.search._replace(english=_IN_ENGLISH)
            )
            continue
        yield answer
        if rule == "spending" and category is not None:
            yield _answer(answer, category, ways)


def _largest_category(year: Sequence[Answer]) -> Answer | None:
    """Return the answer on the category that is larger than every other, and than the uncategorised rest."""
    spending = next((answer for answer in year if answer.name.partition("@")[0] == "spending"), None)
    sums = [line.value for line in spending.lines] if spending else []
    if not sums or sums.count(sums[0]) > 1:
        return None
    categories = (answer for answer in year if answer.name.startswith("spending_on/"))
    return next((answer for answer in categories if answer.value == sums[0]), None)


def _answer(spending: Answer, category: Answer, ways: Sequence[str]) -> Answer:
    question = _("What was most spent on in {year}?").format(year=spending.end.year)
    sentence = _("The largest category was “{category}”, with {amount}.").format(
        category=category.heading, amount=spending.lines[0].figure
    )
    return spending._replace(
        name=spending.name.replace("spending", "spending/largest"),
        asked=(question, *ways),
        search=spending.search._replace(english=(*_IN_ENGLISH, _OF_CATEGORY)),
        sentence=dated(sentence, spending.span),
        heading="",
        value=None,
        details=(),
    )
