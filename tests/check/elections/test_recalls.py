"""Recalls: enough ask for one, enough vote, and the result is that of the votes."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.counties import EXAMPLES, changed, light_county_at, verdict_on

RECALL = "content/dong/xi/election/2026-02-08.yaml"
SOUND = EXAMPLES / "good" / "recall-by-exactly-one-fifth"


def recall_findings(folder: Path, *edits: tuple[str, str], profile: str = "chongqing") -> list[str]:
    root = light_county_at(folder, SOUND)
    changed(root, RECALL, *edits)
    changed(root, "site_config/county.yaml", ("profile: chongqing", f"profile: {profile}"))
    findings = [finding for finding in verdict_on(root).findings if finding.place.file == RECALL]
    return [f"{finding.place.column}:{finding.code}" for finding in findings]


@pytest.mark.parametrize(
    ("by", "signers", "eligible", "codes"),
    [
        ("选民联名", 120, 600, []),
        ("选民联名", 119, 600, ["联名人数:petition-few"]),
        ("选民联名", 601, 600, ["联名人数:limits"]),
    ],
)
def test_enough_voters_or_representatives_ask_for_a_recall(
    tmp_path: Path, by: str, signers: int, eligible: int, codes: list[str]
):
    edits = [
        ("联名: 选民联名", f"联名: {by}"),
        ('联名人数: "120", 有权联名: "600"', f'联名人数: "{signers}", 有权联名: "{eligible}"'),
    ]

    assert recall_findings(tmp_path, *edits) == codes


@pytest.mark.parametrize(
    ("votes", "outcome", "codes"),
    [
        ('同意: "251", 反对: "240"', "罢免通过", []),
        ('同意: "250", 反对: "241"', "罢免通过", ["结果:recall-result"]),
        ('同意: "250", 反对: "241"', "罢免未通过", []),
        ('同意: "251", 反对: "240"', "罢免未通过", ["结果:recall-result"]),
        ('同意: "251", 反对: "241"', "罢免通过", ["收回选票:sums"]),
        ('同意: "240", 反对: "251"', "罢免通过", ["结果:recall-result", "结果:vote-lost"]),
        ('同意: "240", 反对: "251"', "罢免未通过", []),
    ],
)
def test_a_recall_passes_with_more_than_half_of_those_who_voted(
    tmp_path: Path, votes: str, outcome: str, codes: list[str]
):
    edits = [('同意: "251", 反对: "240"', votes), ("结果: 罢免通过", f"结果: {outcome}")]

    assert recall_findings(tmp_path, *edits) == codes


@pytest.mark.parametrize(("registered", "codes"), [(999, []), (1000, ["参加投票:majority-turnout"])])
def test_a_recall_needs_more_than_half_of_the_voters(tmp_path: Path, registered: int, codes: list[str]):
    assert recall_findings(tmp_path, ('登记选民: "600"', f'登记选民: "{registered}"')) == codes


def test_a_recall_that_too_few_voted_on_may_fail_whatever_the_votes(tmp_path: Path):
    edits = [('登记选民: "600"', '登记选民: "1000"'), ("结果: 罢免通过", "结果: 罢免未通过")]

    assert recall_findings(tmp_path, *edits) == ["参加投票:majority-turnout"]


@pytest.mark.parametrize(
    ("asked", "profile", "codes"),
    [
        ("2026-01-09", "zhejiang", []),
        ("2026-01-08", "zhejiang", ["投票日:gap-long"]),
        ("2026-01-08", "chongqing", []),
        ("2026-02-09", "chongqing", ["投票日:date-order"]),
    ],
)
def test_only_a_province_says_how_soon_a_recall_is_voted_on(
    tmp_path: Path, asked: str, profile: str, codes: list[str]
):
    assert recall_findings(tmp_path, ('提出日: "2026-01-20"', f'提出日: "{asked}"'), profile=profile) == codes


@pytest.mark.parametrize(("year", "article"), [("2025", "第三十五条"), ("2026", "第三十三条")])
def test_a_late_recall_cites_the_edition_that_was_in_force(tmp_path: Path, year: str, article: str):
    root = light_county_at(tmp_path, SOUND)
    changed(root, "site_config/county.yaml", ("profile: chongqing", "profile: zhejiang"))
    record = (root / RECALL).read_text("utf-8").replace("2026-01-20", "2026-01-08")
    (root / RECALL).unlink()
    (root / RECALL.replace("2026", year)).write_text(record.replace("2026-", f"{year}-"), "utf-8")

    (late,) = [finding for finding in verdict_on(root).findings if finding.code == "gap-long"]

    assert article in late.message
