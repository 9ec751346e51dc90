"""cunwu check: validates the data files and reports all findings; only --fix changes a record.

A "reading" is the main figures of a record as its page will show them. To "read back" a file is to print them
for its author. In a range A..B, an id of zeros stands for a branch that does not exist, as in git's hooks.
"""

from __future__ import annotations

import os
import posixpath
from collections.abc import Iterable, Iterator
from contextlib import suppress
from datetime import date
from itertools import chain
from pathlib import Path
from typing import TYPE_CHECKING, NoReturn

import click

from generator.check.reports.finding_json import masked
from generator.check.reports.finding_store import FindingStore
from generator.check.reports.reading_text import readings_report
from generator.check.reports.report_formats import REPORTS
from generator.check.reports.report_parts import report_parts, with_file
from generator.commands.common_options import (
    as_of_option,
    effective_date,
    output_option,
    root_option,
    settings_without_lists,
    typed_path,
    workers_option,
    write_report_parts,
)
from generator.commands.terminal import detail, draw_progress, show_pictures_read, warn
from generator.core.config.county_config import CountyConfig
from generator.core.config.engine_version import LOCK
from generator.core.config.staff_language import county_around
from generator.core.git.repository_health import require_readable_head
from generator.core.language import N_, _, join_texts, ngettext
from generator.core.language.counts import finding_counts
from generator.core.system.atomic_write import write_atomic
from generator.core.system.relative_paths import is_below
from generator.core.values.finding import Finding, SetupError
from generator.core.values.publication_log import SET_UP
from generator.publish.builder.config_cache import current_config

if TYPE_CHECKING:
    from generator.check.reports.county_check import ReadRecords
    from generator.check.reports.source_lines import SourceLines
    from generator.publish.review.request_comment import Review

# A commit waits for this many villages at most.
_STAGED_VILLAGES = 10
_HOST_REPORTS = {"markdown": "comment.md", "gitlab": "gitlab.json", "junit": "junit.xml"}


@click.command()
@click.argument("paths", nargs=-1, type=click.Path(path_type=Path))
@root_option
@as_of_option
@click.option(
    "--format",
    "form",
    type=click.Choice(["text", "json", "github", *REPORTS]),
    default="text",
    help=N_("The format of the report"),
)
@output_option
@click.option(
    "--all", "shows_all", is_flag=True, help=N_("List all findings, including repeats of the same kind")
)
@click.option(
    "--fix",
    "fixes",
    is_flag=True,
    help=N_(
        "First rewrite tables in canonical form; titles and totals are removed from committed files only"
    ),
)
@click.option(
    "--frictionless",
    "validates",
    is_flag=True,
    help=N_("Also validate every table with Frictionless (slower)"),
)
@workers_option
@click.option("--staged", is_flag=True, help=N_("Check only the staged records; the commit hook runs this"))
@click.option(
    "--range",
    "span",
    metavar="A..B",
    help=N_("Check only that these commits were authorised (scope, signatures and history)"),
)
@click.option(
    "--as", "user", default="", metavar="USER", help=N_("The submitter's name or account in people.yaml")
)
@click.option(
    "--proposed",
    "is_proposed",
    is_flag=True,
    help=N_(
        "For a merge request: "
        "also report the errors that it introduces, and do not require a second signature"
    ),
)
@click.option(
    "--pushed",
    "is_pushed",
    is_flag=True,
    help=N_("For commits already on the main branch: report only the errors that they introduce"),
)
@click.option(
    "--reports",
    type=click.Path(path_type=Path),
    help=N_("Write reports for the code hosting platform to this folder"),
)
@click.option(
    "--desk",
    "is_desk",
    is_flag=True,
    help=N_("Mark the push as coming from the server's own desk; the server hook adds this automatically"),
)
def check(
    paths: tuple[Path, ...],
    root: Path,
    as_of: date | None,
    form: str,
    output: Path | None,
    shows_all: bool,
    workers: int | None,
    span: str | None,
    user: str,
    is_proposed: bool,
    is_desk: bool = False,
    fixes: bool = False,
    validates: bool = False,
    staged: bool = False,
    is_pushed: bool = False,
    reports: Path | None = None,
) -> None:
    """Print the findings below ``paths`` (default: all) and exit 1 when one of them is an error."""
    if staged and (paths or fixes or validates or span is not None):
        raise click.UsageError(_("--staged cannot be combined with paths, --fix, --frictionless or --range"))
    if staged:
        has_errors = report_staged(root, as_of=as_of, form=form, output=output, shows_all=shows_all)
        raise SystemExit(1 if has_errors else 0)
    if span is not None and fixes:
        raise click.UsageError(_("--fix cannot be used with --range"))
    if span is not None:
        file_findings = []
        review = None
        if not is_pushed:
            file_findings = permission_findings(root, user, span, is_proposed=is_proposed, is_desk=is_desk)
        # A server's repository is bare, and accepts records that have errors.
        checks_records = is_pushed or ((is_proposed or validates) and (root / SET_UP).is_dir())
        if checks_records:
            has_comment = is_proposed and (reports is not None or form == "markdown")
            introduced, review = _introduced_findings(root, span, as_of, workers, has_comment=has_comment)
            file_findings += introduced
            count = sum(finding.is_error for finding in file_findings)
            summary = _("This change: {counts}").format(
                counts=finding_counts(count, len(file_findings) - count)
            )
        else:
            summary = permission_summary(root, span, file_findings)
        _report_range(
            root=root,
            findings=file_findings,
            summary=summary,
            form=form,
            output=output,
            reports=reports,
            review=review,
        )
    if user or is_proposed or is_desk or is_pushed or reports:
        raise click.UsageError(_("--as, --proposed, --pushed, --reports and --desk require --range"))
    findings, summary, config = _check_files(
        root, paths, as_of, workers, fixes=fixes, validates=validates, reads_back=form == "text"
    )
    sources = None
    if findings and form != "json":
        from generator.check.reports.source_lines import SourceLines

        sources = SourceLines(config)
    parts = report_parts(root, form, findings, summary, shows_all=shows_all, sources=sources)
    write_report_parts(parts, output)
    if findings.errors:
        raise SystemExit(1)


def _check_files(
    root: Path,
    paths: Iterable[Path],
    as_of: date | None,
    workers: int | None,
    *,
    fixes: bool,
    validates: bool,
    reads_back: bool,
) -> tuple[FindingStore, str, CountyConfig]:
    """Check the working tree, and return the findings, the summary and the county's configuration.

    With ``reads_back``, the summary begins with the readings of the files at or below ``paths``.
    """
    # These are imported here because every push waits for --range, which does not need them.
    from generator.check.reports.commit_verdict import with_commit_verdict
    from generator.check.reports.county_check import check_county
    from generator.commands.county.clone_hooks import ensure_hooks
    from generator.publish.builder.config_cache import load_county

    settings = settings_without_lists(root)
    # The check needs no history, but a clerk could not commit corrections onto an unreadable HEAD.
    require_readable_head(settings.content)
    ensure_hooks(root, settings)
    day = effective_date(as_of, settings.check_as_of)
    below = _display_paths(paths, root)
    if fixes:
        _fix_files(root, below)
    # A check of a few paths starts from the last build's cache; a check of everything trusts no cache.
    loaded = load_county(root) if below else (current_config(root), None)
    if not below:
        _require_valid_main_template(root, loaded[0])
    _warn_of_ignored_lists(root, settings.lists.folder)
    result = check_county(
        root,
        as_of=day,
        workers=workers or os.cpu_count() or 1,
        below=below,
        progress=show_pictures_read,
        loaded=loaded,
        checked=draw_progress,
        read=_reader_of_files(below, loaded[0]) if reads_back else None,
        scans_over_limit=False,
        uncommitted=_uncommitted_records(loaded[0], below),
    )
    findings = with_commit_verdict(result.findings, loaded[0])
    if validates:
        from generator.check.reports.frictionless_check import validate_county

        findings.add(validate_county(root, below))
    # The report lists the warnings among its findings.
    readings = [reading._replace(warnings=()) for reading in result.readings]
    if findings is not result.findings:
        # A reading may quote the personal data that a commit would refuse.
        readings.clear()
    lines = (*readings_report(readings), summary_line(findings, result.villages, result.rows))
    return findings, join_texts("\n", lines), loaded[0]


def _uncommitted_records(config: CountyConfig, below: tuple[str, ...]) -> list[str]:
    """Return the new and changed files in the content folder, or only those ``below`` some paths."""
    from generator.core.git.run_git import git_output

    options = ("-z", "--modified", "--others", "--exclude-standard")
    content = str(config.settings.content)
    listed = git_output(config.root, "ls-files", *options, "--", content) or ""
    listed += (
        git_output(config.root, "diff", "--cached", "--name-only", "--relative", "-z", "--", content) or ""
    )
    return [path for path in listed.split("\0") if path and (not below or is_below(path, below))]


def _warn_of_ignored_lists(root: Path, lists_folder: Path | None) -> None:
    """Warn if there are lists where the sample keeps them, but the county uses another folder."""
    folder = root / "content_private"
    if not folder.is_dir() or (lists_folder and lists_folder.resolve().is_relative_to(folder.resolve())):
        return
    if any(folder.rglob("*.csv")):
        message = _(
            "Lists in {folder} are ignored, because private_content in site_config/county.yaml "
            "does not name that folder"
        )
        warn(message.format(folder=f"{folder.name}/"))


def _require_valid_main_template(root: Path, config: CountyConfig) -> None:
    """Raise SetupError if the county has a custom main.html that cannot render a page."""
    from generator.core.config.own_site.mkdocs_file import MkDocsFile

    mkdocs_file = MkDocsFile(root)
    if mkdocs_file.has_custom_main:
        # Loading MkDocs is slow, and most counties have no custom template.
        from generator.render.mkdocs.theme_template import ThemeTemplate

        ThemeTemplate.of(root, config.settings, mkdocs_file)


def _reader_of_files(paths: Iterable[str], config: CountyConfig) -> ReadRecords | None:
    """Return the function that reads back the files at or below ``paths``; None if there are none."""
    files = []
    for path in paths:
        place = config.root / path
        if place.is_file():
            files.append(path)
        # Reading back a township or the county would prepare every village, only to print five lines.
        elif place != config.settings.content and not any(place.glob("*/village.yaml")):
            files += (config.display_path(file) for file in place.rglob("*") if file.is_file())
    if not files:
        return None
    from generator.render.readings.record_readings import Readings

    return Readings(files, config).of_village


def report_staged(
    root: Path,
    *,
    as_of: date | None = None,
    form: str = "text",
    output: Path | None = None,
    shows_all: bool = False,
    is_scanned: bool = False,
) -> bool:
    """Report the readings and errors of the staged records, and return whether there are errors.

    Readings quote the records, so they need a clean privacy scan; with ``is_scanned`` the caller has run it.
    """
    errors, readings, sources = _check_staged(root, as_of, is_scanned=is_scanned)
    count = sum(finding.is_error for finding in errors)
    # The summary names no git command: the reminder of a missing reason may follow, and advises --amend.
    summary = ngettext(
        "The records have {count} error. This does not block the commit; fix it before you push or publish",
        "The records have {count} errors. This does not block the commit; "
        "fix them before you push or publish",
        count,
    ).format(count=count)
    parts: Iterable[str] = ()
    if errors or form != "text":
        parts = report_parts(
            root,
            form,
            errors,
            summary if errors else "",
            shows_all=shows_all,
            sources=sources,
            given_hints=set(),
        )
    if form == "text":
        parts = chain((f"{line}\n" for line in readings), parts)
    write_report_parts(parts, output)
    return bool(errors)


def _report_range(
    root: Path,
    findings: list[Finding],
    summary: str,
    form: str,
    output: Path | None,
    reports: Path | None,
    review: Review | None,
) -> NoReturn:
    """Report the findings on a range of commits and exit, with code 1 if any is an error.

    ``reports`` is a folder that also receives them in the formats of code hosts.
    """

    def parts(kind: str) -> Iterator[str]:
        if review and kind == "markdown":
            from generator.publish.review.request_comment import request_comment

            yield request_comment(review, findings, _("Village affairs disclosure check"), summary)
        else:
            yield from report_parts(root, kind, findings, summary, shows_all=True)

    if findings or output or form != "text":
        write_report_parts(parts(form), output)
    else:
        detail(summary)
    if reports:
        for kind, name in _HOST_REPORTS.items():
            write_report_parts(parts(kind), reports / name)
    raise SystemExit(1 if any(finding.is_error for finding in findings) else 0)


def _ends(span: str) -> tuple[str, str]:
    old, _dots, new = span.rpartition("..")
    if not old:
        raise click.UsageError(_("Write --range as A..B; for a new branch, A is all zeros"))
    return old, new


def _introduced_findings(
    root: Path, span: str, as_of: date | None, workers: int | None, *, has_comment: bool
) -> tuple[list[Finding], Review | None]:
    """Return the findings that the commits A..B introduce, and the rules that no pipeline enforces.

    With ``has_comment``, also return what the comment shows of their changes.
    """
    from generator.check.reports.brought_findings import brought_findings, proposal_of
    from generator.core.config.settings import load_settings
    from generator.publish.push.push_rules import unenforced_rules

    pinned = None
    unenforced = []
    # Broken settings are reported among the findings below.
    with suppress(SetupError):
        pinned = load_settings(root).check_as_of
        unenforced = list(unenforced_rules(root, is_proposed=True))
    day = effective_date(as_of, pinned)
    workers = workers or os.cpu_count() or 1
    base, head = _ends(span)
    if head and not head.strip("0"):  # a deleted branch
        return unenforced, None
    with proposal_of(root, base, head) as proposal:
        if not has_comment:
            return brought_findings(proposal, day=day, workers=workers).findings + unenforced, None
        from generator.publish.review.check_request import check_request

        findings, review = check_request(proposal, day=day, workers=workers)
    return findings + unenforced, review


def _check_staged(
    root: Path, as_of: date | None, *, is_scanned: bool
) -> tuple[list[Finding], list[str], SourceLines | None]:
    """Return the next commit's errors, readings and source lines; of many villages, only the first few."""
    from generator.core.git.run_git import run_git, try_git

    top = _repository_and_prefix(root)[0]
    listed = run_git(top, "diff", "--cached", "--name-only", "--no-renames", "-z", in_hook=True)
    paths = [top / name for name in os.fsdecode(listed).split("\0") if name]
    # A hook runs at the top of the repository, which may lie above the county.
    county_root = next(filter(None, map(county_around, paths)), None)
    if county_root is None or not county_root.is_relative_to(top):
        return [], [], None
    if _is_first_commit_of_empty_county(top, county_root, paths):
        return [], [], None
    from generator.publish.builder.config_cache import load_county

    config, county = load_county(county_root)
    folders = {folder for path in paths for folder in path.parents}
    day = effective_date(as_of, config.settings.check_as_of)
    villages = [village for village in county.villages if config.settings.content / village.folder in folders]
    if not villages and not county.findings:
        return [], [], None
    # The checks are slow to import, and a commit of the log or the settings does not need them.
    from generator.check.reports.source_lines import SourceLines
    from generator.check.reports.staged_check import check_staged, passes_privacy_scan
    from generator.commands.county.staged_readings import staged_readings

    if len(villages) > _STAGED_VILLAGES:
        warn(
            _("Only the first {count} villages are checked; run cunwu check for the rest").format(
                count=_STAGED_VILLAGES
            )
        )

    def read_staged(path: Path) -> bytes:
        return try_git(top, "cat-file", "blob", f":{path.relative_to(top).as_posix()}", in_hook=True).stdout

    staged = check_staged(top, paths, config, county, villages[:_STAGED_VILLAGES], day)
    is_clean = bool(villages) and (is_scanned or passes_privacy_scan(top, config, day))
    readings = staged_readings(paths, staged, config) if is_clean else []
    errors = list(staged.errors)
    if errors:
        from generator.check.reports.record_forms import with_record_forms

        errors = list(with_record_forms(errors, config))
    return list(map(masked, errors)), readings, SourceLines(config, read_staged)


def _is_first_commit_of_empty_county(top: Path, root: Path, paths: list[Path]) -> bool:
    """Return whether the commit is the one that ``init`` makes of a county without villages.

    That commit has no records to check, and ``init`` loads the settings and townships itself.
    """
    from generator.core.git.run_git import try_git

    if root / LOCK not in paths:
        return False
    if any(path.name == "village.yaml" or path.suffix == ".csv" for path in paths):
        return False
    return try_git(top, "rev-parse", "--verify", "--quiet", "HEAD", in_hook=True).returncode != 0


def _fix_files(root: Path, below: tuple[str, ...]) -> None:
    """Write the canonical form of the tables ``below`` these paths, and name each one."""
    from generator.core.git.committed_file import is_committed
    from generator.editing.fix_files import canonical_files

    for fixed in canonical_files(current_config(root), below):
        path = Path(fixed.file.path)
        if fixed.removes_text and not is_committed(path, fixed.before):
            message = _(
                "Not rewritten: {path} has titles, totals or columns that would be removed, "
                "and git has no copy of them. Commit the file first"
            )
        else:
            write_atomic(path, fixed.after)
            message = _("Rewritten in the canonical form: {path}")
        warn(message.format(path=fixed.file.display_path))


def _display_paths(paths: Iterable[Path], root: Path) -> tuple[str, ...]:
    """Return the paths as findings name them; raises UsageError for one that does not exist."""
    names = []
    for path in paths:
        absolute = typed_path(path, root)
        if not absolute.exists():
            raise click.UsageError(_("{path} not found").format(path=path))
        names.append(
            absolute.relative_to(root).as_posix() if absolute.is_relative_to(root) else absolute.as_posix()
        )
    return tuple(name for name in names if name != ".")


def summary_line(findings: FindingStore, villages: int, rows: int) -> str:
    """Return the last line of a report: how much was looked at and what was found."""
    row_count = ngettext("{count} row", "{count} rows", rows).format(count=rows)
    checked = ngettext(
        "Checked {rows} in {villages} place (a village, township or county)",
        "Checked {rows} in {villages} places (villages, townships or the county)",
        villages,
    )
    counts = checked.format(villages=villages, rows=row_count)
    if not findings:
        return counts + _("; no errors or warnings")
    return counts + _(": ") + finding_counts(errors=findings.errors, warnings=len(findings) - findings.errors)


def permission_findings(
    root: Path, user: str, span: str, *, is_proposed: bool, is_desk: bool = False
) -> list[Finding]:
    """Return the findings on the commits in ``span``, written A..B, as ``user`` wants to add them."""
    # Only --range needs these, and they load most of git/.
    from generator.publish.push.push_rules import check_push
    from generator.publish.push.pushed_setup import require_sound_setup

    old, new = _ends(span)
    repo_root, prefix = _repository_and_prefix(root)
    if not is_proposed and new.strip("0"):
        require_sound_setup(repo_root, old, new or "HEAD", prefix=prefix)
    findings = check_push(
        repo_root, old, new or "HEAD", user, prefix=prefix, is_proposed=is_proposed, is_desk=is_desk
    )
    if prefix:
        # The push rules name files from the top of the repository, and reports from the county's folder.
        findings = [with_file(finding, posixpath.relpath(finding.place.file, prefix)) for finding in findings]
    return list(map(masked, findings))


def permission_summary(root: Path, span: str, findings: list[Finding]) -> str:
    """Return the last line of the report."""
    from generator.publish.push.push_rules import has_rules

    repo_root, prefix = _repository_and_prefix(root)
    old = span.rpartition("..")[0]
    if findings:
        return ngettext(
            "Rejected with {count} finding", "Rejected with {count} findings", len(findings)
        ).format(count=len(findings))
    if not has_rules(repo_root, old if old.strip("0") else "HEAD", prefix):
        return _("No permissions are defined: site_config/people.yaml has no editors or keepers yet")
    return _("All of these commits are within their authors' permissions")


def _repository_and_prefix(root: Path) -> tuple[Path, str]:
    """Return the top of the repository around ``root``, and the path from there with a trailing slash."""
    from generator.core.git.queries import find_top

    repo_root = find_top(root)
    if repo_root is None:
        raise click.UsageError(_("{path} is not in a git repository").format(path=root))
    is_below = root.is_relative_to(repo_root) and root != repo_root
    return repo_root, f"{root.relative_to(repo_root).as_posix()}/" if is_below else ""
