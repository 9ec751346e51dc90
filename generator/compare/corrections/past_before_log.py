"""Decides whether the first log entry would change how a village's earlier corrections are reported.

Without a log, corrections are found by the dates of commits. Once there is a log, that applies only to the
days before its first entry, and a page may cite the entry as the date on which a record was first public.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date

from generator.check.check_village import CheckedVillage
from generator.compare.versions.timeline import FileVersion, in_sequence
from generator.core.values.resource import ONLINE, Resource


def last_edit(edited: Mapping[str, Sequence[FileVersion]], present: Mapping[str, Resource]) -> date | None:
    """Return the date of the last commit to the ``edited`` files, or ``date.min`` if there are none.

    Both mappings are by path. The result is None if the log may change how an edit is reported, even when it
    begins on a later date.
    """
    for path, versions in edited.items():
        resource = present.get(path)
        if resource is None or resource.is_held_back or not _is_edited_in_place(path, versions):
            return None
    return max((versions[-1].since for versions in edited.values()), default=date.min)


def last_posting(checked_village: CheckedVillage, resources: Iterable[Resource]) -> date | None:
    """Return the date by which all ``resources`` were posted on a board, or ``date.min`` if there are none.

    The result is None if one was never posted there, because the log then supplies its first date.
    """
    postings = {
        obligation.resource.path: obligation.first_posting
        for obligation in checked_village.obligations
        if obligation.resource
    }
    last = date.min
    for resource in resources:
        posting = postings.get(resource.path)
        if posting is None or posting.posted_from is None or posting.location == ONLINE:
            return None
        last = max(last, posting.posted_from)
    return last


def _is_edited_in_place(path: str, versions: Sequence[FileVersion]) -> bool:
    """Return whether a file was never renamed, deleted or reverted, and no merge hides one of its edits."""
    # A deletion, a former path or a repeated content makes this set smaller than ``versions``.
    blobs = {version.blob for version in versions if version.blob and version.path == path}
    return len(blobs) == len(versions) and list(in_sequence(versions)) == list(versions)
