"""The commands that README and the manual show are run as they stand, each page from its beginning."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from generator.read.registers.mapping_file import read_mappings
from tests.support.build.light import build
from tests.support.counties import changed, sample_config, written
from tests.support.english_county import VILLAGE, EnglishCounty
from tests.support.git.recording import Records
from tests.support.manual.blocks import Block, Reader, blocks_of, every_block
from tests.support.manual.pages import CHINESE, in_both_languages, text_of
from tests.support.new_counties import QINGXI, init_county
from tests.support.pages.parsing import Parsed
from tests.support.sample import ROOT, lean_sample

# The pages whose examples a test runs, here or elsewhere. Their translations count too.
RUN_PAGES = {
    "README",
    "README.zh",
    "start/tutorial",
    "guides/auditors",
    "guides/clerks",
    "guides/importing",
    "guides/new-item",
    "guides/server",
    "guides/theming",
    "guides/upgrading",
    "reference/files",
    "reference/flags",
    "reference/python",
    "reference/schemas",
    "subjects/elections",
    "subjects/finances",
    "subjects/rules",
    "subjects/subsidies",
}


def runnable(page: str) -> list[Block]:
    """Return the blocks of a page that somebody would type or write."""
    return [block for block in blocks_of(page) if block.language in ("sh", "yaml") and not block.is_excused]


@pytest.fixture
def clone(tmp_path: Path) -> Path:
    """Return a county with ledgers and lists, as somebody has cloned it."""
    county = lean_sample(tmp_path / "county", "finance", "subsidy")
    Records(county).commit("2026-10-20")
    return county


@pytest.mark.soak
@pytest.mark.parametrize(
    ("page", "output"), [("reference/flags", "flags.csv"), ("zh/reference/flags", "疑点.csv")]
)
def test_the_page_on_flags_is_true(clone: Path, page: str, output: str):
    (listing,) = runnable(page)

    assert "疑点是要问的问题" in Reader(clone).follow(listing).stdout
    assert (clone / output).read_text("utf-8").startswith("\ufeffflag,village,file,line,amount,message,")


@pytest.mark.soak
def test_the_upgrade_guide_merges_an_edited_schema_and_replaces_it(clone: Path):
    fresh, replacing, merging = runnable("guides/upgrading")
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
    (copying,) = runnable("reference/schemas")
    county = init_county(tmp_path / "county", *QINGXI)

    Reader(county).follow(copying)

    assert (county / "schemas/meeting.yaml").read_bytes() == (ROOT / "schemas/meeting.yaml").read_bytes()
    assert runnable("zh/reference/schemas")[0].text == copying.text


@pytest.mark.soak
@pytest.mark.slow
@pytest.mark.parametrize("page", in_both_languages("reference/files"))
def test_every_example_of_a_yaml_ledger_is_read(tmp_path: Path, page: str):
    examples = runnable(page)
    county = EnglishCounty(tmp_path)

    assert examples
    for example in examples:
        county.git("add", county.write(f"{VILLAGE}/finance/2026-10.yaml", example.text))
        assert "= 48,800" in county.run("check", "--staged"), example.text


@pytest.mark.parametrize("page", in_both_languages("guides/importing"))
def test_the_example_of_a_mapping_is_valid(page: str):
    (example,) = (block for block in blocks_of(page) if block.language != "text")

    mappings = read_mappings(example.text.encode(), "mappings.yaml", sample_config().catalogue.versions)

    assert len(mappings["finance"]) == 1


def test_the_example_of_an_answer_says_what_the_page_tells(tmp_path: Path):
    example = next(block for block in blocks_of("zh/reference/schemas") if block.first == "  answers:")
    county = lean_sample(tmp_path / "county", "debts")
    schema = county / "schemas/debts.yaml"
    text, count = re.subn(r"(?m)^  answers:\n(?:    .*\n)+", example.text, schema.read_text("utf-8"))
    schema.write_text(text, encoding="utf-8")
    build(county)

    sentence = "2026年第三季度，一共欠别人 137,800 元。"
    assert count == 1
    assert f"得到「{sentence}」" in text_of("zh/reference/schemas")
    assert sentence in Parsed((county / "site/qingshi/debts/2026Q3/index.html").read_text("utf-8")).texts("p")


@pytest.mark.soak
def test_the_chinese_guide_to_items_is_true(tmp_path: Path):
    reader = Reader(tmp_path)

    for block in runnable("zh/guides/new-item"):
        reader.follow(block)

    page = (reader.folder / "site/qingshi/water/2026-09/index.html").read_text("utf-8")
    assert "集体供水" in page
    assert "114.00" in page
    changed(reader.folder, "content/qingxi/qingshi/water/2026-09.csv", ("114.00", "141.00"))
    assert reader.run("cunwu check content/qingxi/qingshi/water").returncode == 1


@pytest.mark.soak
def test_the_english_guides_to_items_and_themes_are_true(tmp_path: Path):
    reader = Reader(tmp_path)
    founding, *others = runnable("guides/new-item")
    reader.follow(founding)
    # The guide ends by running stock Frictionless on the Data Package, which then has English records too.
    tutorial = "".join(block.text for block in blocks_of("start/tutorial"))
    for name, text in re.findall(r"(?ms)^cat > (content/\S+) <<'END'\n(.*?)^END$", tutorial):
        written(reader.folder, name, text)

    printed = [
        reader.follow(block)
        for block in (*runnable("zh/guides/theming"), *runnable("guides/theming"), *others)
    ]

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
    program = "\n".join(block.text for block in blocks_of("reference/python"))

    printed = reader.run(f"python - <<'END'\n{program}\nEND\n").stdout.splitlines()

    # The columns add up to 51,534.92 and 37,256.80, which include a transfer of 1,000 between two books.
    assert printed[0].startswith("青石村 50534.92 36256.80 ")
    assert "2026-09     37256.80" in printed
    assert printed[-1] == "2 sites"


def test_both_installation_pages_give_the_same_commands():
    chinese = [block.text for block in blocks_of("zh/start/installation")]

    assert chinese == [block.text for block in blocks_of("start/installation")]


def test_every_block_is_run_or_has_a_reason_why_not():
    # "text" is output or syntax, and "py" an excerpt of the package; "python" is a program.
    examples = [block for block in every_block() if block.language not in ("text", "py")]
    pages = {block.page.removeprefix(CHINESE) for block in examples if not block.is_excused}

    assert pages - RUN_PAGES == set()
    assert {block.language for block in examples} <= {"sh", "yaml", "python", "sql"}
