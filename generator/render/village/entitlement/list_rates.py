"""Calculator cards for the rates that the village's own lists state."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from decimal import Decimal

from generator.core.language import _, translate_term
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import money_text, rate_text
from generator.render.village.entitlement.standards import (
    AREA,
    LISTED,
    RateView,
    SchemeView,
    StandardsCard,
    multiplied,
    other_year_warning,
    source_link,
    unit_words,
)
from generator.subjects.subsidies.batch import MU, Batch
from generator.subjects.subsidies.scheme import Scheme


def list_rate_cards(village_data: VillageData, schemes: Iterable[Scheme]) -> Iterator[StandardsCard]:
    """Yield a card for each scheme whose latest regular list has one rate, or several usual ones."""
    for scheme in schemes:
        if batch := scheme.latest_regular:
            for measure, rate in batch.rates.items():
                view = _view(_("Rate in the list for {period}"), batch, measure, rate)
                # A list does not say who qualifies, so only a single rate by area can be calculated.
                kind = AREA if measure == MU else LISTED
                if kind == AREA:
                    view = multiplied(view, rate, money_text(rate), translate_term(measure))
                yield _card(village_data, batch, kind, measure, (view,))
            if usual := batch.usual_rates:
                label = _("One of the rates in the list for {period}")
                views = tuple(_view(label, batch, unit, rate) for unit in usual for rate in usual[unit])
                yield _card(village_data, batch, LISTED, next(iter(usual)), views)


def _view(label: str, batch: Batch, measure: str, rate: Decimal) -> RateView:
    return RateView(
        who=label.format(period=batch.period.title),
        figure=rate_text(rate, measure),
    )


def _card(
    village_data: VillageData, batch: Batch, kind: str, measure: str, views: tuple[RateView, ...]
) -> StandardsCard:
    resource = batch.resource
    return StandardsCard(
        anchor=f"{resource.item.name}-{resource.stem}",
        kind=kind,
        title=translate_term(batch.name),
        label=_("How many {unit}?").format(unit=translate_term(measure)) if measure else "",
        wrong=_("Enter a number of 0 or more, such as 3 or 3.5."),
        warning=other_year_warning(resource, (), village_data.now("year").start),
        schemes=(SchemeView("", views, ()),),
        source=source_link(village_data, resource),
        year=batch.period.start.year,
        series=f"{resource.village.slug}/{resource.item.name}/{batch.scheme}",
        units=unit_words(kind, measure),
    )
