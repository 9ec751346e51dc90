"""Kinds: every kind of leak has one example that shows it alone, with words that say what to do."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from pathlib import Path
from random import Random

import pytest

from generator.core.config.county_config import load_config
from generator.core.git.queries import NO_VERSIONS
from generator.core.language.findings.privacy_findings import KINDS, PRIVACY
from generator.privacy.allowlist import load_allowances
from generator.privacy.scan.privacy_gate import PrivacyGate, finding_of
from generator.privacy.scan.scan_git import scan_staged
from generator.read.folders.find_files import walk_county
from generator.render.data.village_data import village_data
from tests.support.counties import AS_OF, changed, county_at, verdict_on, written
from tests.support.git.repositories import Repo
from tests.support.privacy import files, generators
from tests.support.privacy.planted import VILLAGE

RNG = Random(31)
MASK = "*"


def rows(*lines: str) -> Callable[[Path], None]:
    """Return what writes a table of a stray file into the village."""

    def plant(root: Path) -> None:
        written(root, f"{VILLAGE}/other/list.csv", "\n".join(lines) + "\n")

    return plant


def content(name: str, data: bytes) -> Callable[[Path], None]:
    """Return what writes a file of any kind into the village."""

    def plant(root: Path) -> None:
        (root / VILLAGE / name).write_bytes(data)

    return plant


def _masked(number: str, first: int, last: int) -> str:
    return number[:first] + MASK * (len(number) - first - last) + number[len(number) - last :]


def _reason_with_a_listed_name(root: Path) -> None:
    written(root, "content_private/dong/xi/subsidy/2026Q1.csv", "户主,金额\n田桂香,300\n")
    written(
        root, f"{VILLAGE}/publications.csv", "项目,说明\n财务收支,田桂香写错\n补贴发放,田桂香少算一个月\n"
    )


ID, CARD = str(generators.citizen(RNG)), str(generators.card(RNG))
PHONES = [str(generators.mobile(RNG)) for _ in range(6)]
EXAMPLES: dict[str, Callable[[Path], None]] = {
    "citizen-id": rows("户主,备注", f"甲,{ID}"),
    "residence-permit": rows("户主,备注", f"甲,{generators.permit(RNG)}"),
    "passport": rows("户主,护照号", f"甲,{generators.passport(RNG)}"),
    "social-card": rows("户主,社会保障卡号", f"甲,{generators.digits(RNG, 9)}"),
    "bank-card": rows("户主,备注", f"甲,{CARD}"),
    "account": rows("户主,一卡通账号", f"甲,{generators.digits(RNG, 17)}"),
    "mobile": rows("户主,备注", f"甲,{PHONES[0]}"),
    "landline": rows("户主,家庭电话", f"甲,{generators.landline(RNG)}"),
    "contact": rows("户主,备注", "甲,jia@example.com"),
    "plate": rows("户主,备注", f"甲,{generators.plate(RNG)}"),
    "masked-id": rows("户主,备注", f"甲,{_masked(ID, 6, 4)}"),
    "masked-thin": rows("户主,备注", f"甲,{_masked(PHONES[1], 5, 4)}"),
    "masked-mixed": rows(
        "户主,备注",
        *(f"田某{mark},{_masked(phone, 3, 4)}" for mark, phone in zip("甲乙丙", PHONES, strict=False)),
        f"田某丁,{_masked(PHONES[4], 2, 4)}",
    ),
    "masked-recombined": rows(
        "户主,备注", f"田某甲,{_masked(PHONES[5], 3, 4)}", f"田某甲,{_masked(PHONES[5], 7, 0)}"
    ),
    "address": rows("户主,备注", "田某甲,住滨河路12号3栋2单元501室"),
    "health": rows("户主,备注", "田某甲,患有尿毒症"),
    "welfare": rows("摘要,支出", "付田桂香低保金,420.00"),
    "minor": rows("户主,备注", "田某甲,其子8岁在中心小学三年级二班就读"),
    "doubtful-name": rows("摘要,支出", "孩子走失的，向公安机关报告,420.00"),
    "listed-name": _reason_with_a_listed_name,
    "birth-date": rows("户主,出生年月", "田某甲,1956年3月"),
    "gps": content("照片.jpg", files.photo(position=True)),
    "unreadable": content("扫描.pdf", files.pdf(has_text=False)),
    "citizen-id-15": rows("户主,备注", f"甲,{generators.old_citizen(RNG)}"),
}


def test_every_kind_has_its_example():
    assert sorted([*EXAMPLES, "allowance-unused", "person-list", "party-column", "unread-file"]) == sorted(
        KINDS
    )
    assert set(PRIVACY) == {f"private-{kind}" for kind in KINDS}


@pytest.mark.parametrize("kind", EXAMPLES)
def test_a_kind_is_reported_alone_with_what_to_do(kind: str, tmp_path: Path):
    root = county_at(tmp_path)
    EXAMPLES[kind](root)
    config = load_config(root)
    county = walk_county(config)
    village = next(v for v in county.villages if v.slug == "xi")

    leaks = PrivacyGate(config, county.townships, AS_OF).leaks_of_records(village)

    # Masks that tell more together differ from each other as well.
    with_it = {"masked-mixed"} if kind == "masked-recombined" else set()
    assert {leak.kind for leak in leaks} == {kind} | with_it
    finding = finding_of(leaks[0])
    assert finding.message
    assert finding.hint
    assert "{" not in finding.message + finding.hint


def test_a_listed_name_in_a_reason_stops_a_commit_and_is_masked_once_it_is_stored(tmp_path: Path):
    repo = Repo(root := county_at(tmp_path))
    written(root, ".gitignore", "/content_private/\n")
    repo.commit()
    written(root, "content_private/dong/xi/subsidy/2026Q1.csv", "户主,金额\n田桂香,300\n")
    line = "补贴发放,2025Q4--elderly,2,更正,民政专干,村务监督委员会,2026-01-28,,,,田桂香少算一个月\n"
    changed(root, f"{VILLAGE}/publications.csv", ("财务收支报表,", f"{line}财务收支报表,"))
    repo.git("add", "-A")

    assert [(x.kind, x.line, x.is_error) for x in scan_staged(root)] == [("listed-name", 3, True)]

    repo.commit()
    changed(root, f"{VILLAGE}/publications.csv", ("文书", "报账员"))
    repo.git("add", "-A")
    assert not any(leak.is_error for leak in scan_staged(root))
    shown = village_data(verdict_on(root).checked_villages["xi"], load_config(root), NO_VERSIONS)
    assert [correction.reason for correction in shown.corrections.entries] == ["某某少算一个月"]


def test_an_allowance_that_nothing_needs_is_reported(tmp_path: Path):
    root = county_at(tmp_path)
    entry = "allow:\n  - {file: content/dong/xi/**, kind: mobile, reason: 值班电话, role: 镇纪委}\n"
    written(root, "site_config/privacy_allow.yaml", entry)
    allowlist = load_allowances(root)

    assert [leak.kind for leak in allowlist.unused()] == ["allowance-unused"]


def test_an_allowed_value_is_no_finding_and_after_its_last_day_is_one(tmp_path: Path):
    root = county_at(tmp_path)
    EXAMPLES["mobile"](root)
    entry = '{file: content/dong/xi/other/*, kind: mobile, reason: 值班, role: 镇纪委, until: "2026-03-31"}'
    written(root, "site_config/privacy_allow.yaml", f"allow:\n  - {entry}\n")
    config = load_config(root)
    county = walk_county(config)
    village = next(v for v in county.villages if v.slug == "xi")

    assert PrivacyGate(config, county.townships, date(2026, 3, 31)).leaks_of_records(village) == []
    assert len(PrivacyGate(config, county.townships, date(2026, 4, 1)).leaks_of_records(village)) == 1
