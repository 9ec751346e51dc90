"""Property: a table of any public item means the same in YAML as in CSV, to the reader and to the guards."""

from __future__ import annotations

import random
from collections.abc import Iterable, Iterator
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.english_names import english_columns
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.period import Period
from generator.privacy.leaks import Leak
from generator.privacy.scan.scan_git import scan_range, scan_staged
from generator.read.formats.yaml_table import yaml_table
from tests.support.counties import AS_OF, county_at, verdict_on
from tests.support.git.repositories import Repo
from tests.support.yaml_tables import csv_of, yaml_of

pytestmark = pytest.mark.slow

FOLDERS = {"village": "dong/xi", "township": "dong/_township", "county": "_county"}
ODD_CELLS = ("0012", "10.10", "no", "null", "a: b, c", "# 2", "三千", "1,200", "第一行\n第二行", "合计")
PERSONAL_CELLS = ("慰问低保户张大山", "电话 13800138000", "内部往来-张大山", "张大山")
PERSONAL_COLUMNS = (("收款人", "张大山"), ("姓名", "张大山"), ("payee", "John Smith"), ("其他", "王小明"))


# Keys beside a list, each with the line that the same CSV has above its headings.
KEYS = (
    ("opening_balance: 100", ["Opening balance:", "100"]),
    ("closing_balance: 250.00", ["Closing balance:", "250.00"]),
    ("期初余额: 1,200", ["期初余额:", "1,200"]),
    ("village: Xi", ["Village: Xi"]),
    ("村: 李家村", ["村: 李家村"]),
    ("month: 2019-01", ["Month: 2019-01"]),
    ("unit: 10,000 yuan", ["Unit: 10,000 yuan"]),
    ("单位: 万元", ["单位: 万元"]),
    ("status: draft", ["Status: draft"]),
    ("title: 低保户慰问", ["Title: 低保户慰问"]),
)


def cell_of(field: Field, number: int, period: Period, item: DisclosureItem) -> str:
    if field.type == "date":
        return period.start.isoformat()
    example = str(field.descriptor.get("example", ""))
    if field.name in item.schema.primary_key and example[-1:].isdigit():
        return example[:-1] + str(number)
    return example


def table_of(item: DisclosureItem, period: Period, rng: random.Random) -> list[list[str]]:
    """Return a header and rows from the schema's examples, perhaps with an odd cell or with a person."""
    fields = [field for field in item.schema.fields if not field.is_optional or rng.random() < 0.2]
    names = english_columns(item.schema) if rng.random() < 0.3 else {}
    header = [names.get(field.name, field.name) for field in fields]
    rows = [[cell_of(field, number, period, item) for field in fields] for number in range(1, 4)]
    for column, field in enumerate(fields):
        if field.is_derived or not field.is_required:
            for row in rng.sample(rows, rng.randint(0, len(rows))):
                row[column] = ""
    chance = rng.random()
    if chance < 0.45:
        cells = ODD_CELLS if chance < 0.25 else PERSONAL_CELLS
        rng.choice(rows)[rng.randrange(len(fields))] = rng.choice(cells)
    elif chance < 0.6:
        heading, name = rng.choice(PERSONAL_COLUMNS)
        if heading not in header:
            return [[*header, heading], *([*row, name] for row in rows)]
    return [header, *rows]


def write_tables(as_csv: Repo, as_yaml: Repo, rng: random.Random) -> set[str]:
    """Write one table of each public item into both counties, and return the names of the items."""
    names = set()
    for name, versions in load_config(as_csv.root).catalogue.versions.items():
        item = versions[-1]
        if item.is_private or item.is_document:
            continue
        period = Period.holding(AS_OF, item.period_kind or "year")
        kind = next((kind for kind in FOLDERS if kind in item.applies_to), "village")
        path = f"content/{FOLDERS[kind]}/{name}/{period.text}"
        rows = table_of(item, period, rng)
        key = rng.choice(("", "entries"))
        keys = rng.sample(KEYS, rng.randint(0, 3)) if key else []
        # Only a ledger has balances. In YAML, any other amount beside the list is a question.
        keys = [(line, title) for line, title in keys if item.is_ledger or len(title) == 1]
        titles = [*(title for _line, title in keys), [key]] if keys else []
        as_csv.write(f"{path}.csv", csv_of([*titles, *rows]))
        # The first entry names every column, as the header of the CSV file does.
        text = yaml_of(rows, key=key, is_flow=rng.random() < 0.5, full_rows=rng.choice((1, 3)))
        as_yaml.write(f"{path}.yaml", "".join(f"{line}\n" for line, _title in keys) + text)
        names.add(name)
    return names


def readings(root: Path) -> Iterator[tuple[object, ...]]:
    """Yield the findings, and the rows of each table with the figures that were derived from them."""
    verdict = verdict_on(root)
    # Only YAML has keys beside its list, so only there can one be reported as unpublished.
    findings = [
        finding for finding in verdict.findings if finding.code != "extra-unshown" or finding.place.column
    ]
    yield from sorted(
        (stem(finding.place.file), finding.code, finding.place.column or "") for finding in findings
    )
    for village in verdict.checked_villages.values():
        for resource in village.package.resources:
            table = resource.table
            yield stem(resource.path), resource.is_held_back, table.keys(list(table.values))


def verdicts(leaks: Iterable[Leak]) -> list[tuple[str, str, str, bool]]:
    return sorted((stem(leak.file), leak.kind, leak.column or "", leak.is_error) for leak in leaks)


def servers_verdicts(county: Repo) -> list[tuple[str, str, str, bool]]:
    """Commit the staged tables, and return what the scan of a server's bare repository finds in them."""
    county.commit()
    store = county.root.with_suffix(".git")
    county.git("clone", "--bare", ".", store)
    return verdicts(scan_range(store, "main~1..main"))


def stem(path: str) -> str:
    return path.removesuffix(".csv").removesuffix(".yaml")


def test_every_public_table_has_the_same_rows_findings_and_verdicts_in_both_formats(tmp_path: Path):
    as_csv = Repo(county_at(tmp_path / "csv"))
    as_yaml = Repo(county_at(tmp_path / "yaml"))
    as_csv.commit()
    as_yaml.commit()

    items = write_tables(as_csv, as_yaml, random.Random(1))

    assert {"finance", "finance_summary", "subsidy_totals", "contracts"} <= items
    assert list(readings(as_yaml.root)) == list(readings(as_csv.root))
    as_csv.git("add", "--all")
    as_yaml.git("add", "--all")
    by_the_hook = verdicts(scan_staged(as_csv.root))
    assert by_the_hook
    assert verdicts(scan_staged(as_yaml.root)) == by_the_hook
    assert servers_verdicts(as_yaml) == servers_verdicts(as_csv)


@pytest.mark.parametrize(
    ("text", "cell"),
    [
        ('[{"note":null}]', ""),
        ("- note:\n    null\n", ""),
        ("entries:\n- note: NULL\n", ""),
        ('- {note: "null", footnote: null}', "null"),
        ("- note: !!str null\n", "null"),
    ],
)
def test_only_an_unquoted_null_is_an_empty_cell(text: str, cell: str):
    assert yaml_table(text).entries[0]["note"] == cell
