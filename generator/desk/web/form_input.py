"""Validates and cleans the form fields and files that a browser sends."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from datetime import date

from werkzeug.datastructures import FileStorage

from generator.core.language import _
from generator.core.language.translate import WordedError, user_language
from generator.core.system.shown_names import mask_digits
from generator.core.values.period import Period, read_stem
from generator.desk.accounts.passwords import LONGEST
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.uploads import TableHints
from generator.importer.recognise.identity.scheme_names import typed_slug
from generator.read.formats.cells.title_dates import find_dates, times_of

SIZE_LIMIT = 32 * 1024 * 1024
FILE_LIMIT = 60
CELL_LIMIT = 2000
TEXT_LIMIT = 200
# A browser takes //host and /\host for another site.
_OWN_PATH = re.compile(r"/(?!/)[\w\-./?=&%+]*")
PASSPHRASE_LIMIT = LONGEST
_NAME_LIMIT = 80
# Control characters, and the invisible ones that set the width or direction of text.
_UNPRINTED = re.compile(r"[\x00-\x1f\x7f\u200b-\u200f\u2028-\u202e\u2060-\u2069\ufeff]")


class BadFormError(WordedError):
    """A form is invalid; the message says what to write instead."""


def text_field(form: Mapping[str, str], name: str, limit: int = TEXT_LIMIT) -> str:
    """Return a field as one line without invisible characters; raises BadFormError when it is too long."""
    text = _UNPRINTED.sub(" ", form.get(name, "")).strip()
    if len(text) > limit:
        raise BadFormError(
            _("This is too long: at most {limit} characters. Please go back and shorten it.").format(
                limit=limit
            )
        )
    return text


def display_file_name(name: str) -> str:
    """Return a name for display, never for a path: no folders, invisible characters or long numbers."""
    last = re.split(r"[/\\]", name.partition("\0")[0])[-1]
    last = mask_digits(_UNPRINTED.sub("", last).strip()) or _("file without a name")
    if len(last) <= _NAME_LIMIT:
        return last
    file_stem, dot, suffix = last.rpartition(".")
    return f"{file_stem[: _NAME_LIMIT - 8]}…{dot}{suffix[:6]}" if dot else last[:_NAME_LIMIT]


def uploads_of(files: Iterable[FileStorage]) -> list[tuple[str, bytes]]:
    """Return the uploaded files; raises BadFormError for none, too many or too large ones."""
    chosen = [file for file in files if file.filename]
    if not chosen:
        raise BadFormError(
            _("No file chosen yet. Go back and drag a table into the box, or press “Choose files”.")
        )
    if len(chosen) > FILE_LIMIT:
        raise BadFormError(_("You can upload at most {limit} files at a time.").format(limit=FILE_LIMIT))
    contents = []
    for file in chosen:
        name = display_file_name(file.filename or "")
        content = file.stream.read(SIZE_LIMIT + 1)
        if len(content) > SIZE_LIMIT:
            message = _(
                "“{name}” is over 32 MB. If the table has pictures, delete them and save again; "
                "if it is too long, split it into several files."
            )
            raise BadFormError(message.format(name=name))
        contents.append((name, content))
    return contents


def parse_table_hints(form: Mapping[str, str], snapshot: CountySnapshot) -> TableHints:
    """Return the village, item, period and slug in a form; raises BadFormError for an invalid value."""
    village, item, period, name = (text_field(form, key, 60) for key in ("village", "item", "period", "slug"))
    if village and snapshot.county.village_named(village) is None:
        raise BadFormError(_("There is no such village; please choose from the list."))
    if item and item not in snapshot.config.catalogue.versions:
        raise BadFormError(_("There is no such disclosure item; please choose from the list."))
    slug = typed_slug(name, (versions[-1] for versions in snapshot.config.catalogue.versions.values()), item)
    if slug is None:
        raise BadFormError(
            _(
                "This name cannot be used: a subsidy's name has at most 30 characters. "
                "For another table of the same period, write 2 or 3."
            )
        )
    return TableHints(village, item, parse_period(period), slug)


def scheme_titles(snapshot: CountySnapshot) -> dict[str, str]:
    """Return the title of every scheme of the county, by its slug."""
    items = (versions[-1] for versions in snapshot.config.catalogue.versions.values())
    return {slug: title for item in items for slug, title in item.schemes.items()}


def parse_period(text: str) -> str:
    """Return a period that is typed as a clerk says it, or as a file names it; raises BadFormError."""
    if not text or _is_stem(text):
        return text
    stated = times_of([find_dates(text)], None).fitting
    if len(stated) != 1:
        raise BadFormError(_("Write the period as 2026-03, 2026Q1 or 2026."))
    return stated[0].text


def spoken_period(text: str) -> str:
    """Return a period as a clerk says it, in the one language that ``parse_period`` reads."""
    if user_language() is not None:
        return text
    with suppress(ValueError, BadFormError):
        if parse_period(title := Period.parse(text).title) == text:
            return title
    return text


def _is_stem(text: str) -> bool:
    try:
        read_stem(text)
    except ValueError:
        return False
    return True


def local_target(address: str) -> str:
    """Return ``address`` if it is a page of this desk, and otherwise the home page's."""
    return address if _OWN_PATH.fullmatch(address) else "/"


def signature_in(form: Mapping[str, str]) -> tuple[str, str]:
    """Return who signs, and their passphrase; raises BadFormError where one of them is missing."""
    reviewer = text_field(form, "reviewer", 100)
    passphrase = form.get("passphrase", "")[:PASSPHRASE_LIMIT]
    if not reviewer:
        raise BadFormError(
            _("First choose which reviewer you are. If you are not registered yet, register first.")
        )
    if not passphrase:
        raise BadFormError(_("Enter your review passphrase."))
    return reviewer, passphrase


def parse_submission_form(form: Mapping[str, str]) -> dict[str, str]:
    """Return the fields of the submission form; raises BadFormError for invalid dates."""
    names = ("role", "reason", "posted_from", "posted_to", "place", "closings")
    fields = {name: text_field(form, name) for name in names}
    days = []
    for name in ("posted_from", "posted_to"):
        try:
            days.append(date.fromisoformat(fields[name]) if fields[name] else None)
        except ValueError:
            raise BadFormError(_("Write the date like 2026-03-05.")) from None
    if days[0] and days[1] and days[1] < days[0]:
        raise BadFormError(_("The last day posted is before the first; please check."))
    return fields


def picked_links(form: Mapping[str, str]) -> list[str]:
    """Return the names of the project or contract, and of the meeting, picked in ``link_lists``."""
    picked = [form[name] for name in ("link", "meeting") if form.get(name)]
    if not picked:
        raise BadFormError(_("Nothing is chosen yet. Go back and choose first."))
    return picked
