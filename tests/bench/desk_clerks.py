"""A village's clerk and supervisor, who take one month from the spreadsheet to the served page over HTTP."""

from __future__ import annotations

import csv
import html
import io
import re
import time
import urllib.parse
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass, field
from decimal import Decimal
from random import Random

from openpyxl import Workbook

from generator.core.values.village import Village
from tests.bench import ledgers
from tests.bench.desk_server import PASSWORD, DeskServer
from tests.support.desk.running import Visitor, guard_fields, multipart

MONTH, ROWS = "2026-10", 300
_LAST_DAY = 19


class StepFailed(Exception):
    """A page did not come, or was not the one expected."""


@dataclass
class Tally:
    """The seconds that each kind of step took, and what went wrong."""

    seconds: dict[str, list[float]] = field(default_factory=lambda: defaultdict(list))
    errors: list[str] = field(default_factory=list)


def ledger_text(server: DeskServer, village: Village) -> str:
    """Return the CSV text of the village's next month, which goes on from its last balances."""
    last = server.county / "content" / village.folder / "finance" / f"{ledgers.MONTHS[-1]}.csv"
    rows = csv.DictReader(io.StringIO(last.read_text("utf-8")))
    balances = {(row["主体"], row["账户"]): int(Decimal(row["结余"]) * 100) for row in rows}
    first, second = dict.fromkeys(entity for entity, _account in balances)
    return ledgers.Books((first, second), balances).ledger(MONTH, Random(village.slug), ROWS, _LAST_DAY)


def ledger_of(server: DeskServer, village: Village) -> bytes:
    """Return the village's next month as a workbook."""
    text = ledger_text(server, village)
    workbook, stream = Workbook(), io.BytesIO()
    sheet = workbook.worksheets[0]
    sheet.append([f"{village.name}2026年10月财务收支公开表"])
    for row in csv.reader(io.StringIO(text)):
        sheet.append([float(cell) if re.fullmatch(r"\d+\.\d\d", cell) else cell or None for cell in row])
    workbook.save(stream)
    return stream.getvalue()


class Office:
    """The two browsers of one village; every step is timed into ``tally``."""

    def __init__(self, server: DeskServer, village: Village) -> None:
        self.server, self.village, self.tally = server, village, Tally()
        self.ledger = ledger_of(server, village)
        self.clerk, self.supervisor = Visitor(server.address), Visitor(server.address)
        self.has_handed_in = self.is_approved = False
        # When the approval was sent, and when its result was shown.
        self.approved_at = self.confirmed_at = 0.0
        for role, browser in (("clerk", self.clerk), ("supervisor", self.supervisor)):
            seen = browser.post("/sign-in", login=f"{role}-{village.code}", password=PASSWORD)
            if seen.status != 200:
                raise StepFailed(f"{role} of {village.slug} cannot sign in: {seen.status}")

    def board(self) -> str:
        """Open the clerk's first page."""
        return self._timed("page", self.clerk, "/")

    def upload(self, board: str, name: str, content: bytes, kind: str = "ledger") -> str:
        """Put a file in, and return the address of its draft once its reconciliation is there."""
        fields = {**guard_fields(board), "village": self.village.slug}
        body, form = multipart(fields, {name: content})
        return _found(
            r"/works/[0-9a-f]{16}", self._timed(kind, self.clerk, "/works", body, Content_Type=form)
        )

    def month(self, think: Callable[[], None]) -> None:
        """Hand the month in and approve it, with a pause after every page."""
        board = self.board()
        think()
        work = self.upload(board, "ledger.xlsx", self.ledger)
        think()
        form = self._timed("page", self.clerk, f"{work}/submit")
        self._timed("preview", self.clerk, _found(rf"/preview/work/\w+/[^\"]*{MONTH}/", form))
        think()
        handed = self._sent("hand_in", self.clerk, f"{work}/submit", form, version=field_in(form, "version"))
        _found("已提交", handed)
        self.has_handed_in = True
        address = _found(r"/review/[0-9a-f]{16}", self._timed("page", self.supervisor, "/"))
        review = self._timed("page", self.supervisor, address)
        think()
        self.approved_at = time.monotonic()
        _found(
            "审核通过",
            self._sent("approval", self.supervisor, address, review, act="pass", passphrase=PASSWORD),
        )
        self.is_approved = True
        self.confirmed_at = time.monotonic()

    def is_served(self) -> bool:
        """Return whether the served folder has the month's page with its last voucher."""
        try:
            page = self.server.site / "current" / self.village.slug / "finance" / MONTH / "index.html"
            return f"记-{ROWS - 5:03d}" in page.read_text("utf-8")
        except OSError:
            return False

    def await_page(self, until: float, pause: float) -> None:
        """Note how long after the approval the page is served; gives up at the time ``until``."""
        while not self.is_served():
            if time.monotonic() > until:
                raise StepFailed(f"{self.village.slug} was approved, and is not served")
            time.sleep(pause)
        self.tally.seconds["served"].append(time.monotonic() - self.approved_at)

    def _sent(self, kind: str, browser: Visitor, path: str, page: str, **form: str) -> str:
        body = urllib.parse.urlencode({**guard_fields(page), **form}).encode()
        return self._timed(kind, browser, path, body)

    def _timed(
        self, kind: str, browser: Visitor, path: str, body: bytes | None = None, **headers: str
    ) -> str:
        start = time.monotonic()
        try:
            seen = browser.open_page(path, body, **headers)
        except OSError as error:
            raise StepFailed(f"{path}: {error}") from None
        self.tally.seconds[kind].append(time.monotonic() - start)
        if seen.status != 200:
            raise StepFailed(f"{path}: {seen.status} {_words(seen.text)}")
        return seen.text


def field_in(page: str, name: str) -> str:
    return html.unescape(_found(rf'(?<=name="{name}" value=")[^"]*', page))


def _found(pattern: str, page: str) -> str:
    match = re.search(pattern, page)
    if match is None:
        raise StepFailed(f"no {pattern} in: {_words(page)}")
    return match[0]


def _words(page: str) -> str:
    return " ".join(re.sub("<[^>]+>", " ", page.partition("<main")[2]).split())[:400]
