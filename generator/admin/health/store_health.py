"""Checks of ``cunwu doctor`` on the installation: repositories, hooks, key and nightly job.

The "store" is the server's bare repository of public data; lists of persons have a second one. A "reading" is
the result of one check.
"""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator
from pathlib import Path

from generator.admin.health.server_health import Health, HealthReading
from generator.admin.server.server_state import ServerState, server_key
from generator.core.git.hooks.hook_templates import (
    MARKER,
    list_scripts,
    nightly_script,
    publishing_script,
    scripts,
)
from generator.core.git.queries import stored_setting
from generator.core.git.run_git import git_output, try_git
from generator.core.language import _, join_list
from generator.core.system.run_program import run_program
from generator.core.values.log_signatures import NAME as SIGNATURES
from generator.privacy.purge.purge_record import ALLOWED
from generator.publish.storage.release_folders import CURRENT


def examine_store(state: ServerState, publish: Path) -> Iterator[HealthReading]:
    """Yield the readings of a server whose publishing script is ``publish``."""
    yield _check_public_repository(state)
    yield _check_hooks(state, publish)
    if stored_setting(state.repository, "lists"):
        yield from (_check_lists_repository(state), _check_signing_key(state))
    else:
        message = _(
            "This server was set up by an earlier version, "
            "and does not yet have a private repository or a key for signing the log"
        )
        yield HealthReading("lists-repository", Health.DOUBTFUL, message, _("Run cunwu install-server again"))
    if job := stored_setting(state.repository, "schedule"):
        yield _check_nightly_job(Path(job))


def _is_intact(repository: Path) -> bool:
    """Return whether git finds every object that a bare repository's refs lead to."""
    arguments = (f"--git-dir={repository}", "fsck", "--connectivity-only", "--no-dangling")
    return try_git(Path(repository.anchor), *arguments).returncode == 0


def _has_commits(folder: Path) -> bool:
    return git_output(folder, "rev-parse", "--verify", "--quiet", "HEAD") is not None


def _check_public_repository(state: ServerState) -> HealthReading:
    store = state.repository
    if not _is_intact(store) or ((state.target / CURRENT).is_symlink() and not _has_commits(store)):
        message = _("The records repository {folder} is empty or damaged").format(folder=store)
        return HealthReading(
            "repository",
            Health.BAD,
            message,
            _("Restore it as described on the manual page “Run your own server”"),
        )
    if _has_commits(store) and not (state.work / "site_config/county.yaml").is_file():
        message = _(
            "The work folder {folder} holds no county repository, so lists and receipts cannot be checked"
        ).format(folder=state.work)
        advice = _("Run sh {script} as the user who receives pushes, to see the cause")
        return HealthReading(
            "repository", Health.BAD, message, advice.format(script=store / "hooks/cunwu-night")
        )
    return HealthReading(
        "repository", Health.GOOD, _("The records' repository is readable and its history is intact")
    )


def _check_lists_repository(state: ServerState) -> HealthReading:
    work = state.lists_work
    # A clone that was made by hand follows a remote of its own.
    was_filled = work and (work / ".git").is_dir() and _has_commits(work) and not git_output(work, "remote")
    if _is_intact(state.lists) and (not was_filled or _has_commits(state.lists)):
        return HealthReading(
            "lists-repository", Health.GOOD, _("The private repository is readable and its history is intact")
        )
    return HealthReading(
        "lists-repository",
        Health.BAD,
        _("The private repository {folder} is missing, empty or unreadable").format(folder=state.lists),
        _(
            "Move the damaged one away, run cunwu install-server again, "
            "then ask those who have lists and receipts to run cunwu sync"
        ),
    )


def _check_hooks(state: ServerState, publish: Path) -> HealthReading:
    store = state.repository
    wanted = {store: [*scripts(is_server=True), publishing_script(publish), nightly_script(store, publish)]}
    if os.access(state.lists / "HEAD", os.R_OK):
        wanted[state.lists] = [*list_scripts(store)]
    texts = {
        folder / (git_output(folder, "rev-parse", "--git-path", "hooks") or "hooks") / name: text.encode()
        for folder, hooks in wanted.items()
        for name, text in hooks
    }
    installed = {hook: hook.read_bytes() if os.access(hook, os.R_OK | os.X_OK) else b"" for hook in texts}
    advice = _("Run cunwu install-server again")
    if inactive := [str(hook) for hook, text in installed.items() if not _can_run(text)]:
        message = _(
            "Hooks are missing or cannot run, so a push is not checked or not published: {files}"
        ).format(files=join_list(inactive))
        return HealthReading("hooks", Health.BAD, message, advice)
    if other := [str(hook) for hook, text in installed.items() if text != texts[hook]]:
        message = _("Hooks were changed, or not installed by this program: {files}").format(
            files=join_list(other)
        )
        return HealthReading("hooks", Health.DOUBTFUL, message, advice)
    return HealthReading("hooks", Health.GOOD, _("All hooks can run"))


def _can_run(hook: bytes) -> bool:
    """Return whether a hook is ours, and runs only the command line: any other module may have moved."""
    return MARKER.encode() in hook and hook.count(b" -m generator.") == hook.count(b" -m generator.cli")


def _check_signing_key(state: ServerState) -> HealthReading:
    key = state.key
    if not shutil.which("ssh-keygen"):
        return HealthReading(
            "key",
            Health.DOUBTFUL,
            _("ssh-keygen was not found, so the key that signs the log was not checked"),
        )
    # A list with the public key's base64 text, which is empty if the private key cannot be read.
    public = run_program(["ssh-keygen", "-y", "-P", "", "-f", str(key)]).stdout.split()[1:2]
    # The hook finds the server's own key among the signers by this file.
    public_key_file = key.with_name(f"{key.name}.pub")
    is_server_key = key == server_key(state.repository)
    is_usable = bool(public)
    if is_usable and is_server_key:
        is_usable = os.access(public_key_file, os.R_OK) and public[0] in public_key_file.read_bytes()
    if not is_usable:
        message = _(
            "The key {file} that signs the log is missing, unreadable, or does not match its public key"
        ).format(file=key)
        return HealthReading(
            "key",
            Health.BAD,
            message,
            _("Restore it from the backup, or run cunwu install-server again to generate a new one"),
        )
    if public[0].decode() in (git_output(state.repository, "cat-file", "blob", f"HEAD:{ALLOWED}") or ""):
        return HealthReading("key", Health.GOOD, _("The key that signs the log works and is listed"))
    if not is_server_key or git_output(state.repository, "cat-file", "-e", f"HEAD:{SIGNATURES}") is not None:
        message = _(
            "The key {file} is not listed, so new log entries have no signature that can be verified"
        ).format(file=key)
        return HealthReading(
            "key", Health.DOUBTFUL, message, _("Write its public key into {file}").format(file=ALLOWED)
        )
    return HealthReading(
        "key",
        Health.GOOD,
        _("The key that signs the log works; it is not listed yet, so the log is not signed"),
    )


def _check_nightly_job(job: Path) -> HealthReading:
    exists = job.is_file() and job.stat().st_size > 0
    if exists and job.suffix == ".timer":
        exists = job.with_suffix(".service").is_file() and bool(shutil.which("systemctl"))
        exists = exists and run_program(["systemctl", "is-active", "--quiet", job.name]).returncode == 0
    if exists:
        return HealthReading("schedule", Health.GOOD, _("The nightly job is in {file}").format(file=job))
    message = _("The nightly job {file} is missing or stopped").format(file=job)
    return HealthReading("schedule", Health.BAD, message, _("Run cunwu install-server again"))
