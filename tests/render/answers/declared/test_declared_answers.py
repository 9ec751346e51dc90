"""Every answer that a schema declares, held against figures worked out from the files without the product."""

from __future__ import annotations

import csv
import re
from collections import Counter
from collections.abc import Iterator
from decimal import Decimal
from functools import cache
from pathlib import Path

import yaml

from generator.render.answers.village_answers import (
    item_answers,
    resource_answers,
    year_answers,
)
from tests.support.pages.drawing import SmallCounty
from tests.support.sample import ROOT

PLACEHOLDER = re.compile(r"\{([^{}:]+)(?::(\w+))?\}")
PAY = "编号,主体,岗位,人数,标准,计算单位,数量,发放金额,标准依据,备注\n"
LAND = "编号,主体,项目,补偿种类,面积,每亩标准,收到,集体留用,"
LAND += "分配到户,未分配,涉及户数,户均,决定会议,成员总数,同意人数,备注\n"
# The sample has no record for these answers.
OTHERS = {
    "team_structure/2026-05-10.csv": "组织,届次,人数,男,女,党员,三十五岁及以下,三十六至五十五岁,"
    "五十六岁及以上,大专及以上,高中及以下,连任,新任\n村民委员会,本届,4,2,2,3,1,3,0,2,2,2,2\n",
    "subsidy_totals/2026Q3.csv": "补贴项目,户数,金额\n稻谷补贴,286,9000\n农村低保,23,4000\n高龄津贴,37,600\n",
    "debts/2026Q3.csv": "编号,主体,种类,对方,事由,期初余额,本期增加,本期减少,期末余额,约定日,备注\n"
    "Z01,村集体,借款,信用社,修路,0,800,800,0,,\n",
    "cadre_pay/2026Q3.csv": PAY + "B01,村委会,监委会主任,1,3600.00,年,1,3600.00,,\n"
    "B02,村委会,会计,1,2000.00,月,3,6000.00,,\nB03,村集体,会计,1,2000.00,月,3,6000.00,,\n",
    "land_compensation/2026-03-10.csv": LAND
    + "D1,村集体,高速占地,土地补偿费,1,,600,100,300,200,2,,成员大会,,,\n",
    "land_compensation/2026-09-10.csv": LAND + "D1,村集体,电杆占地,土地补偿费,1,,40,0,40,0,2,,成员大会,,,\n",
    "interim_income/2026-09-30.yaml": (
        '名称: 收益表\n主体: 村集体\n截止日: "2026-09-30"\n本期净收益: "70.00"\n本年累计净收益: "-20.50"\n'
        '收益: [{项目: 净收益, 本期数: "70.00", 本年累计: "-20.50"}]\n'
    ),
    "interim_balance/2026-09-30.yaml": (
        '名称: 资产负债表\n主体: 村集体\n截止日: "2026-09-30"\n'
        '年初资产总计: "90"\n年初负债合计: "20"\n年初所有者权益合计: "70"\n'
        '期末资产总计: "95"\n期末负债合计: "15"\n期末所有者权益合计: "80"\n'
        '资产: [{项目: 货币资金, 年初数: "90", 期末数: "95"}]\n'
        '负债: [{项目: 应付款, 年初数: "20", 期末数: "15"}]\n'
        '所有者权益: [{项目: 资本, 年初数: "70", 期末数: "80"}]\n'
    ),
}


@cache
def yaml_of(path: Path):
    return yaml.load(path.read_text("utf-8"), yaml.CBaseLoader)


@cache
def rows_of(path: Path, part: str = "") -> list[dict[str, str]]:
    if path.suffix == ".yaml":
        return yaml_of(path).get(part, []) if part else [yaml_of(path)]
    return list(csv.DictReader(path.read_text("utf-8-sig").splitlines()))


def chosen(path: Path, sentence: dict, part: str = "") -> list[dict[str, str]]:
    year, where = path.name[:4], sentence.get("where", {})
    earlier = [other for other in sorted(path.parent.glob(f"{year}*.csv")) if other <= path]
    rows = [
        row
        for source in (earlier if "over" in sentence else [path])
        for row in rows_of(source, sentence.get("part", part))
    ]
    if ["合计"] not in where.values():
        rows = [row for row in rows if "合计" not in row.values()]
    for name, words in where.items():
        rows = [row for row in rows if re.sub(r"^0\.0+$", "0", row.get(name, "")) in words]
    if "having" in sentence:
        rows = [row for row in rows if Decimal(row.get(sentence["having"]) or 0) > 0]
    if "top" in sentence:
        rows = [
            row
            for row in rows
            if all(
                candidate_row[sentence["top"]].zfill(12) <= row[sentence["top"]].zfill(12)
                for candidate_row in rows
            )
        ]
    return (
        [row for row in rows if row[sentence["this_year"]][:4] == year] if "this_year" in sentence else rows
    )


def worked_out(rows: list[dict[str, str]], fields: list[dict], name: str, operation: str) -> list | None:
    """Return the numbers and words that a placeholder stands for; None if the rows do not give it."""
    if name == "count":
        return [Decimal(len(rows))]
    field = next((field for field in fields if field["name"] == name), None)
    if field is None or operation == "change":
        return []
    role = {field.get("role"): field["name"] for field in fields}
    if operation == "opening":
        firsts = {row[role["series"]]: row for row in reversed(rows)}.values()
        signs = {name: 1, role["income"]: -1, role["expense"]: 1}
        return [sum(sign * Decimal(row[column] or 0) for row in firsts for column, sign in signs.items())]
    if operation == "closing":
        rows = list({row[role["series"]]: row for row in rows}.values())
    if operation == "latest":
        rows = [row for row in rows if row[role["date"]] == max(other[role["date"]] for other in rows)]
    cells = [row[name] for row in rows if row.get(name)]
    if field["type"] == "date":
        cells = {"largest": sorted(cells)[-1:], "smallest": sorted(cells)[:1]}.get(operation, cells)
        cells = ["{}年{}月{}日".format(*map(int, cell.split("-"))) for cell in cells]
    values = [Decimal(cell) if field["type"] in ("number", "integer") else cell for cell in cells]
    if not values:
        return None
    if operation == "brief":
        return [" ".join(values[0].split())] if len(values[0]) <= 80 else []
    if operation == "range":
        return sorted({min(values), max(values)})
    if operation == "tally":
        words = sorted(dict.fromkeys(values), key=lambda word: -values.count(word))
        return [part for word in words for part in (word, Decimal(values.count(word)))]
    if operation == "persons":
        return [Decimal(len(set(values)))]
    if operation == "list":
        return list(dict.fromkeys(values))[:6]
    if reduce := {"sum": sum, "closing": sum, "largest": max, "smallest": min}.get(operation):
        return [reduce(values)]
    is_quantity = isinstance(values[0], Decimal) and field.get("role") != "standard" and not operation
    if len(set(values)) > 1 or (is_quantity and len(rows) > 1) or len(values) < len(rows):
        return None
    return [values[0] * 12 if operation == "yearly" else values[0]]


def is_paid_most_of_a_year(path: Path, column: str, post: str) -> bool:
    """Return whether there are three or four quarters up to ``path``, and each of them has the post."""
    quarters = sorted(file for file in path.parent.glob("*.csv") if file <= path)[-4:]
    return len(quarters) >= 3 and all(
        any(row[column] == post for row in rows_of(quarter)) for quarter in quarters
    )


def expectations(path: Path, schema: dict, rule: dict) -> Iterator[tuple[str, list, list | None, dict]]:
    """Yield for each answer its key, what its sentence has in order, its figure, and its lines' figures."""
    each_key, own_part = rule.get("each"), rule.get("part", "")

    def filled(sentence: dict, text: str, part: str, **cells: str) -> list | None:
        rows = [row for row in chosen(path, sentence, part) if all(row.get(n) == v for n, v in cells.items())]
        part = sentence.get("part", part)
        among = [row for row in rows_of(path, part) if all(row.get(n) == v for n, v in cells.items())]
        if sentence.get("rows") == ("several" if len(among) == 1 else "one"):
            return None
        fields = (schema["parts"][part] if part else schema)["fields"]
        figures = [worked_out(rows, fields, *placeholder) for placeholder in PLACEHOLDER.findall(text)]
        return None if not rows or None in figures else [value for values in figures for value in values]

    keys = [row[each_key] for row in chosen(path, rule) if row.get(each_key)] if each_key else [""]
    for key in dict.fromkeys(keys):
        only = {each_key: key} if each_key else {}
        say = rule["say"]
        if ":yearly}" in say and not is_paid_most_of_a_year(path, each_key, key):
            say = re.sub(r"\{\w+:yearly\}", "", say)
        wanted = filled(rule, say, "", **only)
        if wanted is None:
            continue
        before = [file for file in path.parent.glob(f"{path.name[:4]}*.csv") if each_key and file < path]
        is_new = before and all(
            row[each_key] != key for earlier_row in before for row in rows_of(earlier_row)
        )
        for sentence in rule.get("also", ()):
            if is_new and "over" in sentence:
                continue
            # In the year's first table, a sentence on the year must add something to the first sentence.
            if "over" in sentence and repeats_first_sentence(path, rule, sentence):
                continue
            wanted += filled(sentence, sentence["say"], own_part if each_key else "", **only) or []
        figure = filled(rule, f"{{{rule['figure']}}}", "", **only) if "figure" in rule else None
        lines, figures = rule.get("lines", {}), []
        if "figure" in lines:
            sentence = lines if "part" in lines else {**rule, "rows": "any"}
            for label in dict.fromkeys(row[lines["by"]] for row in chosen(path, sentence)):
                figures += (
                    filled(sentence, f"{{{lines['figure']}}}", "", **only, **{lines["by"]: label}) or []
                )
        yield key, wanted, figure, sum(figures)


def repeats_first_sentence(path, rule, sentence) -> bool:
    is_first = not any(file < path for file in path.parent.glob(f"{path.name[:4]}*.csv"))
    has_same_figures = set(PLACEHOLDER.findall(sentence["say"])) <= set(PLACEHOLDER.findall(rule["say"]))
    return is_first and has_same_figures


def as_printed(value) -> str:
    if isinstance(value, str):
        return re.escape(value.rstrip("。"))
    digits = f"{value:,.2f}".removesuffix(".00")
    return rf"(?<![\d,.]){re.escape(digits)} [^\d\s]"


def checked_in(book) -> Iterator[tuple[str, str]]:
    """Compare the answers of each public record, and yield the item and the name of each."""
    for resource in book.checked_village.package.resources:
        schema = yaml_of(ROOT / resource.item.source)
        rules = {n: rule for n, rule in schema["disclosure"].get("answers", {}).items() if "say" in rule}
        if not rules or resource.path not in book.tables:
            continue
        path = book.config.root / resource.path
        if resource.item.is_private:
            folder = book.config.root / "content_private" / book.village.folder
            path = folder / resource.item.name / f"{resource.stem}.csv"
        answers = {answer.name: answer for answer in resource_answers(book, resource)}
        for name, rule in rules.items():
            for key, wanted, figure, lines in expectations(path, schema, rule):
                answer = answers.get(f"{name}/{key}" if key else name)
                assert answer is not None, (resource.path, name, key)
                assert re.search(".*".join(map(as_printed, wanted)), answer.with_details), (
                    wanted,
                    answer.with_details,
                )
                assert answer.span in answer.with_details
                assert path.name[:4] in answer.span.replace("今年", "2026")
                assert [answer.value] == (figure or [None]), answer
                assert sum(line.value or 0 for line in answer.lines) == lines, answer
                yield resource.item.name, name


def test_every_declared_answer_has_the_figures_of_the_files(books, config, county: SmallCounty):
    for path, text in OTHERS.items():
        county.put(path, text)

    checked = {name for book in (*books.values(), county.book()) for name in checked_in(book)}

    assert checked == {
        (item.name, rule.name)
        for item in config.catalogue.latest()
        for rule in item.answers
        if rule.sentences
    }


def test_every_item_that_deals_in_money_or_that_the_law_demands_declares_answers(config):
    silent = [
        item.name
        for item in config.catalogue.latest()
        if not item.answers
        and (
            any(field.unit == "元" for field in item.all_fields)
            or any(key.startswith(("VC", "RC")) for keys in item.basis.values() for key in keys)
        )
    ]

    assert silent == []


def test_the_ledger_s_answers_have_the_figures_of_the_files(books):
    book = books["qingshi"]
    files = sorted((ROOT / "content/qingxi/qingshi/finance").glob("2026-*.csv"))
    rows = [row for path in files for row in rows_of(path) if row["类别"] != "内部转账"]
    year = {answer.name: answer for answer in year_answers(book, 2026)}
    expected = Counter()
    for row in rows:
        for column, total, name in (("收入", "income", "income_of"), ("支出", "spending", "spending_on")):
            if row[column]:
                expected.update(dict.fromkeys((total, f"{name}/{row['类别']}"), Decimal(row[column])))
    for row in rows:
        for column, name in (("收入", "entity_income"), ("支出", "entity_spending")):
            expected[f"{name}/{row['主体']}"] += Decimal(row[column] or 0)
    paid = sorted((Decimal(row["支出"]) for row in rows if row["支出"]), reverse=True)
    large = [amount for amount in paid if amount >= 10_000]
    expected.update({"year": expected["spending"], "year_largest": paid[0], "large": sum(large)})

    assert {name: answer.value for name, answer in year.items()} == expected
    assert [line.value for line in year["large"].lines] == large
    assert [line.value for line in year["year_largest"].lines] == paid[:5]
    assert year["year"].with_details.startswith(f"2026年1至9月，收入 {expected['income']:,} 元")
    now = {answer.name: answer for answer in item_answers(book, "finance")}
    balances = {(row["主体"], row["账户"]): Decimal(row["结余"]) for row in rows_of(files[-1])}
    assert now["balance"].value == sum(balances.values()) == sum(line.value for line in now["balance"].lines)
    assert now["month"].value == sum(Decimal(row["支出"] or 0) for row in rows if row["日期"] >= "2026-09")
    assert now["largest"].value == 12_000
