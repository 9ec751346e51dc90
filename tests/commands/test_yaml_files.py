"""Commands that write a table keep it in YAML, and leave no second file."""

from __future__ import annotations

import csv
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.counties import changed, written
from tests.support.git.repositories import Repo
from tests.support.receipts import county_with_store, photograph
from tests.support.yaml_tables import converted

pytestmark = pytest.mark.slow

FINANCE = "content/dong/xi/finance"
FEBRUARY = f"{FINANCE}/2026-02.yaml"
WHERE = ("--village", "xi", "--item", "finance", "--period", "2026-02")


@pytest.fixture(params=[False, True], ids=["block", "flow"])
def root(tmp_path: Path, request: pytest.FixtureRequest) -> Path:
    """Return a county whose February is YAML. The CSV that it was converted from is beside the county."""
    root = county_with_store(tmp_path / "county")
    original = (root / FINANCE / "2026-02.csv").rename(tmp_path / "2026-02.csv")
    text = converted(original.read_text("utf-8"), is_flow=request.param)
    return written(root, FEBRUARY, f"# 二月\n{text}# 完\n")


def run(root: Path, *words: str | Path) -> str:
    """Run a command, check that February is still one valid file, and return its text."""
    done = cunwu(*words, "--root", root)
    assert done.returncode == 0, done.stdout + done.stderr
    assert sorted(path.name for path in (root / FINANCE).iterdir()) == ["2026-01.csv", "2026-02.yaml"]
    checked = cunwu("check", FEBRUARY, cwd=root)
    assert checked.returncode == 0, checked.stdout
    return (root / FEBRUARY).read_text("utf-8")


def test_attaching_adds_one_key_and_detaching_removes_it(root: Path):
    photo = root.parent / "receipt.jpg"
    photo.write_bytes(photograph())

    text = run(root, "attach", photo, *WHERE, "--row", "004", "--looked-at")

    assert text.count("票据: ") == 1
    assert text.endswith("# 完\n")
    digest = text.partition("sha256:")[2][:8]
    assert "票据" not in run(root, "attach", *WHERE, "--row", "004", "--detach", digest)


def test_carrying_changes_only_the_balances(root: Path):
    before = (root / FEBRUARY).read_text("utf-8")
    changed(root, f"{FINANCE}/2026-01.csv", (",50.00,250.00", ",60.00,240.00"))

    assert run(root, "carry", "xi", "--yes") == before.replace("250.00", "240.00").replace("150.00", "140.00")


KEYED = """月份: 2026-02
opening_balance: 250.00  # from January
entries:
  - {date: 2026-02-12, account: 现金, description: Lamps, expense: 100.00}
closing_balance: 150.00
"""


@pytest.mark.parametrize("root", [False], indirect=True)
def test_commands_keep_the_keys_beside_the_list_and_update_their_balances(root: Path):
    written(root, FEBRUARY, KEYED)
    changed(root, f"{FINANCE}/2026-01.csv", (",50.00,250.00", ",60.00,240.00"))
    carried = KEYED.replace("250.00", "240.00").replace("150.00", "140.00")
    photo = root.parent / "receipt.jpg"
    photo.write_bytes(photograph())

    assert run(root, "carry", "xi", "--yes") == carried

    attached = run(root, "attach", photo, *WHERE, "--row", "001", "--looked-at").splitlines()
    assert "sha256:" in attached.pop(3)
    assert attached == [line for line in carried.splitlines() if "Lamps" not in line]


@pytest.mark.parametrize("root", [False], indirect=True)
def test_a_ledger_with_keys_is_imported_and_a_broken_one_is_reported_at_its_line(root: Path):
    written(root, FEBRUARY, KEYED)
    corrected = KEYED.replace("100.00", "90.00").replace("150.00", "160.00")
    written(root.parent, "new.yaml", corrected)

    assert run(root, "import", root.parent / "new.yaml", *WHERE, "--replace") == corrected

    written(root.parent, "new.yaml", KEYED + "more:\n  - {date: 2026-02-13}\n")
    refused = cunwu("import", root.parent / "new.yaml", *WHERE, "--root", root)
    assert "[yaml-table]" in refused.stdout


@pytest.mark.parametrize("root", [False], indirect=True)
def test_an_import_never_leaves_out_the_column_of_sides(root: Path):
    entries = (
        "- {date: 2026-03-03, description: Orchard lease, type: income, amount: 300}\n"
        "- {date: 2026-03-09, description: Street lighting, type: expense, amount: 100}\n"
    )
    written(root.parent, "2026-03.yaml", entries)

    where = ("--village", "xi", "--set", "entity=村集体", "--set", "account=现金", "--root", root)

    imported = cunwu("--lang", "en", "import", root.parent / "2026-03.yaml", *where)

    assert imported.returncode == 0, imported.stdout
    rows = csv.DictReader((root / FINANCE / "2026-03.csv").read_text("utf-8-sig").splitlines())
    assert [(row["收入"], row["支出"]) for row in rows] == [("300.00", ""), ("", "100.00")]


def test_a_broken_file_is_replaced_only_once_git_has_a_copy(root: Path):
    written(root, FEBRUARY, "- [\n")
    refused = cunwu("import", root.parent / "2026-02.csv", *WHERE, "--replace", "--root", root)
    assert "[file-not-edited]" in refused.stdout
    assert (root / FEBRUARY).read_text("utf-8") == "- [\n"

    repository = Repo(root)
    repository.commit()

    assert run(root, "import", root.parent / "2026-02.csv", *WHERE, "--replace").startswith("- 序号: ")


def test_a_list_of_people_in_yaml_is_imported_into_the_private_folder(tmp_path: Path):
    root = county_with_store(tmp_path / "county")
    written(tmp_path, "list.yaml", "- {姓名: 张大山, 金额: 500}\n- {姓名: 王小明, 金额: 300}\n")
    where = ("--village", "xi", "--item", "subsidy", "--period", "2026Q1", "--slug", "elderly")

    done = cunwu("import", tmp_path / "list.yaml", *where, "--root", root)

    assert done.returncode == 0, done.stdout + done.stderr
    assert "王小明" in (root / "content_private/dong/xi/subsidy/2026Q1--elderly.csv").read_text("utf-8")


def test_fixing_leaves_yaml_as_it_is(root: Path):
    before = changed(root, FEBRUARY, ("2026-02-12", "2026/2/12")).joinpath(FEBRUARY).read_text("utf-8")

    assert run(root, "check", "--fix") == before


SIDES = """month: 2026-02
income:
  - {date: 2026-02-05, account: 现金, description: Rent, amount: 40.00}
expenses:
  - {date: 2026-02-12, account: 现金, description: Lamps, amount: 100.00}
"""


@pytest.mark.parametrize("root", [False], indirect=True)
def test_an_entry_is_corrected_in_the_list_of_its_side(root: Path):
    written(root, FEBRUARY, SIDES)
    corrected = SIDES.replace("100.00", "90.00")
    written(root.parent, "new.yaml", corrected)

    assert run(root, "import", root.parent / "new.yaml", "--village", "xi", "--replace") == corrected


@pytest.mark.parametrize("root", [False], indirect=True)
def test_a_file_with_a_list_for_each_side_is_left_alone_if_an_entry_would_be_added(root: Path):
    written(root, FEBRUARY, SIDES)
    entry = "  - {date: 2026-02-13, account: 现金, description: Salt, amount: 5.00}\n"
    written(root.parent, "new.yaml", SIDES + entry)

    refused = cunwu("import", root.parent / "new.yaml", *WHERE, "--replace", "--root", root)

    assert "[file-not-edited]" in refused.stdout
    assert (root / FEBRUARY).read_text("utf-8") == SIDES
