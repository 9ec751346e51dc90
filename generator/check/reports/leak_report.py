"""The report of a privacy scan, for a command or a deployment.

A leak is personal data where it must not be. The allowlist ("allowances") holds the leaks that a county
accepts. A purge is an earlier rewrite of the git history that removed a leak.

Each scanner is imported where it is used, because a git hook needs only one of them.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from datetime import date
from pathlib import Path

from generator.core.config.staff_language import county_around
from generator.core.language import WordedError, _, in_user_language, join_texts, ngettext, translate_message
from generator.core.language.counts import finding_counts
from generator.core.language.findings.privacy_findings import (
    KINDS,
    PLACES,
    describe_location,
)
from generator.core.system.console import Console
from generator.core.values.finding import Finding, HaltError, Place, SetupError
from generator.privacy.allowlist import Allowlist, load_allowances
from generator.privacy.leak_advice import advice_for
from generator.privacy.leaks import UNREADABLE, Leak, oversized_as_warning
from generator.privacy.scan.tally import Tally


class NoRepositoryError(HaltError):
    """Commits were to be scanned in a folder that is not in a git repository."""


class ErasedPushError(WordedError):
    """The commits to be scanned bring back what a purge erased."""


def find_leaks(
    path: Path,
    today: date,
    *,
    history: bool = False,
    pushed: str | None = None,
    staged: bool = False,
    message: Path | None = None,
    exclude: Sequence[str] = (),
    before_build: bool = False,
    progress: Callable[[int, int], None] = lambda done, total: None,
) -> tuple[list[Leak], Tally]:
    """Return the leaks that the county has not allowed, and how much was read; see ``cunwu privacy scan``.

    ``before_build`` makes an oversized file a warning, because the build leaves it out. The hooks refuse it.
    """
    folder = path if path.is_dir() else path.parent
    county = county_around(folder.resolve())
    # The settings name the models that read pictures, and a message has no pictures.
    if county is not None and message is None:
        _use_county_models(county)
    allowlist = load_allowances(county or folder.resolve())
    tally = Tally()
    if history or staged or pushed is not None or message is not None:
        base, leaks = _git_leaks(folder, history, pushed, message, tally)
    else:
        from generator.privacy.scan.scan_folder import scan_path

        base = folder.resolve()
        leaks = scan_path(path, exclude=exclude, tally=tally, progress=progress)
    if county is None and (history or pushed is not None):
        # A server keeps the repository without its files.
        allowlist = _allowances_pushed(base, pushed)
    if before_build:
        leaks = map(oversized_as_warning, leaks)
    top_folder = county or base

    def named(file: str) -> str:
        return Path(os.path.relpath(base / file, top_folder)).as_posix()

    reported = list(allowlist.keep(leaks, today, named=named))
    if base == top_folder and not (staged or pushed or message):
        reported.extend(allowlist.unused())
    return reported, tally


def print_leaks(leaks: Sequence[Leak], tally: Tally, console: Console, county: Path | None = None) -> None:
    """Print the leaks and the summary; a hook prints nothing if all was read and found clean.

    With the root of the ``county``, the refusal of a record also shows the form of its item.
    """
    with in_user_language():
        for line in report_lines(leaks, county):
            console.say(line)
    if leaks or tally.unseen:
        console.say(summary_line(leaks, tally))
    else:
        console.detail(summary_line(leaks, tally))


def _use_county_models(county: Path) -> None:
    from generator.core.config.settings import load_settings
    from generator.ocr.reader import use_models

    with suppress(SetupError):  # a county that cannot be built is scanned all the same
        use_models(load_settings(county).ocr_models)


def _git_leaks(
    folder: Path, history: bool, pushed: str | None, message: Path | None, tally: Tally
) -> tuple[Path, Iterable[Leak]]:
    from generator.core.git.queries import find_top

    top_folder = find_top(folder)
    if top_folder is None:
        raise NoRepositoryError(_("{path} is not in a git repository").format(path=folder))
    if message is not None:
        from generator.core.git.commit_text import decode_git_text
        from generator.privacy.scan.scan_message import scan_message

        text = decode_git_text(message.read_bytes())
        return top_folder, scan_message(text, tally=tally, county=top_folder)
    from generator.privacy.scan.scan_git import scan_history, scan_range, scan_staged

    if history:
        return top_folder, scan_history(top_folder, tally=tally)
    if pushed is not None:
        # Hooks name the commit that is pushed. The publishing script scans up to HEAD, which is not a push.
        is_push = not pushed.endswith("..HEAD")
        return top_folder, scan_range(
            top_folder, _without_erased(top_folder, pushed), tally=tally, is_push=is_push
        )
    return top_folder, scan_staged(top_folder, tally=tally)


def _without_erased(top_folder: Path, pushed: str) -> str:
    """Return the range to scan; raises ErasedPushError."""
    from generator.core.git.run_git import git_output

    # Most counties have no purge, and every push waits for these imports.
    tips = ("HEAD", pushed.rpartition("..")[2])
    if not any(
        git_output(top_folder, "ls-tree", "--end-of-options", tip, "purges", in_hook=True) for tip in tips
    ):
        return pushed
    from generator.privacy.purge.erased_history import check_push

    new_commits, findings = check_push(top_folder, pushed)
    if findings:
        from generator.check.reports.finding_text import line_with_file

        raise ErasedPushError(join_texts("\n", map(line_with_file, findings)))
    return new_commits


def _allowances_pushed(top_folder: Path, pushed: str | None) -> Allowlist:
    from generator.privacy.scan.scan_git import allowances_at

    return allowances_at(top_folder, (pushed or "").rpartition("..")[2] or "HEAD")


def report_lines(leaks: Sequence[Leak], county: Path | None = None) -> Iterator[str]:
    """Yield the leaks by file, then what could not be checked. Similar leaks beyond a limit are counted."""
    if not leaks:
        return
    from generator.check.reports.finding_text import SHOWN_ALIKE, finding_lines

    by_file: dict[str, list[Leak]] = {}
    for leak in leaks:
        if leak.kind != UNREADABLE:
            by_file.setdefault(leak.file, []).append(leak)
    rest = _("{count} more of the same kind not listed [{code}]; list them all with --format json")
    given_hints: set[str] = set()
    for file, file_leaks in by_file.items():
        yield file or translate_message(PLACES["commit-message"])
        findings = list(map(_as_finding, file_leaks))
        if county is not None:
            findings = _with_forms(findings, county)
        yield from finding_lines(findings, rest, SHOWN_ALIKE, given_hints=given_hints)
    yield from _unread_lines([leak for leak in leaks if leak.kind == UNREADABLE])


def _with_forms(findings: list[Finding], county: Path) -> list[Finding]:
    from generator.check.reports.layout_errors import may_need_form
    from generator.check.reports.record_forms import with_record_forms
    from generator.core.config.county_config import load_config

    if not any(map(may_need_form, findings)):
        return findings
    try:
        return list(with_record_forms(findings, load_config(county)))
    except SetupError:
        # A county that cannot be built is scanned all the same.
        return findings


def _as_finding(leak: Leak) -> Finding:
    wording = KINDS[leak.kind]
    place = Place(leak.file, label=place_of(leak).strip())
    return Finding(leak.kind, place, translate_message(wording.message), advice_for(leak), leak.severity)


def _unread_lines(leaks: Sequence[Leak]) -> Iterator[str]:
    if not leaks:
        return
    from generator.check.reports.finding_text import SHOWN_ALIKE, severity_word

    yield translate_message(KINDS[UNREADABLE].message) + _(": ") + translate_message(KINDS[UNREADABLE].hint)
    # Errors first: they block the commit or the publication.
    ordered = sorted(leaks, key=lambda leak: not leak.is_error)
    for leak in ordered[:SHOWN_ALIKE]:
        yield f"  {severity_word(_as_finding(leak))}{_(': ')}{leak.file} {place_of(leak).rstrip('，, ')}"
    if len(leaks) > SHOWN_ALIKE:
        yield "  " + _("{count} more not listed; list them all with --format json").format(
            count=len(leaks) - SHOWN_ALIKE
        )


def place_of(leak: Leak) -> str:
    """Return where in its file a leak is, in words, with a trailing space; "" for the whole file."""
    words = []
    if leak.cell:
        words.append(_("cell {cell}").format(cell=leak.cell))
    elif leak.line:
        words.append(_("row {line}").format(line=leak.line))
    if leak.column:
        words.append(_("“{column}”").format(column=leak.column))
    words.append(describe_location(leak.sheet, leak.where))
    return " ".join(word for word in words if word) + " " if any(words) else ""


def summary_line(leaks: Sequence[Leak], tally: Tally) -> str:
    """Return the last line of a report: how much was read, what was not, what was found."""
    summary = ngettext("Checked {files} file", "Checked {files} files", tally.files).format(files=tally.files)
    if tally.unchecked:
        summary += ngettext(
            ", of which {unchecked} has content that could not be checked",
            ", of which {unchecked} have content that could not be checked",
            tally.unchecked,
        ).format(unchecked=tally.unchecked)
    if tally.unseen:
        from generator.ocr.reader import ocr_problem

        message = ngettext(
            "; the text in {count} image was not scanned ({why}) and must be checked by hand",
            "; the text in {count} images was not scanned ({why}) and must be checked by hand",
            tally.unseen,
        )
        summary += message.format(count=tally.unseen, why=translate_message(ocr_problem()))
    if not leaks:
        return summary + _("; no restricted personal information was found")
    errors = sum(1 for leak in leaks if leak.is_error)
    return summary + _(": ") + finding_counts(errors=errors, warnings=len(leaks) - errors)
