"""Says that a record is not the newest one, or that a newer one is overdue."""

from __future__ import annotations

from collections.abc import Iterator

from generator.check.calendar.obligations import ObligationStatus
from generator.core.language import _
from generator.core.values.period import Period
from generator.core.values.resource import Resource, only_held_back
from generator.render.answers.time_spans import series_of
from generator.render.data.village_data import VillageData
from generator.render.data.withdrawals import was_withdrawn, withdrawn_notice
from generator.subjects.rules.edition import is_amendment
from generator.subjects.rules.succession import precedes


def later_records(village_data: VillageData, resource: Resource) -> Iterator[str]:
    """Yield a remark on a later record: one that is held back, next year's, or overdue."""
    later = [
        record for record in reversed(series_of(village_data, resource)) if record.period > resource.period
    ]
    # Rules may be filed under a later year than the edition that replaced them.
    later = [record for record in later if not precedes(record, resource)]
    # The answer of an edition says which amendments it includes.
    later = [record for record in later if not is_amendment(record)]
    for held in only_held_back(later):
        yield _("{title} is awaiting correction, so this shows the earlier position.").format(
            title=held.title
        )
    if later and resource.period.kind == "year":
        yield _("This answer does not cover the newer record “{title}”.").format(title=later[0].title)
    yield from overdue_remarks(village_data, resource)


def overdue_remarks(village_data: VillageData, resource: Resource) -> Iterator[str]:
    """Yield a remark if ``resource`` is its item's last record, and a later one is overdue."""
    is_last = resource.period == village_data.items[resource.item.name][-1].period
    overdue = village_data.once(_first_overdue, resource.item.name) if is_last else None
    if overdue is None:
        return
    if was_withdrawn(village_data, resource.item.name, overdue):
        yield withdrawn_notice(overdue.title)
    else:
        yield _(
            "The figures for {period} have not been published yet; these are from an earlier period."
        ).format(period=overdue.title)


def _first_overdue(village_data: VillageData, item_name: str) -> Period | None:
    """Return the first period after an item's last record whose time for disclosure has run out."""
    last = village_data.items[item_name][-1].period
    overdue = (
        obligation
        for obligation in village_data.checked_village.obligations
        if obligation.state is ObligationStatus.OVERDUE
    )
    return min(
        (
            obligation.period
            for obligation in overdue
            if obligation.item.name == item_name and obligation.period > last
        ),
        default=None,
    )
