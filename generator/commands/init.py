"""cunwu init: creates a county's repository, complete but without the engine's source."""

from __future__ import annotations

import sys
from collections.abc import Callable
from datetime import date
from importlib.metadata import version
from pathlib import Path

import click

from generator.commands.common_options import DateParam
from generator.commands.git_diff_driver import driver_commands
from generator.commands.upgrade import unpinned
from generator.config.county_config import load_config
from generator.messages import N_, _
from generator.readers.find_files import walk_county
from generator.scaffold.create_repository import (
    EngineVersion,
    county_files,
    create_private_repository,
    create_repository,
    require_empty,
)
from generator.scaffold.engine_lock import is_pinned, requirement_for
from generator.scaffold.init_answers import (
    AnswerError,
    CountyAnswers,
    TownshipAnswer,
    county_code,
    township_answer,
)
from generator.scaffold.template_files import HOSTS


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
)
@click.option("--sample", is_flag=True, help=N_("建一个演示用的县：数据全部是虚构的"))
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
) -> None:
    """Create a repository in DIR and print the next steps."""
    require_empty(folder)
    has_options = any((code, name, townships, start, private))
    if sample and has_options:
        raise click.UsageError(_("--sample 是虚构的县，不能和 --code、--name、--township 等一起写"))
    answers = _answers(code, name, townships, start, is_demo=sample)
    installed = version("cunwu")
    engine = EngineVersion(installed, requirement_for(requirement, installed), hosts or HOSTS)
    private_folder = (private or folder.with_name(f"{folder.name}-private")).absolute()
    if answers is not None and private_folder.resolve().is_relative_to(folder):
        raise click.UsageError(_("不公开的名单不能放在公开的仓库里面，请用 --private 另给一个文件夹"))
    shown = _shown(private_folder / "content", folder)
    if answers is not None:
        create_private_repository(private_folder)
    message = _("建立{county}的公开仓库").format(county=answers.name if answers else _("演示县"))
    commit = create_repository(folder, county_files(answers, engine, shown), message, driver_commands(folder))
    config = load_config(folder)
    county = walk_county(config)
    click.echo(
        _(
            "已建立 {folder}（提交 {commit}）：{count} 个公开项目，{townships} 个乡镇，程序 {engine} 版"
        ).format(
            folder=folder,
            commit=commit[:7],
            count=len(config.catalogue.versions),
            townships=len(county.townships),
            engine=installed,
        )
    )
    if not is_pinned(engine.requirement):
        click.echo(unpinned())
    _print_next_steps(folder, private_folder, is_demo=answers is None)


def _answers(
    code: str | None, name: str | None, townships: tuple[str, ...], start: date | None, *, is_demo: bool
) -> CountyAnswers | None:
    """Return the answers from the options or the terminal; None selects the sample county."""
    has_options = any((code, name, townships))
    if is_demo or (not has_options and not sys.stdin.isatty()):
        return None
    first = start or date.today().replace(day=1)
    try:
        if has_options:
            if not code or not name:
                raise click.UsageError(_("--code 和 --name 要一起写"))
            county, listed = county_code(code), list[TownshipAnswer]()
            for text in townships:
                listed.append(township_answer(text, county, listed))
            return CountyAnswers(county, _name(name), tuple(listed), first)
    except AnswerError as error:
        raise click.UsageError(str(error)) from None
    return _wizard(first)


def _wizard(start: date) -> CountyAnswers:
    """Prompt for the answers, repeating a question after an invalid answer."""
    click.echo(_("建立县的公开仓库，只问三件事。写错了可以再写，按 Ctrl+C 退出，什么也不会留下。"))
    code = click.prompt(_("1. 县的区划代码（6 位或 12 位）"), value_proc=_with_usage_errors(county_code))
    name = click.prompt(_("2. 县的名称"), value_proc=_with_usage_errors(_name))
    click.echo(_("3. 各乡镇、街道，一行一个，写成「清溪镇=999901000000」；写完直接按回车"))
    townships: list[TownshipAnswer] = []
    while text := click.prompt(f"   {len(townships) + 1}", default="", show_default=False).strip():
        try:
            township = township_answer(text, code, townships)
        except AnswerError as error:
            click.echo(f"   {error}")
            continue
        townships.append(township)
        click.echo(_("   {name}，代码 {code}，文件夹 {folder}").format(**_facts(township)))
    return CountyAnswers(code, name, tuple(townships), start)


def _with_usage_errors(read: Callable[[str], str]) -> Callable[[str], str]:
    def answer(text: str) -> str:
        try:
            return read(text)
        except AnswerError as error:
            raise click.UsageError(str(error)) from None

    return answer


def _facts(township: TownshipAnswer) -> dict[str, str]:
    return {"name": township.name, "code": township.code, "folder": township.folder}


def _name(text: str) -> str:
    name = text.strip()
    if not name or len(name) > 40 or not name.isprintable():
        raise AnswerError(_("请写县的名称，最多 40 个字"))
    return name


def _shown(path: Path, folder: Path) -> str:
    """Return how county.yaml names a folder beside the county's own."""
    beside = path.is_relative_to(folder.parent)
    return f"../{path.relative_to(folder.parent).as_posix()}" if beside else path.as_posix()


def _print_next_steps(folder: Path, private: Path, *, is_demo: bool) -> None:
    click.echo(_("已装好钩子：有个人信息的提交和推送会被拦下"))
    if is_demo:
        click.echo(
            _("这是演示县，数据全部是虚构的。看网站：cunwu serve --root {folder}").format(folder=folder)
        )
        return
    click.echo(_("不公开的名单在另一个仓库：{private}").format(private=private))
    click.echo(_("接下来："))
    click.echo(_("  1. 建村：cunwu new-village 乡镇 网址名 村名 代码 --root {folder}").format(folder=folder))
    click.echo(_("  2. 写谁负责哪些村：{file}").format(file=folder / "site_config" / "people.yaml"))
    click.echo(_("  3. 推送到代码托管平台或自己的服务器，推送后自动检查、生成、发布；见 README.md"))
