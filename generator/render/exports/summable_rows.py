"""Lists the rows and totals that can be added up, for the export's views of finances and subsidies."""

from __future__ import annotations

from collections.abc import Iterator

from generator.check.arithmetic.balances import RunningBalance
from generator.check.arithmetic.stray_totals import entry_rows
from generator.core.values.names import names_in
from generator.core.values.resource import Resource
from generator.render.exports.export_tables import LEDGER, LIST_TOTALS, ROW_KINDS, SUBSIDIES, Row
from generator.subjects.finance.ledger_file import LedgerFile
from generator.subjects.finance.rows import EntryKind
from generator.subjects.subsidies.batch import LISTS, list_batch


def summable_rows(resource: Resource, language: str = "") -> Iterator[tuple[str, Row]]:
    """Yield what ``resource`` adds to the tables of row kinds and list totals, with the table's name."""
    if resource.is_held_back or resource.item.schema.currency:
        return
    item = resource.item
    names = names_in(language)
    place = (resource.village.slug, resource.filed_period.text, resource.slug)
    if item.name == LISTS and resource.private_list.commitment:
        batch = list_batch(resource)
        amount = batch.amount
        if amount and batch.is_recovery:
            amount = -amount
        scheme = names.choice(batch.name) or None
        yield LIST_TOTALS, (*place, resource.title, batch.rows, amount, scheme, batch.kind.value)
    elif item.name in (LEDGER, SUBSIDIES) and not item.is_private:
        for index, kind, category in _entries(resource):
            standard = category and names.choice(category)
            yield ROW_KINDS, (*place, item.name, resource.table.lines[index], kind, standard, index + 1)


def _entries(resource: Resource) -> Iterator[tuple[int, str, str | None]]:
    """Yield index, kind and standard category of each row that is not a total, an opening or a transfer."""
    table = resource.table
    if not resource.item.has_check(RunningBalance):
        yield from ((index, "standard", None) for index in entry_rows(resource.item, table))
        return
    file = LedgerFile(resource)
    for index, (kind, category) in enumerate(zip(file.kinds, file.filed_as, strict=True)):
        if kind not in (EntryKind.OPENING, EntryKind.TRANSFER):
            yield index, kind.value, None if kind is EntryKind.UNCLASSIFIED else category
