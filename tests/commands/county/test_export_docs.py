"""cunwu export-docs: a tree that stock MkDocs prints, for those who want another engine."""

from __future__ import annotations

from tests.support.cli import cunwu


def test_a_folder_with_something_in_it_is_refused(small, tmp_path):
    (tmp_path / "full").mkdir()
    (tmp_path / "full/note.txt").write_text("x", encoding="utf-8")

    assert cunwu("export-docs", "qingshi", tmp_path / "full", "--root", small).returncode == 2
