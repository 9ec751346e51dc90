"""The sample county, copied where a test may change it."""

from __future__ import annotations

import shutil
from collections.abc import Collection
from datetime import date
from pathlib import Path

from tests.support.chinese_sample import chinese_sample
from tests.support.copies import lay
from tests.support.counties import changed, lean, sample_config

ROOT = Path(__file__).parents[2]
AS_OF = date(2026, 10, 20)
PARTS = ("content", "content_private", "schemas", "site_config", "mkdocs.yml")


def copy_sample(target: Path, *villages: str, items: Collection[str] = ()) -> Path:
    """Return ``target`` as a county root of its own: the sample's records and set-up, without history.

    Where ``villages`` are named ("qingxi/qingshi", "_county"), of them alone, and where ``items`` are, of
    these alone, without the answers to flags: to build all takes seconds.
    """
    target.mkdir(parents=True, exist_ok=True)
    for part in PARTS:
        source = chinese_sample() / part
        if source.is_dir():
            lay(source, target / part)
        else:
            shutil.copy2(source, target / part)
    if villages:
        for folder in [*target.glob("content*/*/*/"), *target.glob("content*/*/")]:
            name = folder.relative_to(target).as_posix().partition("/")[2]
            if not any(
                f"{name}/".startswith(f"{village}/") or village.startswith(f"{name}/") for village in villages
            ):
                shutil.rmtree(folder)
    for folder in target.glob("content*/*/*/*/") if items else ():
        if folder.name not in items:
            shutil.rmtree(folder)
    for answers in target.glob("content_private/*/*/flags.csv") if items else ():
        answers.unlink()
    return target


def sample_with(target: Path, *items: str, villages: Collection[str] = ()) -> Path:
    """Return the sample with all its schemas, and the records and register lines of ``items`` alone.

    Its ledgers have no column of receipts, so that a test may attach the first.
    """
    root = copy_sample(target, *villages, items=items)
    for ledger in root.glob("content/*/*/finance/*.csv"):
        rows = ledger.read_text(encoding="utf-8").splitlines()
        if rows[0].endswith(",票据"):
            ledger.unlink()
            ledger.write_text("".join(f"{row.rpartition(',')[0]}\n" for row in rows), "utf-8")
    versions = sample_config().catalogue.versions
    starts = tuple(f"{word}," for item in items for word in (item, versions[item][-1].title))
    for register in root.glob("content/*/*/publications.csv"):
        header, *lines = register.read_text(encoding="utf-8").splitlines(keepends=True)
        register.write_text(header + "".join(line for line in lines if line.startswith(starts)), "utf-8")
    return root


def lean_sample(target: Path, *items: str, villages: Collection[str] = ("qingxi/qingshi",)) -> Path:
    """Return ``sample_with`` without the other items' schemas: the cheapest to build with real figures."""
    return lean(sample_with(target, *items, villages=villages))


def since_august(root: Path, *stems: str) -> Path:
    """Return a copy of the sample without its ledgers and subsidies from before August, but for ``stems``.

    They are three quarters of its rows, which each page of the desk and each build would read.
    """
    kept = {"2026-08", "2026-09", "2026Q3--elderly", *stems}
    for item, title in (("finance", "财务收支"), ("subsidy", "补贴发放")):
        for path in root.glob(f"content*/*/*/{item}/*"):
            if path.name.partition(".")[0] not in kept:
                path.unlink()
        for register in root.glob("content/*/*/publications.csv"):
            rows = (line.split(",") for line in register.read_text("utf-8").splitlines(keepends=True))
            register.write_text(
                "".join(",".join(row) for row in rows if row[0] != title or row[1] in kept), "utf-8"
            )
    if not any(b" sha256:" in content for content in tree(root / "content").values()):
        shutil.rmtree(root / "site_config/demo_receipts")
    return changed(root, "site_config/county.yaml", ('start: "2025-10-01"', 'start: "2026-08-01"'))


def tree(folder: Path) -> dict[str, bytes]:
    """Return every file below ``folder`` with its bytes."""
    return {
        path.relative_to(folder).as_posix(): path.read_bytes()
        for path in sorted(folder.rglob("*"))
        if path.is_file()
    }
