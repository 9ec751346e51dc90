"""Serving: reloads in the browser, never in the files."""

from __future__ import annotations

import threading
import time
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import contextmanager
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import urlopen

import pytest

from generator.render.mkdocs.live_reload import server_for

pytestmark = pytest.mark.slow


@pytest.fixture
def output(tmp_path: Path) -> Path:
    folder = tmp_path / "site"
    folder.mkdir()
    (folder / "index.html").write_text("<body>旧</body>", "utf-8")
    (folder / "404.html").write_text("<body>没有</body>", "utf-8")
    return folder


@contextmanager
def served(output: Path, rebuild):
    """Yield the site's address, and a folder in which a new file starts ``rebuild``."""
    records = output.with_name("content")
    records.mkdir()
    server = server_for(output, [records], rebuild, ("127.0.0.1", 0))
    thread = threading.Thread(target=server.serve)
    thread.start()
    try:
        while not server.serve_thread.is_alive():
            time.sleep(0.01)
        yield f"http://127.0.0.1:{server.server_port}/", records
    finally:
        server.shutdown()
        thread.join()


def text_at(address: str) -> str:
    with urlopen(address, timeout=30) as response:
        return response.read().decode()


def test_the_reloading_script_is_only_in_what_is_served(output: Path):
    with served(output, lambda _written: None) as (home, _records):
        assert "livereload" in text_at(home)
    assert "livereload" not in (output / "index.html").read_text("utf-8")


def test_a_missing_page_gets_the_site_s_own_answer(output: Path):
    with served(output, lambda _written: None) as (home, _records), pytest.raises(HTTPError) as lost:
        urlopen(f"{home}nowhere/")
    assert "没有" in lost.value.read().decode()


def test_the_first_pages_are_served_at_once_and_the_others_wait_for_the_build(output: Path):
    (output / "year.html").write_text("<body>旧</body>", "utf-8")
    has_first_page = threading.Event()
    may_finish = threading.Event()

    def rebuild(written):
        (output / "index.html").write_text("<body>新</body>", "utf-8")
        written(["index.html"])
        has_first_page.set()
        may_finish.wait(30)
        (output / "year.html").write_text("<body>新</body>", "utf-8")

    with served(output, rebuild) as (home, records), ThreadPoolExecutor() as pool:
        (records / "a.csv").write_text("1")
        assert has_first_page.wait(30)
        year = pool.submit(text_at, f"{home}year.html")
        assert "新" in text_at(home)
        assert not wait([year], timeout=0.2).done
        may_finish.set()
        assert "新" in year.result()
