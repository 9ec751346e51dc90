"""Rewording summaries, remarks, minutes and notices changes nothing public but the quotations."""

from __future__ import annotations

import re
from random import Random

import pytest

from generator.render.answers.village_answers import village_answers
from generator.render.portal.township_page import newest_books
from tests.support.pages.answers import PLAN, PROJECTS, text_of
from tests.support.pages.drawing import SmallCounty, draw
from tests.support.pages.stated import DEBTS, entries, meeting, notice

pytestmark = pytest.mark.slow

WORDINGS = (
    *("银行代扣9月路灯电费", "洪水退后抢修三组机耕道", "报销机手垫付的收割机割台维修费"),
    *("转付工程进度款", "租金计入集体收益并于年终参与分红", "暂不催收", "年底前交清"),
    *("暂不向各户收钱", "有 3 名代表不同意", "包工包料不管饭", "收信用社贷款", "退回押金", "转定期存款"),
    *(
        "冲销重复记账",
        "村民代表会议没有开",
        "原定10月25日的体检取消",
        "分红推迟发放",
        "补发上半年",
        "招待用餐",
    ),
)
AMOUNTS = (
    *("其他收入,9000,,,", "借入款,30000,,,", "工程建设,,12000,项目 1,2026-01-01", "工程建设,,12000,,"),
    *("工程建设,,-500,凭证 记-003,", "其他支出,,9000,,", "水电费,,362.90,,", "水电费,,-362.90,,"),
)
QUOTED = re.compile(r"(备注：)?〖[^〗]*〗|\[单独一笔\]")
# The hits of the ready-made search for hospitality follow the words, as those of any search do.
HITS = re.compile(
    r"写着招待、吃喝的\d+笔|只看：写着招待、吃喝的按字找到\d+笔。看全部"
    "|和招待费|招待费只能按字找；找到的是不是招待，要看每一笔。查一查"
)


def published(county: SmallCounty, random: Random) -> dict[str, str]:
    """Write the same facts in random words, and return all that is public without those words."""

    def words() -> str:
        return f"〖{random.choice(WORDINGS)}〗"

    # The mark answers the question about a minus sign, whatever the row's other words are.
    entries(county, *(f"{words()},{cells},{words()}{'[单独一笔]' * ('-3' in cells)}" for cells in AMOUNTS))
    county.put("projects/2026.csv", PROJECTS + f"1,村集体,道路,90000,,,,,,,11500,,,,施工中,{words()}\n")
    county.put("debts/2025Q4.csv", DEBTS + f"Z01,村集体,应收款,砖厂,租金,0,900,0,900,2025-03-31,{words()}\n")
    county.put("distribution/2025.yaml", PLAN)
    meeting(county, "2026-01-01", "决定: [{事项: 修路, 结果: 同意, 关联: 项目 1}]", text=words())
    meeting(county, "2026-10-14", text=words())
    notice(county, "2026-10-10", "体检", "举行日: 2026-10-25", text=words())
    notice(county, "2026-10-15", "告知", text=words())
    book = county.book()
    site = draw(book)
    assert not any(resource.is_held_back for resource in book.checked_village.package.resources)
    texts = {
        page.url: text_of(site, page.url.removeprefix(site.url)) + page.description for page in site.pages
    }
    texts |= {"answers": repr(village_answers(book)), "township": repr(newest_books(book))}
    texts = {url: re.sub(r"sha256\w{64}|ZIP，\d+", "", HITS.sub("", text)) for url, text in texts.items()}
    return {url: QUOTED.sub("", text) for url, text in texts.items()}


def test_other_words_change_no_sum_and_no_claim(county: SmallCounty):
    first = published(county, Random(0))

    for seed in range(1, 7):
        for url, text in published(county, Random(seed)).items():
            assert text == first[url], (seed, url)
