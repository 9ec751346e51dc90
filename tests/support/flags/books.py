"""One made-up village under the sample's schemas, read and checked, for red flags to look at."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path

from generator.audit.flags.red_flag import RedFlag
from generator.check.check_village import check_village
from generator.check.cross_checks.village_books import Books, months_between
from generator.core.values.flag import Flag
from generator.core.values.village import Village
from generator.read.package_reader import PackageReader
from tests.support.counties import sample_config

AS_OF = date(2026, 12, 31)
_HEAD = "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注,票据"


def ledger(*entries: str, start: str = "2026-01", end: str = "2026-12") -> dict[str, str]:
    """Return monthly ledgers. An entry is 日期,摘要,类别,收入,支出 and perhaps 备注,票据,关联,决议,所属期.

    A month's first entry stands on line 3.
    """
    files, balance = {}, Decimal(5_000_000)
    links = ("关联", "决议", "所属期") if any(entry.count(",") > 6 for entry in entries) else ()
    for month in months_between(date.fromisoformat(f"{start}-01"), date.fromisoformat(f"{end}-01")):
        carried = "上月结转" if files else "期初"
        rows = [",".join((_HEAD, *links))]
        rows.append(
            f"001,{month.start},,{carried},村集体,银行,{carried},,,{balance:.2f},," + "," * len(links)
        )
        for entry in sorted((e for e in entries if e.startswith(month.text)), key=lambda e: e[:10]):
            day, summary, category, income, expense, *more = (entry + ",,,,,").split(",")[: 7 + len(links)]
            balance += Decimal(income or 0) - Decimal(expense or 0)
            rows.append(
                f"{len(rows):03},{day},记-{len(rows) - 1:03},{summary},村集体,银行,{category},"
                f"{income},{expense},{balance:.2f},{','.join(more)}"
            )
        files[f"finance/{month.text}.csv"] = "\n".join(rows) + "\n"
    return files


def books_of(
    root: Path,
    files: Mapping[str, str],
    *,
    private: Mapping[str, str] | None = None,
    slug: str = "xi",
    as_of: date = AS_OF,
    held_back: tuple[str, ...] = (),
) -> Books:
    """Return the books of a village with these files, in a county that has set no thresholds.

    Without ``private`` the private content folder is missing. Only the files ``held_back`` may have errors.
    """
    village = Village(slug, f"{slug}村", "999901201000", "village", "dong", f"dong/{slug}")
    for content, texts in (("content", files), ("content_private", private or {})):
        for name, text in texts.items():
            path = root / content / village.folder / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, encoding="utf-8")
    sample = sample_config()
    lists = None if private is None else root / "content_private"
    settings = replace(sample.settings, content=root / "content", private_content=lists, thresholds={})
    config = replace(sample, root=root, settings=settings)
    package = check_village(PackageReader(config).read_package(village), config, as_of).package
    errors = {
        f"{resource.item.name}/{Path(resource.path).name}": resource.findings
        for resource in package.resources
        if resource.is_held_back
    }
    assert set(errors) == set(held_back), errors
    return Books(package, config, as_of)


def raised(red_flag: RedFlag, books: Books) -> list[str]:
    """Return each flag as the place of its first row and its amount: finance/2026-03:4 1200.00."""
    return [
        f"{flag.rows[0].item}/{flag.rows[0].stem}:{flag.rows[0].line} {flag.amount or 0:.2f}"
        for flag in red_flag.find(books)
        if isinstance(flag, Flag)
    ]
