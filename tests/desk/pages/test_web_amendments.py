"""An amendment that is handed in or imported gets a file of its own, and leaves its edition as it is."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.desk.clerks import Clerk, enrolled, git, git_county, hand_in, reviewed, waiting
from tests.support.desk.documents import begun, filled, shown_fields
from tests.support.importer.documents import imported
from tests.support.importer.word_files import word_file

pytestmark = pytest.mark.slow

EDITION = "名称: 青石村村规民约\n通过日期: 2026-07-20\n条款: [不乱倒垃圾。, 婚宴不超过30桌。, 不烧秸秆。]\n"
AMENDMENT = "名称: 村规民约修正案\n通过日期: 2026-09-18\n修改:\n  第二条: 婚宴不超过20桌。\n"
FOLDER = "content/qingxi/qingshi/village_rules"


def county_with(tmp_path: Path, files: dict[str, str]) -> Path:
    county = git_county(tmp_path / "county")
    (county / FOLDER).mkdir(exist_ok=True)
    for name, text in files.items():
        (county / FOLDER / name).write_text(text, "utf-8")
    git(county, "add", "--all")
    git(county, "commit", "-m", "交表")
    return county


def test_a_typed_amendment_does_not_replace_the_edition_of_its_year(tmp_path: Path):
    county = county_with(tmp_path, {"2026.yaml": EDITION})
    clerk = Clerk(county, tmp_path / "home")
    fields = {"名称": "村规民约修正案", "通过日期": "2026-09-18", "条款.0.内容": "第二条改为婚宴不超过20桌。"}

    hand_in(clerk, filled(clerk, begun(clerk, "village_rules"), fields))
    enrolled(clerk)
    clerk.follow(reviewed(clerk, waiting(clerk)))

    assert (county / FOLDER / "2026.yaml").read_text("utf-8") == EDITION
    assert "20桌" in (county / FOLDER / "2026-09-18.yaml").read_text("utf-8")


def test_a_corrected_amendment_keeps_its_keys(tmp_path: Path):
    county = county_with(tmp_path, {"2026.yaml": EDITION, "2026-09-18.yaml": AMENDMENT})
    clerk = Clerk(county, tmp_path / "home")
    page = begun(clerk, "village_rules", stem="2026-09-18")
    fields = {name: text.replace("20桌", "25桌") for name, text in shown_fields(page).items()}

    hand_in(clerk, filled(clerk, page, fields), reason="抄错了")
    enrolled(clerk)
    clerk.follow(reviewed(clerk, waiting(clerk)))

    assert (county / FOLDER / "2026-09-18.yaml").read_text("utf-8") == AMENDMENT.replace("20桌", "25桌")


@pytest.mark.parametrize(
    "paragraphs",
    [
        (
            "村规民约修正案",
            "（2026年9月18日村民会议通过）",
            "一、删去第三条。",
            "二、本修正案自2027年1月1日起施行。",
        ),
        ("Amendment to the village rules", "Adopted: 2026-09-18", "Article 3 is repealed."),
        ("Amendment to the village rules", "Adopted on 18 September 2026", "1. Article 3 is repealed."),
    ],
)
def test_an_imported_amendment_is_filed_under_its_date(tmp_path: Path, paragraphs: tuple[str, ...]):
    county = county_with(tmp_path, {"2026.yaml": EDITION})

    code, report = imported(county, word_file(*paragraphs), "--village", "qingshi")

    assert code == 0, report["findings"]
    assert (county / FOLDER / "2026-09-18.yaml").is_file()
