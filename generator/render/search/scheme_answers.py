"""What search says that a subsidy scheme paid in a year, a quarter or a month."""

from __future__ import annotations

from collections.abc import Container, Iterator

from generator.core.language import _, translate_term, with_label, with_period
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.render.answers.answer import Answer
from generator.render.answers.remarks.batch_doubts import batch_doubts
from generator.render.answers.scheme_totals import (
    scheme_of,
    scheme_url,
    total_sentence,
)
from generator.render.answers.subsidy_year import has_own_lists, year_statement
from generator.render.data.village_data import VillageData
from generator.subjects.subsidies.scheme import Scheme

_YEARS = 2


def scheme_answers(village_data: VillageData, answered: Container[str] = ()) -> Iterator[Answer]:
    """Yield the totals of the last years, and of their quarters and months.

    ``answered`` are the paths of the lists on display, which have an answer of their own for their period.
    """
    schemes = list(filter(has_own_lists, village_data.schemes))
    years = sorted({year for scheme in schemes for year in scheme.periods("year")})
    for year in years[-_YEARS:]:
        paid = [scheme for scheme in schemes if scheme.within(year)]
        total = year_statement(village_data, year)
        yield total._replace(sentence=with_label(total.asked[0], total.sentence))
        for scheme in paid:
            yield _answer(village_data, scheme, year)
            skipped = {batch.period for batch in scheme.lists if batch.resource.path in answered}
            for part in (*year.parts("quarter"), *year.parts("month")):
                if part not in skipped and scheme.within(part):
                    yield _answer(village_data, scheme, part)


def with_other_batches(village_data: VillageData, answer: Answer, resource: Resource) -> Answer:
    """Return a list's answer, with its scheme's total if the period has other lists too."""
    scheme = scheme_of(village_data, resource)
    if scheme is None or len(scheme.lists_within(resource.period)) == 1:
        return answer
    remark = _("This is one of several batches. {total}")
    total = remark.format(total=total_sentence(scheme.total(resource.period)))
    others = (batch for batch in scheme.within(resource.period) if batch.resource.path != resource.path)
    return answer.noting([total, *batch_doubts(village_data, others)])


def _answer(village_data: VillageData, scheme: Scheme, period: Period) -> Answer:
    title = translate_term(scheme.name)
    batches = scheme.within(period)
    return Answer(
        item=batches[0].resource.item.name,
        name=f"scheme/{scheme.key}@{period.text}",
        asked=(_("How much was paid as {title} in {period}?").format(period=period.title, title=title),),
        sentence=with_label(title, total_sentence(scheme.total(period))),
        span=period.title,
        start=period.start,
        end=period.end,
        source=with_period(title, period.title),
        url=scheme_url(village_data, scheme),
        remarks=tuple(batch_doubts(village_data, batches)),
    )
