"""The guards treat a YAML table as they treat the same CSV, and a broken one hides nothing from them."""

from __future__ import annotations

from datetime import date

import pytest

from generator.core.values.finding import Severity
from generator.privacy.allowlist import Allowlist, AllowlistEntry
from generator.privacy.extractors.extract import read_file
from generator.privacy.leaks import Leak
from generator.privacy.redact.mask_files import masked_file
from generator.privacy.scan.admission.admit_file import Objection
from generator.privacy.scan.admission.yaml_rows import guarded_csv
from generator.privacy.scan.leak_scanner import LeakScanner
from tests.support.admission import VILLAGE, objections
from tests.support.yaml_tables import converted

LIST = "序号,姓名,金额\n1,张大山,500\n"
LEDGER = "date,description,expense,{}\n2026-10-08,Canal repair,300,{}\n"
TOTALS = "补贴项目,户数,金额\n高龄津贴,12,3600\n"


def refusal(file: str, text: str) -> Objection | None:
    return next(iter(objections(f"{VILLAGE}/{file}", text)), None)


def kind_of(file: str, text: str) -> str | None:
    leak = refusal(file, text)
    return leak.kind if leak else None


@pytest.mark.parametrize("key", ["", "rows"])
@pytest.mark.parametrize(
    ("stem", "text", "kind"),
    [
        ("subsidy/2026Q4", LIST, "person-list"),
        ("subsidy_totals/2026Q4", LIST, "person-list"),
        ("welfare_list/2026-10-08", TOTALS, "unread-file"),
        ("finance/2026-10", LIST, "person-list"),
        ("notice/2026-10-08", LIST, "person-list"),
        ("名单", LIST, "person-list"),
        ("subsidy/2026Q4", "name,amount\nJohn Smith,500\n", "person-list"),
        ("subsidy/2026Q4", TOTALS + "张大山,1,300\n", "person-list"),
        ("subsidy/2026Q4", "name,households,amount\nWinter heating,41,12300\n", "unread-file"),
        ("finance/2026-10", LEDGER.format("payee", "John Smith"), "party-column"),
        ("finance/2026-10", LEDGER.format("其他", "张大山"), "party-column"),
        ("finance/2026-10", LEDGER.format("contact person", "John Smith"), "party-column"),
        ("finance/2026-10", LEDGER.format("联系人", "张大山"), "party-column"),
        ("finance/2026-10", LEDGER.format("contact person", "Township office"), None),
        ("finance/2026-10", LEDGER.format("voucher", "12"), None),
        ("subsidy/2026Q4", TOTALS, None),
        (
            "relief_funds/2026Q4",
            "name,reason,amount\nFrank Heron,Fire,3000\nGrace Plover,Flood,500\n",
            "person-list",
        ),
        ("distribution/2026", "name,group,amount\nCarol Finch,1,380\nDavid Wren,2,570\n", "person-list"),
        ("relief_funds/2026Q4", "name,reason,amount\nRice,Flood,3000\nWool Blankets,Flood,500\n", None),
    ],
)
def test_both_formats_get_the_same_verdict(stem: str, text: str, kind: str | None, key: str):
    assert kind_of(f"{stem}.csv", text) == kind
    assert kind_of(f"{stem}.yaml", converted(text, key=key)) == kind
    assert kind_of(f"{stem}.YML", converted(text, key=key, is_flow=True)) == kind


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("title: 名单\nrows:\n" + converted(LIST), "person-list"),
        (converted(LIST) + "---\n[", "person-list"),
        ("- &first {姓名: 张大山, 金额: 500}\n", "person-list"),
        ("- 姓名：张大山\n  金额：500\n", "person-list"),
        ("- date: 2026-10-08\n  payee:\n    - John Smith\n  expense: 300\n", "party-column"),
        ("- {date: 2026-10-08, payee: John Smith, expense: 1,300}\n", "party-column"),
    ],
)
def test_a_table_with_a_yaml_error_is_refused_for_its_names(text: str, kind: str):
    assert kind_of("finance/2026-10.yaml", text) == kind


@pytest.mark.parametrize("more", ["- {补贴项目: 张大山, 户数: 1, 金额: 300}\n", "# 张大山\n"])
def test_a_name_among_totals_is_reported_at_its_line(more: str):
    leak = refusal("subsidy/2026Q4.yaml", converted(TOTALS) + more)

    assert leak is not None
    assert (leak.kind, leak.line) == ("person-list", 4)


@pytest.mark.parametrize(
    ("name", "kind"),
    [("2026Q4.yaml", "unread-file"), ("2026Q4.pdf", "unread-file"), ("README.md", None), (".gitkeep", None)],
)
def test_an_unreadable_file_beside_commitments_is_not_called_a_list(name, kind):
    assert kind_of(f"subsidy/{name}", "total: 3600\n") == kind


def test_an_allowance_for_a_list_also_covers_the_file_as_unread():
    leak = Leak(f"{VILLAGE}/subsidy/scan.pdf", "unread-file", Severity.ERROR)
    allowlist = Allowlist((AllowlistEntry(f"{VILLAGE}/subsidy/*", "person-list", "checked", "county"),))

    assert list(allowlist.keep([leak], date(2026, 10, 1))) == []


def test_the_key_above_a_list_is_a_title_that_concerns_every_row():
    content = "低保户慰问:\n- 日期: 2026-10-08\n  摘要: 慰问张大山\n  支出: 300\n".encode()

    leaks = LeakScanner().scan("2026-10.yaml", read_file("2026-10.yaml", content), is_content=True)

    assert [(leak.kind, leak.line) for leak in leaks] == [("welfare", 3)]


@pytest.mark.parametrize(
    "text",
    [
        "entries:\n- {date: 2026-10-20, description: 张大山, expense: 3}\ntitle: 低保户慰问\n",
        "note: 慰问低保户张大山\nentries:\n- {date: 2026-10-20, description: 修路, expense: 3}\n",
    ],
)
def test_a_key_beside_the_list_is_scanned_and_masked_with_the_rows(text: str):
    name = f"{VILLAGE}/finance/2026-10.yaml"

    leaks = LeakScanner().scan(name, read_file(name, text.encode()), is_content=True)
    masked = masked_file(name, text.encode(), lambda _column, _kind: False).decode()

    assert len(list(leaks)) == 1
    assert "张大山" not in masked
    assert masked.count("\n") == text.count("\n")


RELIEF = "- {date: 2026-10-20, description: Cancer relief, expense: 300}\n"
WAGES = "- date: 2026-10-21\n  description: Day labour\n"


@pytest.mark.parametrize(
    ("text", "lines"),
    [
        (f"{WAGES}# paid to Edith Crowther\n{RELIEF}", [3]),
        (f"{RELIEF.strip()}  # paid to Edith Crowther\n{WAGES}", [1]),
        (f"{WAGES}{RELIEF}# paid to Edith Crowther\n", [4]),
        ("- {description: Paid to Edith Crowther, expense: 300}  # cancer\n", [1]),
        ("title: Cancer relief  # paid to Edith Crowther\nsum: 300\n", [1]),
        (f"{RELIEF}# paid to Edith Crowther\n{WAGES}", []),
        (f"{WAGES}  # paid to Edith Crowther\n{RELIEF}", []),
    ],
)
def test_a_comment_gets_the_verdict_of_its_entry(text: str, lines: list[int]):
    leaks = LeakScanner().scan("2026-10.yaml", read_file("2026-10.yaml", text.encode()), is_content=True)

    assert [leak.line for leak in leaks if leak.is_maskable] == lines


def test_masking_removes_a_name_from_a_comment_about_a_sensitive_entry():
    masked = masked_file(
        "2026-10.yaml", f"# paid to Edith Crowther\n{RELIEF}".encode(), lambda *_facts: False
    )

    assert masked == f"# paid to (name withheld)\n{RELIEF}".encode()


def test_masking_changes_only_the_cell_and_the_comment_that_name_a_person():
    text = "# 低保户张大山\n- {日期: 2026-10-08, 摘要: 慰问低保户张大山, 支出: 300}\n"

    masked = masked_file("2026-10.yaml", text.encode(), lambda _column, _kind: False)

    assert masked == "# 低保户某某\n- {日期: 2026-10-08, 摘要: 慰问低保户某某, 支出: 300}\n".encode()


@pytest.mark.parametrize(
    ("last_line", "row"),
    [
        ("  recipients: [Carol Finch, David Wren]", 4),
        ("# - {name: Carol Finch, amount: 380}", 4),
        ("# Checked by Carol Finch", None),
        ("# Paid in October 2026", None),
    ],
)
def test_english_names_beside_totals_are_refused_where_no_row_holds_them(last_line: str, row: int | None):
    text = f"- scheme: Farmland\n  households: 2\n  amount: 950\n{last_line}\n"

    leak = refusal("subsidy_totals/2026Q4.yaml", text)

    assert (leak.line if leak else None) == row


@pytest.mark.parametrize("ending", ["", "- [\n"], ids=["valid", "broken"])
def test_the_guards_see_two_spellings_of_a_key_as_one_column(ending: str):
    text = "- {name: John Smith, amount: 500}\n- {Name: Mary Jones, AMOUNT: 300}\n" + ending

    assert guarded_csv(text) == "name,amount\nJohn Smith,500\nMary Jones,300\n"


def test_masking_keeps_the_spelling_of_each_key():
    text = "- {note: Rent, expense: 5}\n- {Note: 慰问癌症患者张大山, Expense: 6}\n"

    masked = (masked_file("2026-10.yaml", text.encode(), lambda *_facts: False) or b"").decode()

    assert "Note: " in masked
    assert "张大山" not in masked
