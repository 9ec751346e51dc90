"""One record gives pages with the same contents as CSV and as YAML, in Chinese and in English."""

from __future__ import annotations

import json
import re
from pathlib import Path
from random import Random
from typing import NamedTuple

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.period import Period
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from generator.importer.recognise.table_identity import GivenIdentity
from generator.read.folders.find_files import walk_county
from generator.read.formats.csv_text import format_csv
from tests.support.pages.amendments import TODAY
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.reading import words_in
from tests.support.two_languages import LANGUAGES, Cell, Words

SEED = 20_261_220
PEOPLE = [Words("甲春", "Mara Lind"), Words("乙夏", "Tom Reed"), Words("丙秋", "Ivy Stone")]
PURPOSES = [Words("修水渠", "Canal repair"), Words("路灯电费", "Street lighting, east")]
ARTICLES = [
    Words("不得**乱倒**垃圾。", "Do **not** dump rubbish, ash or stones."),
    Words("圈舍不超过2*3米。", "A pen is at most 2*3 m."),
    Words("养犬须知：\n- 拴绳。\n- 打疫苗。", "Dogs must:\n- be on a lead.\n- be vaccinated."),
]
NAME = Words("姓名", "name")


class Record(NamedTuple):
    """A record's top-level ``fields``, and its ``rows`` below ``key``. Its page must show ``figure``."""

    path: str
    fields: list[tuple[Words, Cell]]
    key: Words
    rows: list[dict[Words, Cell]]
    figure: str


def ledger(dice: Random) -> Record:
    amounts = dice.sample(range(100, 400), len(PURPOSES))
    day, purpose = Words("日期", "date"), Words("摘要", "description")
    rows = [{day: "2026-10-01", purpose: Words("场地租金", "Hall hire"), Words("收入", "income"): 900}]
    for words, amount in zip(PURPOSES, amounts, strict=True):
        rows.append({day: "2026-10-12", purpose: words, Words("支出", "expense"): amount})
    fields = [(Words("期初余额", "Opening balance"), dice.randrange(5_000, 9_000))]
    return Record("finance/2026-10", fields, Words("明细", "entries"), rows, str(sum(amounts)))


def subsidy_list(dice: Random) -> Record:
    amounts = dice.sample(range(200, 330), len(PEOPLE))
    rows = [{NAME: name, Words("金额", "amount"): paid} for name, paid in zip(PEOPLE, amounts, strict=True)]
    return Record("subsidy/2026Q4--farmland", [], Words("名单", "recipients"), rows, str(sum(amounts)))


def election(dice: Random) -> Record:
    counts = [dice.randrange(400, 500), *dice.sample(range(20, 100), 2)]
    rows = []
    for name, votes in zip(PEOPLE, counts, strict=True):
        result = Words("当选", "elected") if votes == counts[0] else Words("未当选", "not elected")
        post = {Words("职务", "post"): Words("主任", "Chair")}
        rows.append({NAME: name, **post, Words("得票", "votes"): votes, Words("结果", "result"): result})
    fields = [(Words("登记选民", "Registered voters"), 812), (Words("参加投票", "Turnout"), 702)]
    return Record("election/2026-09-20", fields, Words("候选人", "candidates"), rows, str(counts[0]))


def village_rules(dice: Random) -> Record:
    rows = []
    for number, text in enumerate(dice.sample(ARTICLES, len(ARTICLES)), 1):
        chapter = {Words("章", "chapter"): Words("环境", "Surroundings")}
        rows.append({**chapter, Words("条", "number"): number, Words("内容", "text"): text})
    dice.choice(rows)[Words("状态", "status")] = Words("已废止", "Repealed")
    fields = [(Words("名称", "title"), Words("村规民约", "Village rules"))]
    fields.append((Words("通过日期", "adopted"), f"2026-06-{dice.randint(10, 28)}"))
    return Record("village_rules/2026", fields, Words("条款", "articles"), rows, "2*3")


def written(cell: Cell, language: str) -> str:
    return getattr(cell, language) if isinstance(cell, Words) else str(cell)


def as_csv(record: Record, language: str) -> str:
    headings = list(dict.fromkeys(heading for row in record.rows for heading in row))
    rows = [
        *record.fields,
        headings,
        *([row.get(heading, "") for heading in headings] for row in record.rows),
    ]
    return format_csv([written(cell, language) for cell in row] for row in rows)


def as_yaml(record: Record, language: str) -> str:
    def pair(key: Words, cell: Cell) -> str:
        return f"{written(key, language)}: {json.dumps(written(cell, language), ensure_ascii=False)}"

    lines = [pair(*field) for field in record.fields]
    lines.append(f"{written(record.key, language)}:")
    lines += ("  - " + "\n    ".join(map(pair, row, row.values())) for row in record.rows)
    return "\n".join(lines) + "\n"


def import_list(county: SmallCounty, name: str, text: str) -> None:
    config = load_config(county.root)
    villages = walk_county(config)
    village = villages.village_named("liuhe")
    period = Period.holding(TODAY, "quarter")
    options = ImportOptions(GivenIdentity(item="subsidy", village=village, period=period, slug="farmland"))
    assert not import_tables([(name, text.encode())], config, options, TODAY, villages).has_errors
    county.register("补贴发放,2026Q4--farmland,1,公开,会计,监委会,2026-12-15,2026-12-15,2026-12-31,公开栏,")


def page_words(root: Path, record: Record, suffix: str, text: str) -> list[str]:
    county = SmallCounty(root)
    if record.path.startswith("subsidy"):
        import_list(county, f"list.{suffix}", text)
    else:
        county.put(f"{record.path}.{suffix}", text)
    content = page_at(county.site(TODAY), f"{record.path}/").content
    # Only the name and the hash of the source file may differ.
    content = re.sub(r'(?s)<details class="proof">.*?</details>', "", content)
    return words_in(f"<body>{content}</body>")


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("make", [ledger, subsidy_list, election, village_rules])
def test_both_formats_give_the_same_page(tmp_path, make, language: str):
    record = make(Random(f"{SEED} {language}"))

    from_csv = page_words(tmp_path / "csv", record, "csv", as_csv(record, language))
    from_yaml = page_words(tmp_path / "yaml", record, "yaml", as_yaml(record, language))

    assert record.figure in "".join(from_csv)
    assert from_csv == from_yaml
