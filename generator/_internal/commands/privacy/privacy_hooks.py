"""cunwu privacy install-hook: scans for personal data before each commit or, on a server, each push."""

from __future__ import annotations

from pathlib import Path

import click

from generator._internal.commands.common_options import county_around
from generator._internal.commands.terminal import say
from generator._internal.git.hooks.install_diff_driver import driver_commands, install_driver
from generator._internal.git.hooks.install_hooks import InstalledHook, install_hooks
from generator._internal.messages import N_, _


@click.command(
    name="install-hook", help=N_("装上 git 钩子：有个人信息的提交和推送会被拦下；--server 用在服务器的仓库")
)
@click.argument("path", type=click.Path(exists=True, file_okay=False, path_type=Path), default=".")
@click.option("--server", is_flag=True, help=N_("装在接受推送的仓库里，检查每次推送的全部提交"))
@click.option(
    "--force", is_flag=True, help=N_("换掉已有的钩子（原来的改名留着，不再运行）；不加则两个都运行")
)
def install_hook(path: Path, server: bool, force: bool) -> None:
    """Install the hooks of the repository around ``path``, and report on any previous hooks."""
    for hook in install_hooks(path, is_server=server, force=force):
        say(hook_line(hook))
    if not server and (root := county_around(path.resolve())) is not None:
        install_driver(path, *driver_commands(root))


def hook_line(hook: InstalledHook) -> str:
    """Return the message that reports a hook's installation."""
    name = hook.path
    if not hook.is_new:
        return _("{name} 已经装好，没有变化").format(name=name)
    if hook.set_aside:
        return _("已装好 {name}；原来的钩子改名为 {old}，不再运行").format(name=name, old=hook.set_aside)
    if hook.chained:
        return _("已装好 {name}；原来的钩子改名为 {old}，仍会先运行").format(name=name, old=hook.chained)
    return _("已装好 {name}").format(name=name)
