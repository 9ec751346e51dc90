"""Pages raise no doubt that the record settles, and draw no conclusion that it does not support."""

from __future__ import annotations

from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty
from tests.support.readers.two_months import log_as_published

HEAD = "日期,摘要,类别,收入,支出,结余\n"
OPENING = "2026-08-01,上月结转,上月结转,,,45000\n"
SALT = "2026-08-18,购防冻盐,办公费,,2700,{}\n"


def test_no_other_note_displaces_the_grant_beside_a_year_s_income(county: SmallCounty):
    grant = "2026-08-02,收修路款,专项应付款,80000,,\n"
    log_as_published(county, {"finance/2026-08.csv": HEAD + OPENING + grant + SALT.format("") * 2})

    head = text_of(county.site(), "year/").partition("怎么算的")[0]

    assert "算重" in head
    assert "专项应付款80,000元" in head
