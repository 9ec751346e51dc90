"""Public pages do not quote a name that the clerk removed; the audit site does."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.audit.pages.correction_flags import correction_facts
from generator.privacy.detectors.private_names import private_names
from tests.support.pages.corrections import LINE, ROWS, Corrections, words
from tests.support.pages.drawing import draw

pytestmark = pytest.mark.slow

HIDDEN = "文字不再显示"


@pytest.fixture
def corrections(tmp_path: Path) -> Corrections:
    return Corrections(tmp_path / "county")


def describe(corrections: Corrections, *descriptions: str, reason: str = "Wording") -> None:
    """Commit each description of the ledger's second entry, one day after the other."""
    for day, description in enumerate(descriptions, start=10):
        corrections.put(ROWS[0], ROWS[1].replace("办公用品", description))
        corrections.records.commit(f"2026-10-{day}", f"Correct\n\nCorrection-Reason: {reason}\n")


def whole_site(corrections: Corrections) -> str:
    site = draw(corrections.book())
    files = (file.content.decode(errors="ignore") for file in site.files)
    return "\n".join([*(page.content for page in site.pages), *files])


@pytest.mark.parametrize(
    ("name", "before", "after"),
    [("Harold Pym", "Fine paid by Harold Pym", "Fine paid"), ("王建国", "替王建国还欠款", "替一户还欠款")],
)
def test_a_removed_name_is_in_no_correction_or_reason_but_on_the_audit_site(
    corrections: Corrections, name: str, before: str, after: str
):
    describe(corrections, f"{before} 1", before, after, reason=f"{name}, by mistake")

    assert name not in whole_site(corrections)
    assert f"（{HIDDEN}） {after}" in words(corrections.content("corrections/"))
    assert before in repr(correction_facts(corrections.book(), is_complete=True))


def test_a_deleted_row_keeps_its_amount_and_loses_its_name(corrections: Corrections):
    describe(corrections, "借给周有才")
    corrections.put(ROWS[0])
    corrections.records.commit("2026-10-12")

    assert "周有才" not in whole_site(corrections)
    assert "380" in words(corrections.content("corrections/"))


def test_a_name_that_was_removed_from_an_article_is_not_quoted(corrections: Corrections):
    rules = "名称: 村规民约\n条款:\n  - {{条: 1, 内容: 不得借钱给{}。}}\n"
    corrections.county.register(LINE, LINE.replace("财务收支,2026-09", "村规民约,2026"))
    for day, debtor in (("2026-10-02", "孙长贵"), ("2026-10-12", "赌博的人")):
        corrections.county.put("village_rules/2026.yaml", rules.format(debtor))
        corrections.records.commit(day)

    assert "孙长贵" not in whole_site(corrections)
    assert HIDDEN in corrections.content("corrections/")


def test_a_replaced_candidate_is_quoted(corrections: Corrections):
    election = "名称: 换届选举\n日期: 2026-08-16\n候选人:\n  - {{姓名: {}, 职务: 主任, 得票: 342}}\n"
    corrections.county.register(LINE, LINE.replace("财务收支,2026-09", "换届选举,2026-08-16"))
    for day, candidate in (("2026-10-02", "孙长贵"), ("2026-10-12", "周有才")):
        corrections.county.put("election/2026-08-16.yaml", election.format(candidate))
        corrections.records.commit(day)

    assert "孙长贵" in corrections.content("corrections/")
    assert HIDDEN not in corrections.content("corrections/")


def test_an_address_is_not_quoted_beside_the_name_that_replaced_it(corrections: Corrections):
    describe(corrections, "Roof repair at 14 Mill Lane", "Roof repair for Edith Crowther")

    assert "14 Mill Lane Roof repair for Edith" not in words(corrections.content("corrections/"))


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("Wages for Harold Pym, approved by Mary Lee", ["Harold Pym"]),
        ("Treasurer Mary Lee visited Harold Pym", ["Harold Pym"]),
        ("Harold Pym approved for a loan", ["Harold Pym"]),
        ("Mary Lee was elected", []),
        ("村主任王建国慰问李桂兰", ["李桂兰"]),
        ("由王建国赔偿", ["王建国"]),
        ("经办人：王建国", []),
    ],
)
def test_a_name_is_private_unless_the_text_gives_a_public_office(text: str, names: list[str]):
    assert private_names(text) == names
