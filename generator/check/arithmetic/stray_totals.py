"""Finds total rows in tables that should have none, where pages would count the money twice.

A row that begins with 其中 ("of which") breaks down the row above it. The role ``lead`` marks the column that
names a row. A "bare" label says only "total", and not of what.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from generator.check.arithmetic.cross_table import CrossTotal
from generator.check.arithmetic.totals import total_row
from generator.core.values.entry_mark import is_marked
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.core.values.per_village import per_village
from generator.core.values.resource import Resource
from generator.core.values.surnames import SURNAMES
from generator.core.values.table import OF_WHICH, Table
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import Role, may_hold_total, proposed_role, total_name
from generator.read.tables.row_doubts import doubts_among

# 全 is a surname, but it more likely starts a total's label, such as 全组 ("whole group").
_NAME_STARTS = frozenset(SURNAMES) - {"全"}
_MIN_ROWS = 3


@per_village
def declared_total(item: DisclosureItem) -> tuple[str, str]:
    """Return the column and the label that mark total rows in the item's checks; ("", "") if none do."""
    declared = (total_row(item), *((rule.label, rule.total) for rule in item.rules(CrossTotal)))
    return next(((label, word) for label, word in declared if label and word), ("", ""))


def stray_total_findings(resource: Resource) -> Iterator[Finding]:
    """Yield an error for a total row whose figures sum other rows, and a warning for a suspected total.

    The row's label is never quoted, because it may be in a column of personal names.

    Nothing is reported for a YAML document, a table that is held back, or an item that expects total rows.
    """
    if not resource.is_held_back:
        yield from _stray_totals(resource)


def doubts_about_totals(resource: Resource) -> tuple[str, ...]:
    """Return the codes of the warnings that one of a list's rows may be a total."""
    return () if resource.is_held_back else doubts_among(_stray_totals(resource))


def counts_money_twice(resource: Resource) -> bool:
    """Return whether a table, even one that is held back, has a total or a breakdown among its entries."""
    return any(finding.is_error for finding in _stray_totals(resource))


def _stray_totals(resource: Resource) -> Iterator[Finding]:
    if resource.item.is_document or declared_total(resource.item)[0]:
        return
    table = resource.table
    # If the file states a running balance in every row, that shows each row to be a real entry. A row is then
    # reported only if its figures are the sum of other rows.
    has_stated_balances = table.schema.name_of("balance") is not None and not table.is_completed
    if not has_stated_balances and "of_which" not in resource.item.check_names:
        yield from _stray_of_which_rows(resource)
    labels = _total_labels(table)
    last = len(table) - 1
    may_be_unlabelled = not has_stated_balances and last not in labels
    if may_be_unlabelled and _ends_with_sum(table) and not is_marked(table, last):
        yield Finding.of("total-unlabelled", Place(resource.path, table.lines[-1]))
    if labels and any(field.is_numeric for field in table.schema.fields):
        yield from _labelled_totals(resource, labels, has_stated_balances=has_stated_balances)


def _labelled_totals(
    resource: Resource, labels: Mapping[int, tuple[str, str]], *, has_stated_balances: bool
) -> Iterator[Finding]:
    """Compare each row that is labelled as a total with the rows above it, those below it, and all rows."""
    table = resource.table
    row_names = table.texts.get(table.schema.name_of("lead") or "", [""] * len(table))
    entries = [
        row for row in range(len(table)) if row not in labels and not row_names[row].startswith(OF_WHICH)
    ]
    bounds = [-1, *sorted(labels), len(table)]
    sections = [
        [row for row in range(start + 1, end) if not row_names[row].startswith(OF_WHICH)]
        for start, end in pairwise(bounds)
    ]
    for number, index in enumerate(bounds[1:-1]):
        column, label = labels[index]
        place = Place(resource.path, table.lines[index], column)
        # A label such as 电费合计 ("electricity total") may describe a single payment. A bare 合计 ("total")
        # or 本月小计 ("this month's subtotal") cannot.
        is_bare = not total_name(label)
        groups = (sections[number], sections[number + 1], entries)
        if any(_is_sum(table, index, rows, is_bare=is_bare) for rows in groups):
            yield Finding.of("total-stray", place)
        # 计 ends the words for a total, such as 合计, 小计 and 累计.
        elif (is_bare or label.endswith("计")) and not has_stated_balances:
            yield Finding.of("total-suspected", place)


def entry_rows(item: DisclosureItem, table: Table) -> Sequence[int]:
    """Return the rows that can be added up: all except total rows and 其中 ("of which") rows."""
    label, word = declared_total(item)
    labels = table.texts.get(label or table.schema.name_of("lead") or "", ())
    if not word and OF_WHICH not in "".join(labels):
        return range(len(table))
    skipped = {row for row, text in enumerate(labels) if text.startswith(OF_WHICH)}
    if word:
        skipped |= {row for row, text in enumerate(labels) if text == word}
    return [row for row in range(len(table)) if row not in skipped] if skipped else range(len(table))


def _stray_of_which_rows(resource: Resource) -> Iterator[Finding]:
    """Yield an error for each 其中 ("of which") row with an amount, which would be counted twice."""
    table = resource.table
    money = [field.name for field in table.schema.fields if field.role in ("amount", "income", "expense")]
    if not money:
        return
    for field in table.schema.fields:
        if field.is_numeric and field.role != "number":
            break
        texts = table.texts.get(field.name, ())
        if OF_WHICH not in "".join(texts):
            continue
        for row, text in enumerate(texts[1:], 1):
            if text.lstrip("(（").startswith(OF_WHICH) and any(table.column(name)[row] for name in money):
                yield Finding.of("of-which-stray", Place(resource.path, table.lines[row], field.name))


def _ends_with_sum(table: Table) -> bool:
    """Return whether the last row's figures sum the rows above it, unless that row names a person.

    One figure is often the sum of two others by chance, so more rows or more columns must agree.
    """
    persons = table.texts.get(table.schema.name_of("person") or "")
    if len(table) < _MIN_ROWS or (persons and persons[-1][:1] in _NAME_STARTS):
        return False
    count = 0
    for field in table.schema.fields:
        if field.is_numeric and field.role not in ("standard", "balance", "number"):
            cells = table.column(field.name)
            above = list(filter(None, cells[:-1])) if cells[-1] else []
            if len(above) > 1 and cells[-1] == sum(above):
                count += len(above) - 1
            elif cells[-1] and set(above) != {cells[-1]}:
                return False
    # ``count`` is the number of additions that match. Three rows need three of them, and more rows two.
    return count > (2 if len(table) == _MIN_ROWS else 1)


def _total_labels(table: Table) -> dict[int, tuple[str, str]]:
    """Return the column and the label of each row that is worded like a total, by the row's index.

    Labels are looked for in the column that describes the row, and in free-text columns left of the numbers.
    """
    labels: dict[int, tuple[str, str]] = {}
    is_left = True
    for field in table.schema.fields:
        if field.type != "string":
            is_left = is_left and not field.is_numeric
        elif (is_left or field.role == "lead") and "enum" not in field.constraints:
            texts = table.texts.get(field.name, ())
            if not may_hold_total("".join(texts)):
                continue
            for index, text in enumerate(texts):
                if may_hold_total(text) and proposed_role(label := normalise_label(text)) is Role.TOTAL:
                    labels.setdefault(index, (field.name, label))
    return labels


def _is_sum(table: Table, index: int, rows: Sequence[int], *, is_bare: bool) -> bool:
    """Return whether row ``index`` is the sum of ``rows``.

    One matching column is enough if the label says only "total" (``is_bare``). Otherwise every nonzero figure
    in the row must match, and there must be at least two ``rows``.
    """
    if len(rows) < (1 if is_bare else 2):
        return False
    # A rate is not summed, and a computed balance says nothing about the row.
    skipped = ("standard", "balance") if table.is_completed else ("standard",)
    fields = (field for field in table.schema.fields if field.is_numeric and field.role not in skipped)
    matches = []
    for field in fields:
        cells = table.column(field.name)
        if cells[index]:
            matches.append(cells[index] == sum(cells[row] or 0 for row in rows))
    return any(matches) and (is_bare or all(matches))
