"""Private lists on their way between two desks."""

from __future__ import annotations

import hashlib
import shutil
from pathlib import Path

from generator.desk.submission_service import (
    SubmissionService,
    SubmittedTable,
)
from tests.support.counties import changed
from tests.support.desk.county import LIST, DeskCounty, new_county
from tests.support.git.repositories import Repo

NEW = LIST.replace("2026Q1", "2026Q4")


def apart(folder: Path, *, has_git: bool) -> tuple[DeskCounty, Path]:
    """Return a county whose private root lies beside it: a repository of its own, or a plain folder."""
    county = new_county(folder)
    lists = folder / "名单" / "content_private"
    shutil.move(county.root / "content_private", lists)
    changed(
        county.root,
        "site_config/county.yaml",
        ("private_content: content_private", "private_content: ../名单/content_private"),
    )
    county.repo.commit("名单另放")
    if has_git:
        Repo(lists).commit("名单")
    county.office = SubmissionService(county.root, county.home)
    return county, lists


def listing(lists: Path, shown: str = LIST) -> bytes:
    path = lists / Path(shown).relative_to("content_private")
    return path.read_bytes() if path.exists() else b""


def brought(county: DeskCounty, lists: Path, shown: str = LIST) -> SubmittedTable:
    """Return the list with a row less, to be handed in."""
    content = listing(lists).rstrip(b"\n").rpartition(b"\n")[0] + b"\n"
    path = lists / Path(shown).relative_to("content_private")
    seen = hashlib.sha256(path.read_bytes()).hexdigest() if path.exists() else ""
    village = county.villages()["qingxi/qingshi"]
    return SubmittedTable(village, "subsidy", path.stem, path, content, seen, {"类型": "公开"})
