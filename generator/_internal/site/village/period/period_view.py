"""The view of one record: what every layout has, and a part for each subject."""

from __future__ import annotations

from dataclasses import dataclass

from generator._internal.messages import translate_term
from generator._internal.model.resource import Resource
from generator._internal.site.answers.answer import Answer
from generator._internal.site.answers.page_answers import card_of
from generator._internal.site.downloads.data_package import ResourceFiles
from generator._internal.site.guides.guide_views import GuideView, item_guides
from generator._internal.site.guides.question_panel import AskingView, period_asking
from generator._internal.site.parts.links import ListLink
from generator._internal.site.parts.status_badges import Badge, badge_of
from generator._internal.site.village.disclosure_lines import (
    dissolved_village_notice,
    resource_title,
)
from generator._internal.site.village.period.document_part import DocumentPart, document_part
from generator._internal.site.village.period.election_part import ElectionPart, election_part, fits_guides
from generator._internal.site.village.period.history_part import HistoryPart, history_part
from generator._internal.site.village.period.ledger_part import (
    Equation,
    LedgerPart,
    equations_of,
    ledger_part,
)
from generator._internal.site.village.period.neighbours import link_to, neighbours_of
from generator._internal.site.village.period.record_head import (
    head_answer,
    head_sentences,
    subtitle_of,
    validity_remark,
)
from generator._internal.site.village.period.released_variables import ReleasedVariables
from generator._internal.site.village.period.rows_part import RowsPart, rows_part
from generator._internal.site.village.period.source_part import SourcePart, source_part
from generator._internal.site.village.period.subsidy_part import SubsidyPart, subsidy_part
from generator._internal.site.village_data import VillageData


# Not frozen, like its parts: one is made for each page, and a frozen one takes four times as long.
@dataclass(slots=True)
class PeriodView(ReleasedVariables):
    """One resource's page; ``remark`` warns a reader of a text that is no longer in force.

    ``closed`` is the notice of a dissolved village, whose page at ``home_url`` names its successors.
    ``chip`` is the status badge, and ``asking`` the panel for readers' questions. ``answer`` opens the page;
    ``sentences`` begin with its sentence, details and note.
    """

    title: str
    subtitle: str
    question: str
    chip: Badge | None
    remark: str
    sentences: tuple[str, ...]
    older: ListLink | None
    newer: ListLink | None
    item_title: str
    item_url: str
    home_url: str
    ledger: LedgerPart
    subsidy: SubsidyPart
    votes: ElectionPart
    document: DocumentPart
    rows: RowsPart
    history: HistoryPart
    source: SourcePart
    answer: Answer | None = None
    closed: str = ""
    asking: AskingView | None = None
    guides: tuple[GuideView, ...] = ()

    @property
    def further_sentences(self) -> tuple[str, ...]:
        """Return the sentences that ``answer`` does not have."""
        if not self.answer:
            return self.sentences
        return self.sentences[1 + len(self.answer.details + self.answer.remarks) :]


def period_view(
    village_data: VillageData, resource: Resource, published: ResourceFiles, *, is_stock: bool = False
) -> PeriodView:
    """Return the view of one resource, of which the files ``published`` are offered.

    With ``is_stock``, the view leaves out the equations and charts that the stock templates do not draw.
    """
    obligation = village_data.obligations.get(resource.path)
    is_public = village_data.page_table(resource) is not None
    title = resource_title(resource)
    subtitle = subtitle_of(
        resource, village_data.summaries.get(resource.path), is_named=title != resource.title
    )
    if resource.path in village_data.closed:
        subtitle = ""  # the item's question asks for the names, which are gone
    before, after = neighbours_of(village_data, resource)
    has_guides = after is None and fits_guides(village_data, resource)
    sentences = head_sentences(village_data, resource)
    ledger = ledger_part(village_data, resource, is_stock=is_stock)
    subsidy = subsidy_part(village_data, resource)
    # A page that has only a bill draws the bill's own bars, and the stock list of payees has no chart.
    is_bill_only = ledger.bill is not None and not ledger.equations
    is_payees_only = is_stock and subsidy.payments is not None and resource.item.layout == "list"
    rows = rows_part(
        village_data, resource, ledger, sentences, has_charts=not (is_bill_only or is_payees_only)
    )
    remark = validity_remark(village_data, resource)
    return PeriodView(
        title=title,
        subtitle=subtitle,
        question=translate_term(resource.item.question),
        chip=badge_of(obligation) if obligation is not None else None,
        remark=remark,
        sentences=sentences,
        older=link_to(village_data, before),
        newer=link_to(village_data, after),
        item_title=resource.item.shown_title,
        item_url=village_data.item_url(resource.item.name),
        home_url=village_data.url,
        ledger=ledger,
        subsidy=subsidy,
        votes=election_part(village_data, resource, is_public=is_public),
        document=document_part(village_data, resource, is_public=is_public),
        rows=rows,
        history=history_part(village_data, resource),
        source=source_part(village_data, resource, published, is_public=is_public),
        answer=card_of(head_answer(village_data, resource, remark)),
        closed=dissolved_village_notice(village_data),
        asking=period_asking(village_data, resource, title, rows.keys),
        guides=item_guides(village_data, resource.item.name) if has_guides else (),
    )


def period_answer(
    village_data: VillageData, resource: Resource
) -> tuple[tuple[Equation, ...], tuple[str, ...]]:
    """Return the equations and the sentences with which the page of a resource begins."""
    summary = village_data.summaries.get(resource.path)
    return tuple(equations_of(village_data, summary, resource)), head_sentences(village_data, resource)
