"""The calls grow in step with a long input, and do not grow at all once an input exceeds a limit."""

from __future__ import annotations

import os
from collections.abc import Callable
from datetime import date, timedelta
from pathlib import Path

import pytest
from openpyxl import Workbook
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import Font

from generator.compare.corrections import published_states
from generator.core.values.per_village import forget_village
from generator.read.formats.yaml_table import read_yaml_table
from generator.render.village import corrected_rows
from tests.support.calls import calls_by_file, calls_of
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.importer.making import xlsx
from tests.support.importer.outcomes import errors, put
from tests.support.importer.sheets import LEDGER
from tests.support.pages.drawing import SmallCounty, draw, page_at
from tests.support.pages.public_corrections import Public

pytestmark = pytest.mark.slow

TABLE = "日期,摘要,收入,支出\n2026-09-01,上月结转,900,\n"
RULES = "title: Village rules\nadopted: 2014-01-01\narticles: [Be kind., A banquet has 99 tables.]\n"


def assert_linear(calls_for: Callable[[int], int], small: int, large: int) -> None:
    """Compare what one more entry costs up to two sizes, because the fixed cost would hide the growth."""
    # The first run also loads modules and templates.
    calls_for(2)
    fixed = calls_for(2)
    few = (calls_for(small) - fixed) / (small - 2)
    many = (calls_for(large) - fixed) / (large - 2)
    print(f"{few:,.0f} and {many:,.0f} calls for each")
    assert 0 < many <= 1.05 * few


def test_a_chain_of_amendments(tmp_path: Path) -> None:
    county = SmallCounty(tmp_path)
    county.put("village_rules/2014-01-01.yaml", RULES)

    def calls_for(count: int) -> int:
        day = date(2014, 1, 1)
        for tables in range(count):
            named = day
            day += timedelta(days=30)
            head = f"title: Amendment\nadopted: {day}\namends: {named}\n"
            county.put(f"village_rules/{day}.yaml", f"{head}replace:\n  2: A banquet has {tables} tables.\n")
        forget_village()
        sites = []
        calls = calls_of(lambda: sites.append(county.site()))
        assert f"has {count - 1} tables" in page_at(sites[0], "village_rules/2014-01-01/").content
        return calls

    assert_linear(calls_for, 6, 60)


@pytest.mark.parametrize(
    ("font", "code"),
    [(Font(color="FFFF0000"), "sheet-red-figure"), (Font(strike=True), "sheet-struck-by-rule")],
    ids=["red", "struck"],
)
def test_a_conditional_format_on_each_row(font: Font, code: str) -> None:
    def calls_for(count: int) -> int:
        def add_rules(book: Workbook) -> None:
            for row in range(4, 4 + count):
                rule = FormulaRule(formula=[f'$E{row}="*"'], font=font)
                book.worksheets[0].conditional_formatting.add(f"A{row}:D{row}", rule)

        head = [[LEDGER], ["日期", "摘要", "收入", "支出"], ["10-01", "上月结转", 900_000, None]]
        payments = [["10-12", f"付水泥款{number}", None, 700 + number] for number in range(count)]
        content = xlsx([*head, *payments], after=add_rules)
        reports = []
        calls = calls_of(lambda: reports.append(put((f"{count}.xlsx", content))))
        assert [error.partition(":")[2] for error in errors(reports[0])] == [code]
        return calls

    assert_linear(calls_for, 30, 300)


def test_published_corrections_of_one_row(tmp_path: Path) -> None:
    county = Public(tmp_path)
    by_count = {}

    def calls_for(count: int) -> int:
        for amount in range(len(county.entries()), count):
            county.put(
                "1,上月结转,村集体,银行,上月结转,,,1000.00",
                f"5,办公用品,村集体,银行,办公费,,{amount + 1}.00,",
            )
            county.records.commit("2026-10-11", "改\n\n更正原因: 抄错了")
            county.publish("2026-10-11")
        assert len(county.entries()) == count
        forget_village()
        by_count[count] = calls_by_file(lambda: draw(county.book()))
        return by_count[count].total()

    assert_linear(calls_for, 6, 60)
    # A search through all versions is too cheap to show in the total at this size.
    for module in (corrected_rows, published_states):
        assert_linear(lambda count, file=module.__file__: by_count[count][file], 6, 60)


def keys(count: int, indent: str = "") -> str:
    return "".join(f"{indent}key{number}: {'a' * 50}\n" for number in range(count))


# Each input's file, its error, and its text at once or twice a size that exceeds the limit.
OVERSIZED: dict[str, tuple[str, str, Callable[[int], str]]] = {
    "blank lines": (
        "finance/2026-09.csv",
        "rows-too-many",
        lambda times: TABLE + "\n" * 150_000 * times + "a,b",
    ),
    "cell": (
        "finance/2026-09.csv",
        "cell-too-long",
        lambda times: TABLE + f"2026-09-02,{'修路 a ' * 30_000 * times},,5",
    ),
    "keys": ("village_rules/2026.yaml", "rows-too-many", lambda times: RULES + keys(2_100 * times)),
    "columns": (
        "finance/2026-09.yaml",
        "columns-too-many",
        lambda times: "- a: b\n" + keys(2_100 * times, "  "),
    ),
    "rules": (
        "village_rules/2026.md",
        "file-too-large",
        lambda times: "1. Keep dogs on a lead.\n" * 90_000 * times,
    ),
}


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a new county with one village."""
    root = tmp_path_factory.mktemp("oversized") / "county"
    created = cunwu(
        "init", root, "--code", "999900", "--name", "示范县", "--township", "云溪镇=999900100=yunxi"
    )
    assert created.returncode == 0, created.stderr
    Repo(root).git("config", "core.hooksPath", os.devnull)
    assert cunwu("new-village", "yunxi", "liuhe", "柳河村", "999900100201", cwd=root).returncode == 0
    return root


@pytest.mark.parametrize("command", ["check", "hook", "import"])
@pytest.mark.parametrize("name", OVERSIZED)
def test_an_input_above_a_limit_is_refused_early(county: Path, name: str, command: str) -> None:
    file, code, text_of = OVERSIZED[name]
    item = file.partition("/")[0]
    path = county / "content/yunxi/liuhe" / file
    words, sign = {
        "check": (("check", "--workers", "1"), f"[{code}]"),
        "hook": (("privacy", "scan", "--staged", "--then-check"), "超过上限"),
        "import": (("import", str(path), "--village", "liuhe", "--item", item, "--dry-run"), f"[{code}]"),
    }[command]

    def refuse() -> None:
        refused = cunwu(*words, cwd=county)
        assert refused.returncode == 1
        assert sign in refused.stdout + refused.stderr

    def calls_for(times: int) -> int:
        path.parent.mkdir(exist_ok=True)
        path.write_bytes(text_of(times).encode())
        Repo(county).git("add", "--all")
        read_yaml_table.cache_clear()
        return calls_of(refuse)

    try:
        # The first run also loads modules.
        calls_for(1)
        once = calls_for(1)
        twice = calls_for(2)
    finally:
        path.unlink()

    print(f"{once:,} and {twice:,} calls")
    # YAML has to be parsed before its keys can be counted.
    assert twice - once <= (2_100 * 25 if file.endswith(".yaml") else 1_000)
