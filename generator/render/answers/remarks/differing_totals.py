"""The doubt that a table of subsidy totals and the lists of the same scheme state different sums.

A "committed" total is a row of the public table of totals, as opposed to the sum of the lists of recipients.
"""

from __future__ import annotations

from typing import NamedTuple

from generator.core.language import _, translate_term
from generator.core.values.resource import Resource
from generator.render.answers.answer import Doubt
from generator.render.answers.scheme_totals import covered_text
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import money_text
from generator.subjects.subsidies.batch import Batch


class _Difference(NamedTuple):
    """A committed total or one of the lists that differ from it, with the sentence that says so."""

    batch: Batch
    doubt: Doubt


def difference_doubts(village_data: VillageData, resource: Resource, name: str = "") -> list[Doubt]:
    """Return the differences that concern a list or a table, or only the table's scheme called ``name``."""
    differences = village_data.once(_differences).get(resource.path, ())
    return list(
        dict.fromkeys(difference.doubt for difference in differences if name in ("", difference.batch.name))
    )


def _differences(village_data: VillageData) -> dict[str, list[_Difference]]:
    """Return the differences by the path of each record that they concern."""
    by_path: dict[str, list[_Difference]] = {}
    wording = _(
        "{title}: the table of totals for {period} has {total}, but the lists for {span} total {paid}."
    )
    for scheme in village_data.schemes:
        for committed in scheme.batches:
            comparison = None if committed.is_list else scheme.comparison(committed)
            if comparison is None or comparison.agrees or committed.amount is None:
                continue
            sentence = wording.format(
                title=translate_term(scheme.name),
                period=committed.period.title,
                total=money_text(committed.amount),
                span=covered_text(comparison.listed),
                paid=money_text(comparison.listed.paid),
            )
            for batch in (committed, *scheme.lists_within(committed.period)):
                by_path.setdefault(batch.resource.path, []).append(_Difference(batch, Doubt(sentence)))
    return by_path
