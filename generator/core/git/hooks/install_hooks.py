"""Installs the hooks that scan for personal data before a commit, and before a server accepts a push."""

from __future__ import annotations

import os
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from generator.core.git.hooks.hook_templates import (
    CHAINED,
    CLONE_HOOKS,
    MARKER,
    list_scripts,
    nightly_script,
    publishing_script,
    scripts,
)
from generator.core.git.init_repository import require_recent_git
from generator.core.git.run_git import git_lines, git_output, outside_git, run_git
from generator.core.language import _
from generator.core.system.atomic_write import write_atomic
from generator.core.values.finding import SetupError

_SET_ASIDE = ".replaced"
_HOOKS_PATH = "core.hooksPath"
# The scopes of git's configuration that apply to a single repository.
_OWN_SCOPES = ("local", "worktree")


class InstalledHook(NamedTuple):
    """An installed hook: its path, whether it was written, and the new name of the previous hook."""

    path: Path
    is_new: bool
    chained: str = ""
    set_aside: str = ""


def install_hooks(folder: Path, *, is_server: bool, force: bool) -> list[InstalledHook]:
    """Write the hooks of the repository around ``folder``; raises SetupError.

    An existing foreign hook keeps running, before ours. With ``force`` it is renamed and no longer runs.
    """
    if git_output(folder, "rev-parse", "--git-dir") is None:
        raise outside_git(folder)
    if not is_server and git_output(folder, "rev-parse", "--is-bare-repository") == "true":
        raise SetupError(_("This is a bare repository on a server; add --server"))
    hooks = _hooks_folder(folder)
    hooks.mkdir(parents=True, exist_ok=True)
    return [_install(hooks / name, script, force=force) for name, script in scripts(is_server)]


def lacks_hooks(folder: Path) -> bool:
    """Return whether the clone around ``folder`` uses git's default hooks folder, and a hook is not in it."""
    hooks = git_output(folder, "rev-parse", "--git-path", "hooks")
    if hooks is None or all(os.path.lexists(folder / hooks / name) for name in CLONE_HOOKS):
        return False
    return git_output(folder, "config", _HOOKS_PATH) is None


def add_missing_hooks(folder: Path) -> list[str]:
    """Write the hooks that the clone around ``folder`` lacks; raises OSError.

    Existing hooks are not touched. Returns the names of those among them that another program wrote.
    """
    hooks = _hooks_folder(folder)
    foreign = []
    for name, script in scripts(is_server=False):
        path = hooks / name
        if not os.path.lexists(path):
            _write(path, script)
        elif not _is_ours(path):
            foreign.append(name)
    return foreign


def install_publisher(
    store: Path, publish: Path, settings: Mapping[str, str], *, force: bool
) -> list[InstalledHook]:
    """Install the hooks with which the bare repository ``store`` checks and publishes pushes.

    ``publish`` is the publishing script; it reads ``settings`` from the repository's git
    configuration. Raises SetupError.
    """
    _pin_hooks_folder(store)
    hooks = install_hooks(store, is_server=True, force=force)
    for key, value in settings.items():
        run_git(store, "config", key, value)
    extra = (publishing_script(publish), nightly_script(store, publish))
    return [*hooks, *(_install(_hooks_folder(store) / name, script, force=force) for name, script in extra)]


def install_list_hooks(lists: Path, store: Path, *, force: bool) -> list[InstalledHook]:
    """Install the hooks of the bare repository ``lists``, which belongs to the public one, ``store``."""
    _pin_hooks_folder(lists)
    hooks = _hooks_folder(lists)
    hooks.mkdir(parents=True, exist_ok=True)
    return [_install(hooks / name, script, force=force) for name, script in list_scripts(store)]


def has_shared_hooks(folder: Path) -> bool:
    """Return whether the repository uses a hooks folder that the global or system configuration names."""
    setting = git_output(folder, "config", "--type=path", _HOOKS_PATH)
    if setting is None:
        return False
    used = (folder / setting).resolve()
    for line in git_lines(folder, "config", "--show-scope", "--type=path", "--get-all", _HOOKS_PATH):
        scope, _tab, path = line.partition("\t")
        if scope not in _OWN_SCOPES and (folder / path).resolve() == used:
            return True
    return False


def missing_hooks_warning(folder: Path) -> str:
    """Return the warning for a clone whose hooks folder lacks our commit hook, or else ""."""
    # Git cannot make the path absolute if core.hooksPath is empty.
    hook = folder / (git_output(folder, "rev-parse", "--git-path", "hooks") or "") / "pre-commit"
    if _is_ours(hook) and os.access(hook, os.X_OK):
        return ""
    return _(
        "Warning: commits are not being scanned for personal data, because cunwu's hooks are not "
        "in the folder that git's core.hooksPath names. cunwu sync still scans what it sends. "
        "To install the hooks for every repository that uses that folder, run cunwu privacy install-hook."
    )


def _pin_hooks_folder(store: Path) -> None:
    """Make a server's bare repository run its own hooks, whatever the global configuration says.

    A shared folder would not do: the public and the private repository have different hooks of the same name.
    """
    if git_output(store, "config", _HOOKS_PATH) is None or has_shared_hooks(store):
        run_git(store, "config", _HOOKS_PATH, "hooks")


def _hooks_folder(folder: Path) -> Path:
    """Return where git looks for hooks, which core.hooksPath may have moved."""
    require_recent_git()
    path = run_git(folder, "rev-parse", "--path-format=absolute", "--git-path", "hooks")
    return Path(os.fsdecode(path).removesuffix("\n"))


def _install(path: Path, script: str, *, force: bool) -> InstalledHook:
    chained = path.with_name(path.name + CHAINED)
    set_aside = path.with_name(path.name + _SET_ASIDE)
    exists = path.exists() or path.is_symlink()
    if exists and _is_ours(path):
        chained_name = chained.name if chained.exists() else ""
        if path.read_text(encoding="utf-8") == script and os.access(path, os.X_OK):
            return InstalledHook(path, False, chained_name)
        _write(path, script)
        return InstalledHook(path, True, chained_name)
    if exists and force:
        path.replace(set_aside)
        _write(path, script)
        return InstalledHook(path, True, set_aside=set_aside.name)
    if exists:
        if chained.exists() or chained.is_symlink():
            raise SetupError(
                _(
                    "Both {name} and {chained} already exist, and only one existing hook can be chained. "
                    "Resolve this first, or replace them with --force"
                ).format(name=path.name, chained=chained.name)
            )
        path.replace(chained)
        _write(path, script)
        return InstalledHook(path, True, chained.name)
    _write(path, script)
    return InstalledHook(path, True)


def _is_ours(path: Path) -> bool:
    return path.is_file() and MARKER.encode() in path.read_bytes()[:400]


def _write(path: Path, script: str) -> None:
    # Write atomically: git may be running the hook right now.
    write_atomic(path, script.encode(), mode=0o755)
