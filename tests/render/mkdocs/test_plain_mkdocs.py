"""Plain `mkdocs build` and `mkdocs serve` show what `cunwu build` writes, and nothing that it withholds."""

from __future__ import annotations

import os
import re
import shutil
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from http.client import HTTPConnection
from pathlib import Path
from urllib.parse import urljoin

import pytest

from tests.support.privacy.planted import number
from tests.support.sample import lean_sample, since_august, tree

pytestmark = pytest.mark.slow

MKDOCS = (str(Path(sys.executable).with_name("mkdocs")),)
LEDGER, PAGE = "content/qingxi/qingshi/finance/2026-09.csv", "qingshi/finance/2026-09/"
SUMMARY = "购印泥和档案袋"


@pytest.fixture
def county(tmp_path: Path) -> Path:
    """Return a small county with the checkout's mkdocs.yml."""
    root = since_august(lean_sample(tmp_path / "county", "finance", "projects", "tenders"))
    (root / "docs").mkdir()
    return root


def edit(path: Path, old: str, new: str) -> None:
    text = path.read_text("utf-8")
    assert old in text
    # A copy's files may be links to the sample's.
    path.unlink()
    path.write_text(text.replace(old, new), "utf-8")


def mkdocs(county: Path, *words: str, village: str = "") -> subprocess.CompletedProcess[str]:
    environment = os.environ | {"CUNWU_VILLAGE": village}
    return subprocess.run(
        [*MKDOCS, *words], cwd=county, env=environment, capture_output=True, text=True, check=False
    )


def test_cunwu_village_gives_that_village_and_the_portal_without_a_dead_link(tmp_path: Path):
    county = since_august(
        lean_sample(tmp_path, "finance", villages=("qingxi/qingshi", "qingxi/zhuyuan", "_county"))
    )
    for folder in county.glob("content/_county/*/"):
        shutil.rmtree(folder)
    (county / "content/_county/publications.csv").unlink()
    (county / "docs").mkdir()

    done = mkdocs(county, "build", village="青石村")

    assert done.returncode == 0, done.stderr
    assert SUMMARY in (county / "build/mkdocs" / PAGE / "index.html").read_text("utf-8")
    pages = tree(county / "build/mkdocs")
    assert {
        "这次只生成了青石村" in pages[name].decode() for name in pages if name.startswith("zhuyuan/")
    } == {True}
    links = {
        urljoin(f"/{name}", link)
        for name in pages
        if name.endswith(".html") and name.startswith(("qingshi/", "index.html"))
        for link in re.findall(r'href="([^"#?:]+)["#?]', pages[name].decode())
    }
    assert {"/", "/zhuyuan/", "/county/", "/dictionary/finance/"} <= links
    assert {link for link in links if not {link[1:], f"{link[1:]}index.html"} & pages.keys()} == set()


@pytest.mark.parametrize("village", ["", "qingshi"])
def test_a_leak_fails_mkdocs_build_and_is_on_no_page(county: Path, village: str):
    edit(county / LEDGER, SUMMARY, f"身份证{number(1)}")

    done = mkdocs(county, "build", village=village)

    assert done.returncode == 1
    assert "不该公开的个人信息" in done.stderr
    assert number(1) not in done.stdout + done.stderr
    assert not (county / "build/mkdocs" / PAGE).exists()


def test_gh_deploy_is_refused(county: Path):
    done = mkdocs(county, "gh-deploy")

    assert done.returncode == 1
    assert "cunwu publish" in done.stdout + done.stderr


@pytest.fixture
def port(county: Path) -> Iterator[int]:
    """Yield the port on which `mkdocs serve` shows the county, once it watches the files."""
    with socket.create_server(("127.0.0.1", 0)) as probe:
        free = probe.getsockname()[1]
    command = [*MKDOCS, "serve", "--dev-addr", f"127.0.0.1:{free}"]
    with subprocess.Popen(command, cwd=county, stderr=subprocess.PIPE, text=True) as server:
        try:
            assert any("Serving on" in line for line in server.stderr)
            yield free
        finally:
            # Not SIGINT: a shell that runs the tests in the background has it ignored.
            server.terminate()


def fetch(port: int, path: str) -> tuple[int, str]:
    connection = HTTPConnection("127.0.0.1", port, timeout=60)
    connection.request("GET", f"/{path}")
    answer = connection.getresponse()
    return answer.status, answer.read().decode()


def comes_to_show(port: int, path: str, text: str) -> bool:
    deadline = time.monotonic() + 60
    while text not in fetch(port, path)[1]:
        if time.monotonic() > deadline:
            return False
        time.sleep(0.2)
    return True


def test_mkdocs_serve_shows_the_portal_and_follows_a_record(county: Path, port: int):
    assert "示范县村（居）务公开" in fetch(port, "")[1]
    assert (county / "site-audit/index.html").is_file()
    assert {fetch(port, path)[0] for path in ("site-audit/", "audit/", LEDGER)} == {404}

    edit(county / LEDGER, SUMMARY, "购墨水和信封")
    assert comes_to_show(port, PAGE, "购墨水和信封")
