"""All red flags together leave honest villages nearly alone."""

from __future__ import annotations

import pytest

from generator.audit.flags.find_flags import county_flags, village_flags
from tests.support.flags.honest import honest_books

# These villages give the reason for such exceptions only in remarks and minutes, which excuse nothing.
EXCEPTIONS = {
    "sole-valid-offer",
    "start-before-tender",
    "split-works",
    "large-area",
    "officer-builder",
    "officer-on-welfare",
}


@pytest.mark.soak
def test_honest_villages_are_asked_only_about_exceptions_and_twice_a_year_on_average(tmp_path):
    villages = [honest_books(tmp_path, seed) for seed in range(12)]
    results = [village_flags(books) for books in villages]
    results.append(county_flags(results, villages[0].config))
    raised = [flag.name for result in results for flag in result.flags]

    assert [failure for result in results for failure in result.failures] == []
    assert set(raised) <= EXCEPTIONS
    assert len(raised) <= 2 * len(villages)
