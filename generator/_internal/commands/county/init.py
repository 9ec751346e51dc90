"""cunwu init: creates a county's data repository, without this program's source code."""

from __future__ import annotations

import re
import sys
from collections.abc import Callable
from dataclasses import replace
from datetime import date
from pathlib import Path

import click

from generator._internal.commands.common_options import DateParam
from generator._internal.commands.county.new_village import villages_option
from generator._internal.commands.terminal import say, warn
from generator._internal.config.county_config import load_config
from generator._internal.config.engine_version import engine_version
from generator._internal.config.people import FILE as PEOPLE
from generator._internal.config.people import is_name, with_administrator
from generator._internal.config.site_address import NO_ADDRESS, is_address
from generator._internal.config.yaml_edit import with_values
from generator._internal.formats.cells.quoting import typed
from generator._internal.git.hooks.install_diff_driver import driver_commands
from generator._internal.git.hooks.install_hooks import missing_hooks_warning
from generator._internal.git.init_repository import require_recent_git
from generator._internal.messages import N_, _, for_user, ngettext
from generator._internal.messages.languages import ENGLISH, SOURCE
from generator._internal.records.find_files import walk_county
from generator._internal.scaffold.create_repository import (
    SETTINGS,
    EngineVersion,
    county_files,
    create_private_repository,
    create_repository,
    create_sample_repository,
    require_empty,
)
from generator._internal.scaffold.engine_lock import git_requirement, is_pinned, requirement_for, unpinned
from generator._internal.scaffold.engine_wheel import wheel_to_carry
from generator._internal.scaffold.init_answers import (
    AnswerError,
    CountyAnswers,
    TownshipAnswer,
    county_code,
    township_answer,
)
from generator._internal.scaffold.plan_villages import listed_county, plan_villages
from generator._internal.scaffold.template_files import HOSTS
from generator._internal.scaffold.village_list import read_village_list
from generator._internal.system.verbose import log_step

_CHINESE = re.compile(r"[\u4e00-\u9fff]")


@click.command()
@click.argument("folder", metavar="DIR", type=click.Path(file_okay=False, resolve_path=True, path_type=Path))
@click.option("--code", help=N_("县的区划代码，6 位或 12 位"))
@click.option("--name", help=N_("县的名称，如 示范县"))
@click.option("--township", "townships", multiple=True, help=N_("乡镇：名称=代码[=文件夹]，可写多次"))
@click.option("--start", type=DateParam(), help=N_("从哪一天起的期间要公开，默认本月 1 日"))
@click.option(
    "--private",
    type=click.Path(file_okay=False, path_type=Path),
    help=N_("不公开名单的仓库，默认放在旁边：DIR-private"),
)
@click.option("--host", "hosts", type=click.Choice(HOSTS), multiple=True, help=N_("代码托管平台；默认都写"))
@click.option(
    "--engine",
    "requirement",
    help=N_("本程序的安装包（.whl），或 pip 读的一行；默认是现在装的这一个"),
    default="",
    envvar="CUNWU_ENGINE",
)
@click.option("--sample", is_flag=True, help=N_("建一个演示用的县：数据全部是虚构的"))
@click.option("--english", "has_english", is_flag=True, help=N_("网站另出英文版，在 /en/ 下面"))
@villages_option
@click.option(
    "--administrator",
    default="",
    metavar="NAME",
    help=N_("管理员推送时用的名称；写了，就只有这个人能改设置、批准第一位审核人，也只有名单上的人能推送"),
)
@click.option(
    "--site-url", default="", metavar="URL", help=N_("网站的地址；不写就用服务器的域名或 Pages 的地址")
)
def init(
    folder: Path,
    code: str | None,
    name: str | None,
    townships: tuple[str, ...],
    start: date | None,
    private: Path | None,
    hosts: tuple[str, ...],
    requirement: str,
    sample: bool,
    village_list: Path | None = None,
    administrator: str = "",
    site_url: str = "",
    has_english: bool = False,
) -> None:
    """Create a repository in DIR and print the next steps."""
    require_empty(folder)
    require_recent_git()
    has_options = any((code, name, townships, start, private, village_list, site_url))
    if sample and has_options:
        raise click.UsageError(_("--sample 是虚构的县，不能和 --code、--name、--township 等一起写"))
    if administrator and not is_name(administrator):
        raise click.UsageError("--administrator " + _("只能用小写字母、数字和短横"))
    if site_url and not is_address(site_url):
        raise click.UsageError("--site-url " + _(NO_ADDRESS))
    notes: tuple[str, ...] = ()
    if village_list is None:
        answers = _answers(code, name, townships, start, is_demo=sample)
    else:
        answers, notes = _listed_answers(village_list, code, name, townships, start)
    installed = engine_version()
    wheel = wheel_to_carry(requirement or git_requirement(), installed)
    pinned = wheel.requirement if wheel else requirement_for(requirement, installed)
    # A county with a Chinese name may want English pages too, but its staff read the files in Chinese.
    is_kept_in_english = has_english and answers is not None and not _CHINESE.search(answers.name)
    engine = EngineVersion(installed, pinned, hosts or HOSTS, ENGLISH if is_kept_in_english else SOURCE)
    private_folder = (private or folder.with_name(f"{folder.name}-private")).absolute()
    if answers is not None and private_folder.resolve().is_relative_to(folder):
        raise click.UsageError(_("不公开的名单不能放在公开的仓库里面，请用 --private 另给一个文件夹"))
    private_setting = _setting_path(private_folder / "content", folder)
    if answers is not None:
        create_private_repository(private_folder, engine.language)
    files = county_files(answers, engine, private_setting)
    if site_url:
        files[SETTINGS] = with_values(files[SETTINGS], {"site_url": site_url})
    if has_english:
        files[SETTINGS] = with_values(files[SETTINGS], {"languages": [SOURCE, ENGLISH]})
    if wheel:
        files[wheel.path] = wheel.content
    if administrator:
        files[PEOPLE] = with_administrator(files[PEOPLE], administrator)
    if answers is None:
        commit = create_sample_repository(folder, files, driver_commands(folder))
    else:
        message = _("建立{county}的公开仓库").format(county=answers.name)
        commit = create_repository(folder, files, message, driver_commands(folder))
    config = load_config(folder)
    county = walk_county(config)
    log_step(f"git {commit}, cunwu {installed}")
    item_count = len(config.kept_items())
    township_count = ngettext("{count} 个乡镇", len(county.townships)).format(count=len(county.townships))
    created = ngettext("已建立 {folder}：{count} 个公开项目，{townships}", item_count)
    say(created.format(folder=folder, count=item_count, townships=township_count), "green")
    if answers is not None and answers.villages:
        text = ngettext("照名单建了 {count} 个村（社区），网址名是村名的拼音", len(answers.villages))
        say(text.format(count=len(answers.villages)))
    for note in notes:
        say(note)
    if not is_pinned(engine.requirement):
        say(unpinned())
    if warning := missing_hooks_warning(folder):
        warn(warning)
    _print_next_steps(folder, private_folder, answers)


def _answers(
    code: str | None, name: str | None, townships: tuple[str, ...], start: date | None, *, is_demo: bool
) -> CountyAnswers | None:
    """Return the answers from the options or the terminal; None selects the sample county."""
    has_options = any((code, name, townships))
    if is_demo or (not has_options and not sys.stdin.isatty()):
        return None
    if not has_options:
        return _wizard(_first_day(start))
    if not code or not name:
        raise click.UsageError(_("--code 和 --name 要一起写"))
    try:
        return _answers_from_options(code, name, townships, start)
    except AnswerError as error:
        raise click.UsageError(str(error)) from None


def _listed_answers(
    path: Path, code: str | None, name: str | None, townships: tuple[str, ...], start: date | None
) -> tuple[CountyAnswers, tuple[str, ...]]:
    """Return the answers with the townships and villages of a list, and the notes on that list."""
    try:
        rows = read_village_list(path)
        listed_code, listed_name = listed_county(rows)
        code = code or listed_code
        name = name or listed_name
        if not code or not name:
            raise AnswerError(_("名单里看不出是哪一个县，请写上 --code 和 --name"))
        answers = _answers_from_options(code, name, townships, start)
        plan = plan_villages(rows, answers.code, answers.townships)
    except AnswerError as error:
        raise click.UsageError(str(error)) from None
    return replace(answers, townships=answers.townships + plan.townships, villages=plan.villages), plan.notes


def _answers_from_options(
    code: str, name: str, townships: tuple[str, ...], start: date | None
) -> CountyAnswers:
    county = county_code(code)
    listed = list[TownshipAnswer]()
    for text in townships:
        listed.append(township_answer(text, county, listed))
    return CountyAnswers(county, _name(name), tuple(listed), _first_day(start))


def _first_day(start: date | None) -> date:
    return start or date.today().replace(day=1)


def _wizard(start: date) -> CountyAnswers:
    """Prompt for the answers, repeating a question after an invalid answer."""
    say(_("建立县的公开仓库，只问三件事。写错了可以再写，按 Ctrl+C 退出，什么也不会留下。"))
    code = click.prompt(
        for_user(_("1. 县的区划代码（6 位或 12 位）")), value_proc=_with_usage_errors(county_code)
    )
    name = click.prompt(for_user(_("2. 县的名称")), value_proc=_with_usage_errors(_name))
    say(_("3. 各乡镇、街道，一行一个，写成「清溪镇=999901000000」；写完直接按回车"))
    townships: list[TownshipAnswer] = []
    while text := click.prompt(f"   {len(townships) + 1}", default="", show_default=False).strip():
        try:
            township = township_answer(text, code, townships)
        except AnswerError as error:
            say("   " + str(error))
            continue
        townships.append(township)
        say(_("   {name}，代码 {code}，文件夹 {folder}").format(**_township_placeholders(township)))
    return CountyAnswers(code, name, tuple(townships), start)


def _with_usage_errors(read: Callable[[str], str]) -> Callable[[str], str]:
    def answer(text: str) -> str:
        try:
            return read(text)
        except AnswerError as error:
            raise click.UsageError(for_user(str(error))) from None

    return answer


def _township_placeholders(township: TownshipAnswer) -> dict[str, str]:
    return {"name": township.name, "code": township.code, "folder": township.folder}


def _name(text: str) -> str:
    name = text.strip()
    if not name or len(name) > 40 or not name.isprintable():
        raise AnswerError(_("请写县的名称，最多 40 个字"))
    return name


def _setting_path(path: Path, folder: Path) -> str:
    """Return how county.yaml names a folder beside the county's own."""
    beside = path.is_relative_to(folder.parent)
    return f"../{path.relative_to(folder.parent).as_posix()}" if beside else path.as_posix()


def _print_next_steps(folder: Path, private: Path, answers: CountyAnswers | None) -> None:
    if answers is None:
        say(_("这是演示县，数据全部是虚构的。看网站：cunwu serve --root {folder}").format(folder=folder))
        return
    say(_("不公开的名单在另一个仓库：{private}").format(private=private))
    say(_("接下来："), "green")
    say(f"  cd {typed(str(folder))}")
    township = answers.townships[0] if answers.townships else None
    village = _("{township}/网址名").format(township=township.folder if township else "*")
    if answers.villages:
        village = f"{answers.villages[0].township}/{answers.villages[0].slug}"
    elif township:
        say(_("  建村：cunwu new-village {township} 网址名 村名 区划代码").format(township=township.folder))
    else:
        say(_("  建村：cunwu new-village --villages 名单.xlsx"))
    ledger = _("  写账：content/{village}/finance/{month}.csv，表头是 日期,摘要,收入,支出")
    say(ledger.format(village=village, month=f"{answers.start:%Y-%m}"))
    say(_("  看网站：cunwu serve"))
