"""What search says of a year's lists of one scheme: only a list on display gives its sum."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date

from generator._internal.messages import _, pgettext
from generator._internal.model.resource import Resource
from generator._internal.site.answers.answer import Answer
from generator._internal.site.answers.event_answers import EVENTS
from generator._internal.site.answers.figures import number
from generator._internal.site.answers.time_spans import source_of
from generator._internal.site.answers.village_answers import lead_answer
from generator._internal.site.parts.number_text import YUAN
from generator._internal.site.village_data import VillageData

_YEARS = 2


def yearly_lists(
    village_data: VillageData, displayed: Mapping[tuple[str, date], date]
) -> Iterator[tuple[Answer, date | None]]:
    """Yield an answer for each scheme and year, with the last day of the display that it tells of.

    ``displayed`` has those days by a list's source and first day.
    """
    for resources in village_data.items.values():
        item = resources[-1].item
        years = dict[tuple[str, int], list[Resource]]()
        if not (item.is_private and item.schemes and item.period_kind) or any(r.closed for r in item.answers):
            continue
        for one in resources:
            if (
                one.slug
                and not one.is_held_back
                and resources[-1].period.end.year - one.period.end.year < _YEARS
            ):
                years.setdefault((one.slug, one.period.end.year), []).append(one)
        for lists in years.values():
            newest = lists[-1]
            answer = _answer(village_data, lists)
            until = displayed.get((answer.source, newest.period.start))
            if until is None:
                yield answer, None
            elif newest.path in village_data.tables:
                yield _with_sum(village_data, answer, newest), until


def _answer(village_data: VillageData, lists: Sequence[Resource]) -> Answer:
    newest, year = lists[-1], lists[-1].period.end.year
    sentence = _(
        "In {year} there are lists for {periods}. No annual total is calculated here; "
        "see the tables for each list's total."
    )
    periods = _(", ").join(dict.fromkeys(one.period.title for one in lists))
    return Answer(
        item=newest.item.name,
        name=f"{EVENTS}/{newest.slug}",
        asked=(
            _("How much was paid as {title} in {year}?").format(year=year, title=newest.subject),
            f"{year}年{newest.subject}一共发了多少钱",
        ),
        sentence=sentence.format(year=year, periods=periods),
        span=pgettext("date", "{year}").format(year=year),
        start=date(year, 1, 1),
        end=date(year, 12, 31),
        source=source_of(village_data, newest),
        url=village_data.item_url(newest.item.name),
    )


def _with_sum(village_data: VillageData, answer: Answer, newest: Resource) -> Answer:
    lead = lead_answer(village_data, newest)
    if lead is None or lead.value is None or lead.unit != YUAN:
        return answer
    told = _("The list on display for {span} totals {amount}.").format(
        span=lead.span, amount=number(lead.value, YUAN).text
    )
    return answer._replace(sentence=told, details=(answer.sentence,), remarks=lead.remarks)
