"""cunwu sync: pulls new commits, then pushes local ones with their private lists and receipts."""

from __future__ import annotations

import os
from pathlib import Path

import click

from generator._internal.commands.common_options import root_option
from generator._internal.config.settings import load_settings
from generator._internal.desk.sync.carry_along import CarryAlong, lists_address
from generator._internal.desk.sync.left_behind import left_behind, off_main
from generator._internal.git.hooks.install_hooks import install_hooks
from generator._internal.git.remote.carried_note import forget_carried
from generator._internal.git.remote.catch_up import catch_up, commit_of
from generator._internal.git.remote.receipt_refs import PUBLISHING_HOOK, remote_settings, set_remote
from generator._internal.git.remote.remote_sync import (
    CARRIED,
    MAIN,
    main_branch,
    push_address,
    remote_of,
    upstream_branch,
)
from generator._internal.git.remote.remotes import repository_root
from generator._internal.git.run_git import git_output, last_line, outside_git, try_git
from generator._internal.messages import N_, _
from generator._internal.model.finding import HaltError, SetupError
from generator._internal.programs.server_user import require_owner
from generator._internal.publish.verify.publication_proof import publication_proof


@click.command(name="sync")
@click.argument("address", default="")
@root_option
@click.option("--before-push", is_flag=True, help=N_("只传送名单和票据；推送的钩子自己会运行"))
@click.option("--receipts", is_flag=True, help=N_("只从 CUNWU_PRIVATE 取票据；发布的脚本自己会运行"))
def sync_county(address: str, root: Path, before_push: bool, receipts: bool) -> None:
    """Exchange commits with the remote, or with the one at ADDRESS from now on; exit 1 if anything stays."""
    if receipts:
        private = os.environ.get("CUNWU_PRIVATE", "")
        along = CarryAlong(root, load_settings(root, needs_private=False), private)
        along.exchange_receipts(is_publisher=True, repairs=bool(os.environ.get("CUNWU_NIGHT")))
        _report(along)
    elif before_push:
        try:
            settings = load_settings(root, needs_private=False)
        except SetupError:
            return  # the server refuses these settings, and says why
        forget_carried(root)
        along = CarryAlong(root, settings, lists_address(root, address))
        _carry(along, publishes=False)
        along.note_arrival(address)
    elif not _sync(root, address):
        raise SystemExit(1)


def _sync(root: Path, address: str) -> bool:
    """Return whether everything has arrived, and no publication is known to have failed."""
    require_owner(root)
    repo_root = repository_root(root)
    if repo_root is None:
        raise outside_git(root)
    branch = git_output(repo_root, "symbolic-ref", "HEAD")
    if branch is None:
        raise HaltError(off_main(repo_root, MAIN))
    remote, upstream = _connect(repo_root, branch, address), upstream_branch(repo_root, branch)
    tracked = f"refs/remotes/{remote}/{upstream.removeprefix('refs/heads/')}"
    if git_output(repo_root, "config", "core.hooksPath") is None:
        install_hooks(repo_root, is_server=False, force=False)
    _pull(repo_root, remote, tracked)
    has_news = commit_of(repo_root, "HEAD") != commit_of(repo_root, tracked)
    settings = load_settings(root, needs_private=False)
    address = push_address(repo_root)
    along = CarryAlong(root, settings, lists_address(repo_root, address))
    _carry(along, publishes=not has_news)
    output = "\n".join(along.server_output)
    if has_news:
        words = ("push", "--quiet", "--set-upstream", "--", remote, f"{branch}:{upstream}")
        done = try_git(repo_root, *words, extra=CARRIED)
        output = done.stderr.decode("utf-8", "replace")
        click.echo(output, nl=False, err=True)
        if done.returncode:
            return False
    # The server has committed the log meanwhile.
    _pull(repo_root, remote, tracked)
    left = list(left_behind(root, settings, remote))
    main = main_branch(_ask(repo_root, "ls-remote", "--symref", "--", remote, "HEAD"))
    if upstream != main:
        left.append(off_main(repo_root, main))
    if PUBLISHING_HOOK in "\n".join((output, *along.server_output)):
        left.append(_("送到了，但服务器的钩子没有运行，没有发布：请管理员运行 cunwu doctor"))
    for line in left:
        click.echo(line, err=True)
    # A hook that runs after the push cannot fail it, so its words are the only sign.
    lines = (line.removeprefix("remote:").strip() for line in output.splitlines())
    is_refused = any(line.startswith(_("没有发布")) for line in lines)
    proof = publication_proof(root, settings, address, output, has_sent=has_news or along.has_sent)
    if left or along.notes or is_refused:
        return False
    click.echo(proof.message, err=proof.has_failed)
    return not proof.has_failed


def _connect(repo_root: Path, branch: str, address: str) -> str:
    """Return the remote of ``branch``, which is at ``address`` from now on if one is given."""
    remote = remote_of(repo_root, branch)
    if address:
        remote = remote or "origin"
        location = str(Path(address).resolve()) if os.path.isdir(address) else address  # noqa: PTH112
        settings = remote_settings(remote, location)
        options = [word for key, value in settings.items() for word in ("-c", f"{key}={value}")]
        # A mistyped address must not replace the one that works.
        probe = [option.replace(f"remote.{remote}.", "remote.cunwu-new.", 1) for option in options]
        _ask(repo_root, *probe, "ls-remote", "--", "cunwu-new", "HEAD")
        set_remote(repo_root, remote, location)
    if remote is None:
        raise SetupError(_("还没有远端。第一次请写上地址：cunwu sync ssh://git@服务器/srv/git/county.git"))
    return remote


def _pull(repo_root: Path, remote: str, tracked: str) -> None:
    _ask(repo_root, "fetch", "--quiet", "--prune", "--", remote)
    catch_up(repo_root, tracked)


def _ask(repo_root: Path, *words: str) -> bytes:
    done = try_git(repo_root, *words)
    if done.returncode:
        raise HaltError(_("连不上远端，或没有权限：{problem}").format(problem=last_line(done.stderr)))
    return done.stdout


def _carry(along: CarryAlong, *, publishes: bool) -> None:
    if moved_to := along.connect():
        click.echo(_("名单和票据跟着记录，改送到 {address}").format(address=moved_to), err=True)
    along.send_lists(publishes=publishes)
    along.exchange_receipts(publishes=publishes)
    _report(along)


def _report(along: CarryAlong) -> None:
    for line in (*along.server_output, *along.notes):
        click.echo(line, err=True)
