"""The commands that README and the manual show are run as they stand, each page from its beginning."""

from __future__ import annotations

import json
import re
import shutil
from pathlib import Path

import pytest

from generator.read.registers.mapping_file import read_mappings
from generator.render.mkdocs.manual import SECTIONS
from tests.support.build.light import build
from tests.support.chinese_sample import remove_english
from tests.support.counties import changed, sample_config, written
from tests.support.english_county import VILLAGE, EnglishCounty
from tests.support.git.recording import Records
from tests.support.manual.blocks import PAGES, Block, Reader, blocks_of, every_block
from tests.support.new_counties import QINGXI, init_county
from tests.support.pages.parsing import Parsed
from tests.support.sample import ROOT, lean_sample

# By page and first line: what is not run here, and why. Those of "operators" are walked in test_walk.py.
NOT_RUN = {
    ("README", "make serve    # builds the made-up sample county; open http://127.0.0.1:8000/"): (
        "sets up a machine and runs these very tests: what CI does"
    ),
    ("installation", "make check                    # makes .venv from requirements/run.lock"): "the same",
    ("installation", "python3 -m pip wheel --no-deps --wheel-dir dist ."): (
        "installs from an index: test_installing.py builds the wheel and runs the script"
    ),
    ("installation", "python3 -m venv .venv"): "installs from an index, as scripts/setup.sh does with pip",
    ("installation", "uv tool install .             # or: pipx install ."): "the same",
    ("installation", '"$(uv tool dir)/cunwu/bin/mkdocs" --version'): "needs that installation",
    ("performance", "dask scheduler --host 10.0.0.1 --no-dashboard                     # on one"): (
        "asks for several machines: test_dask_executor.py starts a scheduler and workers"
    ),
    ("schemas", "  answers:"): "a part of a schema: test_the_example_of_an_answer_says_what_the_page_tells",
}
WALKED = ("operators", "backup")


def runnable(page: str) -> list[Block]:
    """Return the blocks of a page that somebody would type or write."""
    return [
        block
        for block in blocks_of(page)
        if block.language in ("sh", "yaml") and (page, block.first) not in NOT_RUN
    ]


def leave_one_village(county: Path) -> None:
    """Take away what nobody reads about: one village with its ledgers is built in a tenth of the time."""
    for folder in ("content", "content_private"):
        shutil.rmtree(county / folder / "baiyun")
        shutil.rmtree(county / folder / "qingxi/zhuyuan")
        shutil.rmtree(county / folder / "yunling")
    remove_english(county)
    for other in (county / "content/qingxi/qingshi").iterdir():
        if other.is_dir() and other.name != "finance":
            shutil.rmtree(other)


@pytest.fixture
def clone(tmp_path: Path) -> Path:
    """Return a county with ledgers and lists, as somebody has cloned it."""
    county = lean_sample(tmp_path / "county", "finance", "subsidy")
    Records(county).commit("2026-10-20")
    return county


@pytest.mark.soak
def test_the_page_on_flags_is_true(clone: Path):
    (listing,) = runnable("flags")

    assert "疑点是要问的问题" in Reader(clone).follow(listing).stdout
    assert (clone / "疑点.csv").read_text("utf-8").startswith("\ufeffflag,village,file,line,amount,message,")


@pytest.mark.soak
def test_the_upgrade_guide_merges_an_edited_schema_and_replaces_it(clone: Path):
    fresh, replacing, merging = runnable("upgrading")
    schema = clone / "schemas/finance.yaml"
    shipped = schema.read_text("utf-8")
    schema.write_text(f"# An older version.\n{shipped}", encoding="utf-8")
    Records(clone).commit("2026-10-21")
    schema.write_text(f"# An older version.\n{shipped}# Our edit.\n", encoding="utf-8")
    reader = Reader(clone, {"COMMIT": "HEAD"})

    reader.follow(fresh)
    new = (clone.parent / "manual/built-in/schemas/finance.yaml").read_text("utf-8")
    reader.follow(merging)
    merged = schema.read_text("utf-8")
    reader.follow(replacing)

    assert merged == f"{new}# Our edit.\n"
    assert schema.read_text("utf-8") == new


@pytest.mark.soak
def test_the_page_on_schemas_copies_a_built_in_file(tmp_path: Path):
    (copying,) = runnable("schemas.en")
    county = init_county(tmp_path / "county", *QINGXI)

    Reader(county).follow(copying)

    assert (county / "schemas/meeting.yaml").read_bytes() == (ROOT / "schemas/meeting.yaml").read_bytes()
    assert runnable("schemas")[0].text == copying.text


@pytest.mark.soak
@pytest.mark.slow
@pytest.mark.parametrize("page", ["files", "files.en"])
def test_the_example_of_a_yaml_ledger_is_read(tmp_path: Path, page: str):
    (example,) = runnable(page)
    county = EnglishCounty(tmp_path)
    county.git("add", county.write(f"{VILLAGE}/finance/2026-10.yaml", example.text))

    assert "= 48,800" in county.run("check", "--staged")


@pytest.mark.parametrize("page", ["importing", "importing.en"])
def test_the_example_of_a_mapping_is_valid(page: str):
    (example,) = (block for block in blocks_of(page) if block.language != "text")

    mappings = read_mappings(example.text.encode(), "mappings.yaml", sample_config().catalogue.versions)

    assert len(mappings["finance"]) == 1


def test_the_example_of_an_answer_says_what_the_page_tells(tmp_path: Path):
    example = next(block for block in blocks_of("schemas") if block.first == "  answers:")
    county = lean_sample(tmp_path / "county", "debts")
    schema = county / "schemas/debts.yaml"
    text, count = re.subn(r"(?m)^  answers:\n(?:    .*\n)+", example.text, schema.read_text("utf-8"))
    schema.write_text(text, encoding="utf-8")
    build(county)

    said = "2026年第三季度，一共欠别人 137,800 元。"
    assert count == 1 and f"得到「{said}」" in PAGES["schemas"].read_text("utf-8")
    assert said in Parsed((county / "site/qingshi/debts/2026Q3/index.html").read_text("utf-8")).texts("p")


@pytest.mark.soak
def test_the_schema_author_s_page_is_true(tmp_path: Path):
    reader = Reader(tmp_path)
    founding, *others = runnable("new-item")
    reader.follow(founding)
    leave_one_village(reader.folder)

    for block in others:
        reader.follow(block)

    site = tmp_path / "demo" / "site"
    assert "180元" in (site / "qingshi/water/2026-09/index.html").read_text(encoding="utf-8")
    assert "集体供水" in (site / "dictionary/water/index.html").read_text(encoding="utf-8")
    slip = next(block for block in blocks_of("new-item") if block.language == "text").text.partition("：")[2]
    table = tmp_path / "demo/content/qingxi/qingshi/water/2026-09.csv"
    table.write_text(table.read_text(encoding="utf-8").replace(",95,", ",96,"), encoding="utf-8")
    wrong = reader.run("cunwu check content/qingxi/qingshi/water")
    assert wrong.returncode == 1
    assert slip.strip() in wrong.stdout


@pytest.mark.soak
def test_the_english_guides_to_items_and_themes_are_true(tmp_path: Path):
    reader = Reader(tmp_path)
    founding, *others = runnable("new-item.en")
    reader.follow(founding)
    # The guide ends by running stock Frictionless on the Data Package, which then has English records too.
    tutorial = "".join(block.text for block in blocks_of("tutorial.en"))
    for name, text in re.findall(r"(?ms)^cat > (content/\S+) <<'END'\n(.*?)^END$", tutorial):
        written(reader.folder, name, text)

    printed = [reader.follow(block) for block in (*runnable("theming"), *runnable("theming.en"), *others)]

    assert any("The whole table stays public" in done.stdout + done.stderr for done in printed)
    page = (reader.folder / "site/en/qingshi/water/2026-09/index.html").read_text("utf-8")
    assert "114.00" in page
    assert "The office is closed on Monday." in page
    package = json.loads((reader.folder / "site/qingshi/data/datapackage.json").read_bytes())
    items = {resource["name"].partition("-")[0] for resource in package["resources"]}
    assert items >= {"water", "finance", "election"}
    changed(reader.folder, "content/qingxi/qingshi/water/2026-09.csv", ("114.00", "141.00"))
    assert reader.run("cunwu check content/qingxi/qingshi/water").returncode == 1


@pytest.mark.soak
def test_the_researcher_s_page_is_true(clone: Path):
    reader = Reader(clone.parent)
    program = "\n".join(block.text for block in blocks_of("python"))

    said = reader.run(f"python - <<'END'\n{program}\nEND\n").stdout.splitlines()

    assert said[0] == "青石村 37256.80"
    assert "2026-09     37256.80" in said
    assert said[-1] == "2 sites"


def test_both_installation_pages_give_the_same_commands():
    chinese = [block.text for block in blocks_of("installation.zh")]

    assert chinese == [block.text for block in blocks_of("installation")]


def test_every_block_is_run_or_has_a_reason_why_not():
    tried = {
        "README",
        "README.zh",
        "tutorial",
        "tutorial.en",
        "installation",
        "installation.zh",
        "clerks",
        "auditors",
        "auditors.en",
        "files",
        "files.en",
        "flags",
        "python",
        "schemas",
        "importing",
        "importing.en",
        "new-item",
        "new-item.en",
        "schemas.en",
        "theming",
        "theming.en",
        "performance",
        "upgrading",
        *SECTIONS["subjects"],
        *WALKED,
    }
    # "py" marks an excerpt of the package, "python" a program.
    shown = [block for block in every_block() if block.language not in ("text", "py")]

    assert {block.page for block in shown} <= tried
    assert {block.language for block in shown} <= {"sh", "yaml", "python", "sql"}
    assert set(NOT_RUN) <= {(block.page, block.first) for block in shown}
