"""Runs git independently of the user's configuration, and turns its errors into messages.

``try_git`` runs git to its end. ``run_git`` and ``git_text`` raise where it fails; ``git_output`` and
``git_lines`` return None or no lines instead. ``start_git`` leaves git running, for ``streaming_git``.
"""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import IO

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.system.run_program import environment, not_installed, run_program
from generator.core.values.finding import HaltError, SetupError

# What git flushes to disk before it reports success. By default, a power cut can lose a new commit.
FLUSHED = "objects,reference"
# These override the user's settings, so that git answers alike on every machine.
_SETTINGS = (
    # How names, texts and ids are written.
    *("core.quotePath=false", "core.precomposeUnicode=true", "core.abbrev=auto", "log.abbrevCommit=false"),
    *("i18n.commitEncoding=UTF-8", "i18n.logOutputEncoding=UTF-8", "log.date=default", "log.mailmap=false"),
    *(f"color.{part}=false" for part in ("ui", "diff", "push", "remote", "status", "transport")),
    # Which commits and files are listed, in which order, and what was renamed.
    *("log.showRoot=true", "log.diffMerges=separate", "log.follow=false", "log.showSignature=false"),
    *("diff.relative=false", "diff.orderFile=/dev/null", "diff.ignoreSubmodules=untracked"),
    *("diff.renames=true", "diff.renameLimit=1000", "diff.noprefix=false", "diff.mnemonicPrefix=false"),
    *("status.relativePaths=false", "status.short=false", "status.branch=false", "status.showStash=false"),
    # Whether a file has exactly the bytes that were committed.
    *("core.autocrlf=false", "core.eol=lf", "core.safecrlf=false", "core.attributesFile=/dev/null"),
    *(
        "core.excludesFile=/dev/null",
        "core.fsmonitor=false",
        "core.checkStat=default",
        "core.trustctime=true",
    ),
    # What else is checked out or sent, and which signatures are valid.
    *("submodule.recurse=false", "push.followTags=false", "gpg.minTrustLevel=undefined"),
    f"core.fsync={FLUSHED}",
)
_FIXED_OPTIONS = ("--no-optional-locks", *(word for setting in _SETTINGS for word in ("-c", setting)))
_PIECE = 65_536
# Git's errors about a damaged index, damaged lookup files and damaged objects.
_BAD_INDEX = lazy_regex(r"index file (corrupt|smaller)|unknown index entry|\.git/index\b(?!\.lock)")
_LOOKUP_FILES = lazy_regex("multi-pack-index|commit-graph")
_UNREADABLE = lazy_regex("corrupt|inflate|unable to (read|unpack)|bad tree|could not parse|missing blob")
_DAMAGE = lazy_regex(f"{_BAD_INDEX.pattern}|{_LOOKUP_FILES.pattern}|{_UNREADABLE.pattern}|bad object")
_LOCKED = lazy_regex(r"Unable to create '(.+\.lock)': File exists")
_GONE = lazy_regex("not a git repository: (.+)")
_BAD_CONFIG = lazy_regex("bad (boolean |numeric )?config")
# Its errors about a partial clone, and about a repository of another user.
_PARTIAL_CLONE = lazy_regex("promisor remote")
_FOREIGN = lazy_regex(r"dubious ownership in repository at '(.+)'|unsafe repository \('(.+)' is owned")
_CANNOT_READ = lazy_regex(
    "|".join(regex.pattern for regex in (_UNREADABLE, _BAD_CONFIG, _GONE, _PARTIAL_CLONE, _FOREIGN))
)


def command(folder: Path, *arguments: str) -> list[str]:
    """Return the command line that runs git in ``folder`` with our fixed settings."""
    # Git 3 opens a bare repository only when told to. --git-dir would also skip its check of the owner.
    is_bare = os.path.isfile(f"{folder}/HEAD")  # noqa: PTH113 (no error in a folder that cannot be read)
    bare = ("-c", "safe.bareRepository=all") if is_bare else ()
    return ["git", "-C", str(folder), *bare, *_FIXED_OPTIONS, *arguments]


def has_git() -> bool:
    """Return whether git is installed."""
    return shutil.which("git") is not None


def outside_git(folder: Path) -> SetupError:
    """Return the error that ``folder`` is in no repository, or that git is missing."""
    if not has_git():
        return not_installed("git")
    return SetupError(_("{folder} is not in a git repository").format(folder=folder))


def try_git(
    folder: Path,
    *arguments: str,
    content: bytes = b"",
    extra: Mapping[str, str] | None = None,
    seconds: float | None = None,
    in_hook: bool = False,
) -> subprocess.CompletedProcess[bytes]:
    """Run git in ``folder`` with ``content`` as input and ``extra`` variables, and return its result.

    Raises SetupError where git is missing, TimeoutError where it took longer than ``seconds``.
    """
    return run_program(
        command(folder, *arguments), content=content, extra=extra, seconds=seconds, in_hook=in_hook
    )


def run_git(
    folder: Path,
    *arguments: str,
    content: bytes = b"",
    extra: Mapping[str, str] | None = None,
    in_hook: bool = False,
) -> bytes:
    """Return what git prints in ``folder``, given ``content``; raises SetupError where it fails."""
    result = try_git(folder, *arguments, content=content, extra=extra, in_hook=in_hook)
    if result.returncode:
        raise git_failure(result.returncode, result.stderr)
    return result.stdout


def git_text(
    folder: Path, *arguments: str, content: bytes = b"", extra: Mapping[str, str] | None = None
) -> str:
    """Return the output of ``run_git`` as text, without the white space around it."""
    return run_git(folder, *arguments, content=content, extra=extra).decode().strip()


def git_output(
    folder: Path, *arguments: str, extra: Mapping[str, str] | None = None, in_hook: bool = False
) -> str | None:
    """Return git's output in ``folder``, without its last line break; None if git fails or is missing.

    Raises SetupError where git cannot read its own files.
    """
    if not has_git():
        return None
    result = try_git(folder, *arguments, extra=extra, in_hook=in_hook)
    if result.returncode:
        require_readable(result.stderr)
        return None
    return result.stdout.decode("utf-8", "surrogateescape").removesuffix("\n")


def git_lines(folder: Path, *arguments: str) -> tuple[str, ...]:
    """Return the non-empty lines of ``git_output``; none if git fails."""
    return tuple(line for line in (git_output(folder, *arguments) or "").split("\n") if line)


def start_git(
    folder: Path, *arguments: str, stderr: IO[bytes] | int | None = None, in_hook: bool = False
) -> subprocess.Popen[bytes]:
    """Start git in ``folder`` with pipes for input and output."""
    try:
        return subprocess.Popen(
            command(folder, *arguments),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=stderr,
            env=environment(in_hook=in_hook),
        )
    except FileNotFoundError:
        raise not_installed("git") from None


@contextmanager
def streaming_git(folder: Path, *arguments: str) -> Iterator[Iterator[bytes]]:
    """Start a git that only reads, and yield its output in chunks; these raise SetupError where it fails."""
    import tempfile

    def pieces() -> Iterator[bytes]:
        assert process.stdout is not None
        while chunk := process.stdout.read(_PIECE):
            yield chunk
        if process.wait():
            stderr.seek(0)
            raise git_failure(process.returncode, stderr.read())

    # A file, because git would block on a full pipe.
    with tempfile.TemporaryFile() as stderr, start_git(folder, *arguments, stderr=stderr) as process:
        try:
            yield pieces()
        finally:
            process.kill()


def corruption_message(problem: str) -> str:
    """Return what to do where git cannot read its own files, as ``problem`` says."""
    if _BAD_INDEX.search(problem):
        return _(
            "git's staging area is damaged ({problem}). Everything committed is still there "
            "and nothing was changed: delete .git/index, run git reset, then run again"
        ).format(problem=problem)
    if _LOOKUP_FILES.search(problem):
        return _(
            "one of git's cache indexes is damaged ({problem}). "
            "Everything committed is still there and nothing was changed: "
            "delete .git/objects/pack/multi-pack-index and .git/objects/info/commit-graph, then run again"
        ).format(problem=problem)
    return _(
        "the git history contains damaged files ({problem}). "
        "Nothing was changed: fetch the repository from another clone "
        "or a backup (git fsck lists what is broken, git clone fetches a good one), then run again"
    ).format(problem=problem)


def origin_unreachable_message() -> str:
    """Return the message for a partial clone that needs an object from its unreachable origin."""
    return _(
        "This is a partial clone whose old versions come from the remote (origin), "
        "which cannot be reached now. Nothing was changed: run this again when it is reachable; "
        "to work without the remote, fetch everything with git fetch --refetch --no-filter"
    )


def last_line(error: bytes) -> str:
    """Return the line with which git gave up, from its standard error."""
    lines = error.decode("utf-8", "replace").strip().splitlines() or [""]
    return next((line for line in reversed(lines) if line.startswith("fatal:")), lines[-1])


def git_failure(exit_code: int, error: bytes) -> SetupError:
    """Return the error for a git that ended with ``exit_code``; ``error`` is its standard error."""
    # A negative code is the signal that ended git, which then had no chance to explain.
    if -exit_code == getattr(signal, "SIGXFSZ", None):
        return HaltError(
            _(
                "git was stopped because a file would exceed this user's limit on file size (ulimit -f). "
                "Raise the limit, and run the command again"
            )
        )
    if exit_code < 0:
        problem = _("git was stopped by the system ({reason}). Run the command again")
        return HaltError(problem.format(reason=signal.strsignal(-exit_code) or -exit_code))
    if not error.strip():
        return HaltError(_("git failed with exit code {code} and gave no reason").format(code=exit_code))
    return SetupError(git_error_message(error))


def git_error_message(error: bytes) -> str:
    """Return in words why git failed, from its standard error."""
    problem = error.decode("utf-8", "replace").strip()
    if foreign := _FOREIGN.search(problem):
        return _(
            "The repository {folder} belongs to another user, and git refuses to read it. Run this as "
            "that user; if it can be trusted, first run git config --global --add safe.directory {folder}"
        ).format(folder=foreign[1] or foreign[2])
    if gone := _GONE.search(problem):
        return _(
            "This is a work tree or submodule of another repository, "
            "whose history was at {folder} and is gone. Nothing was changed: "
            "put that repository back (if it was moved, run git worktree repair there), or clone again"
        ).format(folder=gone[1])
    if locked := _LOCKED.search(problem):
        return _(
            "git cannot write while its lock file {file} exists. Either another git program is still "
            "running, or one was stopped before it finished. Nothing is damaged: "
            "wait for that program or, if none is running, delete the lock file. Then run this again"
        ).format(file=locked[1])
    if _PARTIAL_CLONE.search(problem):
        return origin_unreachable_message()
    if _BAD_CONFIG.search(problem):
        return _(
            "git cannot read its own settings ({problem}). Nothing was changed: fix them, then run this again"
        ).format(problem=last_line(error))
    if _DAMAGE.search(problem):
        return corruption_message(last_line(error))
    return _("git failed: {problem}").format(problem=problem)


def require_readable(error: bytes) -> None:
    """Raise SetupError where git reported, in ``error``, that it cannot or will not read what is there."""
    if _CANNOT_READ.search(error.decode("utf-8", "replace")):
        raise SetupError(git_error_message(error))
