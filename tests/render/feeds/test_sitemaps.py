"""A village's sitemap has the full addresses of its lasting pages."""

from __future__ import annotations

import re
from datetime import date

from generator.render.feeds.sitemaps import portal_sitemap
from tests.support.counties import changed
from tests.support.pages.drawing import SmallCounty, file_at, ledger

LIST = "编号,组,户主,数量,单位,标准,金额,备注\n001,一组,田某甲,3.00,月,50.00,150.00,\n"
DISPLAYED = "补贴发放,2026Q3--elderly,1,公开,民政专干,监委会,2026-10-12,2026-10-14,2026-10-29,公开栏,"


def set_address(county: SmallCounty, address: str) -> None:
    settings = (county.root / "site_config/county.yaml").read_text("utf-8")
    (line,) = re.findall(r"^site_url:.*\n", settings, re.MULTILINE)
    changed(county.root, "site_config/county.yaml", (line, f"site_url: {address}\n" if address else ""))


def test_a_list_of_people_is_left_out_during_and_after_its_display(county: SmallCounty):
    set_address(county, "https://cunwu.example/open")
    county.put("finance/2026-09.csv", ledger("2,租金,村集体,银行,租赁收入,300.00,,"))
    county.put_private("subsidy/2026Q3--elderly.csv", LIST)
    county.register(DISPLAYED)

    during = county.site(date(2026, 10, 20))
    after = county.site(date(2026, 11, 20))

    assert any(page.is_passing for page in during.pages)
    for site in (during, after):
        urls = re.findall(
            "<loc>https://cunwu.example/open/(.*?)</loc>", file_at(site, "sitemap.xml").decode()
        )
        assert {"liuhe/", "liuhe/finance/2026-09/"} <= set(urls)
        assert set(urls) <= {page.url for page in site.pages if not (page.is_passing or page.is_copy)}
        assert [url for url in urls if "/subsidy/" in url] == []


def test_an_address_is_escaped():
    sitemap = portal_sitemap("https://cunwu.example/a&b/", ["问 &/"])

    assert b"<loc>https://cunwu.example/a&amp;b/%E9%97%AE%20%26/</loc>" in sitemap.content
