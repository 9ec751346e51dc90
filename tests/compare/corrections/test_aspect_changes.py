"""The log shows whether a record's own file can explain a new digest of its rules."""

from __future__ import annotations

import pytest

from generator.compare.corrections.aspect_changes import can_file_explain_rules


@pytest.mark.parametrize(
    ("before", "after", "is_explained"),
    [
        ("none", "b:a:name.text", True),
        ("a:c:name.text", "b:c:other.text", True),
        ("none", "none", False),
        ("none", "b:c:name.text", False),
        ("a:c:name.text", "b:c:name.number:other.text", False),
        (None, "b:c:name.text", True),
        (None, None, False),
    ],
    ids=["added", "swapped", "schema", "schema and file", "column redefined", "upgrade", "earlier version"],
)
def test_a_file_explains_only_which_optional_columns_are_shown(
    before: str | None, after: str | None, is_explained: bool
):
    old_village = {"optional": before} if before else {}
    new_village = {"optional": after} if after else {}

    can_explain = can_file_explain_rules(({"rules": "a"}, {"rules": "b"}), (old_village, new_village))

    assert can_explain == is_explained
