"""Notes where the refs stood before a write, so that one which was cut short is finished or undone.

A write moves the main repository's refs last, and updates files only after that. So it is finished if those
have moved, and undone in the other repositories if they have not. A record root is a repository or folder
with data files.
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
_HEAD = "HEAD"
_DESK_ADDRESS = "@desk.invalid"
# A git process that outlives the desk, or that somebody else runs, releases its locks within this time.
_TRIES = 15
_PAUSE = 0.1
_Refs = dict[str, str]


@contextmanager
def journalled(record_roots: RecordRoots, *, is_atomic: bool = True) -> Iterator[None]:
    """Keep other desks out of the repositories during the block, and leave nothing half done.

    Without ``is_atomic`` nothing is undone: what the block merged into one repository may stay.
    """
    store = record_roots.main_repository.store
    with file_lock(store / _LOCK):
        if is_unfinished(record_roots):
            remove_stale_locks(record_roots, since=(store / _JOURNAL).stat().st_mtime_ns)
            # A kill during ``note_files`` leaves lists of persons in its temporary file.
            remove_leftovers(store, _FILES)
            _settle(record_roots)
        (store / _FILES).unlink(missing_ok=True)
        refs = {str(repository.repo_root): _refs_of(repository) for repository in record_roots.repositories()}
        write_atomic(store / _JOURNAL, json.dumps({"atomic": is_atomic, "refs": refs}).encode())
        try:
            yield
        except BaseException:
            # Where this fails too, the journal stays for the next write.
            with suppress(OSError, SetupError, GitRefusedError):
                _settle(record_roots)
            raise
        _close(store)


def is_unfinished(record_roots: RecordRoots) -> bool:
    """Return whether a write is under way, or was cut short."""
    return (record_roots.main_repository.store / _JOURNAL).is_file()


def note_files(record_roots: RecordRoots, files: Mapping[Path, bytes | None]) -> None:
    """Note what roots without git receive once the main branch has moved; None deletes a file."""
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


def _close(store: Path) -> None:
    (store / _FILES).unlink(missing_ok=True)
    (store / _JOURNAL).unlink(missing_ok=True)
    # A journal that came back after a power cut would undo the write that has been acknowledged.
    flush_folder(store)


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
        makers = _makers(main, before[main], now[main])
        # Commits that somebody has made by hand since do not count.
        has_moved = before[main].get(_HEAD) != now[main].get(_HEAD) and makers != {False}
        is_done = has_moved or before[main] | {_HEAD: ""} != now[main] | {_HEAD: ""}
        for repository in others:
            is_ours = False not in _makers(repository, before[repository], now[repository])
            if journal["atomic"] and not is_done and is_ours:
                _move_back(repository, before[repository], now[repository])
            else:
                _follow(repository, before[repository], now[repository])
                _delete_leftovers(repository, before[repository], now[repository], now[main])
        _follow(main, before[main], now[main])
        _delete_leftovers(main, before[main], now[main], now[main])
        if has_moved and (main.store / _FILES).is_file():
            texts = json.loads((main.store / _FILES).read_bytes() or b"{}")
            files = {
                Path(name): None if text is None else base64.b64decode(text) for name, text in texts.items()
            }
            write_files(files)
    _close(main.store)


def _makers(repository: Repository, before: _Refs, now: _Refs) -> set[bool]:
    """Return, for the branch's new commits, whether a desk made them."""
    old = before.get(_HEAD)
    new = now.get(_HEAD)
    if not old or not new or old == new or repository.find(old) is None:
        return set()
    return {entry.email.endswith(_DESK_ADDRESS) for entry in list_notes(repository.repo_root, new, f"^{old}")}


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


def _follow(repository: Repository, before: _Refs, now: _Refs) -> None:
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
        on_disk = _unix(path.read_bytes() if path.is_file() else None)
        if on_disk == _unix(old_content) or _is_half_written(on_disk, _unix(new_content)):
            unedited.append(name)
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


def _unix(content: bytes | None) -> bytes:
    return (content or b"").replace(b"\r\n", b"\n")
