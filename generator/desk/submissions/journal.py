"""A write-ahead journal, with which an interrupted write to several git repositories is finished or undone.

The writer is the desk, the web application for clerks and reviewers. It writes to record roots: the main
repository, and any other repository or plain folder with data files. The journal records all refs before a
write. A write moves the main repository's refs last, and updates files only after that. So recovery finishes
the write if those refs have moved, and undoes it in the other repositories if they have not.
"""

from __future__ import annotations

import base64
import json
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path

from generator.core.git.commit_messages import list_notes
from generator.core.git.ref_stamp import lock_files
from generator.core.git.remote.submission_refs import BRANCH, DONE, WAITING
from generator.core.git.repository import GitRefusedError, Repository, busy_error
from generator.core.git.run_git import git_lines
from generator.core.language import _
from generator.core.system.atomic_write import flush_folder, remove_leftovers, write_atomic
from generator.core.system.file_lock import file_lock
from generator.core.values.finding import SetupError
from generator.desk.submissions.record_roots import RecordRoots

# In the main repository's git directory.
_LOCK = "cunwu-desk.lock"
_JOURNAL = "cunwu-desk-journal"
_FILES = "cunwu-desk-files"
# The key of the checked-out branch in ``_Refs``.
_HEAD = "HEAD"
# The e-mail address of every commit that a desk makes ends with this.
_DESK_ADDRESS = "@desk.invalid"
# A git process that outlives the desk, or that somebody else runs, releases its locks within this time.
_TRIES = 15
_PAUSE = 0.1
# Commit ids by the name of their ref.
_Refs = dict[str, str]


@contextmanager
def journalled(record_roots: RecordRoots, *, is_atomic: bool = True) -> Iterator[None]:
    """Keep other desks out of the repositories during the block, and leave nothing half done.

    Without ``is_atomic`` nothing is undone: what the block merged into one repository may stay.
    """
    git_dir = record_roots.main_repository.store
    with file_lock(git_dir / _LOCK):
        if is_unfinished(record_roots):
            remove_stale_locks(record_roots, since=(git_dir / _JOURNAL).stat().st_mtime_ns)
            # A kill during ``note_files`` leaves lists of persons in its temporary file.
            remove_leftovers(git_dir, _FILES)
            _settle(record_roots)
        (git_dir / _FILES).unlink(missing_ok=True)
        refs = {str(repository.repo_root): _refs_of(repository) for repository in record_roots.repositories()}
        write_atomic(git_dir / _JOURNAL, json.dumps({"atomic": is_atomic, "refs": refs}).encode())
        try:
            yield
        except BaseException:
            # Where this fails too, the journal stays for the next write.
            with suppress(OSError, SetupError, GitRefusedError):
                _settle(record_roots)
            raise
        _close(git_dir)


def is_unfinished(record_roots: RecordRoots) -> bool:
    """Return whether a write is under way, or was cut short."""
    return (record_roots.main_repository.store / _JOURNAL).is_file()


def note_files(record_roots: RecordRoots, files: Mapping[Path, bytes | None]) -> None:
    """Save the new contents of files in plain folders, so that recovery can write them.

    Recovery does so only if the main branch has moved. None means that the file is to be deleted.
    """
    if files:
        texts = {
            str(path): None if content is None else base64.b64encode(content).decode()
            for path, content in files.items()
        }
        write_atomic(record_roots.main_repository.store / _FILES, json.dumps(texts).encode(), mode=0o600)


def write_files(files: Mapping[Path, bytes | None]) -> None:
    """Write files in roots without git; None deletes one."""
    for path, content in files.items():
        if content is None:
            with suppress(FileNotFoundError):
                path.unlink()
                flush_folder(path.parent)
        else:
            write_atomic(path, content)


def remove_stale_locks(record_roots: RecordRoots, since: int = 0) -> None:
    """Delete git's locks that were made at or after ``since`` (ns), unless they are released soon."""
    locks = [path for repository in record_roots.repositories() for path in lock_files(repository.store)]
    for _try in range(_TRIES):
        locks = [path for path in locks if _made_at(path) >= since]
        if not locks:
            return
        time.sleep(_PAUSE)
    for path in locks:
        path.unlink(missing_ok=True)


def _made_at(path: Path) -> int:
    try:
        return path.stat().st_mtime_ns
    except OSError:
        return -1


def _close(git_dir: Path) -> None:
    (git_dir / _FILES).unlink(missing_ok=True)
    (git_dir / _JOURNAL).unlink(missing_ok=True)
    # A journal that came back after a power cut would undo the write that has been acknowledged.
    flush_folder(git_dir)


def _refs_of(repository: Repository) -> _Refs:
    """Return the commits of the submissions' refs, and of the checked-out branch as "HEAD"."""
    form = "--format=%(HEAD) %(objectname) %(refname)"
    refs = {}
    for line in git_lines(repository.repo_root, "for-each-ref", form, "--", WAITING, DONE):
        commit, ref = line[2:].split(" ", 1)
        if line.startswith("*"):
            refs[_HEAD] = commit
        elif ref.startswith((f"{WAITING}{BRANCH}", DONE)):
            refs[ref] = commit
    return refs


def _settle(record_roots: RecordRoots) -> None:
    """Finish or undo the write that the journal describes."""
    main, *others = record_roots.repositories()
    try:
        journal = json.loads((main.store / _JOURNAL).read_bytes())
    except ValueError:
        journal = {"atomic": False, "refs": {}}  # a loss of power may leave it empty
    now = {repository: _refs_of(repository) for repository in (main, *others)}
    before = {
        repository: journal["refs"].get(str(repository.repo_root), now[repository]) for repository in now
    }
    if before != now:
        has_branch_moved = _was_moved_by_write(main, before[main], now[main])
        have_submissions_moved = _submission_refs(before[main]) != _submission_refs(now[main])
        must_undo = journal["atomic"] and not has_branch_moved and not have_submissions_moved
        for repository in others:
            authors = _new_authors(repository, before[repository], now[repository])
            # Never undo a commit that somebody has made by hand since the interruption.
            if must_undo and all(map(_is_desk, authors)):
                _move_back(repository, before[repository], now[repository])
            else:
                _update_files(repository, before[repository], now[repository])
                _delete_leftovers(repository, before[repository], now[repository], now[main])
        _update_files(main, before[main], now[main])
        _delete_leftovers(main, before[main], now[main], now[main])
        if has_branch_moved:
            write_files(_noted_files(main.store))
    _close(main.store)


def _was_moved_by_write(repository: Repository, before: _Refs, now: _Refs) -> bool:
    """Return whether the branch has moved, other than by commits that somebody has made by hand."""
    if before.get(_HEAD) == now.get(_HEAD):
        return False
    authors = _new_authors(repository, before, now)
    return not authors or any(map(_is_desk, authors))


def _submission_refs(refs: _Refs) -> _Refs:
    return {ref: commit for ref, commit in refs.items() if ref != _HEAD}


def _new_authors(repository: Repository, before: _Refs, now: _Refs) -> set[str]:
    """Return the e-mail addresses of the authors of the branch's new commits."""
    old = before.get(_HEAD)
    new = now.get(_HEAD)
    if not old or not new or old == new or repository.find(old) is None:
        return set()
    new_commits = list_notes(repository.repo_root, new, f"^{old}")
    return {commit.email for commit in new_commits}


def _is_desk(email: str) -> bool:
    return email.endswith(_DESK_ADDRESS)


def _noted_files(git_dir: Path) -> dict[Path, bytes | None]:
    """Return the files that ``note_files`` saved, if any."""
    if not (git_dir / _FILES).is_file():
        return {}
    texts = json.loads((git_dir / _FILES).read_bytes() or b"{}")
    return {Path(name): None if text is None else base64.b64decode(text) for name, text in texts.items()}


def _move_back(repository: Repository, before: _Refs, now: _Refs) -> None:
    moves = [
        (repository.branch() if ref == _HEAD else ref, before.get(ref, ""), now.get(ref, ""))
        for ref in sorted({*before, *now})
        if before.get(ref) != now.get(ref)
    ]
    if moves:
        move_or_refuse(repository, moves)


def _delete_leftovers(repository: Repository, before: _Refs, now: _Refs, main_refs: _Refs) -> None:
    """Delete branches that were archived as well, and new ones that the main repository never got."""
    archived = {f"{WAITING}{BRANCH}{ref.rpartition('/')[2]}" for ref in now if ref.startswith(DONE)}
    moves = []
    for ref, commit in now.items():
        is_orphan = ref not in before and ref not in main_refs
        if ref.startswith(WAITING) and (ref in archived or is_orphan):
            moves.append((ref, "", commit))
    if moves:
        move_or_refuse(repository, moves)


def move_or_refuse(repository: Repository, moves: list[tuple[str, str, str]]) -> None:
    """Move refs as ``Repository.move`` does; raises GitRefusedError where that fails."""
    if not repository.move(moves, "desk"):
        raise busy_error(_("Not done: another program is writing to this repository; try again in a moment"))


def _update_files(repository: Repository, before: _Refs, now: _Refs) -> None:
    """Update the files that the branch's move changed, except those that somebody has edited since."""
    old = before.get(_HEAD)
    new = now.get(_HEAD)
    if not old or not new or old == new or repository.find(old) is None:
        return
    names = list(repository.changes(old, new))
    contents = repository.read([f"{commit}:{name}" for name in names for commit in (old, new)])
    unedited = []
    for name, old_content, new_content in zip(names, contents[::2], contents[1::2], strict=True):
        path = repository.repo_root / name
        on_disk = _with_unix_line_ends(path.read_bytes() if path.is_file() else None)
        is_old = on_disk == _with_unix_line_ends(old_content)
        if is_old or _is_half_written(on_disk, _with_unix_line_ends(new_content)):
            unedited.append(name)
    # This checks the files out from the new commit, and deletes those that the commit removed.
    repository.follow(unedited, old)


def _is_half_written(on_disk: bytes, new_content: bytes) -> bool:
    """Return whether a file looks as if git was stopped while it wrote ``new_content``.

    Git deletes the old file, creates an empty one and then fills it, so it may leave a file that is missing,
    empty or cut off at any byte. A file that ends with a whole line is more likely to have had its last rows
    removed by hand. Keeping such a file loses nothing, because ``new_content`` is committed.
    """
    if not on_disk:
        return True
    if not new_content.startswith(on_disk):
        return False
    unwritten = new_content.removeprefix(on_disk)
    ends_with_whole_line = on_disk.endswith(b"\n") or unwritten.startswith(b"\n")
    return not unwritten or not ends_with_whole_line


def _with_unix_line_ends(content: bytes | None) -> bytes:
    return (content or b"").replace(b"\r\n", b"\n")
