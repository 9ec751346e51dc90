"""Folders may have any of their items' names, and dated documents any name, which is never published."""

from __future__ import annotations

import json
import pickle
import shutil
from datetime import date
from pathlib import Path

import pytest

from generator.admin.county.template_files import shipped_catalogue
from generator.api import open_county
from generator.core.config.county_config import load_config
from generator.core.config.folder_names import item_of_folder
from generator.publish.releases.record_hashes import record_hashes
from generator.read.folders.find_files import walk_county
from generator.read.record_path import parse_record_path
from generator.read.stems.stem_book import FileContent, StemBook
from generator.read.stems.village_files import list_files
from tests.support.english_county import ELECTION, LEDGER, PAYEES, VILLAGE, EnglishCounty, county_with_records

FERRY = "title: Ferry rules\nadopted: 2026-06-08\narticles: [The ferry carries 12 passengers.]\n"
CODE = "title: Village code\nadopted: 2026-03-15\narticles: [Do not dump rubbish.]\n"
MAIN = f"title: Village committee election\ndate: 2026-09-20\n{ELECTION}"
SUPERVISORS = f"title: Supervisory committee election\ndate: 2026-10-11\n{ELECTION}"


@pytest.fixture
def county(tmp_path: Path) -> EnglishCounty:
    return EnglishCounty(tmp_path)


def stems(county: EnglishCounty) -> dict[str, str]:
    config = load_config(county.root)
    village = walk_county(config).village_named("qingshi")
    assert village is not None
    return {file.name: file.stem for file in list_files(village, config).files}


def version(path: str, text: str) -> FileContent:
    folder, _slash, name = path.rpartition("/")
    folder = item_of_folder(folder or "rules")
    return FileContent(folder, name, text.encode(), lambda: shipped_catalogue((folder,)).latest()[0])


def assigned(logged: dict[str, str], *states: dict[str, str]) -> dict[str, str]:
    """Return the stems of the last of several commits. ``logged`` has the online texts by stem."""
    commits = [[version(path, text) for path, text in state.items()] for state in states]
    digests = {version("", text).digest: stem for stem, text in logged.items()}
    book = StemBook(digests, logged.__contains__, (file for files in commits for file in files))
    for files in commits:
        book.assign(files)
    return {file.name: book.stems[file.name] for file in commits[-1]}


def publish(county: EnglishCounty) -> dict[str, str | None]:
    """Commit and publish everything, and return the changes that the log's last entry has."""
    county.commit("Records")
    county.run("build", "--workers", "1")
    county.run("publish", "../www")
    county.commit("Log")
    entries = (county.root / "disclosure-log.jsonl").read_text(encoding="utf-8").splitlines()
    changes = json.loads(entries[-1])["changes"]
    return {path.removeprefix(f"{VILLAGE}/"): digest for path, digest in changes.items()}


def test_every_title_names_its_item():
    items = shipped_catalogue().latest()

    assert [item_of_folder(item.title) for item in items] == [item.name for item in items]


def test_a_custom_item_keeps_a_name_that_is_an_alias_only_in_its_county(tmp_path: Path):
    county = EnglishCounty(tmp_path / "a")
    schema = "title: Ponds\nfields: [{name: area, type: number}]\n"
    county.write("schemas/rules.yaml", schema + "disclosure: {category: finance, cadence: yearly}\n")
    path = f"{VILLAGE}/rules/2026.csv"
    county.write(path, "area\n12\n")
    other = EnglishCounty(tmp_path / "b")
    other.write(f"{VILLAGE}/rules/ferry.yml", FERRY)

    config = load_config(county.root)

    assert parse_record_path(path, config).name == "rules"
    assert path in record_hashes(config)
    assert item_of_folder("村规") == "village_rules"
    with_ponds = open_county(county.root)
    with_ferry = open_county(other.root)
    assert len(list(with_ponds.tables("rules"))) == 1
    assert len(list(with_ferry.tables("village_rules"))) == 1
    # A worker process receives the configuration as a pickle.
    pickle.loads(pickle.dumps(config))
    assert item_of_folder("rules") == "rules"
    assert stems(other) == {"ferry.yml": "2026"}


def test_a_list_of_people_is_refused_under_every_name_of_its_folder(county: EnglishCounty):
    folders = ("subsidies", "补贴", "Subsidies-paid")
    for folder in folders:
        county.write(f"{VILLAGE}/{folder}/2026Q3.csv", PAYEES)
    county.git("add", "--all")

    assert county.run("privacy", "scan", "--staged", code=1).count("[person-list]") == len(folders)


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({"rules/ferry.yml": FERRY, "rules/code.yaml": CODE}, ["2026--2", "2026"]),
        ({"rules/ferry.yml": FERRY, "rules/ferry copy.yml": FERRY}, ["2026", "2026"]),
        ({"rules/code.yaml": CODE, "village_rules/2026.yaml": FERRY}, ["2026--2", "2026"]),
        ({"rules/code.yaml": "articles: [Be kind.]"}, [""]),
        ({"elections/2026-a.yaml": SUPERVISORS, "elections/2026-b.yaml": MAIN}, ["2026-10-11", "2026"]),
        ({"rules/ferry.yml": FERRY, "rules/ferry--north.yml": FERRY}, ["2026", "2026--north"]),
        ({"finances/ledger.csv": LEDGER, "finances/copy.csv": LEDGER}, ["", "2026-10"]),
        ({"finances/ledger.csv": LEDGER.replace("10-01", "09-30")}, ["2026-10"]),
        ({"finances/ledger.csv": LEDGER.replace("10-20", "12-20")}, ["2026Q4"]),
        ({"finances/ledger.csv": LEDGER.replace("10-20", "11-20")}, [""]),
        ({"finances/q4.csv": LEDGER}, ["2026Q4"]),
        ({"finances/november.csv": LEDGER}, [""]),
        ({"finances/ledger.csv": f"Accounts for November 2026\n{LEDGER}"}, [""]),
        ({"finances/cash.csv": LEDGER}, [""]),
        ({"finances/2026-q4-accounts.csv": LEDGER}, ["2026Q4"]),
    ],
)
def test_a_record_gets_its_stem_from_its_date(files: dict[str, str], expected: list[str]):
    assert list(assigned({}, files).values()) == expected


@pytest.mark.parametrize("name", ["2026-13.csv", "2026-10 (conflicted copy 2026-11-02).csv"])
def test_a_ledger_whose_name_has_an_unreadable_period_is_not_named_freely(name: str):
    assert not version(f"finances/{name}", LEDGER).is_free


def test_a_new_file_renumbers_no_committed_one():
    stems = assigned({}, {"ferry.yml": FERRY}, {"ferry.yml": FERRY, "code.yaml": CODE})

    assert stems == {"ferry.yml": "2026", "code.yaml": "2026--2"}


def test_without_a_log_a_committed_file_keeps_its_number(county: EnglishCounty):
    county.write(f"{VILLAGE}/rules/code.yaml", CODE)
    county.write(f"{VILLAGE}/rules/ferry.yml", FERRY)
    county.commit()
    shutil.rmtree(county.root / VILLAGE / "rules")
    county.write(f"{VILLAGE}/rules/boat.yml", FERRY.replace("12", "15"))
    county.commit()

    assert stems(county) == {"boat.yml": "2026--2"}


def test_sets_of_one_date_keep_their_stems_when_all_are_renamed_and_corrected():
    code = CODE.replace("03-15", "06-08")
    after = {
        "a.yaml": FERRY.replace("Ferry rules", "Market rules"),
        "b.yaml": FERRY.replace("12", "15"),
        "c.yaml": code.replace("06-08", "06-09"),
    }

    stems = assigned({"2026": code, "2026--2": FERRY}, {"code.yaml": code, "ferry.yaml": FERRY}, after)

    assert stems == {"a.yaml": "2026--3", "b.yaml": "2026--2", "c.yaml": "2026"}


def test_a_purge_that_rewrites_every_version_changes_no_stem():
    ferry = FERRY.replace("12", "erased")
    code = CODE.replace("rubbish", "erased")
    history = ({"ferry.yaml": ferry}, {"ferry.yaml": ferry, "code.yaml": code})

    stems = assigned({"2026": FERRY, "2026--2": CODE}, *history, {"z.yaml": ferry, "code.yaml": code})

    assert stems == {"z.yaml": "2026", "code.yaml": "2026--2"}


def test_a_shallow_clone_finds_the_stem_of_a_corrected_file():
    tip = {"boat.yaml": FERRY.replace("12", "15"), "code.yaml": CODE}

    assert assigned({"2026": FERRY, "2026--2": CODE}, tip) == {"boat.yaml": "2026", "code.yaml": "2026--2"}


@pytest.mark.slow
def test_a_published_document_keeps_its_stem_and_hides_its_name(county: EnglishCounty):
    county.write(f"{VILLAGE}/rules/code.yaml", CODE)
    county.write(f"{VILLAGE}/rules/zhang-ferry.yaml", FERRY)
    county.write(f"{VILLAGE}/rules/market.yaml", FERRY.replace("Ferry", "Market").replace("2026", "2025"))
    county.write(f"{VILLAGE}/elections/zhang-main.yaml", MAIN)
    county.write(f"{VILLAGE}/finances/zhang-ledger.csv", LEDGER)
    publish(county)
    market = (county.root / "site/en/qingshi/village_rules/2025/index.html").read_text("utf-8")
    assert "Village code" not in market
    (county.root / VILLAGE / "finances/zhang-ledger.csv").unlink()
    county.write(f"{VILLAGE}/finances/zhang-october.csv", LEDGER.replace("3200", "3300"))
    shutil.rmtree(county.root / VILLAGE / "rules")
    county.write(f"{VILLAGE}/村规/zhang-boat.yaml", FERRY.replace("12", "15"))
    county.write(f"{VILLAGE}/elections/zhang-main.yaml", MAIN.replace("09-20", "09-21"))

    changes = publish(county)

    assert {path: bool(digest) for path, digest in changes.items()} == {
        "election/2026-09-20.yaml": True,
        "finance/2026-10.csv": True,
        "village_rules/2025.yaml": False,
        "village_rules/2026.yaml": False,
        "village_rules/2026--2.yaml": True,
    }
    county.run("verify", "../www/current")
    corrections = (county.root / "site/en/qingshi/corrections/index.html").read_text("utf-8")
    assert "Ferry rules" in corrections
    assert "no. 2" not in corrections
    site = county.root / "site"
    assert not [file for file in site.rglob("*.*") if file.is_file() and b"zhang-" in file.read_bytes()]
    assert "20 September" not in (site / "en/qingshi/election/2026-09-20/index.html").read_text("utf-8")


@pytest.mark.slow
def test_renaming_folders_logs_nothing(tmp_path: Path):
    county = county_with_records(tmp_path)
    publish(county)
    names = {"finance": "财务", "subsidy": "subsidies", "election": "elections", "village_rules": "rules"}
    for old, new in names.items():
        county.git("mv", f"{VILLAGE}/{old}", f"{VILLAGE}/{new}")
    lists = tmp_path / "county-private"
    county.git("-C", lists, "mv", f"{VILLAGE}/subsidy", f"{VILLAGE}/补贴")
    county.git(
        "-C", lists, "-c", "user.name=Clerk", "-c", "user.email=a@example.invalid", "commit", "-m", "Rename"
    )

    assert publish(county) == {}
    last = (county.root / "disclosure-log.jsonl").read_text(encoding="utf-8").splitlines()[-1]
    assert not json.loads(last).get("shown")
    county.run("verify", "../www/current")


def test_an_import_replaces_only_the_set_with_its_title(county: EnglishCounty):
    ferry = "title,Ferry rules\nadopted,2026-06-08\nnumber,text\n1,The ferry carries 12 passengers.\n"
    county.write(f"{VILLAGE}/rules/code.yaml", CODE)
    stored = county.write(f"{VILLAGE}/rules/ferry.csv", ferry)
    county.commit()
    options = ("--village", "qingshi", "--item", "village_rules", "--replace")
    market = "title: Market rules\nadopted: 2026-07-01\narticles: [Stalls open at six.]\n"

    report = county.run("import", county.write("../ferry.csv", ferry.replace("12", "15")), *options)
    county.run("import", county.write("../market.yaml", market), *options)

    assert "editions-unordered" not in report
    assert "15 passengers" in stored.read_text("utf-8")
    assert stems(county) == {"code.yaml": "2026", "ferry.csv": "2026--2", "2026--3.yaml": "2026--3"}


def errors(county: EnglishCounty) -> list[dict]:
    findings = open_county(county.root).check(date(2027, 1, 9)).findings
    return [finding for finding in findings if finding["severity"] == "error"]


@pytest.mark.slow
def test_a_misnamed_ledger_with_payees_gets_one_error(county: EnglishCounty):
    path = f"{VILLAGE}/finance/2026-13.csv"
    rows = "2026-10-02,Repair,,10,Zhang Jia\n2026-10-03,Sand,,20,Li Yi\n"
    county.write(path, f"date,description,income,expense,payee\n{rows}")

    report = county.run("check", path, code=1)

    assert "[private-party-column]" in report
    assert "1 error," in report


@pytest.mark.slow
def test_reusing_a_published_file_loses_nothing(county: EnglishCounty):
    november = "4,2026-11-03,Stamps,,10\n5,2026-11-05,Paper,,20\n"
    ledger = f"{VILLAGE}/finances/ledger.csv"
    county.write(ledger, LEDGER)
    county.write(f"{VILLAGE}/rules/rules.yaml", CODE)
    county.write(f"{VILLAGE}/elections/vote.yaml", MAIN)
    publish(county)
    county.write(ledger, LEDGER + november)
    assert [error["code"] for error in errors(county)] == ["date-outside"]
    county.write(ledger, LEDGER.splitlines(keepends=True)[0] + november)
    county.write(f"{VILLAGE}/rules/rules.yaml", FERRY)
    county.write(f"{VILLAGE}/elections/vote.yaml", SUPERVISORS.replace("421", "400").replace("251", "260"))
    county.commit()

    county.run("build", "--workers", "1", code=1)

    for page, text in {"finance/2026-10": "Canal repair", "village_rules/2026": "rubbish"}.items():
        assert text in (county.root / f"site/en/qingshi/{page}/index.html").read_text("utf-8")
    found = errors(county)
    assert [error["code"] for error in found] == ["file-overwritten"] * 3
    for error in found:
        for command in error["hint"].rpartition(": ")[2].split("; "):
            county.git(*command.split()[1:])
    assert set(publish(county)) - {"publications.csv"} == {
        "election/2026-10-11.yaml",
        "finance/2026-11.csv",
        "village_rules/2026--2.yaml",
    }
    page = (county.root / "site/en/qingshi/finance/2026-10/index.html").read_text("utf-8")
    assert "content/qingxi" not in page
    page = (county.root / "site/en/qingshi/finance/2026-11/index.html").read_text("utf-8")
    assert f"{VILLAGE}/finances/2026-11.csv" in page

    december = november.replace("-11-", "-12-")
    county.write(f"{VILLAGE}/finances/2026-11.csv", LEDGER.splitlines(keepends=True)[0] + december)
    (error,) = errors(county)
    assert error["code"] == "file-overwritten"
    for command in error["hint"].rpartition(": ")[2].split("; "):
        county.git(*command.split()[1:])
    assert "2026-11-03" in (county.root / VILLAGE / "finances/2026-11.csv").read_text("utf-8")
    assert "2026-12-03" in (county.root / VILLAGE / "finances/2026-12.csv").read_text("utf-8")
