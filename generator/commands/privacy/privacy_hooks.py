"""cunwu privacy install-hook: scans for personal data before each commit or, on a server, each push."""

from __future__ import annotations

from pathlib import Path

import click

from generator.commands.terminal import say
from generator.core.config.staff_language import county_around
from generator.core.git.hooks.install_diff_driver import install_driver
from generator.core.git.hooks.install_hooks import InstalledHook, install_hooks
from generator.core.language import N_, _


@click.command(
    name="install-hook",
    help=N_(
        "Install git hooks that block commits and pushes containing personal information; "
        "use --server for a repository on a server"
    ),
)
@click.argument("path", type=click.Path(exists=True, file_okay=False, path_type=Path), default=".")
@click.option(
    "--server",
    is_flag=True,
    help=N_("Install in a repository that receives pushes and check all commits of every push"),
)
@click.option(
    "--force",
    is_flag=True,
    help=N_("Replace existing hooks, which are renamed and disabled; by default, both old and new hooks run"),
)
def install_hook(path: Path, server: bool, force: bool) -> None:
    """Install the hooks of the repository around ``path``, and report on any previous hooks."""
    for hook in install_hooks(path, is_server=server, force=force):
        say(hook_line(hook))
    if not server and (root := county_around(path.resolve())) is not None:
        install_driver(path, root)


def hook_line(hook: InstalledHook) -> str:
    """Return the message that reports a hook's installation."""
    name = hook.path
    if not hook.is_new:
        return _("{name} is already installed; nothing changed").format(name=name)
    if hook.set_aside:
        return _("Installed {name}; the previous hook was renamed to {old} and no longer runs").format(
            name=name, old=hook.set_aside
        )
    if hook.chained:
        return _("Installed {name}; the previous hook was renamed to {old} and still runs first").format(
            name=name, old=hook.chained
        )
    return _("Installed {name}").format(name=name)
