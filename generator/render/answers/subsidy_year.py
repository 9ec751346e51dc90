"""The statement on all of a year's subsidies: each scheme's total, and their sum where that is certain.

A "statement" here is an ``Answer`` with a short form for the home page, and not a financial statement. A
scheme is one kind of subsidy, and a batch is one payment of it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.core.language import _, ngettext, translate_term, with_period
from generator.core.values.period import Period
from generator.core.values.resource import only_held_back
from generator.core.values.table import ZERO
from generator.render.answers.answer import Answer, AnswerLine, Omission, is_note
from generator.render.answers.remarks.batch_doubts import batch_doubts
from generator.render.answers.remarks.caveats import remarks_on
from generator.render.answers.remarks.omitted_lists import lists_remark, payment_lists
from generator.render.answers.scheme_totals import covered_text, scheme_url, total_sentence
from generator.render.answers.time_spans import awaiting_remark
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import money_text
from generator.subjects.subsidies.batch import TOTALS
from generator.subjects.subsidies.scheme import (
    Scheme,
    SchemeTotal,
    are_distinct,
    total_of_all,
    without_repeats,
)


def has_own_lists(scheme: Scheme) -> bool:
    """Return False for welfare, whose lists may hold kinds of aid other than the one in the file's name."""
    return not any(rule.closed for batch in scheme.lists for rule in batch.resource.item.answers)


def schemes_in(village_data: VillageData, year: Period) -> list[Scheme]:
    """Return the schemes that a year's statement covers. Its remarks name the lists that it leaves out."""
    schemes = [scheme for scheme in village_data.schemes if has_own_lists(scheme) and scheme.within(year)]
    return without_repeats(schemes, year)


def year_statement(village_data: VillageData, year: Period) -> Answer:
    """Return what the ``schemes_in`` a year paid. The year must have at least one."""
    return village_data.once(_year_statement, year)


def _year_statement(village_data: VillageData, year: Period) -> Answer:
    schemes = village_data.once(schemes_in, year)
    item = schemes[0].within(year)[0].resource.item
    sentence = _("These subsidies have published records for {period}.").format(period=year.title)
    covered = year.title
    total = total_of_all(schemes, year)
    if total is not None:
        sentence = total_sentence(total)
        covered = covered_text(total)
    lines = (_line(village_data, scheme, year) for scheme in schemes)
    return Answer(
        item=item.name,
        name=year.text,
        asked=(_("Subsidies in {period}").format(period=year.title),),
        sentence=sentence,
        span=year.title,
        start=year.start,
        end=year.end,
        source=with_period(item.shown_title, year.title),
        url=village_data.category_url(item.category),
        lines=tuple(sorted(lines, key=lambda line: line.value or ZERO, reverse=True)),
        headline=_headline(schemes, year, total),
        dateline=_("Records for {span}").format(span=covered),
    ).noting(_remarks(village_data, schemes, year))


def _headline(schemes: Sequence[Scheme], year: Period, total: SchemeTotal | None) -> str:
    if not are_distinct(schemes, year):
        return _("Subsidies in {period}").format(period=year.title)
    count = len(schemes)
    wording = ngettext("{count} subsidy in {year}", "{count} subsidies in {year}", count)
    title = wording.format(count=count, year=year.title)
    if count == 1:
        title = translate_term(schemes[0].name)
    if total is None or total.net <= 0:
        return title
    if total.recovered:
        title = _("{title} (less recoveries)").format(title=title)
    return _("{span}: {text}").format(span=title, text=money_text(total.net))


def _line(village_data: VillageData, scheme: Scheme, year: Period) -> AnswerLine:
    """Return a scheme's total with the months that it covers, or why it has no simple total."""
    line = AnswerLine(translate_term(scheme.name), url=scheme_url(village_data, scheme))
    total = scheme.total(year)
    if total is None or total.net < 0:
        return line._replace(note=total_sentence(total))
    note = total_sentence(total) if total.recovered else covered_text(total)
    if batch_doubts(village_data, scheme.within(year)):
        # The statement's remarks give the reason.
        note = " · ".join((_("In doubt"), note))
    return line._replace(figure=money_text(total.net), value=total.net, note=note)


def _remarks(village_data: VillageData, schemes: Sequence[Scheme], year: Period) -> Iterator[str]:
    """Yield the doubts about the year's records, and the records that ``schemes`` leave out."""
    batches = [batch for scheme in schemes for batch in scheme.within(year)]
    counted = {batch.resource.path for batch in batches}
    tables = [resource for resource in village_data.items.get(TOTALS, ()) if resource.period.overlaps(year)]
    shown = [table for table in tables if table.path in counted]
    yield from batch_doubts(village_data, batches)
    yield from filter(is_note, remarks_on(village_data, shown, is_year=len(shown) > 1))
    for held in only_held_back(tables):
        yield Omission(awaiting_remark([held.title]))
    lists = (batch for batch in village_data.once(payment_lists) if batch.period.overlaps(year))
    yield lists_remark(village_data, (batch for batch in lists if batch.resource.path not in counted), shown)
