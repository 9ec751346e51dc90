"""Corrections as the public site shows them."""

from __future__ import annotations

from datetime import UTC, date, datetime
from pathlib import Path

from generator.compare.corrections.record_corrections import Correction
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import START, LogKind, read_log, state_after
from generator.publish.releases.record_hashes import record_hashes
from tests.support.pages.corrections import Corrections, words
from tests.support.publish.log_entries import next_entry

VILLAGE = "content/yunxi/liuhe"
SEPTEMBER = f"{VILLAGE}/finance/2026-09.csv"


class Public(Corrections):
    """A village whose ledger came out on 9 October 2026, by a publication that the log tells of."""

    def __init__(self, root: Path) -> None:
        super().__init__(root)
        self.config = self.county.book().config
        self.publish("2026-10-09")

    def publish(self, day: str, engine: str = "1") -> None:
        """Register what lies in the records, as ``cunwu publish`` does."""
        log = self.county.root / LOG
        content = log.read_bytes() if log.is_file() else b""
        moment = datetime.fromisoformat(f"{day}T04:00:00").replace(tzinfo=UTC)
        records = record_hashes(self.config)
        entry = next_entry(
            content, records, moment=moment, as_of=date.fromisoformat(day), engine=engine, site=START
        )
        log.write_bytes(content + entry.line() + b"\n")

    def put_back(self, day: str, line: int) -> None:
        """Register that the site of a ``line`` is served again, as ``cunwu rollback`` does."""
        log = self.county.root / LOG
        content = log.read_bytes()
        entries = read_log(content)[0]
        entry = next_entry(
            content,
            state_after(entries[:line]),
            moment=datetime.fromisoformat(f"{day}T04:00:00").replace(tzinfo=UTC),
            as_of=entries[line - 1].as_of,
            engine="1",
            site=START,
            kind=LogKind.ROLLBACK,
            record=entries[line - 1].digest,
        )
        log.write_bytes(content + entry.line() + b"\n")

    def correction_summaries(self) -> list[str]:
        """Return kind, day and reason of each correction, newest first."""
        return [f"{entry.kind} {entry.day} {entry.reason}".strip() for entry in self.entries()]

    def entries(self) -> tuple[Correction, ...]:
        return self.book().corrections.entries

    def list(self) -> str:
        """Return what a reader reads on the village's page of corrections."""
        return words(self.content("corrections/"))
