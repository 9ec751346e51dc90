"""cunwu serve: a real server on the loopback address that shows what was just saved."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

import pytest

from generator.commands.command_language import command_language
from generator.core.config.user_language import in_user_edition
from tests.support.browser.web_servers import free_port
from tests.support.build.compiled import with_compiled_templates
from tests.support.counties import changed
from tests.support.desk.running import running
from tests.support.git.repositories import Repo
from tests.support.new_counties import QINGXI, init_county
from tests.support.previews import wait_for

LEDGER = "content/qingxi/qingshi/finance/2026-03.csv"


@pytest.mark.soak
def test_a_saved_row_is_on_the_page_without_a_restart(small):
    port = free_port()
    url = f"http://127.0.0.1:{port}/qingshi/finance/2026-03/"
    program = Path(sys.executable).with_name("cunwu")
    server = subprocess.Popen(
        [program, "serve", "--root", with_compiled_templates(small), "--port", str(port)],
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
    )
    try:
        wait_for(url, "2026年3月 财务收支")
        path = small / LEDGER
        lines = path.read_text(encoding="utf-8").split("\n")
        lines[2] += "刚刚改过"
        path.write_text("\n".join(lines), encoding="utf-8", newline="")

        page = wait_for(url, "刚刚改过")

        assert "livereload" in page
        saved = small / "site/qingshi/finance/2026-03/index.html"
        assert "livereload" not in saved.read_text(encoding="utf-8")
    finally:
        server.terminate()
        server.wait(timeout=20)


@pytest.mark.soak
@pytest.mark.parametrize(("demo", "count"), [("true", 1), ("false", 0)])
def test_only_a_demonstration_s_audit_site_is_served(small: Path, tmp_path: Path, demo: str, count: int):
    changed(small, "site_config/county.yaml", ('demo: "true"', f'demo: "{demo}"'))
    port, output_file, program = free_port(), tmp_path / "said", Path(sys.executable).with_name("cunwu")
    with running(
        [program, "serve", "--root", with_compiled_templates(small), "--port", str(port)], output_file
    ):
        wait_for(f"http://127.0.0.1:{port}/", "青石村")
        pages = [
            wait_for(url, "青石村") for url in re.findall(r"审计页在 (\S+)", output_file.read_text("utf-8"))
        ]

    assert pages == [(small / "site-audit/index.html").read_text("utf-8")] * count


@pytest.mark.soak
def test_serving_a_fresh_clone_installs_its_hooks(tmp_path: Path):
    clone = tmp_path / "clone"
    Repo(init_county(tmp_path / "county", *QINGXI)).git("clone", "--quiet", ".", clone)
    port = free_port()
    program = Path(sys.executable).with_name("cunwu")

    with running([program, "serve", "--root", clone, "--port", str(port)], tmp_path / "said"):
        wait_for(f"http://127.0.0.1:{port}/", "示范县")

    assert (clone / ".git/hooks/pre-commit").is_file()
    assert (tmp_path / "said").read_text("utf-8").count("装好 git 钩子") == 1


def test_the_address_that_is_printed_is_of_the_user_s_edition_if_there_is_one(tmp_path: Path):
    with command_language(["cunwu", "serve", "--lang", "en"]):
        assert in_user_edition(tmp_path, "") == ""
        (tmp_path / "en").mkdir()
        assert in_user_edition(tmp_path, "") == "en/"
