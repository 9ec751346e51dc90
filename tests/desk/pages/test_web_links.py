"""A published entry is linked in the private folder, and forms pick what they name from lists."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.desk.clerks import TARGET, Clerk, git
from tests.support.sample import lean_sample

pytestmark = pytest.mark.slow

ENTRY = "1 2026-10-11 8800.00"


@pytest.fixture
def county(tmp_path: Path) -> Path:
    root = lean_sample(tmp_path / "county", "finance", "projects", "tenders", "meeting", "notice")
    (root / TARGET).write_text(
        "序号,日期,摘要,主体,账户,类别,收入,支出\n001,2026-10-11,付路肩款,村集体,银行,工程建设,,8800.00\n",
        "utf-8",
    )
    (root / ".gitignore").write_text("/content_private/\n/build/\n", encoding="utf-8")
    git(root, "init", "--quiet", "--initial-branch=main")
    git(root, "add", "--all")
    git(root, "commit", "--quiet", "--message=开始")
    return root


def is_asked(clerk: Clerk) -> bool:
    return "付路肩款" in clerk.get("/links/qingshi").text.partition("已经补记的")[0]


def test_a_published_entry_is_linked_and_unlinked_without_a_commit(clerk: Clerk, county: Path):
    assert is_asked(clerk)

    clerk.post("/links/qingshi", {"entry": ENTRY, "link": "项目 2026-02"})

    assert not is_asked(clerk)
    assert "项目 2026-02" in (county / "content_private/qingxi/qingshi/links.csv").read_text("utf-8")
    assert (git(county, "status", "--porcelain"), git(county, "log", "--format=%s").strip()) == ("", "开始")
    clerk.post("/links/qingshi", {"entry": ENTRY})
    assert is_asked(clerk)


@pytest.mark.parametrize(("entry", "link"), [(ENTRY, "项目 1999-01"), ("1 2026-10-11 88.00", "项目 2026-02")])
def test_what_was_not_offered_is_refused(clerk: Clerk, entry: str, link: str):
    assert clerk.post("/links/qingshi", {"entry": entry, "link": link}).status == 422
