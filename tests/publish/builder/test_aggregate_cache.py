"""Notes hold for as long as what they sum up is told the same, and not one build longer."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Any

from generator.core.system.cache_database import open_database
from generator.publish.builder.portal.build_portal import AggregateCache
from generator.render.village_summaries import VillageSummary, digest_of_villages
from tests.support.pages.summaries import packed


def village(slug: str, **fields: Any) -> VillageSummary:
    return packed(slug=slug, name=slug, township="dong", **fields)


def noted(path: Path, *asked: tuple[str, Sequence[VillageSummary]], is_all: bool = True) -> list[str]:
    """Return of which notes the villages had to be gone through, in a build that asks for some."""
    computed: list[str] = []

    def summed(name: str, villages: Sequence[Any]) -> list[str]:
        computed.append(name)
        return [summary.slug for summary in villages]

    with open_database(path) as cache:
        notes = AggregateCache(cache, partial(digest_of_villages, "setup"))
        for name, villages in asked:
            assert notes.remember(name, villages, partial(summed, name)) == [
                summary.slug for summary in villages
            ]
        notes.save(is_all=is_all)
    return computed


def test_a_note_is_made_anew_when_other_facts_of_its_villages_change(tmp_path: Path):
    path, first, other = tmp_path / "notes", [village("a"), village("b")], [village("c")]

    assert noted(path, ("sums dong", first), ("sums bei", other)) == ["sums dong", "sums bei"]
    assert noted(path, ("sums dong", first), ("sums bei", other)) == []
    assert noted(path, ("sums dong", [village("a", held=1), village("b")]), ("sums bei", other)) == [
        "sums dong"
    ]
    assert noted(path, ("sums dong", first[::-1]), ("sums bei", first)) == ["sums dong", "sums bei"]


def test_notes_that_were_not_asked_for_stay_while_not_all_of_them_are(tmp_path: Path):
    path, villages = tmp_path / "notes", [village("a")]
    noted(path, ("sums", villages), ("posted", villages))

    assert noted(path, ("sums", villages), is_all=False) == []
    assert noted(path, ("posted", villages)) == []
    assert noted(path, ("sums", villages)) == ["sums"]
