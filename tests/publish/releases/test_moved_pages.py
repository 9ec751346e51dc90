"""When English becomes the main language, each address below en/ still leads to its page."""

from __future__ import annotations

import re
from datetime import date, timedelta
from pathlib import Path
from urllib.parse import urljoin

import pytest

from generator.core.config.county_config import load_config
from generator.publish.display_periods import PublicationRegisters
from generator.publish.releases.remove_expired_lists import remove_expired_lists
from generator.publish.storage.release_folders import files_below
from tests.support.english_county import county_with_records
from tests.support.languages import speak

pytestmark = pytest.mark.slow

LIST = "qingshi/subsidy/2026Q3--farmland/index.html"


@pytest.fixture(scope="module")
def switched(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, list[str]]:
    """Return a county that was published in English only, and the English pages that it had before."""
    county = county_with_records(tmp_path_factory.mktemp("moved"))
    county.run("build", "--workers", "1")
    before = [path for path in files_below(county.root / "site") if re.fullmatch("en/.*html", path)]
    speak(county.root, "en")
    county.git("commit", "--all", "-m", "Publish in English only")
    county.run("build", "--workers", "1")
    county.run("publish", "../www")
    county.run("verify", "../www/current")
    return county.root, before


def test_each_former_page_leads_to_the_same_page_with_and_without_scripts(switched: tuple[Path, list[str]]):
    root, before = switched
    served = root.parent / "www/current"
    # The error page of the English edition is not needed any more: an unknown address gets the main one.
    pages = [path for path in before if path != "en/404/index.html"]

    assert {"en/index.html", f"en/{LIST}"} <= set(pages)
    for path in pages:
        page = (served / path).read_text("utf-8")
        links = re.findall(r'(?:canonical" href="|refresh" content="0; url=)([^"]+)', page)
        (script,) = re.findall('<script src="([^"]+)', page)
        assert [urljoin(f"/{path}", link) + "index.html" for link in links] == [path.removeprefix("en")] * 2
        assert (served / path.removeprefix("en/")).is_file()
        assert (served / urljoin(path, script)).is_file()


def test_an_expired_list_leaves_no_name_at_either_address_and_keeps_its_totals(
    switched: tuple[Path, list[str]],
):
    root, _before = switched
    target = root.parent / "www"
    served = (target / "current").resolve()
    registers = PublicationRegisters(load_config(root))
    ((_first, last),) = registers.spans("qingshi", date.max).values()

    def with_names() -> list[str]:
        return [path for path in files_below(served) if b"Li Yi" in (served / path).read_bytes()]

    assert with_names() == [LIST]
    remove_expired_lists(target, served, last + timedelta(days=1), registers)

    assert with_names() == []
    assert b"amount,all,850.00" in (served / "qingshi/data/subsidy-2026q3-farmland.csv").read_bytes()
