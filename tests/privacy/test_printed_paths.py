"""A path that a message quotes has stars in the place of personal details."""

from __future__ import annotations

from generator.privacy.printed_paths import without_personal_paths


def test_every_personal_detail_in_one_file_name_is_hidden():
    first, second = "edith@example.com", "tom@example.com"

    printed = without_personal_paths(f"inbox/{first} to {second} October.csv")

    assert printed == f"inbox/{'*' * len(first)} to {'*' * len(second)} October.csv"
