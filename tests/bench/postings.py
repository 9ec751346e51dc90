"""Gives villages the history that the desk leaves: a commit for each line of publications.csv."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from tests.bench.ledgers import with_marked_row

REASON = "摘要写错"
_CORRECTED = "更正"
# The texts of the files that one commit changes.
Change = dict[Path, str]


def correction(month: str, attempt: int = 2) -> str:
    """Return the line of publications.csv that declares a correction of a month's ledger."""
    days = "2026-10-18,2026-10-19,2026-11-03"
    return f"财务收支,{month},{attempt},{_CORRECTED},报账员,村务监督委员会,{days},公开栏,{REASON}\n"


def rewind(folder: Path) -> list[Change]:
    """Undo the postings of each village that declares a correction; return the changes that redo them."""
    changes: list[Change] = []
    for register in sorted(folder.rglob("publications.csv")):
        if REASON in register.read_text(encoding="utf-8"):
            changes += reversed(list(_undo_postings(register)))
    return changes


def _undo_postings(register: Path) -> Iterator[Change]:
    lines = register.read_text(encoding="utf-8").splitlines(keepends=True)
    while len(lines) > 1:
        change = {register: "".join(lines)}
        month, attempt, kind = lines.pop().split(",")[1:4]
        if kind == _CORRECTED:
            ledger = register.parent / "finance" / f"{month}.csv"
            change[ledger] = ledger.read_text(encoding="utf-8")
            ledger.write_bytes(with_marked_row(change[ledger], f"（笔误{attempt}）").encode())
        yield change
    register.write_bytes(lines[0].encode())


def import_stream(repository: Path, changes: list[Change], committer: str) -> bytes:
    """Return the input with which ``git fast-import`` adds a commit to main for each of the ``changes``."""
    commands = []
    for index, change in enumerate(changes):
        commands.append(f"commit refs/heads/main\ncommitter {committer}\ndata 8\nPosting\n")
        if not index:
            commands.append("from refs/heads/main^0\n")
        for path, text in change.items():
            name = path.relative_to(repository).as_posix()
            commands.append(f"M 100644 inline {name}\ndata {len(text.encode())}\n{text}\n")
    return "".join(commands).encode()
