"""Finds the warnings that a ledger's own figures settle. The clerk sees them, but villagers do not.

For example, two equal payments on one day look like a duplicate, but the stated balances may prove both.
"""

from __future__ import annotations

from generator.core.values.finding import Finding
from generator.core.values.resource import Resource
from generator.render.data.item_ledger import ledger_of
from generator.render.data.ledger_summary import LedgerSummary
from generator.render.data.village_data import VillageData


def settled_warnings(village_data: VillageData, resource: Resource) -> list[Finding]:
    """Return the findings of a table that pages leave out."""
    return [finding for finding in resource.findings if is_settled(village_data, resource, finding)]


def is_settled(village_data: VillageData, resource: Resource, warning: Finding) -> bool:
    """Return whether a warning doubts equal entries or a new opening that the balances account for."""
    if warning.code not in ("repeated", "balance-unknown", "opening-undeclared"):
        return False
    summary = village_data.summaries.get(resource.path)
    lines = resource.table.lines
    if summary is None or not resource.item.is_ledger or warning.place.line not in lines:
        return False
    row = lines.index(warning.place.line)
    if warning.code == "repeated":
        return village_data.once(ledger_of, resource.item.name).proves_row(resource.path, row)
    if warning.code == "opening-undeclared" and _is_proved_first_opening(village_data, summary):
        return True
    # The heirs are the accounts whose opening gained exactly the money of accounts merged into them.
    heirs = summary.period_balance.heirs if summary.period_balance else ()
    return (resource.book_set, summary.file.series_of(row)) in (account.key for account in heirs)


def _is_proved_first_opening(village_data: VillageData, summary: LedgerSummary) -> bool:
    """Return whether written balances, as in a bank's export, give the opening of the very first ledger."""
    resource = summary.resource
    ledgers = village_data.items.get(resource.item.name, ())
    if any(ledger.period.start < resource.period.start for ledger in ledgers):
        return False
    return bool(summary.is_closing_written)
