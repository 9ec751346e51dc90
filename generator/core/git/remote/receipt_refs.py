"""Transfers receipts as git refs to blobs; without history, each can be deleted on its own.

Receipts are scanned images. They travel through the private repository of the lists of persons.
"""

from __future__ import annotations

import os
import re
import shlex
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

from generator.core.git.remote.remote_sync import PushResult
from generator.core.git.remote.remotes import host_of
from generator.core.git.run_git import git_output, git_text, last_line, run_git, try_git
from generator.core.language import _
from generator.core.language.languages import ASKED
from generator.core.system.server_user import owner_of, would_leave_root_files
from generator.core.values.finding import HaltError
from generator.core.values.receipt import KINDS

RECEIPTS = "refs/receipts/"
# A push option, by which a server publishes although its main branch has not moved.
PUBLISH = "publish"
# Git setting of a desk's clone on the server: the command through which it reaches both repositories.
GATE = "cunwu.gate"
# In any language, git and the shell name this hook only where they could not run it.
PUBLISHING_HOOK = "hooks/post-receive"
# A line of ``git ls-remote``: the blob, and a name such as ab/ab12….jpg below ``RECEIPTS``.
_RECEIPT_REF = re.compile(
    rf"^(\w+)\t{RECEIPTS}(([0-9a-f]{{2}})/\3[0-9a-f]{{62}}\.(?:{'|'.join(KINDS)}))$", re.M
)
_RECEIPT_DIGEST = re.compile(r" sha256:([0-9a-f]{64})")
# What precedes a digest, for git, which searches bytes: in UTF-16 a null byte stands between the letters.
RECEIPT_MARK = "[[:cntrl:]]?".join(" sha256:")
# Arguments of ``git diff`` and ``git log`` that select the records in which a row with a receipt changed.
CHANGED_RECEIPTS = ("--text", "--no-textconv", "-G", RECEIPT_MARK, "--", ":(icase)*.csv", ":(icase)*.y*ml")
# A command line on Windows holds 32,000 characters.
_BATCH_SIZE = 200


@dataclass(frozen=True, slots=True)
class Carrier:
    """The lists' repository: ``remote`` of ``repo_root``, with git's ``options`` and ``extra``."""

    repo_root: Path
    remote: str
    options: tuple[str, ...] = ()
    extra: Mapping[str, str] = field(default_factory=dict)

    def git(
        self, *words: str, objects: Mapping[str, str] | None = None
    ) -> subprocess.CompletedProcess[bytes]:
        """Run a git command that contacts the remote, and return its result."""
        return try_git(self.repo_root, *self.options, *words, extra={**self.extra, **(objects or {})})

    def push(
        self, refspecs: Sequence[str], *, publishes: bool, objects: Mapping[str, str] | None = None
    ) -> list[str]:
        """Push and return the remote's output; raises HaltError where it refuses."""
        return require_taken(self.try_push(refspecs, publishes=publishes, objects=objects))

    def try_push(
        self, refspecs: Sequence[str], *, publishes: bool, objects: Mapping[str, str] | None = None
    ) -> PushResult:
        """Push and return the result. If the remote printed nothing, the output is git's last line."""
        words = ("--quiet", "--no-verify", "--", self.remote, *refspecs)
        # The list has the option ``PUBLISH`` if ``publishes`` is true, and is otherwise empty.
        result = push_with_options(partial(self.git, objects=objects), words, [PUBLISH] * publishes)
        lines = result.stderr.decode("utf-8", "replace").splitlines()
        remote_lines = (line for line in lines if line.startswith("remote:") or PUBLISHING_HOOK in line)
        output = [line.removeprefix("remote:").strip() for line in remote_lines]
        if result.returncode and not output:
            output = [last_line(result.stderr)]
        return PushResult(not result.returncode, output_lines=tuple(output))

    def receipts(self) -> dict[str, str] | None:
        """Return the blob of each receipt there, by its name in a store; None if there is no answer."""
        result = self.git("ls-remote", "--", self.remote, f"{RECEIPTS}*")
        listed = _RECEIPT_REF.findall(result.stdout.decode("utf-8", "replace"))
        return None if result.returncode else {name: blob for blob, name, _folder in listed}

    def send(self, files: Mapping[str, bytes], *, publishes: bool) -> list[str]:
        """Send receipts, given by name, and return the remote's output."""
        with self._temporary_objects() as objects:
            blobs = {
                name: git_text(self.repo_root, "hash-object", "-w", "--stdin", content=content, extra=objects)
                for name, content in files.items()
            }
            refspecs = [f"+{blob}:{RECEIPTS}{name}" for name, blob in blobs.items()]
            return self.push(refspecs, publishes=publishes, objects=objects)

    def fetch(self, blobs: Mapping[str, str]) -> Iterator[tuple[str, bytes]]:
        """Yield the name and the bytes of each receipt of ``blobs`` that arrives."""
        quiet = ("--quiet", "--no-tags", "--no-write-fetch-head", "--no-auto-gc", "--refmap=")
        for names in in_batches(sorted(blobs)):
            with self._temporary_objects() as objects:
                refs = (RECEIPTS + name for name in names)
                if self.git("fetch", *quiet, "--", self.remote, *refs, objects=objects).returncode == 0:
                    for name in names:
                        yield name, run_git(self.repo_root, "cat-file", "blob", blobs[name], extra=objects)

    @contextmanager
    def _temporary_objects(self) -> Iterator[dict[str, str]]:
        """Yield variables with which git writes objects elsewhere, so that no receipt stays in a clone."""
        objects_folder = git_text(
            self.repo_root, "rev-parse", "--path-format=absolute", "--git-path", "objects"
        )
        with tempfile.TemporaryDirectory(prefix="cunwu-") as folder:
            (Path(folder) / "info").mkdir()
            (Path(folder) / "info/alternates").write_bytes(os.fsencode(objects_folder) + b"\n")
            yield {"GIT_OBJECT_DIRECTORY": folder}


def require_taken(result: PushResult) -> list[str]:
    """Return the output of a push to the lists' repository; raises HaltError if that has not taken it."""
    if not result.is_taken:
        raise HaltError(
            _("The private repository rejected the push: {problem}").format(
                problem=" ".join(result.output_lines)
            )
        )
    return list(result.output_lines)


def in_batches(names: Sequence[str]) -> Iterator[Sequence[str]]:
    """Yield ``names`` in batches that fit on one command line."""
    return (names[start : start + _BATCH_SIZE] for start in range(0, len(names), _BATCH_SIZE))


def named_digests(content: Path, *, with_proposals: bool, commit: str = "HEAD") -> set[str]:
    """Return the receipts that the committed records in ``content`` name, and those of other branches."""
    pattern = f"{RECEIPT_MARK}[[:cntrl:]0123456789abcdef]+"
    grep = ("grep", "--text", "-h", "-o", "-E", pattern)
    # The pattern is ASCII, and git searches twice as fast in a locale that does not decode the text.
    text = git_output(content, *grep, commit, "--", ".", extra={"LC_ALL": "C"}) or ""
    if with_proposals:
        plain = ("--format=", "--patch", "--text", "--unified=0", "--no-ext-diff", "--no-textconv")
        proposals = ("--branches", "--not", "HEAD")
        patches = git_output(content, "log", *plain, *proposals, "--", ".") or ""
        text += "".join(line for line in patches.split("\n") if line.startswith("+"))
    return set(_RECEIPT_DIGEST.findall(text.replace("\0", "")))


def set_remote(top: Path, name: str, address: str) -> None:
    """Make ``address`` the one place that the remote ``name`` fetches from and pushes to."""
    for key in ("pushurl", "uploadpack", "receivepack"):
        git_output(top, "config", "--unset-all", f"remote.{name}.{key}")
    for key, value in remote_settings(name, address).items():
        run_git(top, "config", "--replace-all", key, value)


def remote_settings(name: str, address: str) -> dict[str, str]:
    """Return git's settings for the remote ``name`` at ``address``.

    Root reaches another user's repository on this machine as that user, so that it leaves no file there.
    """
    settings = {"url": address, "fetch": f"+refs/heads/*:refs/remotes/{name}/*"}
    folder = Path(address)
    is_local = host_of(address) == "" and os.path.isdir(folder)  # noqa: PTH112 (it may be unreadable)
    if is_local and would_leave_root_files(folder) and (owner := owner_of(folder)):
        git = shlex.join([shutil.which("runuser") or "/usr/sbin/runuser", "-u", owner.name, "--", "git"])
        settings |= {"uploadpack": f"{git} -C / upload-pack", "receivepack": f"{git} -C / receive-pack"}
    return {f"remote.{name}.{key}": value for key, value in settings.items()}


def gate_settings(name: str, clone: Path) -> dict[str, str]:
    """Return the settings that send the remote ``name`` through the gate of ``clone``, if it has one."""
    gate = git_output(clone, "config", GATE)
    if not gate:
        return {}
    return {f"remote.{name}.{verb}pack": f"{gate} {verb}-pack" for verb in ("upload", "receive")}


def push_with_options(
    git: Callable[..., subprocess.CompletedProcess[bytes]], words: Sequence[str], options: Sequence[str] = ()
) -> subprocess.CompletedProcess[bytes]:
    """Push with ``options`` and the user's language; without them to a remote that takes none."""
    if code := os.environ.get(ASKED):
        options = (*options, f"lang={code}")
    result = git("push", *(f"--push-option={option}" for option in options), *words)
    return git("push", *words) if b"does not support push options" in result.stderr else result
