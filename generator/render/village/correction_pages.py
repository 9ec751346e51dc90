"""Words corrections for the page of each record and for the village's page of corrections.

Here a "record" is one data file. ``correction.shown`` is set if a page changed although its file did not.
``table.entered`` holds the directly edited rows, and its ``effects`` the resulting changes of balances.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from generator.compare.changes.meanings import (
    BatchRefiled,
    BookAdded,
    ColumnRecounted,
    ColumnRedefined,
    EntriesArrived,
    EntriesLeft,
    OwnerChanged,
    RefusedBySchema,
    TotalsChanged,
)
from generator.compare.changes.rows.file_diff import LIST_DIGEST
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.changes.rows.table_diff import RowChange
from generator.compare.corrections.correction_kinds import CorrectionKind
from generator.compare.corrections.correction_phrases import (
    deleted_measure,
    reason_text,
    record_title,
    shown_lines,
    withdrawn_text,
)
from generator.compare.corrections.followers import newness
from generator.compare.corrections.former_rows import successor_lines
from generator.compare.corrections.moved_money import moved_money
from generator.compare.corrections.record_corrections import Correction
from generator.compare.corrections.row_names import has_public_numbers
from generator.compare.corrections.row_sentences import plan_headline, row_sentences, sentence_count
from generator.compare.diff.diff_phrases import (
    column_lines,
    effect_text,
    refusal_text,
    renumbered_lines,
)
from generator.compare.diff.diff_text import edits_text
from generator.compare.diff.meaning_phrases import meaning_lines
from generator.core.language import _, join_list, join_statements, ngettext, translate_message, translate_term
from generator.core.values.resource import Resource
from generator.core.values.shown_records import REARRANGED, REPLACED_VERSIONS
from generator.core.values.site import File, NavEntry
from generator.read.record_path import parse_record_path
from generator.render.data.money_sums import MoneySums
from generator.render.data.village_data import VillageData
from generator.render.feeds.correction_reasons import (
    ACCOUNT,
    first_public,
    offices_of,
    own_corrections,
)
from generator.render.parts.number_text import day, in_unit, unrounded
from generator.render.parts.roles import role_text
from generator.render.village.corrected_rows import changes_only_current_rows, row_fragment
from generator.render.village.withdrawn_records import FormerView

# Rows shown per correction on the record's page; further rows are only counted.
_MOST_ROWS = 60
# Enough digits of a hash to distinguish versions and to find them in the publication log. Ten or more
# would now and then read as a telephone number, and the scan for personal data would stop the publication.
_DIGITS = 8
# The "meanings" (what a correction amounts to) that are listed with the sums rather than with the rows.
_OF_FIGURES = (
    EntriesLeft,
    EntriesArrived,
    TotalsChanged,
    OwnerChanged,
    BookAdded,
    BatchRefiled,
    ColumnRedefined,
    ColumnRecounted,
    RefusedBySchema,
)


class Attribution(NamedTuple):
    """When a correction was made, by which roles, and who reviewed it."""

    day: str = ""
    makers: str = ""
    review: str = ""


_UNATTRIBUTED = Attribution()


class CorrectionView(NamedTuple):
    """One correction, worded for a page."""

    # The title and address of the record's page.
    title: str
    url: str
    heading: str
    reason: str
    # The correction needs a reason, and has none.
    is_unexplained: bool
    # The summary lines.
    sums: tuple[str, ...]
    # A sentence for each changed row, with its old and new values.
    rows: tuple[str, ...]
    commit: str
    # Says how far the heading can be trusted.
    source: str = ""
    # Those of the ``sums`` that follow from the rows.
    effects: tuple[str, ...] = ()
    # The folded rows of a withdrawn record. Only the page of corrections has them.
    former: FormerView | None = None
    # Appended to ``url``, this leads to the first corrected row.
    fragment: str = ""
    # The most changed figure of a plan. With this headline, the page folds ``rows`` away.
    headline: str = ""
    has_only_current_rows: bool = False
    # The parts of ``heading``, apart from the kind of correction.
    attribution: Attribution = _UNATTRIBUTED

    @property
    def is_shown_at_rows(self) -> bool:
        """Return whether the histories of the record's rows say all that this correction did."""
        return self.has_only_current_rows and self.sums == self.effects


class CorrectionsView(NamedTuple):
    """All corrections of one record, newest first; ``first`` states its first publication."""

    first: str
    entries: tuple[CorrectionView, ...]


def corrections_url(village_data: VillageData) -> str:
    """Return the address of the village's page of corrections."""
    return f"{village_data.url}corrections/"


def corrections_entry(village_data: VillageData) -> Iterator[NavEntry]:
    """Yield the menu's line for the page of corrections, where there is such a page."""
    if village_data.corrections.is_known:
        yield NavEntry(_("Corrections log"), corrections_url(village_data))


def period_corrections(village_data: VillageData, path: str) -> CorrectionsView | None:
    """Return the corrections of the record at ``path``; None where there are none."""
    record_corrections = own_corrections(village_data, path)
    # An entry that moved to another file is reported there, and changed this record's figures too.
    elsewhere = [
        entry for entry in village_data.corrections.entries if path in entry.sources and entry.changes
    ]
    views = [
        (newness(correction), correction_view(village_data, correction, _MOST_ROWS))
        for correction in record_corrections
    ]
    for correction in elsewhere:
        view = correction_view(village_data, correction, _MOST_ROWS)
        views.append((newness(correction), view._replace(has_only_current_rows=False)))
    if not views:
        return None
    views.sort(key=lambda pair: pair[0], reverse=True)
    when, is_logged = first_public(village_data, path)
    text = (
        _("First published on {day}, according to the publication log")
        if is_logged
        else _("First posted on {day}, according to the village")
    )
    first = text.format(day=day(when)) if when else ""
    return CorrectionsView(first, tuple(view for _key, view in views))


def corrections_of_files(village_data: VillageData, files: Sequence[Resource]) -> CorrectionsView | None:
    """Return the corrections of all ``files``, which need not share a date of first publication."""
    corrections = [correction for file in files for correction in own_corrections(village_data, file.path)]
    corrections.sort(key=newness, reverse=True)
    entries = tuple(correction_view(village_data, correction, _MOST_ROWS) for correction in corrections)
    return CorrectionsView("", entries) if entries else None


def correction_view(village_data: VillageData, correction: Correction, most: int = 0) -> CorrectionView:
    """Return one correction as its page prints it, with its first ``most`` rows and how many more there are.

    No cell is shown of a held-back record or of a list of persons. Any cell, old or new, that seems to hold
    personal data is redacted.
    """
    resources = village_data.checked_village.package.resources
    resource = next((record for record in resources if record.path == correction.path), None)
    hides_cells = resource is None or resource.is_withheld
    office_phones = offices_of(village_data)
    rows = [] if hides_cells else list(islice(row_sentences(correction, office_phones, in_unit), most))
    if rows and (rest := sentence_count(correction) - len(rows)):
        has_page = most < _MOST_ROWS and correction in own_corrections(village_data, correction.path)
        more = (
            ngettext(
                "{count} more row is on the record's page", "{count} more rows are on the record's page", rest
            )
            if has_page
            else ngettext(
                "{count} more row; use cunwu diff to see them all",
                "{count} more rows; use cunwu diff to see them all",
                rest,
            )
        )
        rows.append(more.format(count=rest))
    headline = plan_headline(correction, office_phones) if rows else ""
    # A later withdrawal may have been meant to remove the names in an earlier correction.
    meanings = () if hides_cells and correction.kind != CorrectionKind.REMOVED else correction.meanings
    if most:
        # Feeds repeat the sums, so a sentence that quotes free text is listed with the rows.
        rows[:0] = meaning_lines(meaning for meaning in meanings if not isinstance(meaning, _OF_FIGURES))
    summary = () if hides_cells else _summary_lines(correction, office_phones)
    effects = tuple(line for line in summary if line not in rows)
    attribution = _attribution(correction, office_phones)
    heading = (attribution.day, attribution.makers, correction.kind_title, attribution.review)
    if resource is None:
        title = _title(village_data, correction)
        url = ""
        fragment = ""
        has_only_current_rows = False
    else:
        title = resource.title
        url = village_data.resource_url(resource)
        fragment = row_fragment(village_data, resource, correction)
        has_only_current_rows = changes_only_current_rows(village_data, resource, correction)
    return CorrectionView(
        title=title,
        url=url,
        heading=" · ".join(filter(None, heading)),
        attribution=attribution,
        reason=reason_text(correction, office_phones),
        is_unexplained=correction.is_unexplained,
        sums=(
            *_log_evidence(village_data, correction),
            *shown_lines(correction, is_neutral=_has_neutral_totals(village_data, resource)),
            *meaning_lines(meaning for meaning in meanings if isinstance(meaning, _OF_FIGURES)),
            *successor_lines(correction),
            *_withdrawn(village_data, correction),
            *effects,
        ),
        rows=tuple(rows),
        commit=correction.commit,
        source=_source(correction),
        effects=effects,
        headline="" if rows == [headline] else headline,
        has_only_current_rows=has_only_current_rows,
        fragment=fragment,
    )


def _title(village_data: VillageData, correction: Correction) -> str:
    """Return the title of a deleted record, with its village's folder if that was another one."""
    subject = correction.subject
    is_same_village = subject.village.endswith(village_data.village.folder) or subject.item is None
    return record_title(correction) if is_same_village else f"{subject.village} {subject.title}"


def _attribution(correction: Correction, office_phones: frozenset[str]) -> Attribution:
    makers = (redact_text(role, "", office_phones) for role in correction.origin.roles or (correction.role,))
    review = ""
    if correction.reviewed:
        roles = redact_text(ACCOUNT.sub("", correction.reviewed), "", office_phones)
        review = _("reviewed by {role}").format(role=role_text(roles))
    return Attribution(day(correction.day), join_list(map(role_text, makers)), review)


def _source(correction: Correction) -> str:
    """Return the note that the heading's role is unverified, and a list's hashes. Accounts stay private."""
    claim = _("The role above is as stated in the commit") if correction.commit and correction.role else ""
    return join_statements(filter(None, (claim, *_list_digests(correction))))


def _log_evidence(village_data: VillageData, correction: Correction) -> Iterator[str]:
    """Yield what the publication log alone proves: another name, and the hash of a version that is lost."""
    before, lost = correction.before, correction.lost
    if before is not None and correction.is_renamed:
        yield _('formerly published under "{title}"').format(
            title=parse_record_path(before.path, village_data.config).title
        )
    if lost is not None:
        notice = (
            _("The previously published version was not found in the version history.")
            if lost is before
            else _("The changed version was not found in the version history.")
        )
        proof = _("Confirmed by the publication log: published on {day}, checksum {digest}")
        yield notice + proof.format(day=day(lost.day), digest=lost.digest[:_DIGITS])


def _has_neutral_totals(village_data: VillageData, resource: Resource | None) -> bool:
    """Return whether the log's totals of a record may include loans or other passing money."""
    summary = village_data.summaries.get(resource.path) if resource is not None else None
    return summary is not None and (MoneySums([summary]).is_neutral or bool(summary.passing))


def _withdrawn(village_data: VillageData, correction: Correction) -> Iterator[str]:
    """Yield a line with the amount of money in a deleted file, if it had any."""
    is_deleted = correction.kind == CorrectionKind.REMOVED and correction.shown is None
    if correction.is_undone:
        yield _("It was shown again later")
    elif is_deleted and _has_public_total(village_data, correction) and (money := moved_money(correction)):
        if correction.withdrawal is not None and correction.withdrawal.refiled:
            yield _("The rows that were changed or deleted previously totalled ¥{amount}").format(
                amount=unrounded(money)
            )
        else:
            yield withdrawn_text(money, deleted_measure(correction))


def _has_public_total(village_data: VillageData, correction: Correction) -> bool:
    """Return False for a sum that would bring back figures which an earlier release took off the site.

    Those releases gave only the total of a whole file, and only in a village that still existed.
    """
    withdrawal = correction.withdrawal
    if withdrawal is None or withdrawal.is_public:
        return True
    return not withdrawal.refiled and correction.subject.village.endswith(village_data.village.folder)


def _summary_lines(correction: Correction, office_phones: frozenset[str]) -> Iterator[str]:
    """Yield the summary of a correction: rows, money, balances."""
    refusal = correction.changes.refusal
    if refusal is not None and correction.lost is None:
        yield _("This version cannot be compared row by row with the previous one: {reason}").format(
            reason=refusal_text(refusal, correction.changes.unread)
        )
    for table in correction.changes.tables:
        edits = table.entered
        if summary := edits_text(table, in_unit):
            part = translate_term(table.part)
            yield _("{heading}: {figure}").format(heading=part, figure=summary) if part else summary
        elif edits.effects and not edits:
            yield _("Not changed directly, but the balance changed")
        renumbered = edits.renumbered if has_public_numbers(table) else ()
        for line in (*column_lines(table.difference.columns), *renumbered_lines(renumbered)):
            yield redact_text(line, "", office_phones)
        for balance_change in edits.effects:
            yield effect_text(balance_change, correction.chain.followed_by if edits else 0, in_unit)


def _is_list_digest(row: RowChange) -> bool:
    return row.after.cells[0] in (LIST_DIGEST, translate_message(LIST_DIGEST))


def _list_digests(correction: Correction) -> Iterator[str]:
    """Yield the old and the new hash of a corrected list of persons."""
    item = correction.subject.item
    if item is None or not item.is_private:
        return
    for table in correction.changes.tables:
        for row in filter(_is_list_digest, table.entered.changed):
            for cell in row.cells:
                yield f"{translate_message(LIST_DIGEST)} {cell.before[:_DIGITS]} → {cell.after[:_DIGITS]}"


def replaced_file(village_data: VillageData) -> Iterator[File]:
    """Yield the file that lists the village's replaced versions, if its corrections are known.

    ``cunwu verify`` compares the file with the publication log, because a site that omits a version hides a
    correction.
    """
    if village_data.corrections.is_known or village_data.corrections.replaced:
        versions = [
            {"record": version.path, "sha256": version.digest, "line": version.line}
            for version in village_data.corrections.replaced
        ]
        fields: dict[str, object] = {"replaced": versions}
        rearranged = {
            correction.before for correction in village_data.corrections.rearranged if correction.before
        }
        if rearranged:
            fields[REARRANGED] = sorted({(version.path, version.digest) for version in rearranged})
        content = json.dumps(fields, ensure_ascii=False, indent=1)
        yield File(f"{village_data.url}{REPLACED_VERSIONS}", f"{content}\n".encode())
