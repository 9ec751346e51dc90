"""Describes a submission of a village's phone numbers."""

from __future__ import annotations

from dataclasses import replace

from generator.core.language import _, join_texts, translate_message
from generator.core.values.village import Village
from generator.desk.pages.views.diff_view import RowChangeView, TableChanges
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.preview_site import DraftChange
from generator.desk.submissions.contacts import CONTACTS, FILE, contacts_in


def village_of(display_path: str, snapshot: CountySnapshot) -> Village | None:
    """Return the village whose own file is at ``display_path``; None for any other file."""
    config = snapshot.config
    folder = display_path.removeprefix(f"{config.display_path(config.settings.content)}/")
    return next((entry for entry in snapshot.county.villages if folder == f"{entry.folder}/{FILE}"), None)


def contact_changes(village: Village, display_path: str, before: bytes | None, after: bytes) -> TableChanges:
    """Return all numbers as they will be, the new ones marked, and those that go."""
    old = contacts_in(before) or ()
    new = contacts_in(after) or ()
    rows = []
    for office in (*new, *(office for office in old if office not in new)):
        text = f"{office.phone} {office.hours}".strip()
        if office in new:
            kind = "whole" if office in old else "added"
            rows.append(RowChangeView(kind, office.title, (("", "", text),)))
        else:
            rows.append(RowChangeView("removed", office.title, (("", text, ""),)))
    summary = _(
        "Villagers call these numbers with their questions. "
        "Dial each new one: it must work, and be an office's, not somebody's home."
    )
    title = join_texts(" ", (village.name, translate_message(CONTACTS.title)))
    return TableChanges(title, display_path, summary, tuple(rows), 0, False)


def contacts_preview(village: Village, content: bytes) -> DraftChange:
    """Return the village with the numbers in ``content``, to be previewed."""
    return DraftChange(replace(village, contacts=contacts_in(content) or ()), ())
