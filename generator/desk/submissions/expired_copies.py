"""Deletes the desk's copies of private files once the files themselves are gone.

"Parties" are the payees, handlers and approvers of a ledger. Each submission has a folder below held/, with
the submitted files in new/.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

from generator.core.git.remote.submission_refs import BRANCH
from generator.core.git.repository import GitRefusedError
from generator.desk.submissions.record_roots import RecordRoots
from generator.desk.submissions.submission import (
    SubmissionStatus,
)
from generator.desk.submissions.submission_contents import SubmissionContents
from generator.desk.submissions.submission_status import (
    find_submission,
)
from generator.read.folders.find_files import ANSWERS, INVOICES
from generator.read.folders.stored_files import PARTIES_SUFFIX


def delete_expired_copies(
    record_roots: RecordRoots, contents_store: SubmissionContents, home_folder: Path
) -> None:
    """Delete the copies in ``home_folder`` of approved lists that have expired in a root without git.

    These copies exist only to allow a revert, and must not outlive the list that ``cunwu
    privacy expire`` removes. Copies of parties go once their file is removed or edited by hand.
    """
    unversioned = [record_root for record_root in record_roots.all() if record_root.repository is None]
    copies = home_folder / "held"
    if not unversioned or not copies.is_dir():
        return
    held = {
        folder: [path.relative_to(folder / "new") for path in (folder / "new").rglob("*") if path.is_file()]
        for folder in sorted(copies.iterdir())
    }
    roots = [record_root.folder for record_root in unversioned]
    intact = _intact_parties(held, roots)
    for folder, names in held.items():
        expired = _expired_paths(folder, names, roots, intact)
        if not expired:
            continue
        try:
            stored = find_submission(record_roots.main_repository, contents_store, f"{BRANCH}{folder.name}")
        except GitRefusedError:
            continue
        if stored.submission.state is SubmissionStatus.LANDED:
            for path in expired:
                contents_store.deletions.delete(path)


def _intact_parties(held: Mapping[Path, Sequence[Path]], roots: Sequence[Path]) -> set[Path]:
    """Return the files of parties in ``roots`` that still have the content of one of their copies."""
    return {
        name
        for folder, names in held.items()
        for name in names
        if name.name.endswith(PARTIES_SUFFIX)
        for root in roots
        if (root / name).is_file() and (root / name).read_bytes() == (folder / "new" / name).read_bytes()
    }


def _expired_paths(
    folder: Path, names: Sequence[Path], roots: Sequence[Path], intact: set[Path]
) -> list[Path]:
    """Return the copies of a submission's lists that are gone, or its whole ``folder`` if all are.

    A submission without lists keeps its folder while its parties are ``intact``.
    """
    parties = {name for name in names if name.name.endswith(PARTIES_SUFFIX)}
    lists = [
        name
        for name in names
        if name.name != ANSWERS and name.parent.name != INVOICES and name not in parties
    ]
    gone = [name for name in lists if not any((root / name).exists() for root in roots)]
    if len(gone) < len(lists):
        return [folder / version / name for version in ("old", "new") for name in gone]
    if not lists and parties and parties <= intact:
        return []
    return [folder]
