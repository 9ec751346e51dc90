"""cunwu village: merges, splits, renames or moves villages."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from pathlib import Path

import click

from generator._internal.commands.arguments import resolve_township, resolve_village
from generator._internal.commands.common_options import DateParam, root_option
from generator._internal.commands.terminal import say
from generator._internal.config.county_config import CountyConfig, load_config
from generator._internal.messages import N_, _
from generator._internal.records.find_files import walk_county
from generator._internal.scaffold.reorganise_villages import (
    ChangeError,
    NewVillage,
    close_and_succeed,
    renamed,
    write_changes,
)

_day_option = click.option(
    "--on", "first", type=DateParam(), required=True, help=N_("从哪一天起算新的村，2027-01-01")
)
_into_option = click.option(
    "--into", multiple=True, required=True, help=N_("接续的村：网址名=名称=12 位代码；已有的村写网址名")
)


@click.group()
def change_village() -> None:
    """Group the commands that change villages."""


@change_village.command(
    help=N_("合并：cunwu village merge 青石村 竹园村 --into qingzhu=青竹村=999901203000 --on 2027-01-01")
)
@click.argument("olds", metavar="VILLAGE...", nargs=-1, required=True)
@_into_option
@_day_option
@root_option
def merge(olds: tuple[str, ...], into: tuple[str, ...], first: date, root: Path) -> None:
    """Close one or more villages and name their successor."""
    if len(into) != 1:
        raise click.UsageError(_("合并成一个村：--into 只写一次；分成几个用 cunwu village split"))
    _replace_villages(root, olds, into, "", first)


@change_village.command(
    help=N_("拆分：cunwu village split 青石村 --into 网址名=名称=代码 --into … --on 2027-01-01")
)
@click.argument("old", metavar="VILLAGE")
@_into_option
@_day_option
@root_option
def split(old: str, into: tuple[str, ...], first: date, root: Path) -> None:
    """Close a village and name its successors."""
    if len(into) < 2:
        raise click.UsageError(_("拆分要写至少两个 --into"))
    _replace_villages(root, (old,), into, "", first)


@change_village.command(
    help=N_("划归另一个乡镇：cunwu village move 青石村 白云镇 --into 网址名=名称=代码 --on 2027-01-01")
)
@click.argument("old", metavar="VILLAGE")
@click.argument("township")
@_into_option
@_day_option
@root_option
def move(old: str, township: str, into: tuple[str, ...], first: date, root: Path) -> None:
    """Close a village and create its successor, with a new address, in another township."""
    if len(into) != 1 or "=" not in into[0]:
        raise click.UsageError(_("划归后是一个新的网址：--into 写一次，写成 网址名=名称=代码"))
    _replace_villages(root, (old,), into, township, first)


@change_village.command(help=N_("改名或换代码：网址不变，原来的代码仍然通到这里"))
@click.argument("old", metavar="VILLAGE")
@click.option("--name", default="", help=N_("新的名称"))
@click.option("--code", default="", help=N_("新的 12 位区划代码"))
@root_option
def rename(old: str, name: str, code: str, root: Path) -> None:
    """Give a village another name, another code or both."""
    config = load_config(root)
    village = resolve_village(walk_county(config), old)
    try:
        files = renamed(config, village, name.strip(), code.strip())
    except ChangeError as error:
        raise click.UsageError(str(error)) from None
    _write(config, files)
    if name:
        say(_("{old}改名为{new}，网址 {slug}/ 不变").format(old=village.name, new=name, slug=village.slug))
    if code:
        say(_("代码由 {old} 换成 {new}，原来的代码仍然通到这里").format(old=village.code, new=code))
    _print_next_steps()


def _replace_villages(
    root: Path, olds: Sequence[str], into: Sequence[str], township: str, first: date
) -> None:
    config = load_config(root)
    county = walk_county(config)
    closing = [resolve_village(county, old) for old in olds]
    folder = resolve_township(county, township) if township else closing[0].township
    new_villages = [_parse_new_village(text, folder) for text in into if "=" in text]
    existing = [resolve_village(county, text) for text in into if "=" not in text]
    try:
        files = close_and_succeed(config, county, closing, new_villages, existing, first)
    except ChangeError as error:
        raise click.UsageError(str(error)) from None
    _write(config, files)
    names = _("、").join([*(new.name for new in new_villages), *(village.name for village in existing)])
    for village in closing:
        message = _("{old}（{slug}/）自 {day} 起由{names}接续：记录、网址和二维码都保留，到期的公开不再催")
        say(message.format(old=village.name, slug=village.slug, day=first, names=names))
    for new in new_villages:
        path = config.display_path(config.settings.content / new.township / new.slug)
        say(_("已新建{name}：{path}，网址 {slug}/").format(name=new.name, path=path, slug=new.slug))
    say(_("新的村第一期账的上期结余，照抄旧村最后一期的本期结余，备注写明是哪个村哪一期"))
    _print_next_steps()


def _write(config: CountyConfig, files: Mapping[Path, bytes]) -> None:
    errors = write_changes(config, files)
    if errors:
        raise click.UsageError(
            _("没有改，改了会有错：{problem}").format(problem=errors[0].message + _("。") + errors[0].hint)
        )
    for path in files:
        say(_("已写 {path}").format(path=config.display_path(path)))


def _print_next_steps() -> None:
    say(_("请看一遍 git diff 再提交；名单（people.yaml）要改的一起改，再重写服务器配置：cunwu server-config"))


def _parse_new_village(text: str, township: str) -> NewVillage:
    parts = [part.strip() for part in text.split("=")]
    if len(parts) != 3 or not all(parts):
        raise click.UsageError(_("--into 写成 网址名=名称=12 位代码，例如 qingzhu=青竹村=999901203000"))
    return NewVillage(parts[0], parts[1], parts[2], township)
