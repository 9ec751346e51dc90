"""Finds personal data in the names of files and folders, and hides it wherever a path is printed."""

from __future__ import annotations

from functools import lru_cache

from generator.privacy.detectors.detect_personal_data import detect
from generator.privacy.detectors.masking import (
    NO_OFFICES,
    may_need_mask,
    possible_hits,
    with_masks,
)
from generator.privacy.leaks import NAMED_KINDS, Match

_may_need_mask = lru_cache(maxsize=16_384)(may_need_mask)


def path_hits(path: str, offices: frozenset[str] = NO_OFFICES) -> list[tuple[int, Match]]:
    """Return what is personal in a path, each hit with the index of its part. The parts are one row."""
    parts = path.split("/")
    hits = [(index, hit) for index, part in enumerate(parts) for hit in name_hits(part, offices)]
    if any(map(_may_need_mask, parts)):
        linked = possible_hits([("", part) for part in parts], offices)
        hits += [pair for pair in linked if pair[1].kind in NAMED_KINDS and pair not in hits]
    return hits


# Every village has the same folder and period names.
@lru_cache(maxsize=16_384)
def name_hits(name: str, offices: frozenset[str]) -> tuple[Match, ...]:
    """Return what is personal in one name, such as that of a folder, a sheet or a column."""
    return tuple(detect(name, offices=offices))


@lru_cache(maxsize=4_096)
def without_maskable(path: str) -> str:
    """Return a path with stars in the place of all that pages would mask."""
    parts = path.split("/")
    for index, hit in path_hits(path):
        if hit.mask:
            parts[index] = starred(parts[index], hit)
    return "/".join(parts)


def maskable_parts(name: str) -> list[str]:
    """Return the parts of one name or title that pages would mask."""
    return [name[hit.start : hit.end] for hit in name_hits(name, NO_OFFICES) if hit.mask]


def starred(text: str, hit: Match) -> str:
    """Return a text of the same length, with stars in the place of a hit."""
    return with_masks(text, [hit._replace(mask="*" * (hit.end - hit.start))])
