"""The words with which a record's page begins: its subtitle, its answer and a warning about its validity."""

from __future__ import annotations

from generator.core.language import _, npgettext, translate_term
from generator.core.values.resource import Resource
from generator.render.answers.answer import Answer
from generator.render.answers.expired_list import closed_sentences
from generator.render.answers.later_votes import vote_kind
from generator.render.answers.time_spans import (
    begun,
)
from generator.render.answers.village_answers import page_lead
from generator.render.data.ledger_summary import LedgerSummary
from generator.render.data.money_sums import MoneySums, sum_name
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import (
    has_bare_columns,
)
from generator.render.village.disclosure_lines import (
    resource_title,
)
from generator.render.village.period.recitals import recited_sentences, repeats_head
from generator.render.village.period.row_summaries import repeats_rows
from generator.subjects.rules.succession import latest, precedes, versions_of


def subtitle_of(resource: Resource, summary: LedgerSummary | None, *, is_named: bool) -> str:
    if is_named:
        return f"{resource.period.title} · {vote_kind(resource) or resource.item.shown_title}"
    if summary is not None and summary.income_count + summary.expense_count:
        (summary,) = MoneySums([summary]).summaries
        wording = _("{incomes} under “{income}” and {expenses} under “{expense}”")
        if has_bare_columns():
            wording = _("{incomes} under “{income}” and {expenses} under “{expense}” · Amounts in {unit}")
        return wording.format(
            income=sum_name(summary.income),
            incomes=npgettext("in a ledger", "{count} entry", "{count} entries", summary.income_count).format(
                count=summary.income_count
            ),
            expense=sum_name(summary.expense),
            expenses=npgettext(
                "in a ledger", "{count} entry", "{count} entries", summary.expense_count
            ).format(count=summary.expense_count),
            unit=translate_term(summary.unit),
        )
    # A schema without a question or description has its title in that place.
    return "" if resource.item.question == resource.item.title else translate_term(resource.item.question)


def head_answer(village_data: VillageData, resource: Resource, validity: str) -> Answer | None:
    """Return the opening answer of a record with this ``validity_remark``."""
    answer = page_lead(village_data, resource)
    if answer is None:
        return None
    if answer.lines and repeats_rows(resource, answer):
        answer = answer._replace(is_listed=True)
    recited = recited_sentences(resource, answer)
    is_repeat = repeats_head(resource, answer)
    if recited or is_repeat:
        answer = answer._replace(recited=recited, repeats_head=is_repeat)
    if validity:
        # The item's question asks what holds now.
        return answer._replace(asked=(_("Previous edition"),))
    return answer


def head_sentences(village_data: VillageData, resource: Resource) -> tuple[str, ...]:
    answer = page_lead(village_data, resource)
    sentences = (answer.sentence, *answer.details, *answer.remarks) if answer is not None else ()
    return (*sentences, *closed_sentences(village_data, resource))


def validity_remark(village_data: VillageData, resource: Resource) -> str:
    """Return a warning if a ledger is not counted, or a standing document has a later version; else ""."""
    if resource.is_uncounted:
        return _("This table is not counted in the village's balance, income or spending.")
    if resource.item.cadence != "standing":
        return ""
    siblings = versions_of(resource, village_data.items[resource.item.name])
    newest = latest(begun(village_data, siblings))
    if len(newest) != 1 or newest[0].is_held_back or not precedes(resource, newest[0]):
        return ""
    return _("This is an earlier version; the current one is “{title}”").format(
        title=resource_title(newest[0])
    )
