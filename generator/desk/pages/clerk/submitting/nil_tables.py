"""Finds the periods that a village may declare 本期无 (nothing to report), and builds the declaration.

An "obligation" is one item that a village must publish for one period. It is open until it is published.
"""

from __future__ import annotations

from datetime import timedelta

from generator.check.calendar.obligations import Obligation, obligations_of
from generator.core.config.folder_names import item_file
from generator.core.values.period import Period
from generator.core.values.village import Village
from generator.desk.pages.clerk.submitting.build_submission import NOTHING
from generator.desk.pages.clerk.submitting.earlier_submissions import period_of
from generator.desk.submission_service import (
    SubmittedTable,
)
from generator.desk.web.app_context import AppContext


def open_periods(context: AppContext, village: Village) -> list[Obligation]:
    """Return a village's open obligations that are not submitted, then those that end with this month."""
    snapshot = context.snapshot()
    package = context.package_of(village)
    waiting = {period_of(path) for entry in context.handed_in()[0] if entry.is_open for path in entry.paths}
    display_path_of = snapshot.config.display_path
    today = context.day(snapshot)
    unanswered: dict[str, Obligation] = {}
    for day in (today, Period.holding(today, "month").end + timedelta(days=1)):
        for entry in obligations_of(package, snapshot.config, day):
            is_open = entry.is_open and entry.resource is None
            if is_open and period_of(display_path_of(nil_table(village, entry, context).path)) not in waiting:
                unanswered.setdefault(obligation_key(entry), entry)
    return list(unanswered.values())


def obligation_key(obligation: Obligation) -> str:
    """Return how a form names an obligation."""
    return f"{obligation.item.name}/{obligation.period.text}"


def nil_table(village: Village, obligation: Obligation, context: AppContext) -> SubmittedTable:
    """Return the empty table that declares an obligation 本期无."""
    settings = context.snapshot().config.settings
    base = (settings.private_content or settings.content) if obligation.item.is_private else settings.content
    path = (
        base
        / village.folder
        / obligation.item.name
        / f"{obligation.period.text}.{obligation.item.formats[0]}"
    )
    return SubmittedTable(
        village=village,
        item=obligation.item.name,
        stem=obligation.period.text,
        path=item_file(path),
        content=b"",
        seen="",
        register=NOTHING,
    )
