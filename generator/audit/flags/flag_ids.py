"""Gives distinct ids to flags with the same subject, and keeps an id with the rows that were asked about.

A *subject* is what a flag is about, such as one contract. A *step* is an entry of the question log, such as
a question or an answer. A flag's *digest* changes when its rows do.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from generator.core.values.flag import Flag, short_digest

# The remaining flags are still recognised after up to this many identical flags have disappeared.
_MOST_GONE = 20


def with_ids(flags: Iterable[Flag], noted: Mapping[str, str]) -> list[Flag]:
    """Return ``flags``, each with a unique id. ``noted`` maps the ids that have steps to their last digest.

    The only flag of a subject has the subject's id, which survives changes to its rows. Several flags of one
    subject are distinguished by the content of their rows, or by their order if that is identical. A flag
    that has steps keeps its id when another flag of its subject appears or disappears.
    """
    subjects: dict[str, list[Flag]] = {}
    for flag in flags:
        subjects.setdefault(flag.subject_id, []).append(flag)
    return [flag for name, same in subjects.items() for flag in _told_apart(name, same, noted)]


def _told_apart(name: str, flags: list[Flag], noted: Mapping[str, str]) -> list[Flag]:
    if len(flags) == 1 and not noted:
        return flags
    alike: dict[str, list[Flag]] = {}
    for flag in sorted(flags, key=lambda flag: [(row.stem, row.line) for row in flag.rows]):
        alike.setdefault(flag.variant, []).append(flag)
    numbered = list[Flag]()
    taken = set[str]()
    for variant, same in alike.items():
        references = [short_digest(name, variant, str(count)) for count in range(len(same) + _MOST_GONE)]
        # The first of equal rows has the subject's id if it was asked about before the others came.
        was_alone = name in noted and name not in taken and any(noted[name] in twin.digests for twin in same)
        moved = []
        for flag, reference in zip(same, [name, *references] if was_alone else references, strict=False):
            if reference in noted and noted[reference] in flag.digests:
                numbered.append(flag._replace(reference=reference))
                taken.add(reference)
            else:
                moved.append(flag)
        by_digest: dict[str, list[str]] = {}
        for reference in (name, *references):
            if reference in noted and reference not in taken:
                by_digest.setdefault(noted[reference], []).append(reference)
        rest = []
        for flag in moved:
            if ids := next(filter(None, map(by_digest.get, flag.digests)), None):
                numbered.append(flag._replace(reference=ids[0]))
                taken.add(ids.pop(0))
            else:
                rest.append(flag)
        if len(flags) == 1 and references[0] not in noted:
            free = [name]
        else:
            free = [reference for reference in references if reference not in taken]
        numbered += (flag._replace(reference=reference) for flag, reference in zip(rest, free, strict=False))
    return numbered
