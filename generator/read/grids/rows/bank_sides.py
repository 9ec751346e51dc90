"""Decides whether 借 (debit) is income, as in a cash book, or expense, as on a bank statement.

Income and expense are the two sides. A line is a row's amounts, its ``flow`` income less expense; ``facts``
is what else is known of the table.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.read.formats.cells.header_names import side_in
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.quoting import typed
from generator.read.formats.cells.row_words import side_by_verb
from generator.read.grids.columns.column_plan import ColumnPlan
from generator.read.grids.heading.header_rows import MappedColumn, TableBlock
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.row_data.figure_line import FigureLine, TableFacts
from generator.read.grids.row_data.row_answers import RowAnswers
from generator.read.grids.row_data.row_records import ReadContext
from generator.read.grids.sums.balance_chain import follow_balances

# Words of a bank statement. ``_BOOK`` has those of a cash book, and ``_OWN_TITLE`` those of a village's
# notice.
_BANK = lazy_regex("交易明细|对账单|账户明细|银行流水|户名|对方账[号户]|交易日期|交易时间|对手|附言|交易渠道")
# An account title that ends in 收入 (income), 支出 (expense) or 费用 (costs), perhaps after its code.
_ACCOUNT = lazy_regex(r"[\W\d_]*[^\W\d_]{2,5}(收入|支出|费用)(?![^\W\d_])")
_OWN_TITLE = lazy_regex("收支|财务|公[开示布]|账目")
_BOOK = lazy_regex("日记账|明细账|现金|凭证|科目")


def settle_sides(
    context: ReadContext,
    table: SheetTable,
    plan: ColumnPlan,
    lines: Sequence[FigureLine],
    facts: TableFacts,
    answers: RowAnswers,
) -> TableBlock | None:
    """Return a copy of the first block with income and expense swapped, if they were mapped wrongly.

    The running balances decide, unless both the sheet's layout and the row summaries contradict them. Without
    balances, the layout decides unless the summaries disagree. The summaries alone never decide. If the
    evidence is inconclusive, ask the clerk and return None.

    Also return None if the mapping is right, or the two columns are not headed just "debit" and "credit".
    """
    block = plan.blocks[0]
    pair = [column for column in block.columns if column.field.name in (facts.sides or ())]
    is_ambiguous = all(column.heading[:1] in "借贷" and not side_in(column.heading) for column in pair)
    if len(pair) != 2 or not is_ambiguous:
        return None
    income = next(column for column in pair if column.field.role == "income")
    debit, credit = pair if pair[0].heading.startswith("借") else pair[::-1]
    # Each vote is positive to keep income and expense as mapped, negative to swap them, or 0 for no opinion.
    as_mapped, swapped = (len(follow_balances(lines, facts, sign).moving) for sign in (1, -1))
    # The vote of any evidence for a cash book: it agrees with the mapping if debit is mapped to income.
    as_book = 1 if income is debit else -1
    words = _by_words(lines, context.schema)
    layout_vote = as_book * _by_layout(table, plan, reads_like_book=words == as_book)
    account_vote = _by_accounts(context, table, lines) if words else 0
    account_vote = account_vote if account_vote == words else 0
    written = {label.column: label.original for label in table.heading.labels if label.original}
    names = (name for column in pair for name in (column.heading, written.get(column.index)))
    is_answered = not answers.headings.isdisjoint(map(normalise_label, filter(None, names)))
    vote = _weigh_votes(
        balances=as_mapped - swapped,
        layout=layout_vote,
        words=words,
        accounts=account_vote,
        is_answered=is_answered,
    )
    if not vote and any(line.flow for line in lines):
        headings = {
            "debit": typed(written.get(debit.index) or debit.heading),
            "credit": typed(written.get(credit.index) or credit.heading),
        }
        row = table.heading.row + table.heading.depth - 1
        context.reading.findings += [
            context.reporter.finding("sheet-sides-open", row, column.index, **headings) for column in pair
        ]
    if vote >= 0:
        return None
    if income is debit:
        context.report("sheet-bank-sides")
    return _with_swapped_fields(block, pair)


def _weigh_votes(*, balances: int, layout: int, words: int, accounts: int, is_answered: bool) -> int:
    """Return the deciding vote: positive to keep income and expense as mapped, negative to swap, 0 to ask."""
    if layout == words and layout * balances < 0:
        # Only the balances disagree. They may be overdrafts written without a minus, so the clerk decides.
        return int(is_answered)
    if balances:
        return balances
    if layout == words != 0:
        return layout
    if is_answered:
        return 1
    return accounts or (0 if words else layout)


def _with_swapped_fields(block: TableBlock, pair: Sequence[MappedColumn]) -> TableBlock:
    other = {pair[0].index: pair[1].field, pair[1].index: pair[0].field}
    columns = tuple(replace(column, field=other.get(column.index, column.field)) for column in block.columns)
    return block._replace(columns=columns)


def _by_layout(table: SheetTable, plan: ColumnPlan, *, reads_like_book: bool) -> int:
    """Return 1 if titles, headings and file names suggest a cash book, -1 for a bank statement, else 0."""
    if _BOOK.search("".join([*table.titles, *plan.around])):
        return 1
    texts = "".join([*table.titles, *table.heading.texts, *plan.around])
    bank_words = set(_BANK.findall(texts))
    if len(bank_words) > 1:
        return -1
    if _BOOK.search(texts):
        return 1
    # A title such as 财务公开 (financial disclosure) marks a cash book only if the summaries read like one.
    return int(reads_like_book and not bank_words and bool(_OWN_TITLE.search("".join(table.titles))))


def _by_accounts(context: ReadContext, table: SheetTable, lines: Sequence[FigureLine]) -> int:
    """Return 1 if every row's account title (科目) agrees with its being income or expense.

    Return -1 if every title contradicts it, and 0 if the titles are mixed or any is unclear.
    """
    indexes = [label.column for label in table.heading.labels if "科目" in label.text]
    votes = set()
    for line in lines:
        if line.flow and line.worded is None:
            sides = (_side_of_account(context.grid.rows[line.row][index].text) for index in indexes)
            side = next(filter(None, sides), "")
            votes.add(_vote(line, side))
    return votes.pop() if len(votes) == 1 else 0


def _vote(line: FigureLine, side: str) -> int:
    """Return 1 if a row's amount is on the ``side`` that its words suggest, -1 if not, and 0 for no side."""
    if not side:
        return 0
    return 1 if (line.flow > 0) == (side == "income") else -1


def _side_of_account(account: str) -> str:
    """Return "income" or "expense" for an account title such as 补助收入 (subsidy income), else ""."""
    match = _ACCOUNT.match(account)
    if match is None:
        return ""
    return "income" if match[1] == "收入" else "expense"


def _by_words(lines: Sequence[FigureLine], schema: TableSchema) -> int:
    """Return 1 if the rows' descriptions agree with income and expense as mapped, -1 if they disagree.

    Either result needs three quarters of the rows whose wording suggests a direction. Otherwise return 0.
    """
    votes = []
    for line in lines:
        side = side_by_verb(line.label)
        if not side:
            named = {side for word, side in schema.rows.keywords if word in line.label}
            side = named.pop() if len(named) == 1 else ""
        if side and line.flow and line.worded is None:
            votes.append(_vote(line, side))
    margin = sum(votes)
    # Require only three quarters of the rows to agree, because refunds and misread words vote the wrong way.
    if not votes or 2 * abs(margin) < len(votes):
        return 0
    return 1 if margin > 0 else -1
