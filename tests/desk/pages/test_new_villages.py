"""The administrator adds a village in the browser."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.desk.clerks import git, in_county, lean_git_county

pytestmark = pytest.mark.slow

YANGLIU = {"township": "qingxi", "name": "杨柳村委会", "code": "9999 0120 9000", "month": "2026-10"}


def with_settings(county: Path, name: str, lines: str) -> str:
    """Commit more lines of a file of the settings, and return the commit."""
    with (county / "site_config" / name).open("a", encoding="utf-8") as file:
        file.write(lines)
    git(county, "add", "site_config")
    git(county, "commit", "--quiet", "--message=设置")
    return git(county, "rev-parse", "main").strip()


@in_county(lean_git_county)
def test_a_wrong_form_is_one_refusal_that_keeps_what_was_typed_and_changes_nothing(desk, county):
    administrator = desk.person("administrator")
    shown = administrator.post("/villages", YANGLIU)
    assert ("/yangliu/" in shown.text, (county / "content/qingxi/yangliu").exists()) == (True, False)
    administrator.post("/villages", YANGLIU | {"slug": shown.field("slug")})
    before = git(county, "rev-parse", "main")

    for wrong, expected in (
        ({}, "区划代码 999901209000 已经是杨柳村的"),
        ({"name": "槐树村", "township": "baiyun"}, "区划代码 999901209000 已经是杨柳村的"),
        ({"code": "999901000000"}, "已经是清溪镇的"),
        ({"code": "999901210000"}, "清溪镇已经有一个杨柳村"),
        ({"name": "槐树村", "code": "888801210000"}, "不是本县的：本县的代码以 9999"),
        ({"name": "槐树村", "code": "999902210000"}, "999902210000 不是清溪镇的"),
        ({"name": "槐树村", "code": "999977210000"}, "999977210000 不是清溪镇的：它的代码以 999901 开头"),
        ({"name": "河西镇", "code": "999903000000"}, "河西镇不是村或社区"),
        ({"code": "99990121"}, "12 位数字"),
        ({"name": "=槐树村"}, "请写村名"),
        ({"township": ".."}, "请选择所属乡镇"),
        ({"month": "2031-01"}, "从哪个月起"),
    ):
        page = administrator.post("/villages", YANGLIU | wrong)
        (refusal,) = re.findall(r'role="alert">(.*?)<', page.html)
        assert page.status == 422
        assert expected in refusal
        assert page.field("name") == (YANGLIU | wrong)["name"]
    assert (git(county, "rev-parse", "main"), git(county, "status", "--porcelain")) == (before, "")


def test_the_english_form_names_its_action_and_puts_no_article_before_a_name(desk):
    administrator = desk.person("administrator")
    administrator.get("/language/en")
    upper_mill = YANGLIU | {"name": "Upper Mill Village"}
    shown = administrator.post("/villages", upper_mill)
    administrator.post("/villages", upper_mill | {"slug": "upper-mill-village"})

    page = administrator.post("/villages", upper_mill | {"code": "999901210000"})

    assert '<button class="main" autofocus>Add a village</button>' in shown.html
    assert "Nothing was added: Upper Mill Village already exists in" in page.text


def test_the_desk_adds_no_village_where_sign_off_is_required(desk, county):
    start = with_settings(county, "county.yaml", "sign_off: required\n")
    administrator = desk.person("administrator")

    for page in (administrator.get("/villages"), administrator.post("/villages", YANGLIU)):
        assert "由县里的技术人员办理" in page.text
        assert not page.has_field("code")
    assert git(county, "rev-parse", "main").strip() == start
