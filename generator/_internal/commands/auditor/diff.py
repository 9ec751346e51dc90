"""cunwu diff: compares two snapshots of the records, row by row.

A snapshot (or "state") is all data files at a commit, at the end of a day, or in a folder. A display path is
a path as reports print it, such as content/township/village/finance/2026-03.csv.
"""

from __future__ import annotations

import itertools
import json
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta
from pathlib import Path

import click

from generator._internal.builder.config_cache import load_county
from generator._internal.commands.auditor.git_diff_driver import print_rows, print_table_diff
from generator._internal.commands.common_options import (
    effective_date,
    output_option,
    root_option,
    typed_path,
    write_report,
)
from generator._internal.commands.terminal import say, warn
from generator._internal.config.county_config import CountyConfig
from generator._internal.config.settings import load_settings
from generator._internal.diff.compare_periods import compare_periods
from generator._internal.diff.compare_snapshots import SnapshotDiff, compare_states
from generator._internal.diff.daff_format import highlight
from generator._internal.diff.diff_html import html_comparison
from generator._internal.diff.diff_json import diff_as_dict
from generator._internal.diff.diff_markdown import markdown_comparison
from generator._internal.diff.diff_text import comparison_lines
from generator._internal.diff.snapshots import (
    Snapshot,
    as_published,
    commit_on,
    renamed_between,
    state_at_commit,
    state_of_folder,
)
from generator._internal.git.cat_file import BlobReader
from generator._internal.git.git_log import has_commits, is_shallow
from generator._internal.git.hooks.install_diff_driver import driver_commands, install_driver, remove_driver
from generator._internal.git.queries import resolve_commit
from generator._internal.git.run_git import git_output
from generator._internal.history.corrections.corrections_report import (
    corrections_csv,
    corrections_html,
    corrections_json,
    corrections_text,
)
from generator._internal.history.corrections.county_corrections import (
    CountyCorrections,
    read_county_corrections,
)
from generator._internal.messages import N_, _, in_user_language, use_language
from generator._internal.model.frozen import frozen
from generator._internal.model.period import Period
from generator._internal.model.publication_log import NAME as LOG
from generator._internal.model.publication_log import read_log
from generator._internal.system.relative_paths import is_below

_ONE_DAY = timedelta(days=1)
DAY = re.compile(r"[12][0-9]{3}-[0-9]{2}-[0-9]{2}")
_RANGE = re.compile(r"(.*?)(\.{2,3})(.*)")


def _text(comparison: SnapshotDiff) -> str:
    return "".join(f"{line}\n" for line in comparison_lines(comparison))


def _json(comparison: SnapshotDiff) -> str:
    return json.dumps(diff_as_dict(comparison), ensure_ascii=False, indent=1) + "\n"


def _highlighter(comparison: SnapshotDiff) -> str:
    """Return the one table that differs; raises UsageError where there are several."""
    tables = [table for file in comparison.files for table in file.changes.tables]
    if len(tables) > 1:
        raise click.UsageError(
            _("The highlighter format writes one table at a time, but there are {count}; give a path").format(
                count=len(tables)
            )
        )
    return highlight(tables[0].difference, tables[0].after) if tables else ""


_CORRECTION_FORMATS = {
    "text": corrections_text,
    "json": corrections_json,
    "html": corrections_html,
    "csv": corrections_csv,
}
_FORMATS: Mapping[str, Callable[[SnapshotDiff], str]] = {
    "text": _text,
    "json": _json,
    "html": html_comparison,
    "markdown": markdown_comparison,
    "highlighter": _highlighter,
}


@click.command(context_settings={"ignore_unknown_options": False})
@click.argument("names", nargs=-1, metavar=N_("[A [B] | A..B | A...B] [PATH…]"))
@root_option
@click.option(
    "--periods",
    nargs=2,
    default=None,
    help=N_("Compare two periods of the same item: --periods 2026-02 2026-03 PATH"),
)
@click.option(
    "--corrections",
    "is_report",
    is_flag=True,
    help=N_(
        "Report corrections made after publication, largest amount first. "
        "Give a period (--corrections 2026Q3) or two dates; defaults to the last quarter"
    ),
)
@click.option(
    "--format",
    "form",
    type=click.Choice([*_FORMATS, "csv"]),
    default="text",
    help=N_("Output format; csv requires --corrections"),
)
@output_option
@click.option(
    "--install",
    "action",
    flag_value="install",
    help=N_("Make git diff in this clone explain changes to tables row by row"),
)
@click.option("--uninstall", "action", flag_value="uninstall", help=N_("Undo the changes made by --install"))
@click.option("--driver", "action", flag_value="driver", hidden=True)
@click.option("--textconv", "action", flag_value="textconv", hidden=True)
def diff(
    names: tuple[str, ...],
    root: Path,
    periods: tuple[str, str] | None,
    is_report: bool,
    form: str,
    output: Path | None,
    action: str | None,
) -> None:
    """Print the diff of two snapshots; exit 1 if a table could not be compared."""
    # Programs read the other formats.
    language = in_user_language() if form in ("text", "markdown", "html") else use_language(None)
    if action in ("install", "uninstall"):
        _set_driver(root, action)
    elif action == "textconv":
        print_rows(Path(names[0]))
    elif action == "driver":
        print_table_diff(names, root)
    elif is_report:
        if form not in _CORRECTION_FORMATS:
            raise click.UsageError(
                _("--corrections supports these formats: {names}").format(
                    names=_(", ").join(_CORRECTION_FORMATS)
                )
            )
        corrections = _corrections(root, names)
        with language:
            write_report(_CORRECTION_FORMATS[form](corrections), output)
    elif form not in _FORMATS:
        raise click.UsageError(_("The csv format requires --corrections"))
    else:
        comparison = _compare(root, names, periods)
        with language:
            write_report(_FORMATS[form](comparison), output)
        if form == "text" and len(names) > 1 and all(map(DAY.fullmatch, names[:2])):
            days = " ".join(names[:2])
            warn(
                _("To see corrections separately from new records: cunwu diff --corrections {days}").format(
                    days=days
                )
            )
        if comparison.refused:
            raise SystemExit(1)


def _corrections(root: Path, names: tuple[str, ...]) -> CountyCorrections:
    config, _county = load_county(root)
    as_of = effective_date(None, config.settings.as_of)
    span, rest = asked_span(names, as_of)
    below = [path for path in (asked_path(name, root) for name in rest) if path]
    return read_county_corrections(config, span, as_of, below)


def _compare(root: Path, names: tuple[str, ...], periods: tuple[str, str] | None) -> SnapshotDiff:
    config, county = load_county(root)
    content = config.settings.content
    villages = {village.folder: village.name for village in county.villages}
    with BlobReader(content) as reader:
        resolver = SnapshotResolver(config, reader)
        if periods is not None:
            arguments = resolver.asked(names, 1)
            comparison = compare_periods(arguments.states[0], config, villages, periods, arguments.below)
            if not comparison.looked_at:
                raise click.UsageError(
                    _("No item has both periods {first} and {second}").format(
                        first=periods[0], second=periods[1]
                    )
                )
            return comparison
        arguments = resolver.asked(_with_range_ends(names, config), 2)
        if len(arguments.states) < 2:
            raise click.UsageError(
                _("Give the two versions to compare: commits, tags, dates (2026-06-30) or folders")
            )
        before, after = arguments.states
        renamed = _renamed(config, before, after)
        snapshot_diff = compare_states(
            before, after, config, villages, below=arguments.below, renamed=renamed
        )
    if before.commit and not (snapshot_diff.files or snapshot_diff.alike or DAY.fullmatch(before.title)):
        snapshot_diff = replace(
            snapshot_diff, notes=_last_change(config, before.commit, after.commit or "HEAD")
        )
    reads_history = bool(before.commit or after.commit)
    return replace(snapshot_diff, is_shallow=reads_history and is_shallow(content))


def _with_range_ends(names: Sequence[str], config: CountyConfig) -> Sequence[str]:
    """Return ``names`` with a leading A..B or A...B as the two states that git compares."""
    if len(names) == 1 and Path(names[0]).resolve() == config.root:
        return ()
    match = _RANGE.fullmatch(names[0]) if names else None
    if match is None or ".." in Path(names[0]).parts or Path(names[0]).exists():
        return names
    content = config.settings.content
    first = match[1] or "HEAD"
    last = match[3] or "HEAD"
    if match[2] == "...":
        base = git_output(content, "merge-base", "--end-of-options", first, last)
        if base is None:
            raise click.UsageError(
                _("{first} and {last} have no common ancestor").format(first=first, last=last)
            )
        first = git_output(content, "rev-parse", "--short", base) or base
    return (first, last, *names[1:])


def _last_change(config: CountyConfig, before: str, after: str) -> tuple[str, ...]:
    """Return a note on the last change of records, if between two commits only the log changed."""
    content = config.settings.content
    span = f"{before}...{after}"
    is_logged = git_output(config.root, "rev-list", "-1", span, "--", LOG)
    if not is_logged or git_output(content, "rev-list", "-1", span, "--", "."):
        return ()
    last = (
        git_output(content, "log", "-1", "--first-parent", "--format=%h %p", after, "--", ".") or ""
    ).split()
    note = _(
        "This range contains only a publication log entry. "
        "To see the last change to the records, run cunwu diff {parent}..{commit}"
    )
    return (note.format(commit=last[0], parent=last[1]),) if len(last) > 1 else ()


def _renamed(config: CountyConfig, before: Snapshot, after: Snapshot) -> dict[str, str]:
    """Return the renamed files; renames are detected only between two commits."""
    if not (before.commit and after.commit):
        return {}
    content = config.settings.content
    return renamed_between(content, config.display_path(content), before.commit, after.commit)


def _set_driver(root: Path, action: str) -> None:
    content = load_settings(root).content
    if action == "uninstall":
        was_there = remove_driver(content)
        say(_("Uninstalled; git diff works as before") if was_there else _("Not set up; nothing to remove"))
        return
    if install_driver(content, *driver_commands(root)):
        say(
            _(
                "Installed: in this clone, "
                "git diff and git log -p --ext-diff explain changes to tables row by row"
            )
        )
    else:
        say(_("Already set up; nothing to write"))


@frozen
class DiffArguments:
    """The snapshots to compare, and the display paths (``below``) that restrict the diff."""

    states: tuple[Snapshot, ...]
    below: tuple[str, ...]


class SnapshotResolver:
    """Finds a county's snapshots by commit, tag, day or folder."""

    def __init__(self, config: CountyConfig, reader: BlobReader) -> None:
        self._config, self._reader = config, reader
        self._content = config.settings.content
        self._content_display_path = config.display_path(self._content)

    def asked(self, names: Sequence[str], most: int) -> DiffArguments:
        """Read ``names`` as up to ``most`` snapshots followed by paths; raises UsageError.

        If fewer snapshots are named, the working folder is added as the last one, and HEAD as the first.
        """
        snapshots: list[Snapshot] = []
        rest = list(names)
        while rest and len(snapshots) < most:
            snapshot = self._snapshot(rest[0])
            if snapshot is None:
                break
            snapshots.append(snapshot)
            rest.pop(0)
        if most > 1 and not snapshots:
            snapshots += filter(None, [self._snapshot("HEAD")])
        if len(snapshots) < most:
            snapshots.append(
                state_of_folder(self._content, self._content_display_path, _("the working folder"))
            )
        below = tuple(self._path(name, snapshots) for name in rest)
        return DiffArguments(tuple(snapshots), tuple(path for path in below if path))

    def _snapshot(self, name: str) -> Snapshot | None:
        """Return the snapshot ``name``, None for a path; raises UsageError for a day without records."""
        commit = None if name.startswith("-") else resolve_commit(self._content, name)
        if commit is not None:
            return state_at_commit(self._content, self._content_display_path, commit, name, self._reader)
        if DAY.fullmatch(name):
            return self._day(name)
        folder = Path(name).resolve()
        if not folder.is_dir() or folder.is_relative_to(self._content.resolve()):
            return None
        if (folder / "site_config" / "county.yaml").is_file():
            return state_of_folder(load_settings(folder).content, self._content_display_path, name)
        below = folder / self._content.name
        if folder.is_relative_to(self._config.root) and not below.is_dir():
            return None
        return state_of_folder(below if below.is_dir() else folder, self._content_display_path, name)

    def _day(self, name: str) -> Snapshot:
        day = _parse_day(name)
        commit = commit_on(self._content, day) if has_commits(self._content) else None
        if commit is None:
            why = (
                _("This clone has only the most recent history (shallow clone)")
                if is_shallow(self._content)
                else _("No records existed at that time")
            )
            raise click.UsageError(_("No version was found for {day}: {why}").format(day=name, why=why))
        snapshot = state_at_commit(self._content, self._content_display_path, commit, name, self._reader)
        log = self._config.root / LOG
        entries = read_log(log.read_bytes())[0] if log.is_file() else []
        return as_published(snapshot, self._content, self._content_display_path, entries, day, self._reader)

    def _path(self, name: str, snapshots: Sequence[Snapshot]) -> str:
        """Return a display path, "" for everything; raises UsageError for an unknown path."""
        root, private = self._config.root, self._config.settings.private_content
        path = typed_path(name, root)
        display_path = path.relative_to(root).as_posix() if root in path.parents else ""
        if path.exists():
            if private is not None and path.is_relative_to(private.resolve()):
                raise click.UsageError(
                    _(
                        "Private lists are not compared row by row; for changes in household counts "
                        "and totals, see the commitment files in the public folder"
                    )
                )
            return display_path
        for gone in filter(None, (display_path, name.strip("/"))):
            if any(is_below(file, [gone]) for snapshot in snapshots for file in snapshot.content_ids):
                return gone
        raise click.UsageError(
            _(
                "“{name}” is not a commit, a tag, a date (2026-06-30), a folder, or the path of a record"
            ).format(name=name)
        )


def asked_span(names: Sequence[str], as_of: date) -> tuple[tuple[date, date], list[str]]:
    """Return the first and last day of the span that ``names`` begin with, and the remaining names.

    The span is a period (2026Q3) or two days. Two days cover the changes after the first up to the
    second, like snapshots at their ends. A single day runs until ``as_of``. The default is the
    quarter before ``as_of``.
    """
    days = [_parse_day(name) for name in itertools.takewhile(DAY.fullmatch, names[:2])]
    if days:
        last = days[1] if len(days) > 1 else as_of
        if last < days[0]:
            raise click.UsageError(_("The first date must be before the second"))
        return (days[0] + _ONE_DAY, last), list(names[len(days) :])
    try:
        period = Period.parse(names[0]) if names else None
    except ValueError:
        period = None
    if period is not None:
        return (period.start, period.end), list(names[1:])
    before = Period.holding(Period.holding(as_of, "quarter").start - _ONE_DAY, "quarter")
    return (before.start, before.end), list(names)


def _parse_day(name: str) -> date:
    try:
        return date.fromisoformat(name)
    except ValueError:
        raise click.UsageError(_("“{day}” is not a valid date").format(day=name)) from None


def asked_path(name: str, root: Path) -> str:
    """Return a display path, "" for the whole county; raises UsageError for a path outside it."""
    path = typed_path(name, root)
    if path.exists() and path.is_relative_to(root):
        return "" if path == root else path.relative_to(root).as_posix()
    problem = _("“{name}” is not a date (2026-06-30), a period (2026Q3) or the path of a record")
    raise click.UsageError(problem.format(name=name))
