"""cunwu diff: compares two snapshots of the records, row by row.

A snapshot (or "state") is all data files at a commit, at the end of a day, or in a folder. A display path is
a path as reports print it, such as content/township/village/finance/2026-03.csv.
"""

from __future__ import annotations

import json
import os
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

import click

from generator.commands.auditor.diff_arguments import (
    DAY,
    ListResolver,
    SnapshotResolver,
    private_path,
)
from generator.commands.auditor.git_diff_driver import print_rows, print_table_diff
from generator.commands.common_options import (
    effective_date,
    output_option,
    root_option,
    write_report,
)
from generator.commands.terminal import say, warn
from generator.compare.changes.snapshots import (
    Snapshot,
    renamed_between,
)
from generator.compare.diff.compare_lists import PrivateLists
from generator.compare.diff.compare_periods import compare_periods
from generator.compare.diff.compare_snapshots import SnapshotDiff, compare_states
from generator.compare.diff.daff_format import highlight
from generator.compare.diff.diff_html import html_comparison
from generator.compare.diff.diff_json import diff_as_dict
from generator.compare.diff.diff_markdown import markdown_comparison
from generator.compare.diff.diff_text import comparison_lines
from generator.compare.diff.table_names import TableNames
from generator.core.config.county_config import CountyConfig
from generator.core.config.settings import load_settings
from generator.core.config.staff_language import staff_language
from generator.core.git.cat_file import BlobReader
from generator.core.git.git_log import is_shallow
from generator.core.git.hooks.install_diff_driver import install_driver, remove_driver
from generator.core.git.run_git import git_output
from generator.core.language import N_, _, in_user_language
from generator.core.language.json_wording import worded_json
from generator.core.language.report_lines import report_text
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.village import Village
from generator.publish.builder.config_cache import load_county


def _text(comparison: SnapshotDiff) -> str:
    return report_text(comparison_lines(comparison))


def _json(comparison: SnapshotDiff, county_language: str) -> str:
    values = worded_json(partial(diff_as_dict, comparison, county_language), county_language)
    return json.dumps(values, ensure_ascii=False, indent=1) + "\n"


def _highlighter(comparison: SnapshotDiff, county_language: str) -> str:
    """Return the one table that differs; raises UsageError where there are several."""
    tables = [(file, table) for file in comparison.files for table in file.changes.tables]
    if len(tables) > 1:
        raise click.UsageError(
            _("The highlighter format writes one table at a time, but there are {count}; give a path").format(
                count=len(tables)
            )
        )
    if not tables:
        return ""
    file, table = tables[0]
    return highlight(table.difference, table.after, TableNames(table, file.subject.schema, county_language))


_FORMATS = ("text", "json", "html", "markdown", "highlighter")
# These formats follow the user's language, and the formats for programs follow the county's.
_FOR_PEOPLE = {"text": _text, "html": html_comparison, "markdown": markdown_comparison}
_FOR_PROGRAMS = {"json": _json, "highlighter": _highlighter}


def _comparison_report(comparison: SnapshotDiff, form: str, county_language: str) -> str:
    if form in _FOR_PROGRAMS:
        return _FOR_PROGRAMS[form](comparison, county_language)
    with in_user_language():
        return _FOR_PEOPLE[form](comparison)


@click.command(context_settings={"ignore_unknown_options": False})
@click.argument("names", nargs=-1, metavar=N_("[A [B] | A..B | A...B | PERIOD] [PATH…]"))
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
        "Give a period (--corrections 2026Q3) or two dates, of which the first is excluded; "
        "defaults to the last quarter"
    ),
)
@click.option(
    "--format",
    "form",
    type=click.Choice([*_FORMATS, "csv"]),
    default="text",
    help=N_("The format of the report; csv requires --corrections"),
)
@click.option(
    "--names",
    "shows_names",
    is_flag=True,
    help=N_("Print people's names when comparing lists in the private folder"),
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
    shows_names: bool,
    output: Path | None,
    action: str | None,
) -> None:
    """Print the diff of two snapshots; exit 1 if a table could not be compared."""
    if shows_names and (form != "text" or output or is_report or action or os.environ.get("CI")):
        raise click.UsageError(
            _("--names prints only to your screen: not in a pipeline, a report, a file or another format")
        )
    if action in ("install", "uninstall"):
        _set_driver(root, action)
    elif action == "textconv":
        print_rows(Path(names[0]))
    elif action == "driver":
        print_table_diff(names, root)
    elif is_report:
        # A comparison of two states need not wait for the checks and the publication log to load.
        from generator.commands.auditor.diff_corrections import corrections_report

        write_report(corrections_report(root, names, form), output)
    elif form not in _FORMATS:
        raise click.UsageError(_("The csv format requires --corrections"))
    else:
        comparison = _compare(root, names, periods, shows_names=shows_names)
        write_report(_comparison_report(comparison, form, staff_language(root)), output)
        if form == "text" and len(names) > 1 and all(map(DAY.fullmatch, names[:2])):
            days = " ".join(names[:2])
            warn(
                _("To see corrections separately from new records: cunwu diff --corrections {days}").format(
                    days=days
                )
            )
        if comparison.refused:
            raise SystemExit(1)


def _compare(
    root: Path, names: tuple[str, ...], periods: tuple[str, str] | None, *, shows_names: bool
) -> SnapshotDiff:
    config, county = load_county(root)
    villages = {village.folder: village.name for village in county.villages}
    private = config.settings.private_content
    if private and names and private_path(names[-1], config):
        lists = PrivateLists(config, villages, (), shows_names)
        comparison = _compare_lists(lists, private, names, periods)
    elif shows_names:
        raise click.UsageError(_("--names requires a path in the private folder"))
    else:
        comparison = _compare_records(config, county.villages, names, periods)
    if periods is not None and not comparison.looked_at:
        raise click.UsageError(
            _("No item has both periods {first} and {second}").format(first=periods[0], second=periods[1])
        )
    return comparison


def _compare_lists(
    lists: PrivateLists, private: Path, names: Sequence[str], periods: tuple[str, str] | None
) -> SnapshotDiff:
    with BlobReader(private) as reader:
        resolver = ListResolver(lists.config, reader, private)
        if periods is None:
            arguments = resolver.two_versions(names)
            return lists._replace(below=arguments.below).between_versions(*arguments.states)
        arguments = resolver.asked(names, 1)
        return lists._replace(below=arguments.below).between_periods(arguments.states[0], periods)


def _compare_records(
    config: CountyConfig, villages: Sequence[Village], names: Sequence[str], periods: tuple[str, str] | None
) -> SnapshotDiff:
    content = config.settings.content
    titles = {village.folder: village.name for village in villages}
    with BlobReader(content) as reader:
        resolver = SnapshotResolver(config, reader)
        if periods is not None:
            arguments = resolver.asked(names, 1)
            return compare_periods(arguments.states[0], config, titles, periods, arguments.below)
        arguments = resolver.two_versions(names)
        before, after = arguments.states
        renamed = _renamed(config, before, after)
        snapshot_diff = compare_states(
            before,
            after,
            config,
            titles,
            villages=villages,
            below=arguments.below,
            renamed=renamed,
            day=effective_date(None, config.settings.as_of),
        )
    if before.commit and not (snapshot_diff.files or snapshot_diff.alike or DAY.fullmatch(before.title)):
        snapshot_diff = replace(
            snapshot_diff, notes=_last_change(config, before.commit, after.commit or "HEAD")
        )
    reads_history = bool(before.commit or after.commit)
    return replace(snapshot_diff, is_shallow=reads_history and is_shallow(content))


def _last_change(config: CountyConfig, before: str, after: str) -> tuple[str, ...]:
    """Return a note on the last change of records, if between two commits only the log changed."""
    content = config.settings.content
    span = f"{before}...{after}"
    is_logged = git_output(config.root, "rev-list", "-1", span, "--", LOG)
    if not is_logged or git_output(content, "rev-list", "-1", span, "--", "."):
        return ()
    options = ("-1", "--first-parent", "--format=%h %p")
    commits = git_output(content, "log", *options, after, "--", ".")
    last = (commits or "").split()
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
    if install_driver(content, root):
        say(
            _(
                "Installed: in this clone, "
                "git diff and git log -p --ext-diff explain changes to tables row by row"
            )
        )
    else:
        say(_("Already set up; nothing to write"))
