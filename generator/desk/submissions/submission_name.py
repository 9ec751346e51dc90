"""The name of a submission, which the commit that decides it repeats in public."""

from __future__ import annotations

from generator.privacy.purge.id_digest import id_digest

_LENGTH = 7


def submission_name(stem: str, commit: str) -> str:
    """Return ``stem`` with an ending that is unique to ``commit``.

    A name outlives a purge, so it must not reveal the id of a commit that the purge may replace.
    """
    return f"{stem}-{id_digest(commit)[:_LENGTH]}"
