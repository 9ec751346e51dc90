"""Code owners: each host reads from the county's list who must agree to which change."""

from __future__ import annotations

import json
import re

import pytest

from generator.core.config.code_owners import code_owners
from generator.core.config.people import People, Person

STAFF = People(
    reviewers=(
        Person("qs", "青石村监督委员会", ("qingxi/qingshi",), ("qs-sh",)),
        Person("zhen", "清溪镇农经站", ("qingxi",), ("qingxi-zhen",)),
        Person("xian", "县农经科", (".",), ("org/nongjing",)),
        Person("none", "竹园村监督委员会", ("qingxi/zhuyuan",)),
    ),
    keepers=(Person("admin", "县管理员", (), ("admin",)),),
)
TITLES = {"qingxi": "清溪镇", "qingxi/qingshi": "青石村", "qingxi/zhuyuan": "竹园村"}


def lines(form: str) -> list[str]:
    return [
        line for line in code_owners(STAFF, "content", form, TITLES).splitlines() if not line.startswith("#")
    ]


def test_the_narrowest_place_stands_last_with_all_who_answer_for_it():
    assert lines("github") == [
        "* @admin",
        "/content/ @org/nongjing",
        "/content/qingxi/ @qingxi-zhen @org/nongjing",
        "/content/qingxi/qingshi/ @qs-sh @qingxi-zhen @org/nongjing",
        "/content/qingxi/zhuyuan/ @qingxi-zhen @org/nongjing",
    ]


def test_gitlab_gets_no_sections_since_each_would_need_an_approval():
    assert lines("gitlab") == lines("github")


@pytest.mark.parametrize(
    ("path", "owner"),
    [
        ("content/qingxi/qingshi/finance/2026-01.csv", "@qs-sh"),
        ("content/qingxi/shan/finance/2026-01.csv", "@qingxi-zhen"),
        ("content/baiyun/he/finance/2026-01.csv", "@org/nongjing"),
    ],
)
def test_gitea_reads_regular_expressions(path: str, owner: str):
    fitting = [line.split() for line in lines("gitea") if re.fullmatch(line.split()[0], path)]

    assert fitting[-1][1] == owner


def test_gitea_asks_the_administrator_about_everything_but_records():
    assert lines("gitea")[0] == "!content/.* @admin"


def test_gitlab_gets_one_rule_which_any_reviewer_meets():
    (rule,) = json.loads(code_owners(STAFF, "content", "gitlab-rules", TITLES))

    assert rule["approvals_required"] == 1
    assert rule["usernames"] == ["qs-sh", "qingxi-zhen", "org/nongjing", "admin"]


def test_a_place_in_whose_list_nobody_has_an_account_is_reported():
    text = code_owners(People(), "content", "github")

    assert "设置和流水线：名单里没有人有账号" in text
