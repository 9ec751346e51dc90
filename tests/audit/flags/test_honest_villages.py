"""All red flags together leave honest villages nearly alone."""

from __future__ import annotations

from generator._internal.audit.flags.find_flags import county_flags, village_flags
from tests.support.flags.honest import honest_books


def test_an_honest_village_raises_at_most_two_flags_a_year(tmp_path):
    villages = [honest_books(tmp_path, seed) for seed in range(12)]
    results = [village_flags(books) for books in villages]
    results.append(county_flags(results, villages[0].config))
    raised = {books.village.slug: [] for books in villages}
    for flag in (flag for result in results for flag in result.flags):
        raised[flag.village].append(f"{flag.name}: {flag.message}")

    assert [failure for result in results for failure in result.failures] == []
    assert {slug: flags for slug, flags in raised.items() if len(flags) > 2} == {}
