"""Routes on which a clerk says what a published entry belongs to, without correcting its month.

A "link" ties a ledger entry to another record, such as its contract or the meeting that approved it. Links
added here are stored in the village's private folder. A "gap" is a link that the audit rules looked for and
did not find.
"""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from flask import Blueprint, abort, redirect, render_template, request
from werkzeug.wrappers import Response

from generator.check.cross_checks.links import later_links, linked_entry, links_of
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.language import _
from generator.core.values.village import distinct_names
from generator.desk.web.app_context import current_context
from generator.desk.web.form_input import BadFormError, picked_links
from generator.desk.web.reader_language import flash
from generator.importer.links.link_choices import is_worth_asking, link_choices
from generator.read.folders.find_files import LINKS
from generator.read.registers.link_file import with_line
from generator.subjects.finance.rows import LedgerEntry

links = Blueprint("links", __name__)


def _books(slug: str) -> Books:
    context = current_context()
    snapshot = context.snapshot()
    village = snapshot.county.village_named(slug) or abort(404)
    day = context.day(snapshot)
    return Books(context.statuses.checked(village, snapshot, day).package, snapshot.config, day)


def _name(entry: LedgerEntry) -> str:
    return " ".join(map(str, linked_entry(entry)))


def _lines_with_gaps(books: Books) -> set[tuple[str, int]]:
    context = current_context()
    worklist = context.flags.worklist(
        context.whole_county(),
        books.as_of,
        lambda village: village == books.village,
        is_alone=True,
    )
    return {
        (row.file, row.line) for gap in worklist.gaps.get(books.village.slug, ()) for row in gap.flag.rows
    }


@links.get("/links")
def show() -> Response | str:
    """List the account's villages, or go to its only one."""
    county = current_context().snapshot().county
    villages = [village for village in county.villages if village.kind in ("village", "community")]
    if len(villages) == 1:
        return redirect(f"/links/{villages[0].slug}")
    return render_template(
        "links.html.j2", villages=villages, names=distinct_names(villages, county.townships)
    )


@links.get("/links/<village>")
def of_village(village: str) -> str:
    """Show the entries that lack a link, largest first, and those that were linked here."""
    books = _books(village)
    gaps = _lines_with_gaps(books)
    stated = books.once(later_links)
    entries = sorted(
        (net_entry for net_entry in books.ledger.net_entries if net_entry.amount > 0),
        key=lambda net_entry: -net_entry.amount,
    )
    asked = (
        entry
        for entry in entries
        if (entry.row.resource.path, entry.row.line) in gaps or is_worth_asking(books, entry)
    )
    unlinked = [(entry, choices) for entry in asked if (choices := link_choices(books, entry))]
    linked = [
        (entry, links_of(books)[entry])
        for entry in entries
        if any(stated.get(linked_entry(entry), {}).values())
    ]
    return render_template(
        "links.html.j2", village=books.village, unlinked=unlinked, linked=linked, name_of=_name, money=money
    )


@links.post("/links/<village>")
def state(village: str) -> Response:
    """Store what an entry belongs to; without a ``link``, take back what was stored."""
    context = current_context()
    chosen = picked_links(request.form) if "link" in request.form else []
    role = context.role_in({"role": _("Accounts clerk")})

    def make() -> Mapping[Path, bytes]:
        books = _books(village)
        private = books.config.settings.private_content
        if private is None:
            raise BadFormError(
                _(
                    "This county has no private folder to keep it in. "
                    "Correct that month's ledger and fill in its link or meeting."
                )
            )
        wanted = request.form.get("entry")
        entry = next((entry for entry in books.ledger.net_entries if _name(entry) == wanted), None)
        choices = link_choices(books, entry) if entry else ()
        language = books.config.settings.language
        cells = {choice.role: choice.cell(language) for choice in choices if choice.name in chosen}
        if entry is None or len(cells) != len(chosen):
            raise BadFormError(_("This table has changed. Go back, reload and enter it again."))
        before = books.once(later_links).get(linked_entry(entry), {}) if chosen else {}
        content = with_line(
            books.package.links,
            linked_entry(entry),
            before | cells,
            by=role,
            day=books.as_of,
            language=language,
        )
        if content is None:
            raise BadFormError(
                _("The headings of {file} cannot be read. Ask the administrator to fix them first.").format(
                    file=LINKS
                )
            )
        return {private / books.village.folder / LINKS: content}

    context.office.write_evidence(make, role, context.clock(), _("Link a published entry"))
    flash(_("Noted.") if chosen else _("Taken back."))
    return redirect(request.path)
