"""The county's list of changes to its site, from the parts that the villages logged."""

from __future__ import annotations

from pathlib import Path

from generator.compare.corrections.site_change_phrases import public_lines
from generator.compare.corrections.site_changes import listed_changes
from generator.core.config.logged_settings import values_aspect
from generator.core.values.site_change import ChangeOfSite


def change(line: int, old: dict[str, str], new: dict[str, str], pages: int = 0) -> ChangeOfSite:
    before, after = (f"values={values_aspect(values)}" for values in (old, new))
    return ChangeOfSite(line, "2026-10-01", before, after, pages=pages)


def test_a_village_that_logs_a_change_late_does_not_list_it_again(tmp_path: Path):
    old, new = {"title": "a"}, {"title": "b"}
    parts = [change(3, old, new, 4), change(2, old, new, 1), change(2, old, new, 2)]

    assert [(listed.line, listed.pages) for listed in listed_changes(parts, tmp_path)] == [(2, 7)]


def test_a_change_that_is_undone_and_made_again_is_listed_each_time_newest_first(tmp_path: Path):
    old, new = {"title": "a"}, {"title": "b"}
    parts = [change(2, old, new), change(3, new, old), change(0, old, new)]

    assert [listed.line for listed in listed_changes(parts, tmp_path)] == [0, 3, 2]


def test_an_edit_of_a_schema_is_listed_only_if_a_page_changed(tmp_path: Path):
    parts = [change(2, {"schemas": "a"}, {"schemas": "b"}), change(3, {"schemas": "b"}, {"schemas": "c"}, 1)]

    assert [listed.line for listed in listed_changes(parts, tmp_path)] == [3]


def test_only_thresholds_and_dates_are_quoted(tmp_path: Path):
    old = {"contacts": "abc", "disclosure_start": "2026-01-01"}
    new = {"contacts": "def", "disclosure_start": "2026-07-01", "thresholds.a/b, c": "25000"}

    (listed,) = listed_changes([change(2, old, new)], tmp_path)

    assert listed.settings == [
        ("disclosure_start", "2026-01-01", "2026-07-01"),
        ("thresholds.a/b, c", "", "25000"),
        ("contacts", "", ""),
    ]
    assert list(public_lines(listed))[:2] == [
        "公开的起始日：2026-01-01 → 2026-07-01",
        "thresholds.a/b, c：本县没有规定 → 25,000",
    ]


def test_an_older_log_entry_without_its_commits_names_the_group_of_settings(tmp_path: Path):
    logged = ChangeOfSite(2, "2026-10-01", "setup=a,settings=a", "setup=a,settings=b")

    (listed,) = listed_changes([logged], tmp_path)

    assert list(public_lines(listed)) == ["网站的名称、电话、菜单、语言或演示设置有改动"]
