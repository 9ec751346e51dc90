"""Syncs a clone that a person works in: its commits, and the lists and receipts that go with them."""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path

from generator.core.config.settings import load_settings
from generator.core.git.hooks.install_diff_driver import install_driver
from generator.core.git.hooks.install_hooks import install_hooks, missing_hooks_warning
from generator.core.git.queries import commit_of
from generator.core.git.remote.carried_note import forget_carried
from generator.core.git.remote.catch_up import catch_up
from generator.core.git.remote.outgoing_commits import OutgoingCommits, outgoing_commits
from generator.core.git.remote.passwords import asking_once
from generator.core.git.remote.push_in_turn import push_in_turn
from generator.core.git.remote.push_outcome import Outcome, lacks_backup, read_outcome, without_status
from generator.core.git.remote.receipt_refs import (
    PUBLISHING_HOOK,
    push_with_options,
    remote_settings,
    set_remote,
)
from generator.core.git.remote.remote_sync import (
    CARRIED,
    MAIN,
    PushResult,
    main_branch,
    push_address,
    remote_of,
    upstream_branch,
    with_prompts,
)
from generator.core.git.remote.remotes import repository_root
from generator.core.git.run_git import git_output, last_line, outside_git, try_git
from generator.core.language import _
from generator.core.system.console import Console
from generator.core.system.server_user import require_owner
from generator.core.values.finding import HaltError, SetupError
from generator.publish.sync.carry_along import CarryAlong, lists_address
from generator.publish.sync.left_behind import left_behind, off_main
from generator.publish.verify.publication_proof import (
    PublicationProof,
    is_own_server,
    publication_proof,
)

# Scans commits for personal data, prints what it finds, and returns whether they may be sent.
ScanCommits = Callable[[OutgoingCommits], bool]
# Names the range that the pre-push hook need not scan again.
_SCANNED = "CUNWU_SCANNED"


def sync_clone(root: Path, address: str, console: Console, scan: ScanCommits) -> bool:
    """Return whether everything has arrived, and no publication is known to have failed."""
    require_owner(root)
    with asking_once() as prompts:
        return _sync(root, address, console, scan, prompts)


def _sync(root: Path, address: str, console: Console, scan: ScanCommits, prompts: Mapping[str, str]) -> bool:
    repo_root = repository_root(root)
    if repo_root is None:
        raise outside_git(root)
    branch = git_output(repo_root, "symbolic-ref", "HEAD")
    if branch is None:
        raise HaltError(off_main(repo_root, MAIN))
    remote = _connect(repo_root, branch, address, prompts)
    upstream = upstream_branch(repo_root, branch)
    tracked = f"refs/remotes/{remote}/{upstream.removeprefix('refs/heads/')}"
    if git_output(repo_root, "config", "core.hooksPath") is None:
        install_hooks(repo_root, is_server=False, force=False)
    elif warning := missing_hooks_warning(repo_root):
        console.warn(warning)
    install_driver(repo_root, root)
    _pull(repo_root, remote, tracked, prompts)
    has_new_commits = commit_of(repo_root, "HEAD") != commit_of(repo_root, tracked)
    settings = load_settings(root)
    address = push_address(repo_root)
    private_sync = CarryAlong(root, settings, lists_address(repo_root, address), prompts)
    _sync_private(private_sync, console, publishes=not has_new_commits)
    output = "\n".join(private_sync.server_output)
    if has_new_commits:
        result = push_in_turn(
            repo_root,
            tracked,
            push=lambda: _push(repo_root, remote, f"{branch}:{upstream}", tracked, scan, prompts),
            fetch=lambda: try_git(repo_root, "fetch", "--quiet", "--prune", "--", remote, extra=prompts),
            follow=lambda: catch_up(repo_root, tracked),
        )
        if result.is_behind:
            console.warn(
                _(
                    "New commits kept arriving at the remote, so nothing was sent. "
                    "Run cunwu sync again in a while"
                )
            )
            return False
        output = "\n".join(result.output_lines)
        for line in without_status(result.output_lines):
            console.warn(line)
        if not result.is_taken:
            return False
    # Pull again, to get the log entry that the server committed during the push.
    _pull(repo_root, remote, tracked, prompts)
    unsynced = list(left_behind(root, settings, remote))
    remote_head = _run_remote_git(repo_root, prompts, ("ls-remote", "--symref", "--", remote, "HEAD"))
    main = main_branch(remote_head)
    is_request = upstream != main and not is_own_server(root, address)
    if upstream != main and not is_request:
        unsynced.append(off_main(repo_root, main))
    server_output = "\n".join((output, *private_sync.server_output))
    if lacks_backup(server_output.splitlines()):
        unsynced.append(
            _(
                "The remote is up to date, but the server's backup failed, "
                "so purged content may still be in earlier backups: "
                "ask the administrator to run cunwu doctor"
            )
        )
    if PUBLISHING_HOOK in server_output:
        unsynced.append(
            _(
                "The remote is up to date, but the server's hook did not run and nothing was published: "
                "ask the administrator to run cunwu doctor"
            )
        )
    for line in unsynced:
        console.warn(line)
    outcome = read_outcome(output.splitlines())
    if is_request:
        proof = _request_sent(upstream, main)
    else:
        has_sent = has_new_commits or private_sync.has_sent
        proof = publication_proof(root, settings, address, outcome, has_sent=has_sent)
    if unsynced or private_sync.notes or outcome is Outcome.NOT_PUBLISHED:
        if is_request:
            console.say(proof.message)
        else:
            console.say(_("The committed public records are on the remote; see above for what is left to do"))
        return False
    if proof.has_failed:
        console.warn(proof.message)
    else:
        console.say(proof.message)
    return not proof.has_failed


def send_before_push(root: Path, address: str, console: Console) -> None:
    """Send the lists and receipts that must be there before git pushes the records to ``address``."""
    try:
        settings = load_settings(root)
    except SetupError:
        return  # the server refuses these settings, and says why
    forget_carried(root)
    with asking_once() as prompts:
        private_sync = CarryAlong(root, settings, lists_address(root, address), prompts)
        _sync_private(private_sync, console, publishes=False)
    private_sync.note_arrival(address)


def fetch_receipts(root: Path, address: str, console: Console, *, repairs: bool) -> None:
    """Fetch the receipts that a publication needs from the lists' repository at ``address``."""
    private_sync = CarryAlong(root, load_settings(root), address, with_prompts())
    private_sync.exchange_receipts(is_publisher=True, repairs=repairs)
    _report(private_sync, console)


def _request_sent(branch: str, main: str) -> PublicationProof:
    text = _(
        "The committed public records are on the branch {branch} "
        "and are published once it is merged into {main}: on a code host, open a pull request for it"
    )
    return PublicationProof(
        text.format(branch=branch.removeprefix("refs/heads/"), main=main.removeprefix("refs/heads/"))
    )


def _push(
    repo_root: Path, remote: str, refspec: str, tracked: str, scan: ScanCommits, prompts: Mapping[str, str]
) -> PushResult:
    """Scan and push, with the output of the clone's hooks in the result; ssh may prompt at the terminal.

    The scan is not left to the pre-push hook, because git's settings decide whether that hook runs.
    """
    variables = {**prompts, **CARRIED}
    if outgoing := outgoing_commits(repo_root, remote, tracked):
        if not scan(outgoing):
            return PushResult(False)
        variables[_SCANNED] = outgoing.span
    process = push_with_options(
        partial(try_git, repo_root, extra=variables),
        ("--quiet", "--set-upstream", "--", remote, refspec),
    )
    return PushResult(
        not process.returncode, output_lines=tuple(process.stderr.decode("utf-8", "replace").splitlines())
    )


def _connect(repo_root: Path, branch: str, address: str, prompts: Mapping[str, str]) -> str:
    """Return the remote of ``branch``, which is at ``address`` from now on if one is given."""
    remote = remote_of(repo_root, branch)
    if address:
        remote = remote or "origin"
        location = str(Path(address).resolve()) if os.path.isdir(address) else address  # noqa: PTH112
        settings = remote_settings(remote, location)
        options = [word for key, value in settings.items() for word in ("-c", f"{key}={value}")]
        # A mistyped address must not replace the one that works.
        probe = [option.replace(f"remote.{remote}.", "remote.cunwu-new.", 1) for option in options]
        _run_remote_git(repo_root, prompts, (*probe, "ls-remote", "--", "cunwu-new", "HEAD"))
        set_remote(repo_root, remote, location)
    if remote is None:
        raise SetupError(
            _(
                "There is no remote yet. Give its address the first time: cunwu sync ssh://git@SERVER/srv/git/county.git"
            )
        )
    return remote


def _pull(repo_root: Path, remote: str, tracked: str, prompts: Mapping[str, str]) -> None:
    _run_remote_git(repo_root, prompts, ("fetch", "--quiet", "--prune", "--", remote))
    catch_up(repo_root, tracked)


def _run_remote_git(repo_root: Path, prompts: Mapping[str, str], arguments: tuple[str, ...]) -> bytes:
    process = try_git(repo_root, *arguments, extra=prompts)
    if process.returncode:
        raise HaltError(
            _("The remote is unreachable, or access is denied: {problem}").format(
                problem=last_line(process.stderr)
            )
        )
    return process.stdout


def _sync_private(private_sync: CarryAlong, console: Console, *, publishes: bool) -> None:
    if remark := private_sync.connect():
        console.warn(remark)
    private_sync.send_lists(publishes=publishes)
    private_sync.exchange_receipts(publishes=publishes)
    _report(private_sync, console)


def _report(private_sync: CarryAlong, console: Console) -> None:
    for line in (*without_status(private_sync.server_output), *private_sync.notes):
        console.warn(line)
