"""What a township passes on after approval: posters, pictures, texts, and the texts of corrections."""

from __future__ import annotations

import json
import sys
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest

from tests.support.cli import cunwu
from tests.support.counties import changed
from tests.support.desk.accounts import PASSWORD, ZHUYUAN, Desk
from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    git,
    hand_in,
    in_county,
    lean_git_county,
    ledger,
    waiting,
)

pytestmark = pytest.mark.slow

SMALLER = EXPENSE.replace("1200.00,614703.18", "1020.00,614883.18")


def messages(person, month: str) -> dict[str, dict]:
    return {
        entry["page"]: entry for entry in json.loads(person.get(f"/handouts/messages?month={month}").content)
    }


def corrected_message(desk: Desk, rows: list[str], reason: str) -> dict:
    """Publish October, correct it to ``rows``, and return its message."""
    clerk = desk.person("clerk")
    supervisor = desk.person("supervisor")
    county = desk.context.root

    def approve(sheet: bytes, **form: str) -> None:
        hand_in(clerk, clerk.put_in("账.csv", sheet), **form)
        supervisor.post(waiting(supervisor), {"act": "pass", "passphrase": PASSWORD})

    approve(ledger())
    cunwu("build", "--workers", "1", cwd=county)
    assert cunwu("publish", county.parent / "served", cwd=county).returncode == 0
    approve(ledger(OPENING, INCOME, *rows), reason=reason)
    return messages(clerk, "2026-10")["qingshi/finance/2026-10/"]


@pytest.mark.parametrize(
    "rows", [[], [SMALLER.replace("修水渠", "付王建国工钱")]], ids=["deleted", "reworded"]
)
def test_a_correction_quotes_neither_removed_text_nor_a_name(desk: Desk, rows: list[str]):
    message = str(corrected_message(desk, rows, "不该写修水渠"))

    assert "1,200元" in message
    assert "修水渠" not in message
    assert "王建国" not in message


def test_removing_a_name_warns_and_the_reason_may_not_repeat_it(desk: Desk):
    clerk = desk.person("clerk")
    supervisor = desk.person("supervisor")
    named = EXPENSE.replace("修水渠", "付孙桂兰路灯维修费")
    hand_in(clerk, clerk.put_in("账.csv", ledger(OPENING, INCOME, named)))
    supervisor.post(waiting(supervisor), {"act": "pass", "passphrase": PASSWORD})
    draft = clerk.put_in("账.csv", ledger())

    refused = hand_in(clerk, draft, reason="去掉孙桂兰的名字")

    assert "原因里写着这次删去的姓名" in refused.text
    assert "请县管理员清除" in refused.text
    hand_in(clerk, draft, reason="摘要不该写姓名")
    assert "摘要不该写姓名" in supervisor.get(waiting(supervisor)).text


def test_lists_of_persons_are_not_handed_out(desk: Desk, county: Path):
    assert list(county.glob("content_private/qingxi/qingshi/subsidy/2026Q3*.csv"))

    message_texts = messages(desk.person("township", "qingxi"), "2026-09")

    assert "更正" not in message_texts["qingshi/finance/2026-09/"]["text"]
    assert [page for page in message_texts if "subsidy" in page] == []


@in_county(lean_git_county)
def test_an_account_gets_only_its_own_villages(desk: Desk):
    clerk = desk.person("clerk", ZHUYUAN)

    assert {page.partition("/")[0] for page in messages(clerk, "2026-08")} == {"zhuyuan"}
    assert clerk.get("/handouts/posters?month=2026-08&village=qingshi").status == 403
    assert clerk.get("/handouts/posters?month=2026-08&township=baiyun").status == 422


def test_nothing_is_handed_out_before_the_site_shows_it(county: Path, tmp_path: Path):
    (tmp_path / "served").mkdir()
    township = Desk(county, tmp_path / "home", tmp_path / "served").person("township", "qingxi")

    assert "还没有可以张贴、发群的表" in township.get("/handouts/posters?month=2026-09").text


@in_county(lean_git_county)
def test_the_archive_has_each_text_beside_its_picture_in_its_villages_folder(desk: Desk):
    township = desk.person("township", "qingxi")
    message_texts = messages(township, "2026-08")
    pictures = [(BytesIO(page.encode()), message["picture"]) for page, message in message_texts.items()]

    archive = ZipFile(
        BytesIO(township.post("/handouts/archive?month=2026-08", {"pictures": pictures}).content)
    )

    assert len(archive.namelist()) == 2 * len(message_texts)
    for name, page in (("青石村", "qingshi/finance/2026-08/"), ("竹园村", "zhuyuan/finance/2026-08/")):
        path = f"{name}/{name} 2026年8月 财务收支"
        assert archive.read(f"{path}.png") == page.encode()
        assert (
            archive.read(f"{path}.txt").decode("utf-8-sig").splitlines()
            == message_texts[page]["text"].splitlines()
        )


def test_a_picture_of_an_earlier_version_is_not_packed(desk: Desk):
    form = {"pictures": (BytesIO(b"png"), "0" * 64)}

    answer = desk.person("township", "qingxi").post("/handouts/archive?month=2026-09", form)

    assert (answer.status, "再下载一次" in answer.text) == (422, True)


def test_a_note_takes_the_place_of_a_poster_with_personal_data(desk: Desk, county: Path, monkeypatch):
    # Without the PDF library, the posters come as a page to print.
    monkeypatch.setitem(sys.modules, "weasyprint", None)
    changed(county, "content/qingxi/qingshi/finance/2026-09.csv", ("9 月垃圾清运费", "电话13812345678"))
    git(county, "commit", "--quiet", "--all", "--message", "电话")

    page = desk.person("township", "qingxi").get("/handouts/posters?month=2026-09")

    assert "这一份现在不能印" in page.text
    assert "13812345678" not in page.html
