"""Asks a remote whether it serves a commit by its id, without bringing the commit into this repository."""

from __future__ import annotations

import tempfile
from dataclasses import dataclass
from enum import Enum, auto
from pathlib import Path

from generator.core.git.init_repository import hash_option
from generator.core.git.remote.remote_sync import no_prompts
from generator.core.git.run_git import git_text, last_line, run_git, try_git
from generator.core.language import _

_SECONDS = 120
# The answer of git's upload-pack for an object that it does not have.
_NO_SUCH_OBJECT = b"not our ref"
# Only version 2 of the protocol lets a client ask for any object, whatever the remote's settings.
_SETTINGS = ("protocol.version=2", "gc.auto=0", "maintenance.auto=false")
_OPTIONS = ("--quiet", "--no-tags", "--no-recurse-submodules", "--depth=1", "--filter=tree:0")


class Presence(Enum):
    """What a fetch proved about a commit on a remote."""

    SERVED = auto()
    GONE = auto()
    UNKNOWN = auto()


@dataclass(frozen=True, slots=True)
class Probe:
    """A remote's answer; ``problem`` says why the presence is unknown."""

    presence: Presence
    problem: str = ""


def probe_commit(root: Path, remote: str, commit: str) -> Probe:
    """Fetch ``commit`` from a remote of ``root`` into a temporary repository, which is then deleted."""
    # The clone's settings give the address and the credentials. A relative address starts at the clone's top.
    top = Path(git_text(root, "rev-parse", "--show-toplevel"))
    config = git_text(root, "rev-parse", "--path-format=absolute", "--git-path", "config")
    settings = []
    for setting in (f"include.path={config}", *_SETTINGS):
        settings += ["-c", setting]
    with tempfile.TemporaryDirectory(prefix="cunwu-") as folder:
        run_git(Path(folder), "init", "--quiet", "--bare", "--template=", hash_option(root))
        arguments = (f"--git-dir={folder}", *settings, "fetch", *_OPTIONS, "--", remote, commit)
        try:
            result = try_git(top, *arguments, extra=no_prompts(), seconds=_SECONDS)
        except TimeoutError:
            problem = _("The remote did not respond within {seconds} seconds").format(seconds=_SECONDS)
            return Probe(Presence.UNKNOWN, problem)
    if not result.returncode:
        return Probe(Presence.SERVED)
    if _NO_SUCH_OBJECT in result.stderr:
        return Probe(Presence.GONE)
    return Probe(Presence.UNKNOWN, last_line(result.stderr))
