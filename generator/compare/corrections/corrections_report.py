"""Formats a county's corrections in a date range as text, HTML, CSV and JSON.

A correction ``is_waiting`` if it is committed but not yet published. It ``has_more`` if figures changed that
its ``money`` does not include.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from functools import partial
from itertools import pairwise
from typing import NamedTuple

from generator.check.reports.report_html import render_report
from generator.compare.corrections.correction_phrases import authors_text, reason_line
from generator.compare.corrections.county_corrections import CountyCorrections, ReportPart
from generator.compare.corrections.site_change_phrases import auditor_lines, auditor_rows, site_changes_title
from generator.compare.corrections.worded_corrections import (
    WordedCorrection,
    is_money_unknown,
    joined_entries,
    worded_entries,
)
from generator.core.language import _, as_aside, for_user, join_list, join_texts, ngettext, pgettext
from generator.core.language.json_wording import worded_json
from generator.core.language.languages import ENGLISH
from generator.core.language.report_lines import report_text
from generator.core.values.names import readers_language
from generator.core.values.site_change import ChangeOfSite
from generator.read.formats.cells.damaged_text import spreadsheet_text
from generator.read.formats.csv_text import format_csv


class _CsvRow(NamedTuple):
    """A line of the CSV report; the fields are its columns, in order."""

    category: str
    amount: str = ""
    village: str = ""
    title: str = ""
    changed_on: str = ""
    kind: str = ""
    role: str = ""
    review: str = ""
    reason: str = ""
    commit: str = ""
    published_on: str = ""
    is_new: str = ""
    changes: str = ""
    file: str = ""
    author: str = ""

    def cells(self) -> list[str]:
        """Return the cells, with the texts escaped so that a spreadsheet does not run them as formulas."""
        category, amount, *texts = self
        return [category, amount, *(spreadsheet_text(for_user(text)) for text in texts)]


def corrections_text(corrections: CountyCorrections) -> str:
    """Return the report as plain text for the terminal."""
    lines = [_title(corrections), *_summary(corrections)]
    entries = list(joined_entries(corrections))
    headings = _headings(entries)
    for number, entry in enumerate(entries, start=1):
        if number in headings:
            lines += ["", headings[number]]
        kind = as_aside(entry.kind)
        lines += ["", f"{number}. {entry.amount}  {entry.village} {entry.title}{kind}"]
        details = (*entry.rows, reason_line(entry.why), _origin_text(entry), *_timing_notes(entry))
        lines += [f"   {line}" for line in details if line]
    if corrections.site_changes:
        lines += ["", site_changes_title()]
    for origin, sentences in auditor_rows(corrections.site_changes):
        lines += [f"   {origin}", *(f"      {sentence}" for sentence in sentences)]
    if corrections.new:
        lines += ["", _new_heading(corrections)]
        lines += [f"   {record.day}  {record.village.name} {record.title}" for record in corrections.new]
    return report_text(lines)


def corrections_csv(corrections: CountyCorrections) -> str:
    """Return the report for a spreadsheet: a line for each correction, then one for each new record."""
    headings = _CsvRow(
        category=_("Category"),
        amount=_("Amount (yuan)"),
        village=_("Village"),
        title=_("Content"),
        changed_on=pgettext("date", "Changed"),
        kind=_("Kind"),
        role=_("Role"),
        review=_("Review"),
        reason=_("Reason"),
        commit=_commit_heading(),
        published_on=_("First publication"),
        is_new=_("Published and changed within the period"),
        changes=_("What changed"),
        file=_("File"),
        author=_("Pushed or signed by"),
    )
    rows = [list(headings)]
    rows += map(_correction_row, worded_entries(corrections))
    rows += map(_site_change_row, corrections.site_changes)
    for record in corrections.new:
        row = _CsvRow(
            category=_("Newly published"),
            village=record.village.name,
            title=record.title,
            published_on=str(record.day),
            file=record.path,
        )
        rows.append(row.cells())
    # Without a byte order mark, spreadsheet programs assume the Chinese legacy encoding GBK.
    return "\ufeff" + format_csv(rows, "\r\n")


def _correction_row(entry: WordedCorrection) -> list[str]:
    # ``money`` is the number, whereas ``amount`` is its wording for the other formats.
    amount = "" if entry.is_unknown else f"{entry.money:.2f}"
    return _CsvRow(
        category=_category(entry),
        amount=amount,
        village=entry.village,
        title=entry.title,
        changed_on=entry.day,
        kind=entry.kind,
        role=entry.role,
        review=entry.reviewed,
        reason=_stated_reason(entry),
        commit=entry.commit,
        published_on=entry.published,
        is_new=_("Yes") if entry.is_new else "",
        changes=join_texts("\n", entry.rows),
        file=entry.path,
        author=entry.author,
    ).cells()


def _site_change_row(change: ChangeOfSite) -> list[str]:
    return _CsvRow(
        category=site_changes_title(),
        changed_on=change.day,
        changes=join_texts("\n", auditor_lines(change)),
        file="\n".join(change.files),
        author=authors_text(change.author),
    ).cells()


def _stated_reason(entry: WordedCorrection) -> str:
    """Return the reason as it is printed, or "". Without a reason, ``why`` is a note that it is missing."""
    return entry.why if entry.reason else ""


def _site_change_fields(change: ChangeOfSite) -> dict[str, object]:
    return {
        "day": change.day,
        "author": authors_text(change.author),
        "settings": [setting._asdict() for setting in change.settings],
        "changes": list(auditor_lines(change)),
        "files": list(change.files),
    }


def _commit_heading() -> str:
    """Return the heading of the column of commit ids.

    In Chinese, both "commit" and "submit" are 提交. Translations are looked up by their Chinese text, so two
    messages cannot share one, even with a context. The heading therefore borrows the message "Submit".
    """
    if readers_language() == ENGLISH:
        return "Commit"
    return _("Submit")


def corrections_json(corrections: CountyCorrections, county_language: str = "") -> str:
    """Return the report as JSON."""
    report = worded_json(partial(_report_values, corrections), county_language)
    return json.dumps(report, ensure_ascii=False, indent=1) + "\n"


def _report_values(county_corrections: CountyCorrections) -> dict[str, object]:
    corrections = [
        {
            "village": entry.village,
            "title": entry.title,
            "file": entry.path,
            "kind": entry.kind,
            "money": f"{entry.money:.2f}",
            "day": entry.day,
            "role": entry.role,
            "reviewed": entry.reviewed,
            "reason": _stated_reason(entry),
            "commit": entry.commit,
            "published": entry.published,
            "new": entry.is_new,
            "changes": list(entry.rows),
            "author": entry.author,
            "claimed_day": entry.claimed,
            "is_money_known": not entry.is_unknown,
            "is_published": not entry.is_waiting,
            "has_uncounted_figures": entry.has_more,
            "decision": entry.decision,
            "is_progress": entry.section == ReportPart.PROGRESS,
        }
        for entry in worded_entries(county_corrections)
    ]
    new = [
        {
            "village": record.village.name,
            "title": record.title,
            "file": record.path,
            "published": record.day.isoformat(),
        }
        for record in county_corrections.new
    ]
    site_changes = list(map(_site_change_fields, county_corrections.site_changes))
    return {
        "first": county_corrections.first.isoformat(),
        "last": county_corrections.last.isoformat(),
        "money": f"{county_corrections.money:.2f}",
        "corrections": corrections,
        "new": new,
        "site_changes": site_changes,
    }


def corrections_html(corrections: CountyCorrections) -> str:
    """Return the report as a self-contained HTML page for printing, with room for signatures."""
    entries = list(joined_entries(corrections))
    return render_report(
        "corrections.html.j2",
        _title(corrections),
        _summary(corrections),
        entries=[(entry, entry.amount, _timing_notes(entry), _origin_text(entry)) for entry in entries],
        headings=_headings(entries),
        site_changes=auditor_rows(corrections.site_changes),
        new=corrections.new,
        new_heading=_new_heading(corrections),
    )


def _headings(entries: Sequence[WordedCorrection]) -> dict[int, str]:
    """Return each section's heading by the number of its first entry.

    If the report starts with the corrections of amounts, that section has no heading.
    """
    titles = {
        ReportPart.DECISIONS: _("Changes to election results and rules"),
        ReportPart.AMOUNTS: _("Other corrections"),
        ReportPart.PROGRESS: _("Progress updates, which are not corrections"),
    }
    sections = pairwise((ReportPart.AMOUNTS, *(entry.section for entry in entries)))
    return {
        number: titles[section]
        for number, (previous, section) in enumerate(sections, 1)
        if section != previous
    }


def _category(entry: WordedCorrection) -> str:
    if entry.is_waiting:
        return pgettext("site", "Not yet published")
    return _("Update") if entry.section == ReportPart.PROGRESS else _("Corrections")


def _title(corrections: CountyCorrections) -> str:
    return _("{county}: corrections after publication, {first} to {last}").format(
        county=corrections.county, first=corrections.first, last=corrections.last
    )


def _summary(corrections: CountyCorrections) -> Iterator[str]:
    published = corrections.published
    unpublished = sum(entry.correction.is_waiting for entry in corrections.corrections)
    updates = len(corrections.corrections) - len(published) - unpublished
    if published:
        yield ngettext(
            "{count} correction involving {amount} yuan",
            "{count} corrections involving {amount} yuan, largest first",
            len(published),
        ).format(count=len(published), amount=f"{corrections.money:,.2f}")
        if decisions := sum(entry.section == ReportPart.DECISIONS for entry in published):
            yield ngettext(
                "{count} of them changes an election result or a rule, and is listed first",
                "{count} of them change election results or rules, and are listed first",
                decisions,
            ).format(count=decisions)
        new_and_corrected = sum(map(corrections.is_new, published))
        if new_and_corrected:
            yield ngettext(
                "{count} of them was both published and corrected within this period",
                "{count} of them were both published and corrected within this period",
                new_and_corrected,
            ).format(count=new_and_corrected)
        if former := sum(entry.money for entry in published if entry.correction.has_successor):
            yield _(
                "{amount} yuan of the total are former amounts in replaced records, "
                "not differences between old and new"
            ).format(amount=f"{former:,.2f}")
        unknown = sum(is_money_unknown(entry) for entry in published if entry.section == ReportPart.AMOUNTS)
        if unknown:
            yield ngettext(
                "{count} of them has an unknown amount and is not counted",
                "{count} of them have unknown amounts and are not counted",
                unknown,
            ).format(count=unknown)
        unexplained = sum(entry.correction.is_unexplained for entry in published)
        if unexplained:
            yield _("{count} of them without a reason").format(count=unexplained)
    else:
        yield _("No corrections so far") if updates else _("No published record was changed in this period")
    if updates:
        yield ngettext(
            "There is also {count} progress update, which is not a correction",
            "There are also {count} progress updates, which are not corrections",
            updates,
        ).format(count=updates)
    if unpublished:
        yield ngettext(
            "{count} unpublished change is not counted",
            "{count} unpublished changes are not counted",
            unpublished,
        ).format(count=unpublished)
    if corrections.site_changes:
        yield ngettext(
            "There is also {count} change to the site, which is not a correction",
            "There are also {count} changes to the site, which are not corrections",
            len(corrections.site_changes),
        ).format(count=len(corrections.site_changes))
    if corrections.new:
        yield ngettext(
            "{count} record was published for the first time and is listed at the end",
            "{count} records were published for the first time and are listed at the end",
            len(corrections.new),
        ).format(count=len(corrections.new))
    if corrections.is_shallow:
        yield _(
            "Note: this clone has only the most recent history (shallow clone); "
            "earlier versions cannot be seen"
        )


def _new_heading(corrections: CountyCorrections) -> str:
    return pgettext("records", "{count} newly published").format(count=len(corrections.new))


def _origin_text(entry: WordedCorrection) -> str:
    """Return when, by whom and in which commit a correction was made."""
    commits = join_list(entry.commits) or entry.commit
    commit = _("Commit {commit}").format(commit=commits) if entry.commit else ""
    reviewed = _("reviewed by {role}").format(role=entry.reviewed) if entry.reviewed else ""
    claimed = entry.claimed if entry.claimed != entry.day else ""
    claims = " · ".join(part for part in (claimed, entry.role, reviewed) if part)
    if claims and entry.commit:
        claims = _("according to the commit: {claims}").format(claims=claims)
    return " · ".join(part for part in (entry.day, entry.author, claims, commit) if part)


def _timing_notes(entry: WordedCorrection) -> Iterator[str]:
    if entry.is_waiting:
        yield pgettext("site", "Not yet published")
    elif entry.is_new:
        yield _("Published {day}, changed again within the same period").format(day=entry.published)
