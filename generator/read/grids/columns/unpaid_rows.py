"""Asks the clerk about ledger rows whose text says that they are void or unpaid."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.cell_findings import answer_address
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.heading.header_rows import HeadingLabel
from generator.read.grids.heading.row_kinds import says_reversal
from generator.read.grids.heading.split_tables import has_own_heading
from generator.read.grids.schema_roles import is_free_text

UNBOOKED = lazy_regex(
    r"(?:^|(?<=[,;。(:、—-]))(?:[此本该这]一?[笔行条项单]|款项?|钱)?(?:实际|[暂尚还仍先])?"
    r"(?:(?:[未待]|没有?)(?:支付|付[款钱]?|收[款到]?|到[账帐]|[交缴][款钱纳]?|给钱?|结[账帐算]?|兑?现?付|发放?)"
    r"|挂[账帐]|欠[付着]|(?<=[尚暂仍还])欠|赊[账帐欠购销]?的?|应[收付](?:未[收付])?|打?[欠白]条"
    r"|(?:下个?月|年底|以后)再?(?:支付|[付交给收]|结[账帐算]?))(?=$|[,(:;。)、])"
)
# A description that starts with one of these words (payable, planned, accrued) suggests that no money moved.
_NO_CASH = lazy_regex(
    "应[收付交缴发]|计划(?!生育|免疫)|[拟待](?![遇制稿])|欠(?![款费])|预计|准备|打算|将要?[付收购买]|[暂尚还]?[未没]有?[付收交到结给发]|[尚暂]欠|赊|挂[账帐]"
    "|(?:下个?[月季周]|明年|年底)[再要将应拟需]|计提|摊销|提折旧|(?:固定资产)?折旧$"
)
CALLED_VOID = lazy_regex(
    r"(?:^|(?<=[,;。(:、—\[【-]))(?:[此本该这]一?[笔行条项单张])?已?(?:作废|无效|不算)(?=$|[,(:;。)、\]】-])"
    r"|[此本该这]一?[笔行条]已?作废|(?<![票据证])作废$"
)
_FIRST_CLAUSE = lazy_regex("^[^,;。(]*")
# Words that show that a remark is about another amount ("last month", "the remainder"), or that the payment
# has since been made.
OF_OTHER_MONEY = lazy_regex(
    "上[月季期年次批]|去年|含|余款|尾款|其余|剩余|已经?(?:[补重]发|[补重]打|领|到[账帐]|发|付|代领)|下[月季]度?起"
)


def ask_about_unpaid(draft: BlockDraft) -> None:
    """Report each ledger row whose summary says void or unpaid, unless it is a negative reversal.

    In a committed file the remarks are searched too, and a row with a category is assumed to be paid. Such a
    file is not searched at all if it has exactly the schema's header. Rows without an amount, and rows that
    the clerk has classified, are never reported.
    """
    lead = draft.in_role("lead")
    schema = draft.vocabulary.schema
    if lead is None or not draft.vocabulary.sides:
        return
    labels = [lead]
    settled = {*draft.plan.passed, *draft.answers.answered}
    if draft.answers.is_record:
        if has_own_heading(draft.grid, draft.table, schema):
            return
        labels += (
            one for f in schema.fields if is_free_text(f) and not f.role for one in draft.labels_of(f.name)
        )
        settled.update(draft.cells.texts(category) if (category := draft.in_role("category")) else ())
    labels = [label for label in labels if _has_state_words(draft, label)]
    _report_unpaid(draft, labels, lead=lead, settled=settled)


def _has_state_words(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether any cell of a column may say void or unpaid, without classifying the rows."""
    texts = {normalise_label(cells[label.column].text) for cells in draft.grid.rows}
    return any(any(map(find, texts)) for find in (CALLED_VOID.search, UNBOOKED.search, _NO_CASH.match))


def _report_unpaid(
    draft: BlockDraft, labels: Sequence[HeadingLabel], *, lead: HeadingLabel, settled: set[int]
) -> None:
    """Search the columns under ``labels`` for words that mean void or unpaid, except in ``settled`` rows."""
    money = [heading for role in ("income", "expense") if (heading := draft.in_role(role))]
    for label in labels:
        for row, text in draft.cells.texts(label).items():
            # Ignore words such as "last month" in a summary's first clause. In 付上月电费（未付）, "last
            # month's electricity (unpaid)", it is this row that is unpaid.
            is_about_row = not OF_OTHER_MONEY.search(_FIRST_CLAUSE.sub("", text) if label is lead else text)
            match = CALLED_VOID.search(text) or (UNBOOKED.search(text) if is_about_row else None)
            if label is lead and (begun := _NO_CASH.match(text)) and not _has_moved(draft, money, row):
                match = match or begun
            if match is None or row in settled:
                continue
            figures = [draft.cells.figures(heading).get(row, 0) for heading in money]
            if any(figures) and not (min(figures) < 0 and says_reversal(text)):
                cell = answer_address(draft.reporter.sheet, row, label.column)
                draft.report("sheet-summary-state", row, label.column, state=match[0], cell=cell)


def _has_moved(draft: BlockDraft, money: Sequence[HeadingLabel], row: int) -> bool:
    """Return whether the running balance shows that a row's amount was really paid or received.

    The row's balance is compared with those of the adjacent rows and with the possible opening balances.
    """
    balances = draft.cells.figures(label) if (label := draft.in_role("balance")) else {}
    if row not in balances:
        return False
    others = [*(balances[at] for at in (row - 1, row + 1) if at in balances), *draft.answers.openings()]
    steps = {abs(balances[row] - other) for other in others}
    return any(abs(draft.cells.figures(heading).get(row, 0)) in steps - {0} for heading in money)
