"""The lock file of a county: this program's version, its pip requirement and generated files.

The "engine" is this program, cunwu.
"""

from __future__ import annotations

import hashlib
import json
import re
import urllib.parse
from collections.abc import Mapping
from importlib.metadata import distribution
from pathlib import Path
from typing import Any, NamedTuple
from zipfile import BadZipFile, ZipFile

from generator.core.config.engine_version import LOCK, release_of
from generator.core.config.rule_files import BUILT_IN_KEY, lock_allows_built_in
from generator.core.language import _
from generator.core.language.languages import SOURCE
from generator.core.values.finding import SetupError

_WHEEL = re.compile(r"cunwu-(?P<version>[^-]+)(-[^-]+)?-py3-none-any\.whl")
_DIGEST = re.compile(r"[0-9a-f]{64}")
# The file in which pip records a package's origin (PEP 610). An installation from an index has none.
_ORIGIN = "direct_url.json"
_HASH = "--hash=sha256:"
_COMMIT = re.compile(r"cunwu @ git\+\S+@[0-9a-f]{40,64}")
FILE = LOCK
_FORMAT = "cunwu-engine/1"


class EngineLock(NamedTuple):
    """The contents of a county's lock file."""

    engine: str  # the version
    requirement: str  # the line for pip
    hosts: tuple[str, ...]  # the code hosts that have a pipeline
    files: Mapping[str, str]  # the SHA-256 of each file as the engine wrote it, before the county's edits
    language: str = SOURCE  # of the comments in those files
    uses_built_in: bool = False  # the schemas and profiles that the county lacks come from the engine

    def content(self) -> bytes:
        """Return the bytes of the lock file."""
        stored: dict[str, object] = {
            "format": _FORMAT,
            "engine": self.engine,
            "requirement": self.requirement,
            "hosts": list(self.hosts),
            "files": dict(sorted(self.files.items())),
        }
        if self.language != SOURCE:
            stored["language"] = self.language
        if self.uses_built_in:
            stored[BUILT_IN_KEY] = True
        return (json.dumps(stored, ensure_ascii=False, indent=1) + "\n").encode()


def requirement_for(wanted: str, installed: str) -> str:
    """Return the pip requirement for the engine; ``installed`` is the running version.

    ``wanted`` is a wheel file, whose version and digest are used, or a requirement line; "" means the running
    engine. Raises SetupError where the file is not a wheel of the engine.
    """
    if wanted.endswith(".whl") and Path(wanted).is_file():
        match = _WHEEL.fullmatch(Path(wanted).name)
        if match is None:
            raise SetupError(
                _("this is not a cunwu wheel; the file name should be cunwu-VERSION-py3-none-any.whl"),
                file=wanted,
            )
        return requirement_line(match["version"], hashlib.sha256(Path(wanted).read_bytes()).hexdigest())
    return wanted or git_requirement() or requirement_line(installed, _installed_digest())


def git_requirement() -> str:
    """Return the requirement for the commit that was installed; "" unless its address is on the web.

    A runner has neither this machine's folders nor its SSH keys.
    """
    origin = _origin()
    address = origin.get("url", "")
    commit = origin.get("vcs_info", {}).get("commit_id")
    return f"cunwu @ git+{address}@{commit}" if commit and re.match("https?://[^@]+$", address) else ""


def is_commit(requirement: str) -> bool:
    """Return whether a requirement names a git address and a whole commit id."""
    return _COMMIT.fullmatch(requirement) is not None


def is_pinned(requirement: str) -> bool:
    """Return whether a requirement names the hash or the commit of what may be installed."""
    return _HASH in requirement or is_commit(requirement)


def is_release(requirement: str, version: str) -> bool:
    """Return whether a requirement asks for the release of ``version``, whatever its commit and hash."""
    return release_of(requirement.partition(" ")[0]) == f"cunwu=={release_of(version)}"


def requirement_line(version: str, digest: str) -> str:
    """Return pip's line for a version, and for the hash of its wheel if that is known."""
    return f"cunwu=={version} {_HASH}{digest}" if digest else f"cunwu=={version}"


def _origin() -> Any:
    return json.loads(distribution("cunwu").read_text(_ORIGIN) or "{}")


def _installed_digest() -> str:
    """Return the SHA-256 of the wheel from which this engine was installed, "" if unknown."""
    package = distribution("cunwu")
    try:
        stored = _origin()
        digest = str(stored["archive_info"].get("hashes", {}).get("sha256", ""))
        # Imported here because it loads the HTTP client, which no other step of a new county needs.
        from urllib.request import url2pathname

        wheel = Path(url2pathname(urllib.parse.urlsplit(stored["url"]).path))
    except (ValueError, KeyError, TypeError, AttributeError):
        return ""
    # Debian 12's pip records a hash only if it was given one. Without it, the wheel may still be on disk.
    return digest if _DIGEST.fullmatch(digest) else _digest_of(wheel, package.read_text("RECORD") or "")


def _digest_of(wheel: Path, installed: str) -> str:
    """Return the SHA-256 of a wheel, "" where it is not there or holds other files than are ``installed``."""
    match = _WHEEL.fullmatch(wheel.name)
    try:
        with ZipFile(wheel) as content:
            record = content.read(f"cunwu-{match['version'] if match else ''}.dist-info/RECORD").decode()
    except (OSError, BadZipFile, KeyError, UnicodeDecodeError):
        return ""
    hashed = {line for line in record.splitlines() if "sha256=" in line}
    return hashlib.sha256(wheel.read_bytes()).hexdigest() if hashed <= set(installed.splitlines()) else ""


def lock_of(
    engine: str, requirement: str, hosts: tuple[str, ...], files: Mapping[str, bytes], language: str = SOURCE
) -> EngineLock:
    """Return the lock of ``files`` as the engine brings them."""
    digests = {path: sha256(content) for path, content in files.items()}
    return EngineLock(engine, requirement, hosts, digests, language)


def read_lock(root: Path) -> EngineLock:
    """Return the lock of the county at ``root``; raises SetupError where there is none that can be read."""
    try:
        content = (root / FILE).read_bytes()
    except OSError:
        raise SetupError(
            _("There is no such file: this repository was not created with cunwu init"), file=FILE
        ) from None
    try:
        stored = json.loads(content)
        if stored["format"] != _FORMAT:
            raise ValueError
        files = {str(path): str(digest) for path, digest in stored["files"].items()}
        hosts = tuple(map(str, stored["hosts"]))
        language = str(stored.get("language", SOURCE))
        uses_built_in = lock_allows_built_in(content)
        return EngineLock(
            str(stored["engine"]), str(stored["requirement"]), hosts, files, language, uses_built_in
        )
    except (ValueError, TypeError, KeyError, AttributeError):
        raise SetupError(_("Cannot be read; restore this file from the version history"), file=FILE) from None


def sha256(content: bytes) -> str:
    """Return the SHA-256 of ``content`` in hexadecimal."""
    return hashlib.sha256(content).hexdigest()


def unpinned() -> str:
    """Return the advice for when the digest of the engine's wheel is unknown."""
    return _(
        "ci/engine.txt has no hash for cunwu, so the CI pipelines will fail. "
        "Run cunwu upgrade --carry --apply, then commit"
    )
