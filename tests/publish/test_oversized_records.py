"""An oversized file that bypassed the hooks is never published, and does not stop any other record."""

from __future__ import annotations

import os
import shutil
from pathlib import Path
from unittest.mock import patch

import pytest

from tests.support.cli import cunwu
from tests.support.once import as_first_made
from tests.support.publish.shown_county import AUGUST, LEDGER, REGISTER, SETTINGS, VILLAGE, ShownCounty

pytestmark = pytest.mark.slow

UNSCANNED = "没有查过的话"
RULES, NEW_RULES = (f"{VILLAGE}/village_rules/{year}.yaml" for year in (2025, 2026))
SHORT_RULES = "条款:\n  - 爱护公物。\n"
# This has more bytes than a YAML file may have, but fewer characters.
PADDING = f"# {'长' * 1000}\n" * 800
LONG_RULES = f"{SHORT_RULES}  - {UNSCANNED}。\n{PADDING}"
STRAY_FOLDERS = (".", "content", "site_config", "docs", VILLAGE, f"{VILLAGE}/drafts")
VARIABLES = {"by hand": (), "pipeline": ("CI", "CUNWU_STAGED"), "server": ("CUNWU_RECEIVED",)}


class County(ShownCounty):
    def deploy(self, method: str) -> str:
        """Commit and publish, check that the published records are intact, and return the output."""
        self.commit()
        if method == "pipeline":
            shutil.rmtree(self.www)
        if method == "server":
            # The first publication of a day scans every file.
            (self.root / ".git/cunwu-looked").unlink(missing_ok=True)
        with patch.dict(os.environ, dict.fromkeys(VARIABLES[method], "1")):
            done = cunwu("deploy", self.www, cwd=self.root)
        output = done.stdout + done.stderr
        assert done.returncode == 0, output
        assert "有不该公开的个人信息" not in output
        assert UNSCANNED not in output + self.audit()
        files = filter(Path.is_file, (self.www / "current").glob("*/**/*"))
        assert [file for file in files if UNSCANNED.encode() in file.read_bytes()] == []
        assert "爱护公物" in self.served("village_rules/2025/index.html")
        assert "维修水渠" in self.served("finance/2026-08/index.html")
        return output


def _publish(folder: Path) -> None:
    county = County(folder)
    settings = SETTINGS.replace("其他", "其他, rules: 村务")
    county.begin_with({RULES: SHORT_RULES, "site_config/county.yaml": settings})
    county.deploy("by hand")


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> County:
    return County(as_first_made(tmp_path_factory, _publish))


@pytest.mark.soak
@pytest.mark.parametrize("method", ["by hand", "pipeline", "server"])
def test_other_records_are_published_before_and_after_the_deletion(county: County, method: str):
    for file in (RULES, NEW_RULES, *(f"{folder}/copy.yaml" for folder in STRAY_FOLDERS)):
        county.write(file, LONG_RULES)
    county.write(AUGUST, LEDGER + UNSCANNED * 2_000_000)
    county.edit(f"{VILLAGE}/village.yaml", "青石村", UNSCANNED)
    county.append(f"{VILLAGE}/village.yaml", PADDING)
    county.commit()
    mistake = county.git("rev-parse", "HEAD").strip()
    county.write(f"{VILLAGE}/village_rules/2024.yaml", "条款:\n  - 节约用水。\n")

    assert "文件有 3 MB，超过 2 MB" in county.deploy(method)
    assert "节约用水" in county.served("village_rules/2024/index.html")

    county.git("revert", "--no-commit", mistake)
    assert "too-large" not in county.deploy(method)
    assert county.correction_summaries() == []
    county.run("verify", county.www / "current", "--all")


@pytest.mark.soak
def test_an_oversized_register_or_new_table_is_not_a_correction(county: County):
    september = f"{VILLAGE}/finance/2026-09.csv"
    county.write(september, LEDGER + UNSCANNED * 2_000_000)
    county.append(REGISTER, UNSCANNED * 2_000_000)

    assert "超过 32 MB" in county.deploy("by hand")
    county.write(NEW_RULES, SHORT_RULES)
    county.deploy("server")
    assert county.correction_summaries() == []

    county.edit(REGISTER, UNSCANNED * 2_000_000, "")
    (county.root / september).unlink()
    county.deploy("server")
    assert county.correction_summaries() == []


@pytest.mark.soak
def test_a_custom_page_is_published_without_its_oversized_download(county: County):
    county.write("mkdocs.yml", "site_name: 示范县\nplugins: [cunwu]\nnav: [about.md]\n")
    county.write("docs/about.md", "# 本县简介\n\n[下载](files/copy.yaml)\n")
    county.write("docs/files/copy.yaml", LONG_RULES)

    assert "files/copy.yaml 没有登出：文件有 3 MB" in county.deploy("by hand")
    assert (county.www / "current/about/index.html").is_file()


def test_a_request_s_comment_names_the_size_and_quotes_nothing(county: County):
    county.write(RULES, LONG_RULES)
    county.write(NEW_RULES, LONG_RULES)
    county.commit()

    request = ("--as", "clerk", "--range", "HEAD~1..HEAD", "--proposed")
    cunwu("check", *request, "--reports", "build/check", cwd=county.root)

    comment = (county.root / "build/check/comment.md").read_text("utf-8")
    assert "超过 2 MB" in comment
    assert UNSCANNED not in comment + cunwu("diff", "HEAD~1", "HEAD", cwd=county.root).stdout
