"""One builder does not get most works of several villages without a tender."""

from __future__ import annotations

import pytest

from generator.audit.flags.payments.shared_payees import SharedPayee
from generator.core.values.flag import Flag
from tests.support.flags.books import books_of

PROJECTS = (
    "项目号,主体,项目,预算,资金来源,决议,开标日,施工单位,"
    "合同价,结算价,已付,开工日,完工日,验收日,进度,备注,票据\n"
)


@pytest.mark.parametrize(
    ("opened", "others", "count"), [("", 9000, 3), ("2026-03-01", 9000, 0), ("", 60000, 0)]
)
def test_one_builder_with_most_untendered_works_is_a_question_in_each_village(
    tmp_path, opened, others, count
):
    facts = []
    for slug, builder in (("xi", "川水建设"), ("nan", "川水建设有限公司"), ("bei", "川水 建设")):
        rows = f"P1,村集体,修路,50000,,,{opened},{builder},45000,,,,,,未开工,,\n"
        rows += f"P2,村集体,修渠,70000,,,,{slug}施工队,{others},,,,,,未开工,,\n"
        books = books_of(tmp_path, {"projects/2026.csv": PROJECTS + rows}, slug=slug)
        facts += SharedPayee().facts(books)

    flags = (entry for entry in SharedPayee().compare(facts, books.config) if isinstance(entry, Flag))
    assert [flag.amount for flag in flags] == [45000] * count
