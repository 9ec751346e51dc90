"""Settings that change in a county that is already publishing reach the served site."""

from __future__ import annotations

import re

import pytest

from tests.support.publish.hooked_server import COUNTY, published_server

MONTH = "qingshi/finance/2026-08/index.html"
# Each setting, a page that it changes, and a text that this page then contains.
CHANGES = [
    ('downloads: "true"', "downloads/index.html", "county.sqlite"),
    ("title: 新公开栏", "index.html", "新公开栏"),
    ("site_url: https://cunwu.example.invalid:8443/xian/", "feed.xml", "8443/xian/"),
    ("filing_numbers: [渝公网安备 50024002000123号]", "qingshi/index.html", "50024002000123"),
    ("asking: {email: wen@example.invalid}", MONTH, "wen@example.invalid"),
]


@pytest.mark.slow
def test_changed_settings_are_published_and_verify(tmp_path_factory: pytest.TempPathFactory):
    server = published_server(tmp_path_factory)
    settings = (server.root / COUNTY).read_text("utf-8")
    for line, _page, _text in CHANGES:
        key = line.partition(":")[0]
        settings = re.sub(rf"(?m)^{key}:.*\n", "", settings) + f"{line}\n"
    server.write(COUNTY, settings)

    done = server.deliver()

    assert done.returncode == 0, done.stderr
    assert [line for line, page, text in CHANGES if text not in server.page(page)] == []
    server.verify()
