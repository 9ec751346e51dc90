"""Reports a file whose layout cannot be read by one error, which shows the form of its item.

The readers yield a finding for each thing that they miss. Every report of ``check``, the commit hook and
``import`` passes those findings through ``with_form``.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import NamedTuple

from generator.check.reports.finding_text import where_of
from generator.core.language import _, join_clauses, join_texts, translate_message, translate_term, with_hint
from generator.core.language.findings.record_findings import REWRITE
from generator.core.language.report_lines import CONTINUATION
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem

# The errors which say that the reader did not recognise a file's headings, keys or structure.
_LAYOUT = frozenset(
    (
        *("file-empty", "header-absent", "header-missing", "header-unknown", "header-duplicate"),
        *("yaml-table", "statement-row", "document-empty", "tally-layout", "value-shape", "part-shape"),
        *("key-unknown", "key-absent", "list-misspelt", "sheet-header-absent", "sheet-heading-unknown"),
        *("sheet-heading-twice", "sheet-column-missing", "sheet-column-matters"),
    )
)
# The privacy scan's errors about names. In a document, such names are outside the fields that pages show.
_STRAY_NAMES = frozenset(("party-column", "person-list"))
# The other errors after which the writer may need the form. Each keeps its own advice.
_NEEDS_FORM = frozenset(
    (
        *("period-unknown", "file-type", "mapping-proposed", "sheet-note-unclear"),
        *("item-must-be-private", "person-list", "unread-file"),
    )
)
_MISSING = "cell-required"
_UNSHOWN = "extra-unshown"
# What the readers also report when a column or a key was not recognised.
_CONSEQUENCES = frozenset(
    (_MISSING, _UNSHOWN, "key-duplicate", "sheet-heading-left", "document-line-open", "document-inferred")
)
_MOST_PLACES = 6


class FormChoice(NamedTuple):
    """Which form to show for a file. ``suffix`` is the file's own, and ``day`` is in its period."""

    item: DisclosureItem
    language: str
    suffix: str
    day: date | None = None


def may_need_form(finding: Finding) -> bool:
    """Return whether a finding is an error for which ``with_form`` may show the form."""
    kind = _kind(finding)
    return finding.is_error and kind in {*_LAYOUT, *_STRAY_NAMES, *_NEEDS_FORM, _MISSING}


def with_form(findings: Sequence[Finding], choice: FormChoice) -> list[Finding]:
    """Return the findings of one file, with one error in place of those that its layout causes."""
    errors = [finding for finding in findings if finding.is_error]
    names = [error for error in errors if _kind(error) in _STRAY_NAMES]
    causes = [error for error in errors if error.code in _LAYOUT]
    explained = set(causes)
    if choice.item.is_document:
        explained.update(names)
        causes = causes or names or _fields_under_other_keys(findings)
    if causes:
        others = [other for other in findings if other not in explained and other.code not in _CONSEQUENCES]
        return [_showing_form(_as_one(causes), choice, _missing_columns(causes)), *others]
    # A column that is refused for its names needs no warning that it is left off the site.
    kept = [finding for finding in findings if not names or finding.code != _UNSHOWN]
    first = next((error for error in errors if _kind(error) in _NEEDS_FORM), None)
    return [_showing_form(finding, choice) if finding is first else finding for finding in kept]


def _fields_under_other_keys(findings: Sequence[Finding]) -> list[Finding]:
    """Return the errors of a document's missing fields, if it has unknown keys that may hold them."""
    if not any(finding.code == _UNSHOWN for finding in findings):
        return []
    return [finding for finding in findings if finding.code == _MISSING]


def _kind(finding: Finding) -> str:
    """Return a finding's code as the commit hook prints it."""
    return finding.code.removeprefix("private-")


def _as_one(causes: Sequence[Finding]) -> Finding:
    """Return the only error, or one that names the places of several."""
    first = causes[0]
    if len(causes) == 1 or _kind(first) in _STRAY_NAMES:
        return first
    places = list(dict.fromkeys(filter(None, map(where_of, causes))))
    if len(places) > _MOST_PLACES:
        places[_MOST_PLACES:] = ["…"]
    message = _("The layout of this file was not understood ({places})").format(places=join_clauses(places))
    hint = translate_message(REWRITE)
    if any("typed" in cause.facts for cause in causes):
        by_option = _(
            "Or map each of these columns with --map HEADING=COLUMN, or omit it with --map HEADING="
        )
        hint = with_hint(hint, by_option)
    if any(cause.code == "sheet-column-missing" for cause in causes):
        hint = with_hint(hint, _("Or give a missing column one value for all rows with --set COLUMN=VALUE"))
    return Finding(first.code, Place(first.place.file), message, hint, first.severity)


def _missing_columns(causes: Sequence[Finding]) -> list[str]:
    """Return the columns that a file lacks. A village with several accounts needs further ones."""
    return [
        cause.place.column or ""
        for cause in causes
        if cause.code in ("header-missing", "sheet-column-missing")
    ]


def _showing_form(error: Finding, choice: FormChoice, missing: Sequence[str] = ()) -> Finding:
    # Most reports have no such error, and need not wait for the readers' modules.
    from generator.check.reports.example_form import ExampleForm

    item = choice.item
    suffix = choice.suffix
    if suffix not in ("csv", "yaml") or suffix not in item.formats:
        suffix = item.formats[0]
    lines = ExampleForm(item, choice.language, choice.day, missing).lines(suffix)
    # A report appends the code to the last line, which must therefore not be a line of the form.
    ending = _("This is the form of “{item}” as a .{suffix} file. Replace its examples with your own values")
    ending = ending.format(item=translate_term(item.title), suffix=suffix)
    hint = join_texts(CONTINUATION, (error.hint, CONTINUATION.join(lines), ending))
    return replace(error, hint=hint, facts={})
