"""Splits two tables that stand side by side although their headings differ."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.grids.heading.header_rows import (
    Heading,
    HeadingLabel,
    is_serial_heading,
    split_blocks,
)

# Words for two aspects of one payment, such as collected by, guardian, account holder, due and paid.
_OF_ONE_PAYMENT = lazy_regex("领|代|监护|户名|应|实|申")
_NAME_ROLES = {"lead", "person"}
_MONEY_ROLES = {"amount", "income", "expense"}
_LEADING_ROLES = {"serial", "date", "voucher", "group"}


def blocks_of(
    heading: Heading, vocabulary: Vocabulary, width: int
) -> list[tuple[int, int, list[HeadingLabel]]]:
    """Return the tables that stand side by side: first column, last column, labels."""
    labels = [label for label in heading.labels if label.text]
    blocks = split_blocks(heading, vocabulary, width)
    if len(blocks) > 2:
        return blocks
    roles = [_role(label, vocabulary) for label in labels]
    indexes = [index for index in range(2, len(labels) - 1) if _splits_at(labels, roles, index)]
    if not indexes or (len(blocks) == 2 and len(blocks[0][2]) == indexes[-1]):
        return blocks

    def preference(index: int) -> tuple[bool, bool, bool, int]:
        follows_empty_column = labels[index].column > labels[index - 1].column + 1
        has_new_upper_heading = labels[index].upper != labels[index - 1].upper
        repeats_field = roles[index] in roles[:index]
        return follows_empty_column, has_new_upper_heading, repeats_field, -index

    index = max(indexes, key=preference)
    return [(0, labels[index].column - 1, labels[:index]), (labels[index].column, width - 1, labels[index:])]


def _role(label: HeadingLabel, vocabulary: Vocabulary) -> str:
    column = vocabulary.field_of(label.upper, label.lower)
    if is_serial_heading(label):
        return "serial"
    if column is None:
        return "amount" if vocabulary.is_amount(label.lower) else label.text
    return column.role or column.name


def _splits_at(labels: Sequence[HeadingLabel], roles: Sequence[str], index: int) -> bool:
    """Return whether the headings before ``index`` and those from it on are each a whole table."""
    left = set(roles[:index])
    right = set(roles[index:])
    if not all(side & _NAME_ROLES and side & _MONEY_ROLES for side in (left, right)):
        return False
    if roles[index] not in _NAME_ROLES | _LEADING_ROLES or ("date" in left) != ("date" in right):
        return False
    if "person" not in left:
        # Two ledgers both have dates, and both or neither has a balance. The left one must lack income or
        # expense, or else it would be a whole ledger.
        return "date" in left and "balance" not in left ^ right and not {"income", "expense"} <= left
    # "Name, amount due, collected by, amount paid" is one table. A real second list has its own row numbers,
    # dates or groups, follows an empty column, or has exactly the same fields.
    if left & right & _LEADING_ROLES or labels[index].column > labels[index - 1].column + 1:
        return True
    return left == right and not any(_OF_ONE_PAYMENT.search(label.lower) for label in labels)
