"""cunwu install-server: a repository on a server that checks what is pushed to it, and publishes it."""

from __future__ import annotations

import os
import sys
from datetime import datetime
from pathlib import Path

import click

from generator.commands.privacy_hooks import hook_line
from generator.git.hook_templates import NIGHT
from generator.git.install_hooks import install_publisher
from generator.git.nightly_job import NightlyJob
from generator.git.run_git import git_output, run_git
from generator.git.server_user import find_user, give_folders, run_as
from generator.messages import N_, _
from generator.model.finding import SetupError
from generator.publish.release_folders import require_target
from generator.scaffold.template_files import script_folder

_FOLDER = click.Path(file_okay=False, resolve_path=True, path_type=Path)


@click.command(name="install-server")
@click.argument("repository", type=_FOLDER)
@click.argument("target", type=_FOLDER)
@click.option("--work", type=_FOLDER, help=N_("生成网站用的工作文件夹，默认 仓库-work"))
@click.option(
    "--user",
    "name",
    default="",
    metavar="NAME",
    help=N_("接收推送的系统用户，如 git：仓库、工作文件夹、网站都归它，每天也由它发布（用 root 运行）"),
)
@click.option(
    "--alarm",
    default=None,
    metavar="COMMAND",
    help=N_("哪天夜里没有发布成，就运行这个命令，从标准输入读到原因，如 'mail -s 没有发布 root'"),
)
@click.option(
    "--key",
    type=click.Path(exists=True, dir_okay=False, resolve_path=True, path_type=Path),
    help=N_("每次发布用这把 SSH 钥匙给公开日志签名（log_signatures: required 要有）；接收推送的用户要能读它"),
)
@click.option("--no-night", is_flag=True, help=N_("不装每天的定时发布，由您自己安排"))
@click.option("--no-rules", is_flag=True, help=N_("不按 people.yaml 检查谁可以改什么"))
@click.option("--force", is_flag=True, help=N_("换掉已有的钩子（原来的改名留着，不再运行）；不加则都运行"))
def install_server(
    repository: Path,
    target: Path,
    work: Path | None,
    name: str,
    alarm: str | None,
    no_night: bool,
    no_rules: bool,
    force: bool,
    key: Path | None = None,
) -> None:
    """Make REPOSITORY (bare, new or there already) take pushes, and publish its main branch into TARGET."""
    stem = repository.name.removesuffix(".git")
    workplace = work or repository.with_name(f"{stem}-work") / stem
    if name and os.geteuid() == 0 and name != "root":
        user = find_user(name)
        # Never change the owner of a folder that holds unrelated files.
        _require_repository(repository)
        require_target(target)
        if work is not None and work.exists() and any(work.iterdir()) and not (work / ".git").exists():
            raise SetupError(_("{folder} 里有别的东西。请给一个空文件夹").format(folder=work))
        give_folders(user, (repository, target, work or workplace.parent))
        arguments = (repository, target, "--work", workplace, "--user", name)
        options = (*(("--alarm", alarm) if alarm is not None else ()), *(["--no-rules"] if no_rules else ()))
        forced = (*(("--force",) if force else ()), *(("--key", str(key)) if key is not None else ()))
        # Rerun as that user, so that root owns nothing in these folders.
        program = (sys.executable, "-P", "-m", "generator.cli", "install-server")
        code = run_as(user, [*program, *map(str, arguments), *options, *forced])
        if code:
            raise SystemExit(code)
        if no_night:
            return
        job = NightlyJob(repository, repository / "hooks" / NIGHT, name)
        has_systemd = Path("/run/systemd/system").is_dir()
        path = job.install(Path("/etc"), datetime.now().astimezone(), has_systemd=has_systemd)
        click.echo(_("每天北京时间 4:17 由 {user} 发布一次：{path}").format(user=name, path=path))
        return
    if name and find_user(name).uid != os.geteuid():
        raise SetupError(_("要为用户 {user} 安装，请用 root 运行").format(user=name))
    _install(repository, target, workplace, alarm=alarm, no_rules=no_rules, force=force)
    if key is not None:
        run_git(repository, "config", "cunwu.key", str(key))
    if not name and not no_night:
        job = NightlyJob(repository, repository / "hooks" / NIGHT, "")
        line = job.cron_line(datetime.now().astimezone(), with_user=False)
        click.echo(_("每天还要发布一次，请写进这个用户的 crontab：{line}").format(line=line))


def _require_repository(folder: Path) -> None:
    """Raise SetupError if ``folder`` is neither empty nor a bare repository."""
    if folder.exists() and any(folder.iterdir()) and not (folder / "HEAD").exists():
        raise SetupError(_("{folder} 不是接收推送的仓库（bare）").format(folder=folder))


def _install(
    repository: Path, target: Path, workplace: Path, *, alarm: str | None, no_rules: bool, force: bool
) -> None:
    _require_repository(repository)
    if not (repository / "HEAD").exists():
        repository.mkdir(parents=True, exist_ok=True)
        run_git(repository, "init", "--quiet", "--bare", "--initial-branch=main")
    if git_output(repository, "rev-parse", "--is-bare-repository") != "true":
        raise SetupError(_("{folder} 不是接收推送的仓库（bare）").format(folder=repository))
    workplace.parent.mkdir(parents=True, exist_ok=True)
    settings = {
        "cunwu.target": str(target),
        "cunwu.work": str(workplace),
        "cunwu.rules": "false" if no_rules else "true",
        "receive.fsckObjects": "true",
        "receive.denyDeleteCurrent": "refuse",
        **({"cunwu.alarm": alarm} if alarm is not None else {}),
    }
    script = script_folder() / "publish.sh"
    for hook in install_publisher(repository, script, settings, force=force):
        click.echo(hook_line(hook))
    click.echo(
        _("推送到 {repository} 以后，网站发布在 {target}").format(repository=repository, target=target)
    )
    click.echo(
        _(
            "接下来：cunwu server-config nginx --root {work} --site {target} --name 域名（第一次推送以后）"
        ).format(work=workplace, target=target)
    )
