"""A county that the first release made and published goes on with today's program.

The first release wrote all the data here; never write them anew. ``county.fast-export`` is the county's
repository, whose commits its log names: schemas, settings, register, seal, pipeline and its own template.
``private/`` holds its list of persons. ``printed/`` and ``addresses.txt`` are what ``verbs.sh`` gave
then.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.git.released_counties import unpack_county
from tests.support.git.upgraded_counties import upgrade_report, upgraded_county
from tests.support.once import made_once

HERE = Path(__file__).parent


def run_verbs(work: Path) -> None:
    """Unpack the county below ``work`` and run its script."""
    repo = unpack_county("e191634", work)
    environment = os.environ | {"PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"}
    subprocess.run(["sh", HERE / "verbs.sh"], cwd=repo.root, env=environment, check=True)


@pytest.fixture(scope="module")
def work(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return made_once(tmp_path_factory, "released", run_verbs)


def without_new_keys(today: object, released: object) -> object:
    """Return the JSON value ``today`` with only the keys that ``released`` has."""
    if isinstance(today, dict) and isinstance(released, dict):
        return {key: without_new_keys(today[key], released[key]) for key in today if key in released}
    if isinstance(today, list) and isinstance(released, list) and len(today) == len(released):
        return list(map(without_new_keys, today, released))
    return today


@pytest.mark.parametrize("verb", ["verify", "items", "import", "check", "diff"])
@pytest.mark.slow
def test_a_verb_prints_the_json_that_it_printed_then(work: Path, verb: str):
    released = json.loads((HERE / "printed" / f"{verb}.json").read_bytes())
    today = json.loads((work / f"{verb}.json").read_bytes())

    assert without_new_keys(today, released) == released


@pytest.mark.slow
def test_every_page_feed_and_download_keeps_its_address(work: Path):
    addresses = (HERE / "addresses.txt").read_text(encoding="utf-8").split()

    assert [address for address in addresses if not (work / "www/current" / address).is_file()] == []


@pytest.mark.slow
def test_the_built_in_layout_replaces_a_published_template_whose_macros_are_gone(work: Path):
    page = (work / "www/current/xi/finance/2026-03/index.html").read_text(encoding="utf-8")

    assert "本县自己的版式" not in page
    assert "修二组水渠" in page
    assert 'data/finance-2026-03.csv" download' in page


@pytest.mark.slow
def test_upgrade_names_the_template_that_fails_and_keeps_it(tmp_path_factory: pytest.TempPathFactory):
    county = upgraded_county("e191634", tmp_path_factory)
    template = "site_config/theme/items/finance.html.j2"

    assert f"{template} 不能用了" in upgrade_report(county)
    assert (county / template).is_file()


def test_upgrade_reports_an_unpublished_template_that_fails_and_still_upgrades(tmp_path: Path):
    root = unpack_county("e191634", tmp_path).root
    (root / "site_config/theme/items/finance.html.j2").write_text("{{ view.gone }}", "utf-8")

    done = cunwu("upgrade", "--apply", root)

    assert done.returncode == 0, done.stderr
    assert "items/finance.html.j2，第 1 行：模板有误" in done.stdout


@pytest.mark.slow
def test_the_log_goes_on_and_site_seal_and_history_verify(work: Path):
    done = cunwu("verify", work / "www/current", "--root", work / "county", "--head", "5e81efdf")

    assert done.returncode == 0, done.stdout
    assert "日志 2 条" in done.stdout
