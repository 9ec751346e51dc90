"""Personal text that 359aa3a77 published is masked, and is not quoted once it is removed."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.git.released_counties import unpack_county
from tests.support.git.repositories import Repo
from tests.support.git.upgraded_counties import publish, text, upgrade_report, upgraded_county

CHINESE = "359aa3a77"
ENGLISH = "359aa3a77-english"
EMAIL = "peter.vance@example.com"
LEDGERS = "content/east/willow/finance"
NAMED_FILE = "content/dong/he/finance/2026-10 吴春梅大病救助专户.csv"
PLACES = {
    CHINESE: ["content/dong/he/finance/2026-10 ***大病救助专户.csv", "content/dong/he/village_rules/2026.md"],
    ENGLISH: [f"{LEDGERS}/2026-09.csv", f"{LEDGERS}/2026-10.csv"],
}
VALUES = (EMAIL, "John Smith", "吴春梅", "杨秀芝")


def quoted_in(printed: str) -> list[str]:
    return [value for value in VALUES if value in printed]


def published_text(county: Path) -> str:
    files = (path for path in (county / "../www/current").resolve().glob("**/*.*") if path.is_file())
    villages = (path for path in (county / "../www/current").glob("*/") if path.is_symlink())
    linked = (path for village in villages for path in village.resolve().glob("**/*.*") if path.is_file())
    return "".join(path.read_bytes().decode(errors="replace") for path in (*files, *linked))


@pytest.mark.slow
def test_the_pages_mask_the_text_and_keep_the_rest(tmp_path_factory: pytest.TempPathFactory):
    county = upgraded_county(ENGLISH, tmp_path_factory)

    assert "Medical aid to (name withheld) for cancer treatment" in text(
        county, "en/willow", "finance/2026-10"
    )
    assert "(name withheld)" in published_text(county)
    assert quoted_in(published_text(county)) == []


@pytest.mark.parametrize("release", PLACES)
@pytest.mark.slow
def test_upgrade_lists_each_place_with_the_way_to_purge_it(tmp_path_factory, release: str):
    report = upgrade_report(upgraded_county(release, tmp_path_factory))

    listed = [line for line in report.splitlines() if "cunwu privacy purge" in line]
    assert [place for place in PLACES[release] if not any(place in line for line in listed)] == []
    assert quoted_in(report) == []


def edit(repo: Repo, path: str, old: str, new: str) -> None:
    content = (repo.root / path).read_text("utf-8")
    assert old in content
    repo.write(path, content.replace(old, new))


def remove_descriptions(repo: Repo) -> None:
    edit(repo, f"{LEDGERS}/2026-09.csv", EMAIL, "by transfer")
    edit(repo, f"{LEDGERS}/2026-10.csv", "to John Smith for cancer treatment", "to one household")


def rename_file(repo: Repo) -> None:
    repo.git("mv", NAMED_FILE, "content/dong/he/finance/2026-10 专户.csv")
    edit(repo, "content/dong/he/village_rules/2026.md", "低保户杨秀芝", "低保户")


@pytest.mark.parametrize(("release", "remove"), [(ENGLISH, remove_descriptions), (CHINESE, rename_file)])
@pytest.mark.slow
def test_once_it_is_removed_no_correction_diff_or_comment_quotes_it(tmp_path: Path, release: str, remove):
    repo = unpack_county(release, tmp_path)
    base = repo.git("rev-parse", "HEAD")
    remove(repo)
    tip = repo.commit("Remove personal data\n\nCorrection-Reason: Wording")
    reports = tmp_path / "reports"

    commands = [("check", "--as", "clerk", "--range", f"{base}..{tip}", "--proposed", "--reports", reports)]
    commands += [("diff", base, tip, "--format", form) for form in ("text", "json", "html")]
    printed = [cunwu(*command, cwd=repo.root).stdout for command in commands]
    publish(repo)
    printed.append(cunwu("diff", "--corrections", "2000-01-01", "2099-12-31", cwd=repo.root).stdout)
    printed += [path.read_text("utf-8") for path in reports.iterdir()]

    assert all(printed)
    assert quoted_in("".join(printed)) == []
    assert quoted_in(published_text(repo.root)) == []


@pytest.mark.slow
def test_a_payee_stays_hidden_after_a_revealing_file_is_renamed(tmp_path: Path):
    repo = unpack_county(ENGLISH, tmp_path)
    fund = f"{LEDGERS}/2026-11 disability fund.csv"
    repo.write(fund, "date,description,income,expense\n2026-11-01,Paid to John Smith,,300\n")
    publish(repo)
    edit(repo, fund, "Paid to John Smith", "Allowance")
    publish(repo)

    repo.git("mv", fund, f"{LEDGERS}/2026-11.csv")
    publish(repo)

    history = cunwu("log", "willow", cwd=repo.root).stdout
    assert "November 2026" in text(repo.root, "en/willow", "corrections")
    assert "2026" in history
    assert quoted_in(history + published_text(repo.root)) == []
