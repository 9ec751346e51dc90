"""Until the server has the county's records, the desk's port shows a page that says so."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path
from queue import Queue

import pytest

from generator.admin.server.desk_service import DeskPaths
from generator.core.system.console import Console
from generator.desk.hosting import server_link
from tests.support.browser.web_servers import free_port
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow


def test_the_waiting_page_is_served_until_the_first_commit_arrives(tmp_path: Path, monkeypatch):
    monkeypatch.setattr(server_link, "_POLL_SECONDS", 0.01)
    server = Repo(tmp_path / "county")
    paths = DeskPaths(server.root / ".git")
    port = free_port()
    lines: Queue[str] = Queue()

    with ThreadPoolExecutor() as pool, closing(HTTPConnection("127.0.0.1", port, timeout=60)) as browser:
        wait = pool.submit(server_link._wait_for_records, paths, port, Console(lines.put, lines.put))
        try:
            lines.get(timeout=60)
            browser.request("GET", "/")
            answer = browser.getresponse()
            page = answer.read().decode()
        finally:
            server.write("README.md", "记录")
            server.commit()
        wait.result()

    assert (answer.status, answer.getheader("Cache-Control")) == (503, "no-store")
    assert "填报台还没有打开" in page
    assert lines.empty()
