"""A village of a few tables and entries, and what a red flag on sums makes of it."""

from __future__ import annotations

from pathlib import Path

from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.village_books import Books
from generator.core.values.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.registers import document


def village(root: Path, files: dict[str, str], *entries: str, start: str = "2025-12") -> Books:
    """Return the books of these files, with a ledger up to the end of 2026."""
    return books_of(root, files | ledger(*entries, start=start))


def outcome(red_flag: RedFlag, books: Books) -> list[str]:
    """Return what is found, each as flag, gap or note with its amount."""
    return [
        f"{'flag' if isinstance(flag, Flag) else 'gap' if flag.gap else 'note'} {flag.amount or 0:.0f}"
        for flag in red_flag.find(books)
    ]


def decision(
    day: str, result: str, link: str, *, words: str = "见决定。", yes: int = 36, **cells: object
) -> dict[str, str]:
    """Return a meeting at which ``yes`` of 40 voted for one decision on ``link``."""
    vote = {
        "会议": "村民代表会议",
        "日期": day,
        "应到": 42,
        "实到": 40,
        "同意": yes,
        "反对": 40 - yes,
        "弃权": 0,
    }
    head = {"议题": "议事", "类别": "其他", "会议日": day, "公布日": day, "主持": "主任", "决议": words}
    decided = {"事项": "议事", "结果": result, "关联": link, **cells}
    return document(f"meeting/{day}", {**head, "表决": [vote], "决定": [decided]})
