"""Finds the language of the county that a folder without settings belongs to.

A county's private repository and its server's repositories have no working copy of county.yaml, but their
users read the county's language too.
"""

from __future__ import annotations

import os
from pathlib import Path

from generator import PACKAGE_FOLDER
from generator.core.config.staff_language import SETTINGS, language_in, staff_language
from generator.core.language.languages import ENGLISH
from generator.core.system.lazy_regex import lazy_regex

# Beside county.git, a server keeps county-private.git, county-work and county-desk.
_SERVER_FOLDER = lazy_regex(r"(.+)-(?:private\.git|work|desk)")
_PRIVATE_CONTENT = lazy_regex(r"""(?m)^private_content *: *["']?([^"'#\r\n]+)""")
# The README that ``cunwu init`` gives a private repository, by the language that it stands for.
_PRIVATE_READMES = {
    "": PACKAGE_FOLDER / "admin/county/files/private-readme.md",
    ENGLISH: PACKAGE_FOLDER / "admin/county/files/en/private-readme.md",
}


def owning_county_language(path: Path) -> str | None:
    """Return the setting of the county that owns ``path``: "" if it has none, None without a county."""
    for folder in (path, *path.parents):
        for find_language in (_server_language, _private_language):
            language = find_language(folder)
            if language is not None:
                return language
    return None


def _server_language(folder: Path) -> str | None:
    """Return the setting in a server's repository, if ``folder`` is that repository or is kept beside it."""
    candidates = [folder]
    if match := _SERVER_FOLDER.fullmatch(folder.name):
        candidates += [folder.with_name(f"{match[1]}.git"), folder.with_name(match[1])]
    repositories = list(filter(_may_have_branches, candidates))
    for repository in repositories:
        from generator.core.git.run_git import try_git

        settings = try_git(repository, "cat-file", "blob", f"HEAD:{SETTINGS}")
        if settings.returncode == 0:
            return language_in(settings.stdout)
    if any(map(_belongs_to_another_user, repositories)):
        return _working_clone_language(repositories)
    return None


def _working_clone_language(repositories: list[Path]) -> str:
    """Return the setting in the clone that the server builds from, or "" if there is none.

    Git opens a repository only for its owner, so root and the desk's user read this clone instead.
    """
    from generator.core.git.queries import stored_setting

    for repository in repositories:
        if work := stored_setting(repository, "work"):
            return staff_language(Path(work))
    return ""


def _may_have_branches(folder: Path) -> bool:
    """Return whether ``folder`` is a bare repository, other than one that still waits for its first push."""
    try:
        (folder / "HEAD").stat()
        return (folder / "packed-refs").exists() or any((folder / "refs/heads").iterdir())
    except PermissionError:
        return folder.suffix == ".git"
    except OSError:
        # A repository with a reftable has no folder of branches.
        return (folder / "reftable").exists()


def _belongs_to_another_user(folder: Path) -> bool:
    try:
        return hasattr(os, "geteuid") and folder.stat().st_uid != os.geteuid()
    except PermissionError:
        return True


def _private_language(folder: Path) -> str | None:
    """Return the county's setting, if ``folder`` is the top of its private repository."""
    if not os.path.exists(folder / ".git"):  # noqa: PTH110 (no error in a closed folder)
        return None
    for county in _siblings(folder):
        settings = _content(county / SETTINGS)
        match = _PRIVATE_CONTENT.search(settings.decode("utf-8-sig", "replace"))
        if match and Path(os.path.realpath(county / match[1].strip())).is_relative_to(folder):
            return language_in(settings)
    # The public repository is elsewhere, or not on this machine.
    heading = _content(folder / "README.md").splitlines()[:1]
    for language, readme in _PRIVATE_READMES.items():
        if heading == readme.read_bytes().splitlines()[:1]:
            return language
    return None


def _siblings(folder: Path) -> list[Path]:
    try:
        return sorted(folder.parent.iterdir())
    except OSError:
        return []


def _content(path: Path) -> bytes:
    try:
        return path.read_bytes()
    except OSError:
        return b""
