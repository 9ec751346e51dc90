"""A statement's built-in answers, for the rules of its schema that have no sentences.

A statement's total rows may include loans, so the figures and their words come from ``MoneySums``.

A statement is a table with the sums of a period, rather than single entries. A "side" is "income" or
"expense".
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.check.arithmetic.balances import PeriodBalance
from generator.core.language import _, as_sentence, pgettext
from generator.core.values.answer_rule import STATEMENT_ANSWERS, AnswerRule
from generator.core.values.resource import Resource
from generator.read.formats.cells.units import money_factor
from generator.render.answers.answer import Answer, kept_remarks
from generator.render.answers.ledger_answers import period_wording
from generator.render.answers.ledger_wording import with_shares
from generator.render.answers.passing_money import passing_remarks, passing_sums
from generator.render.data.ledger_summary import closing_of
from generator.render.data.money_sums import MoneySums
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import YUAN, capitalised, money_text


def statement_answers(
    village_data: VillageData, files: Sequence[Resource], rule: AnswerRule
) -> Iterator[Answer]:
    """Yield the answer that ``rule`` names, if ``files`` are statements that list its side."""
    sides = STATEMENT_ANSWERS.get(rule.name)
    if sides is None or not all(file.path in village_data.summaries for file in files):
        return
    # The sentences are in yuan, so a statement in another currency has only its table.
    if not money_factor(village_data.summaries[files[0].path].unit or YUAN):
        return
    main = sides[0]
    if not any(_lists_side(file, main) for file in files):
        return
    wording = period_wording(village_data, files)
    sums = wording.sums
    question = _("What came in during that period?")
    if main == "expense":
        neutral = pgettext("unclassified", "What came in and went out in {period}?").format(
            period=wording.base.span
        )
        question = sums.choose(_("What came in and what was spent in that period?"), neutral)
    answer = wording.answer(rule.name, question, _sentence(sums, main), sums.label(main), sums.total(main))
    # The details name the money that the sums leave out, so the remarks do not repeat it.
    answer = answer._replace(
        asked=tuple(dict.fromkeys(answer.asked)),
        details=tuple(_details(sums, sides)),
        remarks=kept_remarks(wording.base.remarks),
        brief="",
        is_outgoing=False,
    )
    yield with_shares(answer, wording.books.by_entity(main))


def _lists_side(resource: Resource, side: str) -> bool:
    check = resource.item.check(PeriodBalance)
    return bool(check and check.kind and getattr(check, side) in resource.table.column(check.kind))


def _sentence(sums: MoneySums, side: str) -> str:
    text = _("{heading}: {figure}").format(heading=sums.label(side), figure=money_text(sums.total(side)))
    return as_sentence(text)


def _details(sums: MoneySums, sides: Sequence[str]) -> Iterator[str]:
    """Yield the other side, what the sums include or leave out, and the closing balance."""
    for side in sides[1:]:
        # A statement that lists only spending does not say that nothing came in.
        if sums.total(side):
            yield _sentence(sums, side)
    yield from sums.known_part()
    yield from passing_remarks(passing for passing in passing_sums(sums.summaries) if passing[0] in sides)
    if (closing := closing_of(sums.summaries)) is not None:
        yield capitalised(_("the balance was {amount}.").format(amount=money_text(closing)))
