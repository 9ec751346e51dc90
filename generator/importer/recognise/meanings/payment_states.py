"""Reports rows whose status, note or description says that the money was not paid.

A state is a payment's status, such as 已发放 (paid) or 退回 (returned). ``draft`` is the column mapping in
progress; ``vocabulary.sides`` is set for ledgers, and the role ``lead`` is a transaction's summary.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from decimal import Decimal

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.batch_name import BatchKind
from generator.importer.recognise.batch_words import RECOVERY, batch_words
from generator.importer.recognise.item_reading import ItemReading
from generator.read.formats.cells.amounts import is_nothing
from generator.read.formats.cells.meanings.payment_marks import STATUSES
from generator.read.formats.cells.quoting import quoted_heading, typed
from generator.read.grids.cell_findings import CellFinding, answer_address
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.state_words import (
    DONE,
    FAILURE_HEADING,
    NO,
    PERSONAL_STATUS_HEADING,
    PROPOSED,
    SETTLED,
    STATUS_HEADING,
    WHETHER_SETTLED,
    status_reader,
)
from generator.read.grids.heading.header_rows import HeadingLabel

_REVERSAL = lazy_regex("退[回汇票]|冲正")
_LONGEST_STATE = 6


def report_states(draft: BlockDraft, label: HeadingLabel, code: str = "sheet-state") -> bool:
    """Report each entry whose state contradicts its payment; return whether there is one."""
    if not draft.is_of_payments and not draft.vocabulary.sides:
        return False
    texts = draft.cells.texts(label)
    worded = _unpaid_wording(draft, label, texts)
    states = _unpaid_states(draft, label, texts, worded)
    if draft.in_role("balance") is not None:
        # Money that came back, or a reversal, moved the balance like any other entry.
        states = {row: state for row, state in states.items() if not _REVERSAL.search(state)}
    if not states:
        return False
    money = [other_label for role in ("amount", "income", "expense") if (other_label := draft.in_role(role))]
    rows = []
    for row in states:
        if row not in draft.plan.passed and any(draft.cells.figures(column).get(row) for column in money):
            rows.append(row)
    # The heading of a status column is not a person's name, so it may be quoted.
    heading = draft.heading(label) if draft.reporter.hides(label.text) else quoted_heading(label.text)
    for row in rows:
        if row in draft.answers.answered:
            continue
        message_args = {"heading": heading, "typed": typed(heading), "state": _quoted(draft, states[row])}
        message_args["cell"] = answer_address(draft.reporter.sheet, row, label.column)
        # Leaving the column out of an earlier sheet did not pay this row.
        row_code = code if draft.is_just_mapped(label) else "sheet-state"
        draft.report(row_code, row, label.column, **message_args)
    return bool(rows)


def ask_if_proposed(draft: BlockDraft) -> None:
    """Ask about amounts that are headed as proposed. An answer for an earlier list does not pay this one."""
    label = draft.in_role("amount")
    if label is None or not draft.is_of_payments or not PROPOSED.search(label.text):
        return
    if not draft.is_just_mapped(label):
        schema = draft.vocabulary.schema
        draft.ask_meaning(
            label,
            schema.field_named(str(schema.name_of("amount"))),
            _("is money that has not been paid yet"),
        )


def is_all_done(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column of statuses only confirms that every row of a list was paid."""
    texts = draft.cells.texts(label).values()
    are_done = all(DONE.fullmatch(text) and not PROPOSED.search(text) for text in texts)
    return draft.is_of_payments and are_done and _holds_states(draft, label)


def ask_about_recoveries(reading: ItemReading) -> Iterator[CellFinding]:
    """Ask about each row that would count as paid, but mentions a recovery or is of an unknown kind."""
    batches = reading.batches
    if batches is None or reading.options.keeps_plain:
        return
    titled = [batch_words(text).kind for text in (*reading.titles[:1], *reading.answers.names)]
    if BatchKind.RECOVERED in (*titled, reading.item.batch_of(reading.slug).kind):
        return
    amount = reading.schema.name_of("amount") or ""
    for record in reading.records:
        kind = batches.words_of(record.row, record.cells.get(amount, "")).kind
        is_open = kind is not BatchKind.RECOVERED and record.row not in reading.answered
        mentions = (RECOVERY.search(cell.text) for cell in reading.grid.rows[record.row])
        if is_open and (record.row in batches.unclear or any(mentions)):
            yield reading.ask("sheet-recovery-unclear", record, amount)


def _unpaid_states(
    draft: BlockDraft, label: HeadingLabel, texts: Mapping[int, str], worded: Mapping[str, str]
) -> dict[int, str]:
    """Return the state of each row that may not have been paid; "" where the state is suspiciously blank."""
    states = dict(worded)
    blank: list[int] = []
    if FAILURE_HEADING.search(label.text):
        states = {text: text for text in texts.values() if text not in (*NO, "0", "正常")} | states
    elif _holds_states(draft, label):
        states = {text: text for text in _unusual(texts)} | states
        blank = _blank_among_paid(draft, texts)
    return {row: states[text] for row, text in texts.items() if text in states} | dict.fromkeys(blank, "")


def _unpaid_wording(draft: BlockDraft, label: HeadingLabel, texts: Mapping[int, str]) -> dict[str, str]:
    """Map each text that says a payment is void, failed or is still due to the words that say so.

    A column that is stored is judged later, together with the totals, by ``prove/unpaid_entries.py``.
    """
    if any(column.index == label.column for column in draft.columns):
        return {}
    written = {cell: texts[row] for row, cell in draft.cells.written(label).items()}
    reader = status_reader(label.text, written, draft.vocabulary.schema)
    states = {written[cell]: reader.explicit_words(cell) for cell in reader.candidates(written)}
    return {text: words for text, words in states.items() if words}


def _holds_states(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column says how each payment stands: by its heading, or by 同意 in most rows."""
    if STATUS_HEADING.search(label.text) and not PERSONAL_STATUS_HEADING.search(label.text):
        return True
    texts = draft.cells.texts(label).values()
    done_count = sum(len(text) > 1 and text != "正常" and DONE.fullmatch(text) is not None for text in texts)
    return label in draft.unplaced and 2 * done_count >= len(texts) > 0


def is_done(text: str) -> bool:
    """Return whether a remark only says that all is well: 已发放, 正常, 无."""
    return is_nothing(text) or DONE.fullmatch(text) is not None


def says_settled(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column of a register says that some rows are settled, sold or ended."""
    texts = set(draft.cells.texts(label).values())
    if WHETHER_SETTLED.search(label.text):
        return bool(texts - {*NO, "未结清", "未还清"})
    return any(map(SETTLED.search, texts))


def _blank_among_paid(draft: BlockDraft, texts: Mapping[int, str]) -> list[int]:
    """Return the few persons without a state, in a list that says of most that they were paid."""
    amount = draft.in_role("amount") if draft.is_of_payments else None
    figures = draft.cells.figures(amount) if amount else {}
    paid = sum(DONE.fullmatch(text) is not None for text in texts.values())
    blank = []
    section_sum = Decimal(0)
    whole = Decimal(0)
    amount_counts = Counter(figure for row, figure in figures.items() if row in texts)
    stated = sum(amount_counts.elements())
    for row, figure in figures.items():
        if row in texts:
            section_sum += figure
            whole += figure
            continue
        # A total or a subtotal, by whatever name, has no state either.
        if figure in amount_counts or figure not in (section_sum, whole, stated):
            blank.append(row)
        section_sum = Decimal(0)
    return blank if len(blank) < paid else []


def _unusual(texts: Mapping[int, str]) -> list[str]:
    """Return the states that say no, or differ from that of most rows without saying that all is well."""
    counts = Counter(texts.values())
    others = [text for text, _count in counts.most_common() if not DONE.fullmatch(text)]
    has_usual = len(others) == len(counts) and bool(others) and others[0] not in NO
    return others[1:] if has_usual else others


def _quoted(draft: BlockDraft, state: str) -> str:
    """Return a state as a finding may quote it: a longer text may say who fetched the money, or why not."""
    if not state:
        return _("(empty)")
    is_short = len(state) <= _LONGEST_STATE and "代" not in state
    is_plain = is_short or STATUSES.explicit_words(state) == state
    return state if is_plain and not draft.reporter.hides(state) else draft.reporter.shown(state)
