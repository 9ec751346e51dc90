"""Writes tables under the sample's headings, and reads the answers and pages made of them."""

from __future__ import annotations

from generator.render.answers.village_answers import item_answers
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed
from tests.support.sample import ROOT

PROJECTS = (
    "项目号,主体,项目,预算,资金来源,决议,开标日,施工单位,合同价,结算价,已付,开工日,完工日,验收日,进度,备注\n"
)
PLAN = (ROOT / "content/qingxi/qingshi/distribution/2025.yaml").read_text("utf-8")


def put(county: SmallCounty, path: str, *rows: str) -> None:
    """Write a table under the sample's heading."""
    sample = min((ROOT / "content/qingxi/qingshi" / path).parent.glob("*.csv"))
    heading = sample.read_text("utf-8-sig").splitlines()[0].replace(",不经村账", "")
    county.put(f"{path}.csv", "\n".join((heading, *rows, "")))


def answers(county: SmallCounty, item: str):
    return {answer.name: answer for answer in item_answers(county.book(), item)}


def text_of(site, url: str) -> str:
    return "".join(Parsed(page_at(site, url).content).text.split())
