"""A browser follows a former English address to its page, with and without scripts."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.values.site import File
from generator.publish.builder.write_output import write_files
from generator.render.moved_pages import MOVED_SCRIPT, moved_page
from tests.support.web import served

PAGE = "qingshi/finance/2026-10/"


@pytest.mark.parametrize(("has_scripts", "fragment"), [(True, "#n003"), (False, "")])
def test_a_former_address_opens_its_page(browser, tmp_path: Path, has_scripts: bool, fragment: str):
    files = [File(f"{PAGE}index.html", b"<h1>October</h1>"), moved_page(PAGE), MOVED_SCRIPT]
    write_files(tmp_path / "county", files, ())
    options = {"java_script_enabled": has_scripts, "service_workers": "block"}

    with served(tmp_path) as address, browser.new_context(**options) as context:
        page = context.new_page()
        page.goto(f"{address}county/en/{PAGE}#n003", wait_until="commit")

        assert page.inner_text("h1") == "October"
        assert page.url == f"{address}county/{PAGE}{fragment}"
