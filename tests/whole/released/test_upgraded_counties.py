"""The county of each release is upgraded and published; ``counties/make*.sh`` tell what they hold."""

from __future__ import annotations

import hashlib
import json
import re
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.git.released_counties import COUNTIES, unpack_county
from tests.support.git.upgraded_counties import (
    VILLAGE,
    corrections,
    page,
    publish,
    site_changes,
    upgrade_report,
    upgraded_county,
)
from tests.support.privacy import purging

# In the county of 0f269dcc this ledger has a typo, so the site keeps its published version.
KEPT_LEDGER = "content/dong/nan/finance/2026-09.csv"
# The entries that each release logged, and one for the publication after the upgrade.
LOG_ENTRIES = {
    "e191634": 2,
    "172c05c": 2,
    "88cd3edd": 2,
    "ca2d3983": 3,
    "ca2d3983-doubtful": 2,
    "0f269dcc": 3,
    "1522c920f": 3,
    "359aa3a77": 4,
    "359aa3a77-english": 4,
    "29364e62a": 3,
    "29364e62a-english": 5,
    "3ff21099b": 2,
}


@pytest.fixture
def county(release: str, tmp_path_factory: pytest.TempPathFactory) -> Path:
    return upgraded_county(release, tmp_path_factory)


def refused(output: str) -> set[str]:
    return set(re.findall(rf"^  \S*{VILLAGE}/(\S+) .*错误", output, re.MULTILINE))


def edit(path: Path, old: str, new: str) -> None:
    text = path.read_text("utf-8")
    assert old in text
    path.write_text(text.replace(old, new, 1), "utf-8")


@pytest.mark.parametrize("release", COUNTIES)
def test_log_seals_and_site_verify(county: Path, release: str):
    done = cunwu("verify", "../www/current", "--all", "--lang", "zh-Hans", cwd=county)

    assert done.returncode == 0, done.stdout
    assert f"日志 {LOG_ENTRIES[release]} 条" in done.stdout, done.stdout


@pytest.mark.parametrize("release", ["e191634", "88cd3edd", "ca2d3983"])
def test_sound_records_are_neither_withdrawn_nor_corrected(county: Path):
    assert "state=held" not in (county / "disclosure-log.jsonl").read_text("utf-8")
    assert corrections(county) == []


@pytest.mark.parametrize("release", ["0f269dcc"])
def test_upgrading_and_publishing_logs_no_correction_for_an_unchanged_record(county: Path):
    assert "state=held" not in (county / "disclosure-log.jsonl").read_text("utf-8")
    assert corrections(county) == []
    # The release logged the settings that were changed at its desk, once for each village.
    assert len(site_changes(county)) == 1


@pytest.mark.parametrize("release", ["0f269dcc"])
def test_the_release_logged_every_sound_record_and_the_upgrade_logs_none_again(county: Path):
    log = (county / "disclosure-log.jsonl").read_text("utf-8")
    *released, upgraded = map(json.loads, log.splitlines())
    logged = {digest for entry in released for digest in entry["changes"].values()}
    records = county.glob("content/*/*/*/*")

    unlogged = [path for path in records if hashlib.sha256(path.read_bytes()).hexdigest() not in logged]

    assert unlogged == [county / KEPT_LEDGER]
    assert upgraded["changes"] == {}


@pytest.mark.parametrize("release", ["0f269dcc"])
def test_a_loan_under_the_village_s_own_word_is_neither_income_nor_spending(county: Path):
    text = re.sub("<[^>]*>", "", page(county, "finance/2026Q3", village="bei"))

    # One of the ledger's words is unmapped, so its sums are money in and out, which include the loan.
    assert "进账 27,000 元，出账 7,050 元" in text
    assert "记作收入的有 7,000 元" in text


@pytest.mark.parametrize("release", ["0f269dcc"])
def test_a_kept_version_stays_online_while_its_file_has_an_error(county: Path):
    shown = page(county, "finance/2026-09", village="nan")

    assert "850.00" in shown
    assert "data-waiting" in shown


@pytest.mark.parametrize("release", ["0f269dcc"])
def test_upgrade_lists_the_published_texts_and_tallies_for_review(county: Path):
    patterns = ("village_rules/*.md", "village_rules/*.txt", "election/*.csv")
    files = [path for pattern in patterns for path in county.glob(f"content/*/*/{pattern}")]

    assert files
    assert {f"  {path.relative_to(county)}" for path in files} <= set(upgrade_report(county).splitlines())


@pytest.mark.slow
def test_a_purge_reaches_the_mirror_that_the_release_noted(tmp_path: Path):
    repo = unpack_county("0f269dcc", tmp_path)
    publish(repo)
    shutil.copy(COUNTIES["0f269dcc"] / "mirrors.jsonl", tmp_path / "www/releases/.mirrors")
    purged = purging.run(repo, *purging.DONE, given="防汛沙袋\n")
    assert purged.exit_code == 0, purged.output
    publish(repo)

    swept = cunwu("privacy", "sweep", "../www", cwd=repo.root)

    assert swept.returncode == 0, swept.stdout + swept.stderr
    mirrored = repo.git("show", "gh-pages:xi/finance/2026-07/index.html")
    assert "订报刊" in mirrored
    assert "防汛沙袋" not in mirrored


@pytest.mark.parametrize("release", ["88cd3edd"])
def test_pages_keep_their_addresses_the_list_its_names_and_the_month_the_bank_s_mark(county: Path):
    addresses = (COUNTIES["88cd3edd"] / "addresses.txt").read_text("utf-8").split()

    assert [address for address in addresses if not (county / "../www/current" / address).is_file()] == []
    assert "田某甲" in page(county, "subsidy/2026Q3--elderly")
    assert "已与银行对账" in page(county, "finance/2026-08")


@pytest.mark.parametrize(
    ("release", "count"),
    [
        ("ca2d3983", 16),
        ("0f269dcc", 17),
        ("1522c920f", 21),
        ("359aa3a77", 22),
        ("359aa3a77-english", 3),
        ("29364e62a", 10),
        ("29364e62a-english", 16),
    ],
)
def test_files_as_saved_keep_their_pages_and_their_bytes(
    county: Path, release: str, count: int, tmp_path: Path
):
    addresses = (COUNTIES[release] / "addresses.txt").read_text("utf-8").split()
    released = unpack_county(release, tmp_path).root
    records = [path.relative_to(released) for path in released.glob("content/*/*/*/*")]

    assert [address for address in addresses if not (county / "../www/current" / address).is_file()] == []
    assert len(records) == count
    assert [path for path in records if (county / path).read_bytes() != (released / path).read_bytes()] == []


@pytest.mark.parametrize("release", ["88cd3edd"])
def test_a_stored_statement_still_agrees_with_the_ledger(county: Path):
    done = cunwu("bank", "show", "--village", "xi", "--period", "2026-08", cwd=county)

    assert done.returncode == 0
    assert "银行 2 笔，账上 2 笔" in done.stdout


@pytest.mark.parametrize("release", ["88cd3edd"])
def test_a_closed_flag_stays_closed_with_its_answer(county: Path):
    (then,) = json.loads((COUNTIES["88cd3edd"] / "flags.json").read_bytes())

    (now,) = json.loads(cunwu("flags", "--format", "json", cwd=county).stdout)

    assert (now["id"], now["state"]) == (then["id"], "closed")
    assert now.keys() >= then.keys()
    assert "村民代表会议通过，记录在村里" in str(now)


@pytest.fixture
def desk(release: str, tmp_path: Path) -> Desk:
    (tmp_path / "desk").mkdir()
    if (home := COUNTIES[release] / "desk").is_dir():
        shutil.copytree(home, tmp_path / "desk", dirs_exist_ok=True)
    with closing(sqlite3.connect(tmp_path / "desk/accounts.sqlite")) as database:
        database.executescript((COUNTIES[release] / "accounts.sql").read_text("utf-8"))
    return Desk(unpack_county(release, tmp_path).root, tmp_path / "desk")


@pytest.mark.parametrize("release", ["88cd3edd", "ca2d3983", "29364e62a"])
def test_stored_accounts_sign_in_with_their_passwords_and_rights(desk: Desk):
    clerk, auditor = desk.browser(), desk.browser()

    clerk.sign_in("clerk")
    auditor.sign_in("auditor")

    assert (clerk.get("/bank").status, auditor.get("/bank").status) == (403, 200)


@pytest.mark.parametrize("release", ["172c05c"])
@pytest.mark.parametrize(
    ("address", "words", "total", "counted_twice"),
    [
        ("debts/2026Q3", "用机农户七户", "24,200", "48,400"),
        ("subsidy/2026Q3--elderly", "田某甲", "250 元", "500 元"),
        ("cadre_pay/2026Q3", "其中：文书", "21,600", "26,100"),
        ("water/2026-09", "其中：养殖场（水费 60.00 元）", "二组", "354.00"),
    ],
)
def test_a_table_with_a_total_or_a_breakdown_stays_online_and_counts_nothing_twice(
    county: Path, address: str, words: str, total: str, counted_twice: str
):
    text = re.sub("<[^>]*>", "", page(county, address))

    assert (words in text, total in text, counted_twice in text) == (True, True, False)


@pytest.mark.parametrize("release", ["172c05c"])
def test_an_upgrade_reports_changes_to_published_records_only(county: Path):
    assert corrections(county) == [
        ("cadre_pay/2026Q3.csv", "改动"),
        ("finance/2026-09.csv", "整份撤下"),
        ("subsidy/2026Q3--elderly.csv", "改动"),
        ("water/2026-08.csv", "整份撤下"),
        ("water/2026-09.csv", "改动"),
    ]
    assert page(county, "corrections").count("程序升级以后查得更严了") == 2
    assert "未说明原因" not in page(county, "corrections")


@pytest.mark.parametrize("release", ["172c05c"])
@pytest.mark.parametrize("address", ["election/2026-04-18", "village_rules/2026"])
def test_a_published_document_with_another_village_s_title_stays_online_with_a_note(county: Path, address):
    assert "这一行写的是别的村" in page(county, address)


@pytest.mark.slow
def test_a_withdrawal_stays_on_record_after_the_table_returns(tmp_path: Path):
    repo = unpack_county("172c05c", tmp_path)
    publish(repo)
    assert "田某甲" in page(repo.root, "subsidy/2026Q3--elderly")

    cunwu("upgrade", "--apply", repo.root)
    publish(repo)

    assert [kind for path, kind in corrections(repo.root) if "cadre_pay" in path] == ["改动", "整份撤下"]
    assert "其中：文书" in page(repo.root, "cadre_pay/2026Q3")


def test_without_apply_it_names_the_records_that_will_not_pass_and_changes_nothing(tmp_path: Path):
    repo = unpack_county("172c05c", tmp_path)

    done = cunwu("upgrade", repo.root)

    assert refused(done.stdout) == {"finance/2026-09.csv", "water/2026-07.csv", "water/2026-08.csv"}
    assert "+一组；其中：养殖场（水费 60.00 元）,180.00" in done.stdout
    assert done.returncode == 0
    assert not repo.git("status", "--porcelain")


@pytest.mark.slow
def test_records_are_judged_by_the_schemas_that_the_upgrade_brings(tmp_path: Path):
    root = unpack_county("e191634", tmp_path).root
    # The first release's schema allows four digits.
    edit(root / VILLAGE / "finance/2026-02.csv", "\n001,", "\n00001,")

    assert refused(cunwu("upgrade", root).stdout) == set()


def test_a_breakdown_is_left_alone_where_the_rewritten_table_would_not_pass(tmp_path: Path):
    repo = unpack_county("172c05c", tmp_path)
    edit(repo.root / "schemas/water.yaml", "required: true", "required: true, maxLength: 8")

    assert "water/2026-09.csv" in refused(cunwu("upgrade", "--apply", repo.root).stdout)
    assert not repo.git("status", "--porcelain", f"{VILLAGE}/water")


@pytest.mark.parametrize("verb", ["upgrade --apply", "privacy seal"])
def test_a_seal_that_counted_the_total_row_is_renewed(tmp_path: Path, verb: str):
    root = unpack_county("172c05c", tmp_path).root

    cunwu(*verb.split(), cwd=root)

    assert '金额: "250.00"' in (root / VILLAGE / "subsidy/2026Q3--elderly.sealed.yaml").read_text("utf-8")


def test_an_upgrade_does_not_seal_a_list_that_somebody_changed(tmp_path: Path):
    repo = unpack_county("172c05c", tmp_path)
    edit(tmp_path / "county-private" / VILLAGE / "subsidy/2026Q3--elderly.csv", "田某甲", "田某丙")

    assert "[seal-stale]" in cunwu("upgrade", "--apply", repo.root).stdout
    assert not repo.git("status", "--porcelain", f"{VILLAGE}/subsidy")


def test_a_set_up_error_is_named_beforehand(tmp_path: Path):
    root = unpack_county("172c05c", tmp_path).root
    edit(root / "schemas/finance.yaml", "结余, type: number, unit: 元", "结余, type: number, unit: 万元")

    assert re.search("schemas/finance.yaml.*单位（unit）要一样", cunwu("upgrade", root).stdout)
    assert cunwu("upgrade", "--apply", root).returncode == 3


def test_a_clone_without_the_lists_pins_another_engine(tmp_path: Path):
    root = unpack_county("88cd3edd", tmp_path).root
    shutil.rmtree(tmp_path / "county-private")
    requirement = f"cunwu==0.4.0 --hash=sha256:{'a' * 64}"

    done = cunwu("upgrade", "--engine", requirement, "--apply", root)

    assert (done.returncode, done.stderr, refused(done.stdout)) == (0, "", set())
    assert requirement in (root / "ci/engine.txt").read_text("utf-8")


@pytest.mark.parametrize("release", ["29364e62a"])
def test_a_posting_that_waited_is_signed_with_the_stored_key(desk: Desk):
    supervisor = desk.browser()
    supervisor.sign_in("supervisor")
    (address,) = set(re.findall(r'href="(/review/\w+)">去签字', supervisor.get("/").html))

    supervisor.follow(supervisor.post(address, {"passphrase": PASSWORD}))

    register = (desk.context.root / VILLAGE / "publications.csv").read_text("utf-8")
    assert re.search(",2026-10,.*,2026-11-22,2026-12-07,村口公开栏,", register)
