"""A township accountant who drops twelve ledgers with their bank statements, and submits them."""

from __future__ import annotations

import csv
import io
import re
import time
import urllib.parse
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from statistics import median

from generator.core.values.village import Village
from tests.bench.desk_clerks import MONTH, StepFailed, field_in, ledger_of, ledger_text
from tests.bench.desk_server import ACCOUNTANT, PASSWORD, DeskServer
from tests.support.bank import export, export_rows
from tests.support.desk.running import Visitor, guard_fields, multipart

_POLL_SECONDS = 0.3
_BOARDS = 5


def statement_of(server: DeskServer, village: Village) -> bytes:
    """Return the bank's export for the first bank account of the village's next month."""
    rows = [row for row in csv.DictReader(io.StringIO(ledger_text(server, village))) if row["账户"] == "银行"]
    opening, *entries = (row for row in rows if row["主体"] == rows[0]["主体"])
    moves = [(row["日期"], Decimal(row["收入"] or 0) - Decimal(row["支出"] or 0), "转账") for row in entries]
    lines = export_rows(Decimal(opening["结余"]), moves)
    return export(lines, f"起止日期：{MONTH}-01至{MONTH}-31", holder=f"{village.name}股份经济合作社")


def one_packet(server: DeskServer) -> dict[str, float]:
    """Return the figures of one drop, of the board that shows it, and of its hand-in."""
    browser = Visitor(server.address)
    board = browser.post("/sign-in", login=ACCOUNTANT, password=PASSWORD).text
    form = {**guard_fields(board), "month": MONTH}
    files = {}
    for village in server.packet:
        files[f"ledger-{village.slug}.xlsx"] = ledger_of(server, village)
        files[f"bank-{village.slug}.csv"] = statement_of(server, village)
    body, content_type = multipart(form, files)

    counts = set()
    with ThreadPoolExecutor(1) as pool:
        dropped = pool.submit(_timed, browser, "/packet", body, Content_Type=content_type)
        while not dropped.done():
            counts.update(re.findall(r'"done":(\d+)', browser.get("/packet/progress").text))
            time.sleep(_POLL_SECONDS)
    drop_seconds, board = dropped.result()
    _require(f"{len(server.packet)} 份账，{len(server.packet)} 份银行对账单", board)
    board_seconds = median(_timed(browser, "/")[0] for _visit in range(_BOARDS))

    body = urllib.parse.urlencode({**form, "rows": field_in(board, "rows")}).encode()
    submit_seconds, board = _timed(browser, "/packet/submit", body)
    _require(f"已提交 {len(server.packet)} 个村", board)
    return {
        "drop_s": drop_seconds,
        "drop_steps": len(counts),
        "packet_page_s": board_seconds,
        "packet_hand_in_s": submit_seconds,
    }


def _timed(browser: Visitor, path: str, body: bytes | None = None, **headers: str) -> tuple[float, str]:
    start = time.monotonic()
    seen = browser.open_page(path, body, **headers)
    if seen.status != 200:
        raise StepFailed(f"{path}: {seen.status}")
    return time.monotonic() - start, seen.text


def _require(text: str, board: str) -> None:
    if text not in board:
        questions = re.findall(r"<p><b>(.*?)</p>", board)
        raise StepFailed(f"the packet does not say {text}; its questions are {questions}")
