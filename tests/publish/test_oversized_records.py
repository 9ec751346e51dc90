"""An oversized file that bypassed the hooks is never published, and does not stop any other record."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.once import as_first_made
from tests.support.publish.shown_county import SETTINGS, VILLAGE, ShownCounty

pytestmark = pytest.mark.slow

UNSCANNED = "没有查过的话"
RULES, NEW_RULES = (f"{VILLAGE}/village_rules/{year}.yaml" for year in (2025, 2026))
SHORT_RULES = "条款:\n  - 爱护公物。\n"
# This has more bytes than a YAML file may have, but fewer characters.
PADDING = f"# {'长' * 1000}\n" * 800
LONG_RULES = f"{SHORT_RULES}  - {UNSCANNED}。\n{PADDING}"


def _publish(folder: Path) -> None:
    county = ShownCounty(folder)
    settings = SETTINGS.replace("其他", "其他, rules: 村务")
    county.begin_with({RULES: SHORT_RULES, "site_config/county.yaml": settings})
    county.commit()


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> ShownCounty:
    return ShownCounty(as_first_made(tmp_path_factory, _publish))


def test_other_records_are_published_and_no_oversized_one_is(county: ShownCounty):
    for file in (RULES, NEW_RULES, "docs/copy.yaml"):
        county.write(file, LONG_RULES)
    county.write("mkdocs.yml", "site_name: 示范县\nplugins: [cunwu]\nnav: [about.md]\n")
    county.write("docs/about.md", "# 本县简介\n\n[下载](copy.yaml)\n")
    county.write(f"{VILLAGE}/village_rules/2024.yaml", "条款:\n  - 节约用水。\n")
    county.commit()

    output = county.run("deploy", county.www)

    files = filter(Path.is_file, county.www.rglob("*"))
    assert [file for file in files if UNSCANNED.encode() in file.read_bytes()] == []
    assert UNSCANNED not in output + county.audit()
    assert "爱护公物" in county.served("village_rules/2025/index.html")
    assert "节约用水" in county.served("village_rules/2024/index.html")
    assert county.correction_summaries() == []


def test_a_request_s_comment_names_the_size_and_quotes_nothing(county: ShownCounty):
    county.write(RULES, LONG_RULES)
    county.write(NEW_RULES, LONG_RULES)
    county.commit()

    request = ("--as", "clerk", "--range", "HEAD~1..HEAD", "--proposed")
    cunwu("check", *request, "--reports", "build/check", cwd=county.root)

    comment = (county.root / "build/check/comment.md").read_text("utf-8")
    assert "超过 2 MB" in comment
    assert UNSCANNED not in comment + cunwu("diff", "HEAD~1", "HEAD", cwd=county.root).stdout
