"""Removes a leaked value, or whole files, from a repository, and commits a record of the purge."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping
from datetime import date
from pathlib import Path

from generator._internal.git.cat_file import BlobReader
from generator._internal.git.purge.erased_history import git_folder, prune, site_refs
from generator._internal.git.purge.filter_repo import rewrite
from generator._internal.git.purge.find_value import ExtractTexts, SearchResult, find_values
from generator._internal.git.purge.purge_record import PurgeRecord, line_digests, write_record
from generator._internal.git.purge.value_patterns import ValuePatterns
from generator._internal.git.remote.remote_sync import refs_below
from generator._internal.git.run_git import git_lines, git_output, git_text, has_git, run_git, try_git
from generator._internal.git.ssh_signatures import PURGE, Signer
from generator._internal.messages import WordedError, _
from generator._internal.model.finding import SetupError
from generator._internal.model.frozen import frozen
from generator._internal.model.publication_log import PURGES

_NO_HOOKS = ("-c", "core.hooksPath=/dev/null", "-c", "commit.gpgSign=false")
_UNFINISHED = ("MERGE_HEAD", "CHERRY_PICK_HEAD", "REVERT_HEAD", "rebase-merge", "rebase-apply", "BISECT_LOG")


class PurgeRefusedError(WordedError):
    """A purge cannot run; nothing was changed."""


@frozen
class PurgeRequest:
    """What to remove, and the kind, role and reason to state in the purge record.

    ``onto`` is a remote's branch whose commits the record must follow, "" for none.
    """

    patterns: ValuePatterns
    files: tuple[str, ...]
    kind: str
    role: str
    reason: str
    day: date
    onto: str = ""


@frozen
class PurgeResult:
    """What a purge did: the record's path, what a rescan still found, and the rewritten commits."""

    record: str
    left: SearchResult
    is_clean: bool
    commits: Mapping[str, str]


def require_rewritable(root: Path, patterns: ValuePatterns) -> None:
    """Raise PurgeRefusedError if the repository at ``root`` cannot be rewritten safely."""
    if not has_git():
        raise PurgeRefusedError(_("没有安装 git"))
    if git_output(root, "rev-parse", "--is-inside-work-tree") != "true":
        raise PurgeRefusedError(
            _("这里不是 git 的工作文件夹；服务器上的仓库请先克隆出来，在克隆里清除后再推送")
        )
    for obstacle in (
        *_incomplete_history(root),
        *_unfinished_changes(root),
        *_unrewritable_refs(root, patterns),
    ):
        raise PurgeRefusedError(obstacle)


def _incomplete_history(root: Path) -> Iterator[str]:
    """Yield a message for each way in which the local history is incomplete."""
    if git_output(root, "rev-parse", "--is-shallow-repository") != "false":
        yield _("这是浅克隆，历史不完整；请先运行 git fetch --unshallow")
    if git_lines(root, "config", "--get-regexp", r"^(extensions\.partialclone|remote\..*\.promisor)$"):
        yield _("这是部分克隆，历史不完整；请重新完整克隆")
    if (git_folder(root) / "objects" / "info" / "alternates").exists():
        yield _("这个仓库借用了别的仓库的内容（alternates），清除不到那里；请重新完整克隆")


def _unfinished_changes(root: Path) -> Iterator[str]:
    """Yield a message for each unfinished change or operation that a rewrite would lose or miss."""
    if git_output(root, "symbolic-ref", "--quiet", "HEAD") is None:
        yield _("当前不在任何分支上；请先 git switch 到一个分支")
    if git_output(root, "rev-parse", "--verify", "--quiet", "HEAD") is None:
        yield _("这个仓库里还没有提交")
    if any((git_folder(root) / name).exists() for name in _UNFINISHED):
        yield _("有没做完的合并、变基或拣选；请先做完或放弃")
    if git_output(root, "status", "--porcelain", "--untracked-files=all"):
        yield _("有没提交的改动或没纳入版本的文件；请先提交、移走或删去")
    if git_output(root, "rev-parse", "--verify", "--quiet", "refs/stash") is not None:
        yield _("有用 git stash 收起的改动；请先取出提交，或丢弃（git stash drop）")
    if len(git_lines(root, "worktree", "list")) > 1:
        yield _("这个仓库还有别的工作文件夹（git worktree list）；请先移除")
    if None in (git_output(root, "var", "GIT_COMMITTER_IDENT"), git_output(root, "var", "GIT_AUTHOR_IDENT")):
        yield _("git 还不知道提交人是谁；请设置 user.name 和 user.email")


def _unrewritable_refs(root: Path, patterns: ValuePatterns) -> Iterator[str]:
    """Yield the branches and tags that a rewrite cannot fix."""
    for line in git_lines(root, "for-each-ref", "--format=%(objecttype) %(*objecttype) %(refname:short)"):
        kinds, _space, name = line.rpartition(" ")
        redacted = patterns.removed_from_text(name)
        if redacted != name:
            yield _("分支或标签的名称里就有要清除的内容，请先改名：{name}").format(name=redacted)
        if {"blob", "tree"} & set(kinds.split()):
            yield _("标签 {name} 指着的不是提交，改写不到；请先删去").format(name=redacted)


def require_reachable(found: SearchResult) -> None:
    """Raise PurgeRefusedError if a value is inside a packed file, or a named file never existed."""
    if found.missing:
        raise PurgeRefusedError(_("历史中没有这个文件：{paths}").format(paths=_("、").join(found.missing)))
    if found.packed:
        raise PurgeRefusedError(
            _("下列文件是压缩或二进制的，改不了其中的字，只能整个移除，请各加一项 --file：{paths}").format(
                paths=_("、").join(found.packed)
            )
        )


def purge_history(
    root: Path,
    request: PurgeRequest,
    before: SearchResult,
    extract_texts: ExtractTexts,
    signer: Signer | None,
) -> PurgeResult:
    """Rewrite the history at ``root``, rescan it, and commit a purge record; raises SetupError."""
    head_before = git_text(root, "rev-parse", "HEAD")
    versions, lines = _digests(root, before.edited, request.patterns)
    for ref in site_refs(root):
        run_git(root, "update-ref", "--no-deref", "-d", ref)
    unmapped = _tips_and_notes(root)
    rewritten = rewrite(root, request.patterns, request.files, tuple(before.spared))
    commits = {old: new for old, new in rewritten.items() if old != new}
    unmapped -= {*_tips_and_notes(root), *commits}
    if request.onto and try_git(root, *_NO_HOOKS, "rebase", "--quiet", request.onto).returncode:
        try_git(root, "rebase", "--abort")
    prune(root)
    left = find_values(root, request.patterns, request.files, extract_texts)
    stored = set(git_lines(root, "cat-file", "--batch-all-objects", "--batch-check=%(objectname)"))
    is_clean = left.is_empty and not (before.gone & stored)
    redact = request.patterns.removed_from_text
    record = PurgeRecord(
        day=request.day,
        kind=request.kind,
        role=redact(request.role),
        reason=redact(request.reason),
        paths=tuple(sorted({*before.texts, *before.names})),
        removed=tuple(before.files),
        unread=before.unread,
        messages=len(before.messages),
        is_clean=is_clean,
        head_before=head_before,
        head_after=git_text(root, "rev-parse", "HEAD"),
        commits=commits,
        signer=signer.name if signer else "",
        versions=versions,
        lines=tuple(sorted(lines)),
        objects=tuple(sorted(before.gone | before.edited | unmapped)),
        examined=tuple(sorted(git_lines(root, "rev-list", "--all", "--not", "HEAD", "--"))),
    )
    try:
        written = write_record(root, record, signer)
    except SetupError as problem:
        raise SetupError(
            _(
                "历史已经改写，记录也写在 {folder} 里，但没有签成：{problem}。"
                "请用 ssh-keygen -Y sign -n {namespace} -f 密钥 补签后提交"
            ).format(folder=PURGES, problem=problem, namespace=PURGE)
        ) from None
    names = [path.relative_to(root).as_posix() for path in written]
    _commit(root, names)
    return PurgeResult(names[0], left, is_clean, commits)


def _tips_and_notes(root: Path) -> set[str]:
    """Return what the refs point at, and the commits of notes: a rewrite maps neither tags nor notes."""
    return {*refs_below(root).values(), *git_lines(root, "rev-list", "--glob=refs/notes/*", "--")}


def push_commands(root: Path) -> list[str]:
    """Return the commands by which an administrator brings the new history to every remote."""
    branches = git_lines(root, "for-each-ref", "--format=%(refname:lstrip=2)", "refs/heads")
    commands = []
    for remote in git_lines(root, "remote"):
        commands += [f"git push --force --all {remote}", f"git push --force --tags {remote}"]
        below = f"refs/remotes/{remote}/"
        for ref in git_lines(root, "for-each-ref", "--format=%(refname)", below):
            branch = ref.removeprefix(below)
            if branch not in (*branches, "HEAD"):
                commands.append(f"git push --force {remote} {ref}:refs/heads/{branch}")
    return commands


def _digests(root: Path, blobs: frozenset[str], patterns: ValuePatterns) -> tuple[dict[str, str], set[str]]:
    """Return the SHA-256 of ``blobs``, old → new, and the digests of the lines that lose a value."""
    versions: dict[str, str] = {}
    lines: set[str] = set()
    with BlobReader(root, most=None) as reader:
        for blob in sorted(blobs):
            old = reader.read(blob) or b""
            new = patterns.removed_from(old)
            versions[hashlib.sha256(old).hexdigest()] = hashlib.sha256(new).hexdigest()
            lines |= set(line_digests(old)) - set(line_digests(new))
    return versions, lines


def _commit(root: Path, names: list[str]) -> None:
    # The county's own hooks and settings must not keep the record out: the history is rewritten already.
    run_git(root, "add", "--force", "--", *names)
    message = _("清除历史中的个人信息，记录见 {name}").format(name=names[0])
    run_git(root, *_NO_HOOKS, "commit", "--quiet", "--no-verify", "--message", message, "--", *names)
