"""Records where the site was mirrored, so that every publication and purge reaches every copy.

The "target" is the folder on this machine that holds the releases. A mirror is "noted" once it is listed in
the target's file ``NOTE``.
"""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Mapping
from contextlib import AbstractContextManager
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path

from generator.core.git.run_git import git_output
from generator.core.language import _
from generator.core.system.atomic_write import write_atomic
from generator.core.system.file_lock import file_lock
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import NAME as LOG
from generator.publish.storage.release_folders import RELEASES, kept_releases

# A file in the publishing folder (the target), with one line of JSON for each mirror.
NOTE = f"{RELEASES}/.mirrors"
# In the git folder of a clone: one line of JSON for each folder that it has published to.
_TARGETS = "cunwu-targets"
_CREDENTIALS = re.compile(r"(https?://)[^/\s]+@")


@dataclass(frozen=True, slots=True)
class KnownMirror:
    """A copy of the site in a bucket, on another machine or in a branch, as given to ``cunwu publish``."""

    bucket: str = ""
    endpoint: str = ""
    machine: str = ""
    ssh: str = ""
    branch: str = ""
    remote: str = ""
    forgets: bool = False  # each publication replaces the history of the branch
    has_failed: bool = field(default=False, compare=False)  # the last attempt to update the mirror

    @property
    def name(self) -> str:
        """Return the mirror's name for use in messages."""
        return self.bucket or self.machine or f"{without_credentials(self.remote)} {self.branch}".strip()

    @property
    def identity(self) -> tuple[str, str]:
        """Return what identifies the mirror, leaving out its SSH port, key or token, which may change."""
        return (self.name, self.endpoint)


def without_credentials(text: str) -> str:
    """Return ``text`` without the user name, password or token of any web address in it."""
    # Other text is returned as it is, so that it can still be translated.
    return _CREDENTIALS.sub(r"\1", text) if _CREDENTIALS.search(text) else text


def has_mirrors(target: Path) -> bool:
    """Return whether any mirror of ``target`` is noted."""
    return (target / NOTE).is_file()


def mirrors_lock(target: Path) -> AbstractContextManager[None]:
    """Return the lock under which the mirrors of ``target`` and their note are changed."""
    return file_lock(target / f"{NOTE}.lock")


def known_mirrors(target: Path) -> dict[KnownMirror, int]:
    """Return the mirrors of ``target``, each with the log entry number of the release that it holds."""
    path = target / NOTE
    try:
        lines = path.read_text("utf-8").splitlines() if path.is_file() else []
        notes = [json.loads(line) for line in lines if line.strip()]
        return {
            KnownMirror(
                **note["mirror"],
                forgets=note.get("forgets") is True,
                has_failed=note.get("has_failed") is True,
            ): int(note["line"])
            for note in notes
        }
    except (ValueError, KeyError, TypeError):
        raise SetupError(
            _("The list of copies cannot be read: remove the damaged line"), file=str(path)
        ) from None


def find_mirror(target: Path, mirror: KnownMirror) -> KnownMirror | None:
    """Return ``mirror`` as it is noted for ``target``, or None."""
    return next((known for known in known_mirrors(target) if known.identity == mirror.identity), None)


def note_mirror(target: Path, mirror: KnownMirror, line: int) -> None:
    """Record that ``mirror`` holds the release of log entry ``line``; 0 stands for a part of a release."""
    _write_note(target, _other_mirrors(target, mirror) | {replace(mirror, has_failed=False): line})


def note_failure(target: Path, mirror: KnownMirror) -> None:
    """Record that the update of ``mirror`` failed, if the mirror is noted."""
    if noted := find_mirror(target, mirror):
        line = known_mirrors(target)[noted]
        _write_note(target, _other_mirrors(target, noted) | {replace(noted, has_failed=True): line})


def forget_mirror(target: Path, mirror: KnownMirror) -> None:
    """Remove ``mirror`` from the note; its files are not touched."""
    if others := _other_mirrors(target, mirror):
        _write_note(target, others)
    else:
        (target / NOTE).unlink(missing_ok=True)


def _other_mirrors(target: Path, mirror: KnownMirror) -> dict[KnownMirror, int]:
    return {known: line for known, line in known_mirrors(target).items() if known.identity != mirror.identity}


def _write_note(target: Path, mirrors: Mapping[KnownMirror, int]) -> None:
    lines = []
    for mirror, line in mirrors.items():
        # Earlier versions refuse an unknown key inside "mirror", and ignore one beside it.
        flags = {"forgets": mirror.forgets, "has_failed": mirror.has_failed}
        place = {key: text for key, text in asdict(mirror).items() if text and key not in flags}
        lines.append(json.dumps({"line": line, "mirror": place, **flags}) + "\n")
    write_atomic(target / NOTE, "".join(lines).encode(), mode=0o600)


def known_targets(root: Path) -> list[Path]:
    """Return the folders of this machine to which the clone at ``root`` has published."""
    return _targets_in(_targets_note(root))


def note_target(root: Path, target: Path) -> None:
    """Note that the clone at ``root`` publishes to the folder ``target``."""
    note = _targets_note(root)
    if note is not None and target.resolve() not in (known := _targets_in(note)):
        lines = (f"{json.dumps(str(folder))}\n" for folder in (*known, target.resolve()))
        write_atomic(note, "".join(lines).encode())


def is_before(target: Path, purges: Collection[str]) -> bool:
    """Return whether ``target`` has a release from before one of ``purges`` (hashes of purge records)."""
    paths = (release / LOG for release in kept_releases(target))
    logs = (path.read_bytes() if path.is_file() else b"" for path in paths)
    return any(purge.encode() not in log for log in logs for purge in purges)


def _targets_note(root: Path) -> Path | None:
    folder = git_output(root, "rev-parse", "--absolute-git-dir")
    return Path(folder, _TARGETS) if folder else None


def _targets_in(note: Path | None) -> list[Path]:
    lines = note.read_text("utf-8").splitlines() if note is not None and note.is_file() else []
    try:
        return [Path(json.loads(line)) for line in lines if line.strip()]
    except (ValueError, TypeError):
        raise SetupError(
            _("The list of copies cannot be read: remove the damaged line"), file=str(note)
        ) from None
