"""Finds the hosts that a repository can push to, and whether it tracks or ignores a folder."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from pathlib import Path, PureWindowsPath
from typing import NamedTuple

from generator.core.git.run_git import git_lines, git_output, has_git, run_git
from generator.core.system.windows import IS_WINDOWS

# How an address may name the host it reaches; anything else is an address that we do not understand.
_SCHEME = re.compile(r"([A-Za-z][A-Za-z0-9+.-]*)://(.*)", re.DOTALL)
_HOST = re.compile(r"[a-z0-9](?:[a-z0-9._-]*[a-z0-9])?|\[[0-9a-f:.%]+\]")
_PORT = re.compile(r":[0-9]*$")
_PUSHING = r"^(branch\..*\.(remote|pushremote)|remote\.pushdefault)$"
_SUBMODULE = "160000"


class Remote(NamedTuple):
    """Where a repository's commits may go; ``host`` is "" for this machine, None where it is not clear."""

    name: str
    host: str | None


def repository_root(folder: Path) -> Path | None:
    """Return the top folder of the repository that contains ``folder``, or None if there is none.

    Raises SetupError where there is one that git does not open, such as another user's.
    """
    repo_root = git_output(folder, "rev-parse", "--show-toplevel")
    if repo_root:
        return Path(os.path.realpath(repo_root))
    folder = Path(os.path.realpath(folder))  # county/../lists is not inside county
    if has_git() and any((path / ".git").exists() for path in (folder, *folder.parents)):
        run_git(folder, "rev-parse", "--show-toplevel")
    return None


def count_tracked(repo_root: Path, folder: Path) -> int:
    """Return how many files below ``folder`` git tracks in ``repo_root``, not counting submodules."""
    output = git_output(repo_root, "ls-files", "--stage", "-z", "--", f":(literal){folder}") or ""
    return sum(1 for entry in output.split("\0") if entry and not entry.startswith(_SUBMODULE))


def is_ignored(repo_root: Path, folder: Path) -> bool:
    """Return whether the repository at ``repo_root`` ignores everything in ``folder``."""
    return git_output(repo_root, "check-ignore", "--quiet", "--no-index", "--", str(folder / "_")) is not None


def list_remotes(repo_root: Path) -> Iterator[Remote]:
    """Yield where ``repo_root`` fetches from and pushes to, as its configuration rewrites it."""
    for name in git_lines(repo_root, "remote"):
        get_urls = ("remote", "get-url", "--all")
        fetch_urls = git_lines(repo_root, *get_urls, "--", name)
        push_urls = git_lines(repo_root, *get_urls, "--push", "--", name)
        for url in dict.fromkeys((*fetch_urls, *push_urls)):
            yield Remote(name, host_of(url))
    for line in git_lines(repo_root, "config", "--get-regexp", _PUSHING):
        key, _space, value = line.partition(" ")
        # Git also accepts a URL in place of a remote's name.
        if ":" in value or "/" in value:
            yield Remote(key, host_of(value))


def host_of(url: str) -> str | None:
    """Return the host that git reaches by ``url``, "" for this machine, None for what is not understood.

    As git itself reads it: up to the first slash, after the last @. Ports do not count.
    """
    if IS_WINDOWS and PureWindowsPath(url).drive.endswith(":"):
        return ""
    match = _SCHEME.fullmatch(url)
    if match:
        scheme = match.group(1).lower()
        rest = match.group(2)
        return "" if scheme == "file" else _host(rest.partition("/")[0])
    colon = url.find(":")
    slash = url.find("/")
    if colon < 0 or 0 <= slash < colon:
        return ""
    if url.startswith("["):
        inside, bracket, _rest = url[1:].partition("]")
        inner = inside.rpartition("@")[2]
        return _host(f"[{inner}]" if inner.count(":") > 1 else inner) if bracket else None
    before, _colon, after = url.partition(":")
    if before.rpartition("@")[2].startswith("["):
        return _host(url.rpartition("]")[0] + "]")
    if after.startswith(":"):
        # A remote helper (ext:: or any other that is installed) may connect anywhere.
        return None
    return _host(before)


def _host(authority: str) -> str | None:
    host = authority.rpartition("@")[2].lower()
    if not host.endswith("]"):
        host = _PORT.sub("", host)
    host = host.rstrip(".")
    # Reject characters that different URL parsers read differently.
    if re.search(r"[?#\\\s%]", authority.rpartition("@")[0]) or not _HOST.fullmatch(host):
        return None
    return host
