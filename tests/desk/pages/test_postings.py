"""Postings that are signed at the desk, against a site that was really published."""

from __future__ import annotations

import io
import re
from pathlib import Path

import pypdf
import pytest

from tests.support.cli import cunwu
from tests.support.desk.accounts import PASSWORD, QINGSHI, Desk
from tests.support.desk.clerks import git, hand_in, waiting

pytestmark = pytest.mark.slow

SIGNED = {"passphrase": PASSWORD}
DAYS = {"posted_from": "2026-10-20", "posted_to": "2026-11-05", "place": "村委会公开栏", **SIGNED}
RECORD = "subsidy/2026Q3--elderly"


class Village:
    """A village whose one list is registered without a posting."""

    def __init__(self, county: Path, folder: Path) -> None:
        self.county, self.site = county, folder / "www"
        self.site.mkdir()
        self.register = county / "content" / QINGSHI / "publications.csv"
        pattern = "(2026Q3--elderly,1,公开,[^,]*,[^,]*,[^,]*),[^,]*,[^,]*"
        self.register.write_text(re.sub(pattern, r"\1,,", self.register.read_text("utf-8")), "utf-8")
        git(county, "commit", "--quiet", "--all", "--allow-empty", "--message=登记")
        self.rows = (county / "content_private" / QINGSHI / f"{RECORD}.csv").read_text("utf-8").splitlines()
        self.desk = Desk(county, folder / "home", self.site)
        self.clerk, self.supervisor = self.desk.person("clerk"), self.desk.person("supervisor")

    def publish(self) -> str:
        """Return the list's page."""
        assert cunwu("build", "--workers", "1", cwd=self.county).returncode in (0, 1)
        assert cunwu("publish", self.site, cwd=self.county).returncode == 0
        return (self.site / f"current/qingshi/{RECORD}/index.html").read_text("utf-8")

    def correct(self) -> str:
        """Return the address of the approved correction."""
        sheet = "\n".join((*self.rows[:-1], "")).encode()
        draft = self.clerk.put_in("青石村2026年第三季度高龄津贴.csv", sheet, item="subsidy", slug="elderly")
        hand_in(self.clerk, draft, reason="多列了一户", posted_from="", posted_to="", place="")
        address = self.supervisor.post(waiting(self.supervisor), {"act": "pass", **SIGNED}).onward
        self.desk.wait(minutes=3)
        return address


def test_the_desk_reports_a_corrected_list_as_it_is_served(county: Path, tmp_path: Path):
    village = Village(county, tmp_path)
    village.publish()
    clerk, supervisor, address = village.clerk, village.supervisor, village.correct()
    assert "data-until" not in village.publish()
    assert re.search("已经公开.*网页上不显示姓名.*还没登记", clerk.get(address).text)

    supervisor.follow(supervisor.post(f"{address}/posting", DAYS))
    assert "已经公开" not in clerk.get(address).text
    page = village.publish()
    assert re.search("已经公开.*正在网上公示，到 2026-11-05 为止.*已登记", clerk.get(address).text)
    assert ('data-until="2026-11-05"' in page, "更正后" in page, "改过 1 次" in page) == (True, True, True)
    unfolded = re.sub("<details.*?</details>", "", page, flags=re.DOTALL)
    assert ("account-" in page, "村务监督委员会审核" in unfolded) == (False, True)
    assert ("名单校验值" in page, "名单校验值" in unfolded) == (True, False)
    assert ("看不出改了几行" in page, re.findall(r"改动 \d+ 行", page)) == (True, [])
    poster = pypdf.PdfReader(io.BytesIO(clerk.get(f"{address}/poster/0").content)).pages[0].extract_text()
    (day,) = re.findall("更正（[^）]*）", re.sub(r"\s|<[^>]+>", "", page))
    assert day in re.sub(r"\s", "", poster)

    assert cunwu("rollback", village.site, cwd=county).returncode == 0
    assert "已经公开" not in clerk.get(address).text
