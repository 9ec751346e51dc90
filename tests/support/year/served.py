"""The ledgers that a visitor finds on a published site."""

from __future__ import annotations

import csv
import os
import re
from collections.abc import Collection, Iterator
from datetime import date
from decimal import Decimal
from pathlib import Path
from zipfile import ZipFile

from tests.support.pages.parsing import Parsed
from tests.support.year.ledgers import VILLAGES, Month
from tests.support.year.model import Page, Row

_FIGURES = ("收入", "支出", "结余")


def pages(site: Path) -> dict[Month, Page]:
    """Return each month whose page has rows."""
    values = {}
    for path in site.glob("*/finance/????-??/index.html"):
        month, html = _month(path.parents[2].name, str(path)), path.read_text("utf-8")
        rows = [_row(row) for row in re.findall(r'<tr id="n\d+".*?</tr>', html, re.DOTALL)]
        balances = [_figure(text) for text in re.findall(r"有</dt> <dd>([-\d,.]+)", html)]
        if rows:
            values[month] = Page(rows, balances, "data-waiting" in html, _behind(html))
    return values


def downloads(site: Path) -> set[tuple[Month, tuple[Row, ...]]]:
    """Return month and rows of each table on offer: plain, for Excel, or in the village's archive."""
    names = set()
    for village in VILLAGES:
        for name, content in _files(site / village / "data"):
            if re.search(r"finance-[\w-]+\.csv$", name):
                table = csv.DictReader(content.decode("utf-8-sig").splitlines())
                rows = (
                    Row(cells["摘要"], *(_figure(cells[figure]) for figure in _FIGURES)) for cells in table
                )
                names.add((_month(village, name), tuple(rows)))
    return names


def home_balance(site: Path, village: str) -> tuple[Month, Decimal, Decimal] | None:
    """Return the month whose closing is on a village's home page, that closing, and how far it is behind."""
    html = (site / village / "index.html").read_text("utf-8")
    match = re.search(r"截至(\d+)年(\d+)月\d+日，账上结余 (\S+) 元", Parsed(html).text)
    return match and (Month(village, date(int(match[1]), int(match[2]), 1)), _figure(match[3]), _behind(html))


def entry_amounts(site: Path) -> set[tuple[str, Decimal]]:
    """Return the village and the amount of each entry in a ledger of any period or item."""
    return {
        (village, _figure(text))
        for village, html in _record_pages(site)
        for text in re.findall(r'data-label="(?:收入|捐入|支出)（元）"[^>]*>([\d,.]+)<', html)
    }


def former_amounts(site: Path) -> set[tuple[str, Decimal]]:
    """Return the village and the amount of each figure in the rows of a correction or a withdrawal."""
    listed = [(village, html.partition('id="corrections"')[2]) for village, html in _record_pages(site)]
    listed += (
        (village, (site / village / "corrections/index.html").read_text("utf-8")) for village in VILLAGES
    )
    return {
        (village, _figure(text)) for village, html in listed for text in re.findall(r"(\d[\d,.]*)元", html)
    }


def _record_pages(site: Path) -> Iterator[tuple[str, str]]:
    for village in VILLAGES:
        for item in ("finance", "community_fund"):
            for path in (site / village / item).glob("*/index.html"):
                yield village, path.read_text("utf-8")


def files_naming(site: Path, names: Collection[str]) -> list[str]:
    """Return the files that hold one of ``names``, in any encoding that a clerk or JSON uses."""
    codes = ("utf-8", "gbk", "utf-16-le", "unicode-escape")
    spellings = [name.encode(code) for name in names for code in codes]
    return [name for name, content in _files(site) if any(spelling in content for spelling in spellings)]


def _files(top: Path) -> Iterator[tuple[str, bytes]]:
    """Yield name and content of every file, also of those in archives."""
    for folder, _folders, names in os.walk(top, followlinks=True):
        for path in (Path(folder, name) for name in names):
            yield str(path), path.read_bytes()
            if path.suffix == ".zip":
                with ZipFile(path) as archive:
                    yield from ((f"{path}/{name}", archive.read(name)) for name in archive.namelist())


def _month(village: str, path: str) -> Month:
    return Month(village, date.fromisoformat(re.findall(r"\d{4}-\d\d", path)[-1] + "-01"))


def _behind(html: str) -> Decimal:
    match = re.search(r"结余应([多少]) (\S+) 元", Parsed(html).text)
    return _figure(match[2]) * (1 if match[1] == "多" else -1) if match else Decimal(0)


def _row(html: str) -> Row:
    row = Parsed(html)
    labels = [attributes.get("data-label") for tag, attributes in row.tags if tag == "td"]
    cells = dict(zip(labels, row.texts("td"), strict=True))
    text = re.search(r">([^<]+)<", html)[1]
    return Row(text, *(_figure(cells.get(f"{name}（元）", "")) for name in _FIGURES))


def _figure(text: str) -> Decimal | None:
    return Decimal(text.replace(",", "")) if text else None
