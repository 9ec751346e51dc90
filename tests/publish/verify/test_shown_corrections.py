"""Whatever changes what a published record shows is a correction, by whichever road; nothing else is."""

from __future__ import annotations

import json
import re
from dataclasses import replace

import pytest
from PIL import Image

from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from generator.publish.verify.verify_folder import reader_of
from generator.publish.verify.verify_site import verify_shown
from tests.support.publish.shown_county import (
    AUGUST,
    HEAD,
    LINE,
    LIST,
    REGISTER,
    VILLAGE,
    ShownCounty,
)

pytestmark = pytest.mark.slow

SCHEMA, SETTINGS = "schemas/finance.yaml", "site_config/county.yaml"
TEMPLATE, EXTENDS = "site_config/theme/items/finance.html.j2", '{% extends "layouts/ledger.html.j2" %}\n'
MONTH, QUARTER = "2026年8月 财务收支", "2026年第二季度 高龄津贴"
POSTED_LIST = LINE.replace("财务收支,2026-08", "补贴发放,2026Q2--elderly")


def test_a_template_that_hides_the_rows_is_reported_everywhere_with_their_amount(county: ShownCounty):
    county.write(TEMPLATE, EXTENDS + "{% block body %}{% endblock %}\n")
    county.publish()

    assert county.correction_summaries() == [(MONTH, "外观改了", "1000.00")]
    for page in (county.served("corrections/index.html"), county.audit()):
        assert "本县的模板没有照原样显示这一份的内容" in page
    county.run("verify", county.www / "current")


def test_a_schema_that_changes_the_unit_is_reported_with_the_difference(county: ShownCounty):
    county.edit(SCHEMA, "unit: 元", "unit: 万元")
    county.publish()

    # The opening of 50,000 and the payment of 1,000 each grow by 9,999 times their amount.
    assert county.correction_summaries() == [(MONTH, "规则改了", "509949000.00")]
    assert "支出合计：1,000.00 元 → 10,000,000.00 元" in county.served("finance/2026-08/index.html")


def add_column(county: ShownCounty, heading: str, cell: str = "") -> None:
    """Add a column to August, with ``cell`` in its last row."""
    first, opening, payment = (county.root / AUGUST).read_text("utf-8").splitlines()
    county.write(AUGUST, f"{first},{heading}\n{opening},\n{payment},{cell}\n")


def changes_of_rules(county: ShownCounty) -> list[str]:
    return [title for title, kind, _money in county.correction_summaries() if kind == "规则改了"]


def test_a_filled_column_is_not_blamed_on_an_invisible_schema_change(county: ShownCounty):
    add_column(county, "所属期", "2026Q3")
    county.edit(SCHEMA, "role: meeting", "role: meeting\n    unit: 次")
    county.publish()

    assert changes_of_rules(county) == []


def test_a_posting_that_is_dated_back_is_reported_with_both_days(county: ShownCounty):
    county.edit(REGISTER, "2026-09-18,2026-09-20", "2026-09-08,2026-09-10")
    county.publish()

    (correction,) = county.corrections()
    assert (correction["kind"], correction["changes"][-1]) == ("登记改了", "张贴日：2026-09-20 → 2026-09-10")


def test_site_wide_changes_are_not_corrections_of_a_village(county: ShownCounty):
    county.write("site_config/theme/assets/own.css", ".rows { display: none }")
    county.edit("mkdocs.yml", "- assets/cunwu.css", "- assets/cunwu.css\n  - assets/own.css")
    county.edit(SETTINGS, "title: 示范县村务公开", "title: 示范县公开栏")
    county.edit(f"{VILLAGE}/village.yaml", "青石村", "白石村")
    county.publish()

    assert county.correction_summaries() == [("村的基本情况", "改动", "0.00")]
    (change,) = county.site_changes()
    assert [setting["key"] for setting in change["settings"]] == ["theme", "title"]


def test_a_change_that_leaves_every_page_as_it_was_is_no_correction(county: ShownCounty):
    county.edit("schemas/vocabulary/finance.yaml", "aliases: [附注,", "aliases: [附注, 说明栏,")
    county.edit(SCHEMA, "primaryKey:", "  - {name: 经手, type: string, optional: true}\nprimaryKey:")
    county.write(TEMPLATE, EXTENDS + "{# 还没有改什么 #}\n")
    county.write("site_config/theme/assets/unused.css", ".rows { display: none }")
    county.append("mkdocs.yml", "# 一句说明\n")
    county.edit(SETTINGS, "2026-09-25", "2026-12-01")
    county.write(
        f"{VILLAGE}/finance/2026-09.csv", f"{HEAD}001,2026-09-01,,结转,村委会,银行,上月结转,,,49000.00,\n"
    )
    county.append(
        REGISTER, LINE.replace("2026-08", "2026-09").replace("-09-18,2026-09-20", "-10-01,2026-10-02")
    )
    county.publish()

    assert county.correction_summaries() == []
    assert county.site_changes() == []


def test_a_list_s_correction_has_no_names_and_survives_expiry(listed: ShownCounty):
    listed.edit(LIST, "牟某壬,2.00,月,50.00,100.00", "向某甲,3.00,月,50.00,150.00")
    listed.append(REGISTER, POSTED_LIST.replace(",1,公开,", ",2,更正,").replace("\n", "月数记错\n"))
    listed.run("privacy", "seal")
    listed.publish()
    corrected = listed.correction_summaries()
    listed.edit(SETTINGS, "2026-09-25", "2026-12-01")
    listed.run("privacy", "expire")
    listed.publish()

    assert corrected[0] == (QUARTER, "改动", "50.00")
    assert listed.correction_summaries() == corrected
    assert "某" not in listed.served("corrections/index.html") + json.dumps(
        listed.corrections(), ensure_ascii=False
    )


def test_a_receipt_that_leaves_the_store_is_reported(county: ShownCounty):
    Image.new("RGB", (600, 400), "white").save(county.root.parent / "receipt.jpg")
    row = ("--village", "qingshi", "--item", "finance", "--period", "2026-08", "--row", "002")
    county.run("attach", county.root.parent / "receipt.jpg", *row, "--caption", "收据", "--looked-at")
    county.publish()
    for picture in (county.root / "receipts").rglob("*.jpg"):
        picture.unlink()
    county.publish()

    assert ["显示不出的票据：0 张 → 1 张"] in [correction["changes"] for correction in county.corrections()]


def test_a_rollback_of_a_look_is_reported_and_verifies(county: ShownCounty):
    county.write(TEMPLATE, EXTENDS + "{% block body %}{% endblock %}\n")
    county.publish()
    county.run("rollback", county.www)

    assert sorted(kind for _title, kind, _money in county.correction_summaries()) == [
        "外观改了",
        "退回到以前公开的",
    ]
    county.run("verify", county.www / "current")


def test_a_log_that_leaves_out_what_was_shown_does_not_verify(county: ShownCounty):
    (entry,) = read_log((county.root / LOG).read_bytes())[0]
    read = reader_of((county.www / "current").resolve())

    assert list(verify_shown(read, [entry])) == []
    assert {finding.code for finding in verify_shown(read, [replace(entry, shown={})])} == {
        "shown-not-logged"
    }


def test_a_name_that_a_clerk_has_masked_stands_in_no_correction(county: ShownCounty):
    county.edit(AUGUST, "维修水渠", "付张建国修渠")
    county.publish()
    county.edit(AUGUST, "付张建国修渠", "付张某某修渠")
    county.publish()

    served = b"".join(path.read_bytes() for path in (county.www / "current" / "qingshi").rglob("*.*"))
    assert len(county.correction_summaries()) == 2
    assert "建国".encode() not in served
    assert "建国" not in json.dumps(county.corrections(), ensure_ascii=False) + county.audit()


def test_a_correction_never_puts_a_name_beside_an_illness(county: ShownCounty):
    county.edit(AUGUST, "维修水渠", "慰问赵德柱")
    county.append(REGISTER, LINE.replace("1,公开", "2,更正").replace("\n", "此人患尿毒症\n"))
    county.publish()
    assert "尿毒症" not in county.served("finance/2026-08/index.html") + county.served(
        "corrections/index.html"
    )

    county.edit(AUGUST, "慰问赵德柱", "慰问癌症病人")
    county.publish()

    pages = county.served("finance/2026-08/index.html") + county.served("corrections/index.html")
    assert "赵德柱" not in pages + county.audit() + str(county.corrections())


def test_a_renaming_that_is_rolled_back_is_by_no_commit(county: ShownCounty):
    county.git("mv", AUGUST, AUGUST.replace("-08", "-08--bank"))
    county.publish()

    county.run("rollback", county.www)

    back = [correction for correction in county.corrections() if correction["kind"] == "退回到以前公开的"]
    assert [correction["commit"] for correction in back if correction["title"].startswith("2026年8月")][
        :1
    ] == [""]
    assert [correction["kind"] for correction in county.corrections() if correction["is_published"]].count(
        "换了期次或名称"
    ) == 1


def test_rows_in_another_order_and_a_withdrawn_nothing_to_report_are_reported(county: ShownCounty):
    rows = [f"00{n},2026-08-05,,电费{n},村委会,银行,水电费,,{n}0.00,,\n" for n in (3, 4)]
    nil = LINE.replace("2026-08,1,公开", "2026-09,1,本期无")
    county.append(AUGUST, "".join(rows))
    county.append(REGISTER, nil)
    county.publish()
    county.edit(AUGUST, "".join(rows), "".join(reversed(rows)))
    county.edit(REGISTER, nil, "")
    county.publish()

    changes = [correction["changes"] for correction in county.corrections()]
    assert sorted(changes[1:]) == [["原来登记的「本期无」撤下了"], ["各行的先后变了"]]


def test_another_layout_is_one_entry_of_the_printed_report(county: ShownCounty):
    county.write(f"{VILLAGE}/finance/2026-09.csv", f"{HEAD}001,2026-09-01,,结转,村委会,银行,上月结转,,,,\n")
    county.publish()
    county.edit(SCHEMA, "layout: ledger", "layout: register")
    county.publish()

    report = county.run("diff", "--corrections", "2026-01-01", "2099-12-31")
    assert report.count("公开项目的表样有改动") == 1
    assert "涉及 2 份记录的网页" in report
    assert "金额不明" not in report


def test_a_month_that_a_schema_takes_off_the_site_is_reported_with_its_amount(county: ShownCounty):
    county.append(SCHEMA, '  valid_from: "2026-10-01"\n')
    county.publish("--drop", "qingshi")

    assert county.correction_summaries() == [(MONTH, "整份撤下", "1000.00")]
    assert "网站上不再有这一份" in county.served("corrections/index.html")
    county.run("verify", county.www / "current")


def test_a_log_of_an_older_program_goes_on_without_a_correction(county: ShownCounty):
    (entry,) = read_log((county.root / LOG).read_bytes())[0]
    for folder in (county.root, county.www / "current"):
        (folder / LOG).write_bytes(replace(entry, shown={}).line() + b"\n")
    county.publish()
    assert county.correction_summaries() == []

    county.edit(REGISTER, "村委会公开栏", "村口")
    county.publish()
    assert county.correction_summaries() == [(MONTH, "登记改了", "0.00")]
    county.run("verify", county.www / "current")


UNPOSTED = "财务收支,2026-08,2,更正,报账员,村务监督委员会,2026-09-25,,,,抄错了\n"


def test_a_correction_line_may_only_gain_its_posting_or_be_reverted(county: ShownCounty):
    county.edit(AUGUST, "1000.00", "1200.00")
    county.append(REGISTER, UNPOSTED)
    county.publish()
    county.edit(REGISTER, ",,,,抄错了", ",2026-09-25,2026-10-09,村口,抄错了")
    county.publish()
    assert [kind for _title, kind, _money in county.correction_summaries()] == ["改动"]

    def kinds_after(*edits: tuple[str, str, str]) -> list[str]:
        for edit in edits:
            county.edit(*edit)
        county.run("build", "--workers", "1")
        page = (county.root / "site/qingshi/corrections/index.html").read_text("utf-8")
        kinds = sorted(re.findall('<p class="band".*?<b>(.*?)</b>', page))
        county.git("checkout", "--quiet", "--", AUGUST, REGISTER)
        return kinds

    money = "金额有改动"
    register = "登记改了"
    gone = (REGISTER, UNPOSTED.replace(",,,,", ",2026-09-25,2026-10-09,村口,"), "")
    assert kinds_after(gone, (AUGUST, "1200.00", "1000.00")) == [money, money]
    assert kinds_after(gone, (AUGUST, "1200.00", "1100.00")) == [register, money, money]
    assert kinds_after(gone) == [register, money]
    assert kinds_after((REGISTER, "2026-10-09,村口", "2026-10-19,村口")) == [register, money]
