"""A built-in schema that changes with an upgrade is a correction by the program."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.build.compiled import with_compiled_templates
from tests.support.counties import changed
from tests.support.new_counties import QINGXI, init_county
from tests.support.publish.shown_county import AUGUST, LEDGER, VILLAGE, ShownCounty
from tests.support.sample import ROOT

DEBTS = (
    "编号,主体,种类,对方,事由,期初余额,本期增加,本期减少,期末余额\nZ01,村集体,应收款,砖厂,租金,900,0,0,900\n"
)


def newer_program(folder: Path) -> Path:
    """Return a folder with this program, in which the built-in schema of debts has another title."""
    shutil.copytree(ROOT / "schemas", folder / "schemas")
    for name in ("generator", "docs", "site_config", "requirements"):
        (folder / name).symlink_to(ROOT / name)
    return changed(folder, "schemas/debts.yaml", ("\ntitle: 债权债务\n", "\ntitle: 债权和债务\n"))


@pytest.mark.soak
def test_a_changed_built_in_schema_is_attributed_to_the_program(tmp_path: Path):
    county = ShownCounty(tmp_path)
    init_county(county.root, *QINGXI)
    county.git("config", "core.hooksPath", os.devnull)
    county.run("new-village", "qingxi", "qingshi", "青石村", "999901201000")
    county.write(AUGUST, LEDGER)
    county.write(f"{VILLAGE}/debts/2026Q3.csv", DEBTS)
    with_compiled_templates(county.root)
    county.publish()
    # The county changes a setting of its own at the same time.
    county.edit("site_config/county.yaml", 'suggested_days: "15"', 'suggested_days: "20"')
    county.commit()

    environment = os.environ | {"PYTHONPATH": str(newer_program(tmp_path / "program"))}
    for words in (["build", "--workers", "1"], ["publish", str(county.www)]):
        command = [sys.executable, "-c", "from generator.cli import main; main()", *words]
        subprocess.run(command, cwd=county.root, env=environment, check=True, capture_output=True)

    (change,) = county.site_changes()
    assert [setting["key"] for setting in change["settings"]] == ["suggested_days", "program"]
    assert change["files"] == [f"{VILLAGE}/debts/2026Q3.csv"]
    assert "债权和债务" not in county.served("corrections/index.html")
