"""A page that looks different is a correction only if the county has changed its templates."""

from __future__ import annotations

from datetime import date

import pytest

from generator.compare.corrections.page_transition import PageTransition
from generator.compare.versions.logged_lines import LoggedLine

DAY = date(2026, 10, 1)


@pytest.mark.parametrize(
    ("looks", "templates", "is_upgrade", "expected"),
    [
        pytest.param(("", "a"), ("", "t"), False, ["look"], id="first template"),
        pytest.param(("a", "b"), ("t", "u"), False, ["look"], id="edited"),
        pytest.param(("a", ""), ("t", ""), False, ["look"], id="deleted"),
        pytest.param(("a", ""), ("t", "t"), False, [], id="replaced because it fails"),
        pytest.param(("", "a"), ("t", "t"), True, [], id="the built-in template has changed"),
        pytest.param(("", "a"), ("", "t"), True, [], id="upgrade from a log without the digest"),
        pytest.param(("a", "b"), ("", "t"), True, ["look"], id="edited during that upgrade"),
    ],
)
def test_only_a_change_of_the_county_s_templates_is_reported(looks, templates, is_upgrade, expected):
    before, after = ({"cells": "c", "look": look} if look else {"cells": "c"} for look in looks)
    page = PageTransition(
        "finance/2026-09.csv",
        LoggedLine(2, DAY, DAY),
        before,
        after,
        has_new_rules=True,
        has_new_reader=is_upgrade,
        had_neutral_sums=True,
        templates=templates,
    )

    assert list(page.changed_names()) == expected
