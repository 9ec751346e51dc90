"""Names the lists of recipients that a total of subsidies does not add.

A village may publish both lists of recipients and tables of totals for the same subsidy. A "batch" is one
list, or one scheme's rows in such a table; the latter is called "committed".
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from generator.core.language import _, join_statements, translate_term
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.read.tables.row_doubts import list_warnings
from generator.render.answers.answer import Omission
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import join_sentences, money_text, qualified
from generator.subjects.subsidies.batch import Batch, list_batch


def payment_lists(village_data: VillageData) -> list[Batch]:
    """Return all of a village's lists of recipients, including those that name no scheme."""
    named = [batch for scheme in village_data.schemes for batch in scheme.lists]
    paths = {batch.resource.path for batch in named}
    lists = (
        resource
        for resource in village_data.checked_village.package.resources
        if resource.item.pays_in_batches
    )
    return [*named, *(list_batch(resource) for resource in lists if resource.path not in paths)]


def omitted_lists_remark(village_data: VillageData, tables: Sequence[Resource]) -> str:
    """Return the remark on the lists of the period of some ``tables`` that cannot be compared with them."""
    return lists_remark(village_data, _omitted_lists(village_data, tables), tables)


def lists_remark(village_data: VillageData, lists: Iterable[Batch], tables: Sequence[Resource]) -> str:
    """Return the remark that ``lists`` are not added to a total; "" if there are none.

    The total includes the ``tables`` of totals, which may have a list's money under another name.
    """
    paths = {table.path for table in tables}
    schemes = village_data.schemes
    tabled = [scheme for scheme in schemes if any(batch.resource.path in paths for batch in scheme.batches)]
    separate = set()
    if all(scheme.is_known for scheme in tabled):
        others = (scheme for scheme in schemes if scheme.is_known and scheme not in tabled)
        separate = {batch.resource.path for scheme in others for batch in scheme.lists}
    extra: list[Batch] = []
    unclear: list[Batch] = []
    for batch in lists:
        is_extra = not tables or batch.resource.path in separate
        (extra if is_extra else unclear).append(batch)
    sentences = []
    if extra:
        sentences.append(_("Not added here: {lists}.").format(lists=_names(extra)))
    if unclear:
        wording = _("Not added, because the table of totals may already include this money: {lists}.")
        sentences.append(wording.format(lists=_names(unclear)))
    return Omission(join_sentences(*sentences)) if sentences else ""


def _names(lists: Iterable[Batch]) -> str:
    by_name: dict[str, list[Batch]] = {}
    for batch in lists:
        by_name.setdefault(translate_term(batch.name) or batch.resource.subject, []).append(batch)
    return join_statements(qualified(name, _amount(batches)) for name, batches in by_name.items())


def _amount(batches: Sequence[Batch]) -> list[str]:
    """Return the sum of a single payment that is not in doubt. The scheme's page has all other sums."""
    first, *others = batches
    if others or first.amount is None or first.is_recovery or list_warnings(first.resource):
        return []
    return [money_text(first.amount)]


def _omitted_lists(village_data: VillageData, tables: Sequence[Resource]) -> Iterator[Batch]:
    paths = {table.path for table in tables}
    accounted = set()
    for scheme in village_data.schemes:
        for committed in scheme.batches:
            if committed.resource.path in paths:
                accounted |= {batch.resource.path for batch in scheme.lists}
                # Lists that can be compared either agree with the table or are reported as differing.
                if scheme.comparison(committed) is None:
                    yield from scheme.lists_within(committed.period)
    period = tables[-1].period
    if period.kind == "day":
        # A table that is filed under a single date does not say which months it covers.
        period = Period.holding(period.end, "year")
    for batch in village_data.once(payment_lists):
        if batch.resource.path not in accounted and batch.period.overlaps(period):
            yield batch
