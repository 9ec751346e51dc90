"""cunwu diff: compares two snapshots of the records, row by row."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from dataclasses import replace
from pathlib import Path

import click

from generator.commands.common_options import effective_date, output_option, root_option, write_report
from generator.commands.diff_arguments import DAY, SnapshotResolver, asked_path, asked_span
from generator.commands.git_diff_driver import driver_commands, print_rows, print_table_diff
from generator.config.county_config import CountyConfig, load_config
from generator.config.settings import load_settings
from generator.diff.compare_periods import compare_periods
from generator.diff.compare_snapshots import SnapshotDiff, compare_states
from generator.diff.daff_format import highlight
from generator.diff.diff_html import html_comparison
from generator.diff.diff_json import diff_as_dict
from generator.diff.diff_markdown import markdown_comparison
from generator.diff.diff_text import comparison_lines
from generator.diff.snapshots import Snapshot, renamed_between
from generator.git.cat_file import BlobReader
from generator.git.git_log import is_shallow
from generator.git.install_diff_driver import install_driver, remove_driver
from generator.history.corrections_report import (
    corrections_csv,
    corrections_html,
    corrections_json,
    corrections_text,
)
from generator.history.county_corrections import CountyCorrections, read_county_corrections
from generator.messages import N_, _
from generator.readers.find_files import walk_county


def _text(comparison: SnapshotDiff) -> str:
    return "".join(f"{line}\n" for line in comparison_lines(comparison))


def _json(comparison: SnapshotDiff) -> str:
    return json.dumps(diff_as_dict(comparison), ensure_ascii=False, indent=1) + "\n"


def _highlighter(comparison: SnapshotDiff) -> str:
    """Return the one table that differs; raises UsageError where there are several."""
    tables = [table for file in comparison.files for table in file.changes.tables]
    if len(tables) > 1:
        raise click.UsageError(
            _("highlighter 格式一次只写一张表，现在有 {count} 张，请写明路径").format(count=len(tables))
        )
    return highlight(tables[0].difference, tables[0].after) if tables else ""


_CORRECTIONS = {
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
@click.argument("names", nargs=-1, metavar=N_("甲 乙 [路径…]"))
@root_option
@click.option("--periods", nargs=2, default=None, help=N_("比较同一项的两期：--periods 2026-02 2026-03 路径"))
@click.option(
    "--corrections",
    "is_report",
    is_flag=True,
    help=N_("公开后更正报告，按金额排：--corrections 2026Q3，或者两个日子；都不写是上一季度"),
)
@click.option(
    "--format",
    "form",
    type=click.Choice([*_FORMATS, "csv"]),
    default="text",
    help=N_("输出格式；csv 只和 --corrections 一起用"),
)
@output_option
@click.option(
    "--install", "action", flag_value="install", help=N_("让这份克隆里的 git diff 逐行说明表格的变动")
)
@click.option("--uninstall", "action", flag_value="uninstall", help=N_("撤去 --install 的设置"))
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
    if action in ("install", "uninstall"):
        _set_driver(root, action)
    elif action == "textconv":
        print_rows(Path(names[0]))
    elif action == "driver":
        print_table_diff(names, root)
    elif is_report:
        if form not in _CORRECTIONS:
            raise click.UsageError(_("--corrections 的格式有：{names}").format(names="、".join(_CORRECTIONS)))
        write_report(_CORRECTIONS[form](_corrections(root, names)), output)
    elif form not in _FORMATS:
        raise click.UsageError(_("csv 格式要和 --corrections 一起用"))
    else:
        comparison = _compared(root, names, periods)
        write_report(_FORMATS[form](comparison), output)
        if form == "text" and len(names) > 1 and all(map(DAY.fullmatch, names[:2])):
            days = " ".join(names[:2])
            click.echo(_("更正和新公布分开看：cunwu diff --corrections {days}").format(days=days), err=True)
        if comparison.refused:
            raise SystemExit(1)


def _corrections(root: Path, names: tuple[str, ...]) -> CountyCorrections:
    config = load_config(root, needs_private=False)
    as_of = effective_date(None, config.settings.as_of)
    span, rest = asked_span(names, as_of)
    below = [path for path in (asked_path(name, root) for name in rest) if path]
    return read_county_corrections(config, span, as_of, below)


def _compared(root: Path, names: tuple[str, ...], periods: tuple[str, str] | None) -> SnapshotDiff:
    if not names and periods is None:
        raise click.UsageError(_("请写要比较的两个版本：提交、标签、日期（2026-06-30）或文件夹"))
    config = load_config(root, needs_private=False)
    content = config.settings.content
    villages = {village.folder: village.name for village in walk_county(config).villages}
    with BlobReader(content) as reader:
        resolver = SnapshotResolver(config, reader)
        if periods is not None:
            arguments = resolver.asked(names, 1)
            comparison = compare_periods(arguments.states[0], config, villages, periods, arguments.below)
            if not comparison.looked_at:
                raise click.UsageError(
                    _("没有哪一项同时有 {first} 和 {second} 两期").format(first=periods[0], second=periods[1])
                )
            return comparison
        arguments = resolver.asked(names, 2)
        if len(arguments.states) < 2:
            raise click.UsageError(
                _("「{name}」不是提交、标签、日期（2026-06-30），也不是文件夹").format(name=names[0])
            )
        before, after = arguments.states
        renamed = _renamed(config, before, after)
        snapshot_diff = compare_states(
            before, after, config, villages, below=arguments.below, renamed=renamed
        )
    reads_history = bool(before.commit or after.commit)
    return replace(snapshot_diff, is_shallow=reads_history and is_shallow(content))


def _renamed(config: CountyConfig, before: Snapshot, after: Snapshot) -> dict[str, str]:
    """Return the renamed files; renames are detected only between two commits."""
    if not (before.commit and after.commit):
        return {}
    content = config.settings.content
    return renamed_between(content, config.shown(content), before.commit, after.commit)


def _set_driver(root: Path, action: str) -> None:
    content = load_settings(root, needs_private=False).content
    if action == "uninstall":
        was_there = remove_driver(content)
        click.echo(_("已撤去，git diff 恢复原样") if was_there else _("没有设置过，不用撤"))
        return
    if install_driver(content, *driver_commands(root)):
        click.echo(_("已设置：在这份克隆里，git diff 和 git log -p 会逐行说明表格的变动"))
    else:
        click.echo(_("已经设置过，不用再写"))
