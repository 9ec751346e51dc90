"""Derived cells: what follows from others need not be written, and is shown and checked all the same."""

from __future__ import annotations

import csv
import io
from dataclasses import replace

import pytest

from generator.check.derived_cells import complete_package, redundant_cells
from generator.core.config.county_config import load_config
from generator.core.values.finding import SetupError
from generator.importer.staging.shorten_records import shorten_county
from generator.read.package_reader import PackageReader
from generator.render.data.public_table import csv_bytes
from tests.support.cli import cunwu
from tests.support.counties import changed, county_at, sample_packages, verdict_on, written
from tests.support.sample import copy_sample

pytestmark = pytest.mark.slow

FEBRUARY = "content/dong/xi/finance/2026-02.csv"
MARCH = "content/dong/xi/finance/2026-03.csv"


def shortened(root):
    for path, content in shorten_county(load_config(root)):
        (root / path).write_bytes(content)
    return root


def test_a_county_without_what_follows_reads_as_the_one_that_says_it(tmp_path):
    root = shortened(copy_sample(tmp_path))
    config = load_config(root)
    reader = PackageReader(config)
    emptied = 0

    for package in sample_packages()[1]:
        for there, here in zip(
            complete_package(package).resources,
            complete_package(reader.read_package(package.village)).resources,
            strict=True,
        ):
            assert here.table.values == there.table.values, there.path
            assert csv_bytes(here.table) == csv_bytes(there.table), there.path
            assert not here.is_held_back
            emptied += here.table.is_completed

    assert emptied == 129


def test_a_corrected_amount_is_one_line_and_nothing_else_has_to_follow(tmp_path):
    root = shortened(copy_sample(tmp_path, "qingxi/qingshi"))
    paid = "购文件盒 6 只,村委会,现金,办公费,,36.00,"
    changed(root, "content/qingxi/qingshi/finance/2026-01.csv", (paid, paid.replace("36.00", "30.00")))

    village = verdict_on(root).checked_villages["qingshi"].package

    assert not any(resource.is_held_back for resource in village.resources)
    last = village.of_item("finance_summary")[-1].table
    rows = [row for row in last.records() if (row["主体"], row["项目"]) == ("村委会", "现金")]
    before = sample_summary("qingshi")
    assert [row["金额"] for row in rows] == [amount + 6 for amount in before]


def sample_summary(slug: str):
    package = next(package for package in sample_packages()[1] if package.village.slug == slug)
    table = package.of_item("finance_summary")[-1].table
    return [row["金额"] for row in table.records() if (row["主体"], row["项目"]) == ("村委会", "现金")]


def test_a_balance_that_is_written_is_still_checked(tmp_path):
    root = county_at(tmp_path)
    rows = list(csv.reader(io.StringIO((root / FEBRUARY).read_text("utf-8"))))
    place = rows[0].index("结余")
    wrong = [[*row[:place], "", *row[place + 1 :]] for row in rows[1:-1]]
    wrong.append([*rows[-1][:place], "1.00", *rows[-1][place + 1 :]])
    written(root, FEBRUARY, "\n".join(map(",".join, [rows[0], *wrong, []])))

    assert [line for line in verdict_on(root).lines if "finance/" in line] == [
        f"{FEBRUARY}:{len(rows)}:结余:running-balance"
    ]


def test_nothing_is_carried_over_a_month_that_is_not_there(tmp_path):
    root = county_at(tmp_path)
    text = "001,2026-04-01,,上月结转,村集体,银行,上月结转,,,,\n"
    heading = (root / FEBRUARY).read_text("utf-8").partition("\n")[0]
    written(root, "content/dong/xi/finance/2026-04.csv", f"{heading}\n{text}")

    assert "content/dong/xi/finance/2026-04.csv:::balance-gap" in verdict_on(root).lines


def test_an_amount_below_what_its_column_takes_is_an_error_where_it_follows(tmp_path):
    root = shortened(copy_sample(tmp_path, "qingxi/qingshi"))
    changed(
        root,
        "content/qingxi/qingshi/special_funds/2026Q2.csv",
        ("30000.00,,工程款", "30000.01,,工程款"),
    )

    assert "content/qingxi/qingshi/special_funds/2026Q2.csv:3:结余:cell-minimum" in verdict_on(root).lines


def test_only_what_a_law_tells_may_be_called_derived(tmp_path):
    root = county_at(tmp_path)
    changed(root, "schemas/finance.yaml", ("role: income", "role: income\n    derived: true"))

    with pytest.raises(SetupError) as caught:
        verdict_on(root)

    assert (caught.value.file, caught.value.key) == ("schemas/finance.yaml", "fields.收入")


def test_a_cell_that_does_not_follow_is_never_called_redundant():
    package = next(package for package in sample_packages()[1] if package.village.slug == "qingshi")
    first = package.of_item("finance")[0]
    alone = replace(package, resources=(first,))

    kept = [row for row in range(len(first.table)) if ("结余", row) not in redundant_cells(alone)[first.path]]

    assert kept == [0, 1, 2, 3]


def test_upgrade_clears_derived_cells_only_with_apply(tmp_path):
    root = county_at(tmp_path)
    before = (root / FEBRUARY).read_bytes()
    short = dict(shorten_county(load_config(root)))[FEBRUARY]

    assert cunwu("upgrade", root, "--records").returncode == 0
    assert (root / FEBRUARY).read_bytes() == before
    assert cunwu("upgrade", root, "--records", "--apply").returncode == 0
    assert (root / FEBRUARY).read_bytes() == short != before
