"""The view of one record: what every layout has, and a part for each subject.

The "bill" is a ledger's monthly statement. "Stock" templates are the built-in ones. Each part's class
explains the fields that ``PeriodView`` repeats under short names.
"""

from __future__ import annotations

from dataclasses import dataclass

from markupsafe import Markup

from generator.core.language import translate_term
from generator.core.values.resource import Resource
from generator.render.answers.answer import Answer
from generator.render.answers.elections.election_result import ElectionRound
from generator.render.answers.neutral_views import RecordWithoutSums, neutral_periods
from generator.render.answers.page_answers import card_of
from generator.render.data.village_data import VillageData
from generator.render.downloads.data_package import ResourceFiles
from generator.render.guides.guide_views import GuideView, item_guides
from generator.render.guides.question_panel import AskingView, period_asking
from generator.render.parts.charts import BarChart
from generator.render.parts.links import ListLink
from generator.render.parts.status_badges import Badge, badge_of
from generator.render.village.correction_pages import (
    CorrectionsView,
)
from generator.render.village.disclosure_lines import (
    dissolved_village_notice,
    resource_title,
)
from generator.render.village.entitlement.calculator import CalculatorView
from generator.render.village.payment_lists import PaymentsView
from generator.render.village.period.document_part import DocumentBlock, DocumentPart, document_part
from generator.render.village.period.election_part import ElectionPart, election_part, fits_guides
from generator.render.village.period.election_view import ElectionView
from generator.render.village.period.group_filter import GroupsView
from generator.render.village.period.history_part import HistoryPart, history_part
from generator.render.village.period.ledger_part import (
    Equation,
    LedgerPart,
    equations_of,
    ledger_part,
)
from generator.render.village.period.neighbours import link_to, neighbours_of
from generator.render.village.period.record_head import (
    head_answer,
    head_sentences,
    subtitle_of,
    validity_remark,
)
from generator.render.village.period.record_notices import (
    HeldBackNotice,
)
from generator.render.village.period.rows_part import RowsPart, rows_part
from generator.render.village.period.source_part import SourcePart, SourceReference, source_part
from generator.render.village.period.statute_view import StatuteView
from generator.render.village.period.subsidy_part import SubsidyPart, subsidy_part
from generator.render.village.year.month_bill import MonthBill


# This class and its parts are not frozen: each page creates them, and frozen ones take four times as long.
@dataclass(slots=True)
class PeriodView:
    """One record's page."""

    title: str
    subtitle: str
    question: str
    # The status badge.
    chip: Badge | None
    # Warns that a text is no longer in force, or that a table is not counted.
    remark: str
    # These begin with the sentence, details and remarks of ``answer``.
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
    # The answer with which the page opens.
    answer: Answer | None = None
    # The notice of a dissolved village, whose page at ``home_url`` names its successors.
    closed: str = ""
    # The panel for readers' questions.
    asking: AskingView | None = None
    guides: tuple[GuideView, ...] = ()

    @property
    def further_sentences(self) -> tuple[str, ...]:
        """Return the sentences that ``answer`` does not have."""
        if not self.answer:
            return self.sentences
        return self.sentences[1 + len(self.answer.details + self.answer.remarks) :]

    # The layouts read these fields of the parts by short names.

    @property
    def things(self) -> tuple[ListLink, ...]:
        return (*self.document.changes, *self.rows.things)

    @property
    def equations(self) -> tuple[Equation, ...]:
        return self.ledger.equations

    @property
    def bill(self) -> MonthBill | None:
        return self.ledger.bill

    @property
    def reconciled(self) -> str:
        return self.ledger.reconciled

    @property
    def reconciled_note(self) -> str:
        return self.ledger.reconciled_note

    @property
    def files(self) -> tuple[ListLink, ...]:
        return self.ledger.files

    @property
    def whole_period(self) -> ListLink | None:
        return self.ledger.whole_period

    @property
    def payments(self) -> PaymentsView | None:
        return self.subsidy.payments

    @property
    def closed_payments(self) -> PaymentsView | None:
        return self.subsidy.closed_payments

    @property
    def scheme(self) -> ListLink | None:
        return self.subsidy.scheme

    @property
    def calculator(self) -> CalculatorView | None:
        return self.subsidy.calculator

    @property
    def until(self) -> str:
        return self.subsidy.until

    @property
    def election(self) -> ElectionView | None:
        return self.votes.result

    @property
    def rounds(self) -> tuple[ElectionRound, ...]:
        return self.votes.rounds

    @property
    def facts(self) -> tuple[tuple[str, str], ...]:
        return self.document.facts

    @property
    def texts(self) -> tuple[str, ...]:
        return self.document.texts

    @property
    def blocks(self) -> tuple[DocumentBlock, ...]:
        return self.document.blocks

    @property
    def rules(self) -> StatuteView | None:
        return self.document.rules

    @property
    def later_notices(self) -> tuple[ListLink, ...]:
        return self.document.later_notices

    @property
    def later_meetings(self) -> tuple[ListLink, ...]:
        return self.document.later_meetings

    @property
    def table(self) -> Markup | None:
        return self.rows.table

    @property
    def statement(self) -> Markup | None:
        return self.rows.statement

    @property
    def groups(self) -> GroupsView | None:
        return self.rows.groups

    @property
    def charts(self) -> tuple[BarChart, ...]:
        return self.rows.charts

    @property
    def notes(self) -> tuple[str, ...]:
        return self.rows.notes

    @property
    def unchecked(self) -> str:
        return self.rows.unchecked

    @property
    def receipts(self) -> Markup | None:
        return self.rows.receipts

    @property
    def arrears(self) -> tuple[ListLink, ...]:
        return self.rows.arrears

    @property
    def is_told(self) -> bool:
        return self.rows.is_told

    @property
    def held(self) -> HeldBackNotice | None:
        return self.history.held

    @property
    def is_waiting(self) -> bool:
        return self.history.is_waiting

    @property
    def corrected(self) -> CorrectionsView | None:
        return self.history.corrected

    @property
    def corrections(self) -> tuple[tuple[str, str], ...]:
        return self.history.reasons

    @property
    def is_updated(self) -> bool:
        return self.history.is_updated

    @property
    def followed(self) -> ListLink | None:
        return self.history.followed

    @property
    def predecessors(self) -> tuple[ListLink, ...]:
        return self.history.predecessors

    @property
    def sign_off(self) -> tuple[str, ...]:
        return self.source.sign_off

    @property
    def basis(self) -> tuple[str, ...]:
        return self.source.basis

    @property
    def proof(self) -> SourceReference:
        return self.source.proof

    @property
    def download(self) -> tuple[str, str] | None:
        return self.source.download

    @property
    def spreadsheet(self) -> str:
        return self.source.spreadsheet

    @property
    def english_downloads(self) -> tuple[tuple[str, str], ...]:
        return self.source.english_downloads

    @property
    def is_table_download(self) -> bool:
        return self.source.is_table_download


def period_view(
    village_data: VillageData, resource: Resource, published: ResourceFiles, *, is_stock: bool = False
) -> PeriodView:
    """Return the view of one resource, of which the files ``published`` are offered.

    With ``is_stock``, the view leaves out the equations, charts and rounds that no stock template draws.
    """
    obligation = village_data.obligations.get(resource.path)
    is_public = village_data.page_table(resource) is not None
    title = resource_title(resource)
    is_named = title != resource.title
    subtitle = subtitle_of(resource, village_data.summaries.get(resource.path), is_named=is_named)
    if resource.path in village_data.closed:
        subtitle = ""  # The item's question asks for the names, which are no longer shown.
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
        votes=election_part(village_data, resource, has_rounds=is_public and not is_stock),
        document=document_part(village_data, resource, is_public=is_public),
        rows=rows,
        history=history_part(village_data, resource),
        source=source_part(village_data, resource, published, is_public=is_public),
        answer=card_of(head_answer(village_data, resource, remark)),
        closed=dissolved_village_notice(village_data),
        asking=period_asking(village_data, resource, title, rows.keys),
        guides=item_guides(village_data, resource.item.name) if has_guides else (),
    )


def record_variables(village_data: VillageData, resource: Resource, view: PeriodView) -> dict[str, object]:
    """Return the variables ``view`` and ``neutral_view`` for the template of a record's page."""
    # The page may show all ledgers of its period.
    is_neutral = (resource.item.name, resource.period) in neutral_periods(village_data.summaries)
    return {"view": RecordWithoutSums(view) if is_neutral else view, "neutral_view": view}


def period_answer(
    village_data: VillageData, resource: Resource
) -> tuple[tuple[Equation, ...], tuple[str, ...]]:
    """Return the equations and the sentences with which the page of a resource begins."""
    summary = village_data.summaries.get(resource.path)
    return tuple(equations_of(village_data, summary, resource)), head_sentences(village_data, resource)
