"""The doubts that accompany any figure which is taken from the batches of subsidy schemes.

A batch is one payment of one scheme. A list's "commitment" is the public file with its totals and its hash,
which remains after the names are removed.
"""

from __future__ import annotations

from collections.abc import Iterable

from generator.core.language import with_label
from generator.core.values.resource import Resource
from generator.render.answers.answer import Doubt
from generator.render.answers.remarks.caveats import list_doubts, remarks_on
from generator.render.answers.remarks.differing_totals import difference_doubts
from generator.render.data.village_data import VillageData
from generator.subjects.subsidies.batch import Batch


def batch_doubts(village_data: VillageData, batches: Iterable[Batch]) -> list[Doubt]:
    """Return the doubts about the records of ``batches``, each with the record that it concerns."""
    doubts: list[Doubt] = []
    for batch in batches:
        resource = batch.resource
        commitment = resource.private_list.commitment
        # Fast path: most records have no warning.
        if resource.findings or (commitment and commitment.warnings):
            doubts += village_data.once(_titled_doubts, resource)
        doubts += difference_doubts(village_data, resource, batch.name)
    return list(dict.fromkeys(doubts))


def list_total_doubts(village_data: VillageData, resource: Resource) -> list[Doubt]:
    """Return the doubts about one list's total: its own, and any difference from a table of totals."""
    return [*list_doubts(resource), *difference_doubts(village_data, resource)]


def _titled_doubts(village_data: VillageData, resource: Resource) -> list[Doubt]:
    remarks = list_doubts(resource) if resource.item.is_private else remarks_on(village_data, [resource])
    doubts = (remark for remark in remarks if isinstance(remark, Doubt))
    return [Doubt(with_label(resource.title, doubt)) for doubt in doubts]
