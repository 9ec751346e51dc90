"""cunwu serve: a real server on the loopback address that shows what was just saved."""

from __future__ import annotations

import re
import sys
from pathlib import Path

import pytest

from generator.commands.command_language import command_language
from generator.core.config.user_language import in_user_edition
from tests.support.browser.web_servers import free_port
from tests.support.counties import changed
from tests.support.desk.running import running
from tests.support.previews import wait_for

LEDGER = "content/qingxi/qingshi/finance/2026-09.csv"


@pytest.mark.slow
def test_a_real_county_s_preview_follows_an_edit_and_serves_no_audit_site(small: Path, tmp_path: Path):
    changed(small, "site_config/county.yaml", ('demo: "true"', 'demo: "false"'))
    port = free_port()
    url = f"http://127.0.0.1:{port}/qingshi/finance/2026-09/"
    program = Path(sys.executable).with_name("cunwu")
    output_file = tmp_path / "output"

    with running([program, "serve", "--root", small, "--port", str(port)], output_file):
        wait_for(url, "公厕疏通")
        changed(small, LEDGER, ("公厕疏通", "刚刚改过"))
        wait_for(url, "刚刚改过")

    assert re.findall(r"http://[0-9.]+:([0-9]+)", output_file.read_text("utf-8")) == [str(port)]
    assert "livereload" not in (small / "site/qingshi/finance/2026-09/index.html").read_text("utf-8")


def test_the_address_that_is_printed_is_of_the_user_s_edition_if_there_is_one(tmp_path: Path):
    with command_language(["cunwu", "serve", "--lang", "en"]):
        assert in_user_edition(tmp_path, "") == ""
        (tmp_path / "en").mkdir()
        assert in_user_edition(tmp_path, "") == "en/"
