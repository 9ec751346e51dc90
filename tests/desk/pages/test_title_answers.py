"""A clerk at the desk can answer the question about a title or a note."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.desk.pages.clerk.submitting.build_submission import build_submissions
from tests.support.desk.clerks import INCOME, OPENING, Clerk, git_county, ledger, work_of

pytestmark = pytest.mark.slow


def test_an_accepted_note_is_not_asked_about_again_and_goes_with_the_table(tmp_path: Path):
    county = git_county(tmp_path / "county")
    clerk = Clerk(county, tmp_path / "home")
    page = clerk.put_in("账.csv", ledger(OPENING, INCOME, "注：今年没有下雪"))
    assert "表没有错，照原样收" in page.text

    form = {name: page.field(name) for name in ("version", "file", "sheet", "of.0", "spelling.0")}
    page = clerk.follow(clerk.post(f"{work_of(page)}/words", form | {"word.0": "照收"}))

    assert "表没有错，照原样收" not in page.text
    imported = clerk.context.read(clerk.context.uploads.load(work_of(page)[-16:]))
    (submission,) = build_submissions(imported, {"role": "报账员"})
    assert "今年没有下雪" in b"".join(submission.beside.values()).decode()
