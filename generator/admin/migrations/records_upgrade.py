"""What an upgrade does to a county's records, and what it reports about them."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal

from generator.admin.migrations.upgrade_files import UpgradeStep
from generator.core.values.finding import Finding


@dataclass(frozen=True, slots=True)
class Reread:
    """An unchanged file that is now read differently, with its totals of income, expense and others."""

    path: str
    logged: tuple[Decimal, Decimal, Decimal]
    now: tuple[Decimal, Decimal, Decimal]


@dataclass(frozen=True, slots=True)
class RecordsUpgrade:
    """The records that an upgrade rewrites or reads otherwise, and the new findings of published ones."""

    steps: tuple[UpgradeStep, ...] = ()
    errors: tuple[Finding, ...] = ()
    reread: tuple[Reread, ...] = ()
    doubts: tuple[Finding, ...] = ()
    # The paths of the published texts and tallies whose pages someone should compare with their files.
    to_review: tuple[str, ...] = ()
    # Stored personal text that pages mask, and that only a purge removes from the history.
    to_purge: tuple[Finding, ...] = ()
    # The lists that show only totals until the county confirms their scheme.
    unconfirmed: tuple[Finding, ...] = ()
