"""Released helpers that the package itself no longer needs."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from textwrap import indent

from generator._internal import PACKAGE_FOLDER
from generator._internal.git.run_git import streaming_git
from generator._internal.messages import translate_message
from generator._internal.model.finding import Finding

PLAIN = ("--no-optional-locks", "-c", "log.showSignature=false")


def stream_git(folder: Path, *arguments: str) -> Iterator[bytes]:
    """Yield what git prints in ``folder`` piece by piece; raises SetupError where it fails."""
    with streaming_git(folder, *arguments) as pieces:
        yield from pieces


@contextmanager
def git_in_background(folder: Path, *arguments: str) -> Iterator[Callable[[], bytes]]:
    """Start a git that only reads, and yield a function that waits for its output or raises SetupError."""
    with streaming_git(folder, *arguments) as pieces:
        yield lambda: b"".join(pieces)


def block(head: str, body: str) -> str:
    """Return ``body`` in braces after ``head``, the block syntax of nginx and Caddy."""
    return f"{head} {{\n{indent(body.strip(), '    ')}\n}}\n".lstrip()


def hint_of(finding: Finding) -> str:
    """Return what to do about a finding at the desk."""
    return finding.desk_hint


def sheet_hint(finding: Finding, hints: Mapping[str, str] | None = None) -> str:
    """Return what to do about a finding in the sheet, or by the caller's own ``hints``."""
    if hints is None or finding.code not in hints:
        return finding.sheet_hint if hints is None else finding.hint
    rest = finding.hint.rpartition("：")[2].partition("；")[0]
    return translate_message(hints[finding.code]).format(rest=rest, example=finding.facts.get("example", ""))


def script_folder() -> Path:
    """Return the folder of the scripts that run on a server."""
    return PACKAGE_FOLDER / "_internal/scaffold/files"


def mark_message(message: str) -> str:
    """Return ``message`` unchanged, as ``N_`` did when messages were written in Chinese."""
    return message
