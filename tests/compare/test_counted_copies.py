"""Only the first upgrade to today's digests of the look is exempt from comparison."""

from __future__ import annotations

import pytest

from generator.compare.legacy.counted_copies import stops_counting_copies, stops_counting_templates


@pytest.mark.parametrize(
    ("before", "after", "of_templates", "of_any_copy"),
    [
        pytest.param("", "5", True, True, id="from 0.4"),
        pytest.param("2", "6", True, True, id="from 0.5, skipping a release"),
        pytest.param("4", "5", False, True, id="from 0.7"),
        pytest.param("", "4", False, False, id="a published upgrade"),
        pytest.param("5", "5", False, False, id="no upgrade"),
        pytest.param("5", "6", False, False, id="a later upgrade"),
    ],
)
def test_an_upgrade_is_exempt_only_from_a_release_that_counted_copies(
    before: str, after: str, of_templates: bool, of_any_copy: bool
):
    aspects = [{"reader": edition} if edition else {} for edition in (before, after)]

    assert stops_counting_templates(*aspects) is of_templates
    assert stops_counting_copies(*aspects) is of_any_copy
