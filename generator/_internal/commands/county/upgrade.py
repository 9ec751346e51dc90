"""cunwu upgrade: previews or applies the upgrade of a county's repository to this version.

The "engine" is this program, whose version a county's repository pins.
"""

from __future__ import annotations

import difflib
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import click

from generator._internal.commands.common_options import county_here, effective_date
from generator._internal.commands.terminal import say
from generator._internal.config.county_config import load_config
from generator._internal.config.engine_version import engine_version
from generator._internal.importer.staging.shorten_records import shorten_county
from generator._internal.messages import N_, _, ngettext
from generator._internal.model.finding import SetupError
from generator._internal.reports.finding_json import masked
from generator._internal.reports.finding_text import line_with_file
from generator._internal.scaffold.engine_lock import is_pinned, unpinned
from generator._internal.scaffold.upgrade_files import (
    FileAction,
    Upgrade,
    UpgradeStep,
    apply_upgrade,
    editor_steps,
    plan_upgrade,
)
from generator._internal.scaffold.upgrade_records import RecordsUpgrade, plan_records, upgraded_config
from generator._internal.server.mirrors.mirror_health import examine_mirrors
from generator._internal.server.server_health import Health
from generator._internal.system.atomic_write import write_atomic

_TITLES = {
    FileAction.ADDED: N_("新增"),
    FileAction.CHANGED: N_("改动"),
    FileAction.REMOVED: N_("删去"),
    FileAction.KEPT: N_("本县改过，程序也有新的，保留本县的，请人看一看"),
    FileAction.EDITED: N_("本县的和这一版程序带的不一样，保留本县的"),
    FileAction.GONE: N_("本县删去了，不再放回"),
}


@click.command()
@click.argument(
    "folder",
    metavar="[DIR]",
    type=click.Path(exists=True, file_okay=False, resolve_path=True, path_type=Path),
    default=county_here,
)
@click.option("--apply", "applies", is_flag=True, help=N_("真的改；不加只说会改什么"))
@click.option("--diff", "shows_diff", is_flag=True, help=N_("逐行列出每个文件的改动"))
@click.option(
    "--engine", "requirement", help=N_("本程序的安装包（.whl），或 pip 读的一行；默认照旧"), default=""
)
@click.option("--carry", "carries", is_flag=True, help=N_("把程序的安装包放进 ci/，流水线从那里装"))
@click.option(
    "--records",
    "shortens",
    is_flag=True,
    help=N_("改记录：算得出的结余、合计清空，以后更正一个数，git 里只改一行；网页和下载照旧"),
)
def upgrade(
    folder: Path, applies: bool, shows_diff: bool, requirement: str, shortens: bool, carries: bool = False
) -> None:
    """Say what the installed engine would change in DIR, and with --apply change it."""
    if shortens:
        _clear_derived_cells(folder, applies=applies)
        return
    plan = plan_upgrade(folder, engine_version(), requirement, carries=carries)
    for line in _lines(plan, shows_diff=shows_diff):
        say(line)
    if not is_pinned(plan.new.requirement):
        say(unpinned())
    elif (
        plan.old != plan.new and plan.old.requirement == plan.new.requirement and not (carries or requirement)
    ):
        say(_("流水线装的还是原来的程序。换成现在这一个：cunwu upgrade --carry --apply"))
    try:
        config = upgraded_config(folder, plan)
        records = plan_records(config, effective_date(None, config.settings.as_of))
        problem = None
        if for_editor := tuple(editor_steps(config)):
            say(
                ngettext("更新 .vscode/ 里给编辑器的提示（{count} 个文件）", len(for_editor)).format(
                    count=len(for_editor)
                )
            )
            plan = replace(plan, steps=(*plan.steps, *for_editor))
    except SetupError as error:
        records = RecordsUpgrade()
        problem = error
        say(_("新程序不接受这一处设置，改好以前网站不会更新：{problem}").format(problem=error))
    for line in _record_lines(records):
        say(line)
    for reading in examine_mirrors(folder):
        if reading.state is not Health.GOOD:
            say(reading.message)
    plan = replace(plan, steps=(*plan.steps, *records.steps))
    if not plan.is_needed:
        if problem is None and not (records.errors or records.reread or records.doubts):
            say(_already_upgraded(plan))
        return
    if not applies:
        say(_("现在什么也没有改；加上 --apply 才改"))
        return
    apply_upgrade(folder, plan)
    say(_upgraded(plan))
    if problem is not None:
        raise problem


def _upgraded(plan: Upgrade) -> str:
    """Return the last line of an upgrade that has written files."""
    count = sum(1 for step in plan.steps if step.is_taken)
    if plan.old.engine == plan.new.engine:
        message = ngettext(
            "仍是 {new} 版，改了 {count} 个文件。请看一遍 git diff，再 git add 和 git commit", count
        )
    else:
        message = ngettext(
            "已从 {old} 版升级到 {new} 版，改了 {count} 个文件。请看一遍 git diff，再 git add 和 git commit",
            count,
        )
    return message.format(old=plan.old.engine, new=plan.new.engine, count=count)


def _already_upgraded(plan: Upgrade) -> str:
    """Return the last line of an upgrade that has nothing to write."""
    if any(step.action is FileAction.EDITED for step in plan.steps):
        message = _("已经是 {engine} 版。上面列出的文件不会自动合并，做法见 cunwu docs 的升级指南")
    else:
        message = _("已经是 {engine} 版，没有要改的")
    return message.format(engine=plan.new.engine)


def _record_lines(records: RecordsUpgrade) -> Iterator[str]:
    if records.steps:
        yield _("「合计」「其中」的行原来在总数里多算了一遍，照下面改：")
    for step in records.steps:
        yield from _diff(step)
    if records.steps:
        yield _('这会列入更正记录，提交时请写明原因：git commit -m 升级 -m "更正原因: 总数里多算了一行"')
    if records.reread:
        yield _("这些表原来读错了。文件不用改；下次发布时网页上的数会改过来，并列入更正记录：")
        yield "  " + _("（下面是表里各列的合计，借的、代收代付的钱也可能在内）")
    for table in records.reread:
        totals = zip((_("收入"), _("支出"), _("金额")), table.logged, table.now, strict=True)
        changes = (f"{name} {before:,.2f} → {now:,.2f}" for name, before, now in totals if before != now)
        yield "  " + table.path + " " + _("，").join(changes)
    if records.to_review:
        yield _("这些规约和计票表的读法有改进。文件不用改；发布以后，请对照原文看一遍网页：")
    for path in records.to_review:
        yield "  " + path
    if records.doubts:
        yield _("这些表照原样公开，网页上会注明有疑问的行，请村里核对：")
    for doubt in records.doubts:
        yield "  " + line_with_file(masked(doubt))
    if records.errors:
        yield _("公开日志里的这些记录通不过新程序的检查，改好以前不能公开：")
    for error in records.errors:
        yield "  " + line_with_file(masked(error))


def _clear_derived_cells(folder: Path, *, applies: bool) -> None:
    """Empty the derived cells of all records, or only count the files that have any."""
    shortened = dict(shorten_county(load_config(folder)))
    if applies:
        for path, content in shortened.items():
            write_atomic(folder / path, content)
    if applies:
        message = ngettext(
            "清空了 {count} 个文件里算得出的格子。请运行 cunwu check，再 git commit", len(shortened)
        )
    else:
        message = ngettext(
            "有 {count} 个文件写着算得出的结余、合计。现在什么也没有改；加上 --apply 才改", len(shortened)
        )
    say(message.format(count=len(shortened)))


def _lines(plan: Upgrade, *, shows_diff: bool) -> Iterator[str]:
    if plan.old.engine != plan.new.engine:
        yield _("程序：{old} → {new}").format(old=plan.old.engine, new=plan.new.engine)
    if plan.wheel:
        yield _("流水线从这个文件装程序：{file}").format(file=plan.wheel.path)
    for action, title in _TITLES.items():
        steps = [step for step in plan.steps if step.action is action]
        if steps:
            yield ngettext("{title}（{count} 个文件）：", len(steps)).format(title=_(title), count=len(steps))
        for step in steps:
            added, removed = step.counts()
            yield f"  {step.path}  +{added} −{removed}"
            if shows_diff and action is not FileAction.GONE:
                yield from _diff(step)


def _diff(step: UpgradeStep) -> Iterator[str]:
    old, new = ((c or b"").decode("utf-8", "replace").splitlines() for c in (step.before, step.after))
    for line in difflib.unified_diff(old, new, step.path, step.path, lineterm=""):
        yield f"    {line}"
