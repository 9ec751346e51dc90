"""Pictures: how many numbers on photographed receipts are found, and how many cells of tables are read right.

    .venv/bin/python -m tests.bench.pictures [RECEIPTS] [TABLES] [RECEIPTS OF EACH LAYOUT]

The pictures are made while it runs, each from its number: turned up to 5°, blurred, badly lit, stamped over.
"""

from __future__ import annotations

import os
import resource
import sys
import tempfile
import time
from collections import Counter
from datetime import date
from pathlib import Path
from random import Random

from generator.core.config.county_config import load_config
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from generator.importer.receipts.cover_numbers import proposed_bars
from generator.ocr.reader import VARIABLE
from generator.privacy.extractors.extract import read_file
from generator.privacy.extractors.pdf_text import scanned_pages
from generator.privacy.extractors.picture_text import read_shown_text
from generator.privacy.leaks import UNREADABLE, has_errors
from generator.privacy.redact.clean_image import clean_image
from generator.privacy.scan.leak_scanner import LeakScanner
from tests.support.ocr.layouts import LAYOUTS, receipt_in, shows_through
from tests.support.ocr.models import MODELS
from tests.support.ocr.photographs import HEADING, ledger_page, ledger_rows, photographed, receipt
from tests.support.receipts import scan
from tests.support.sample import copy_sample

DAY = date(2026, 11, 22)
IN_PDF, FIRST_SEED = "in a PDF", 1_000
FIRST_AMOUNT = HEADING.index("收入")


def look_for_numbers(count: int) -> Counter[str]:
    """Return how many kinds of numbers stand on ``count`` receipts, were found, missed or made up."""
    counts: Counter[str] = Counter()
    for number in range(count):
        rng = Random(number)
        sample = receipt(rng, numbers=number % 3 != 0)
        leaks = LeakScanner().scan("", read_shown_text(photographed(sample.picture, rng)), is_content=False)
        kinds = {leak.kind for leak in leaks}
        readable_kinds = kinds - {UNREADABLE}
        missed = sample.kinds - readable_kinds
        counts += Counter(numbers=len(sample.kinds), found=len(sample.kinds & readable_kinds), receipts=1)
        counts += Counter(false_alarms=bool(readable_kinds - sample.kinds), missed=len(missed))
        counts += Counter(missed_but_told_to_be_faint=len(missed) if UNREADABLE in kinds else 0)
    return counts


def look_at_layout(layout: str, count: int) -> Counter[str]:
    """Return how many of ``count`` receipts in a layout are refused, and have all of their number covered."""
    counts = Counter(receipts=count, refused=0, covered=0, read_seconds=0)
    for number in range(count):
        seed = FIRST_SEED + number
        _pen, page = receipt_in("one line" if layout == IN_PDF else layout, Random(f"{layout}{seed}"))
        photo = clean_image(photographed(page.picture, Random(seed)))
        content = scan(photo) if layout == IN_PDF else photo
        before = time.process_time()
        leaks = LeakScanner().scan("", read_file("", content), is_content=True)
        seen = scanned_pages(content, 1)[0] if layout == IN_PDF else photo
        bars = [bar for _kind, bar in proposed_bars(seen, frozenset())]
        counts["read_seconds"] += time.process_time() - before
        counts["refused"] += has_errors(leaks)
        counts["covered"] += bool(bars) and not shows_through(page, seed, bars)
    return counts


def read_tables(count: int, root: Path) -> Counter[str]:
    """Return how many cells of ``count`` ledgers were read, read wrong, and asked about."""
    config, counts = load_config(root), Counter[str]()
    for number in range(count):
        rng = Random(number)
        rows = ledger_rows(rng, rng.randrange(8, 28))
        picture = photographed(ledger_page(rows), rng)
        report = import_tables([("a.jpg", picture)], config, ImportOptions(writes=False), DAY)
        findings = [finding for _file, finding in report.all_findings() if finding.finding.is_error]
        messages = {finding.cell: finding.finding.message for finding in findings}
        read = [[cell.text for cell in row] for row in report.workbooks["a.jpg"].grids[0].rows]
        start = next((place for place, row in enumerate(read) if row[0] == HEADING[0]), 1)
        counts += Counter(tables=1, accepted_unasked=not findings)
        for line, row in enumerate([list(HEADING), *rows], start=start):
            for column, text in enumerate(row):
                is_right = line < len(read) and [*read[line], *[""] * 9][column] == text
                message = messages.get(f"{'ABCDEFG'[column]}{line + 1}", "")
                is_proposed = not is_right and bool(text) and text.replace(",", "") in message
                counts += Counter(cells=1, wrong=not is_right, right_value_told=is_proposed)
                is_amount = column >= FIRST_AMOUNT
                counts += Counter(wrong_amounts_accepted=not is_right and is_amount and not findings)
    return counts


def main() -> int:
    """Print all figures, and what one picture costs."""
    given = [int(word) for word in sys.argv[1:]]
    receipts, tables, per_layout = (*given, *(200, 40, 100)[len(given) :])
    os.environ[VARIABLE] = str(MODELS)
    with tempfile.TemporaryDirectory() as folder:
        os.environ["XDG_CACHE_HOME"] = folder
        root = copy_sample(Path(folder) / "county", "qingxi/qingshi")
        for look, count in ((look_for_numbers, receipts), (lambda n: read_tables(n, root), tables)):
            before = time.process_time()
            counts = look(count)
            seconds = (time.process_time() - before) / max(1, count)
            memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024
            print(dict(counts), f"{seconds:.2f} s of processor time each, {memory} MB at most", flush=True)
        # Of the harmless ones, none should be refused or covered.
        for layout in (*LAYOUTS, IN_PDF, "harmless") if per_layout else ():
            counts = look_at_layout(layout, per_layout)
            seconds = counts.pop("read_seconds") / per_layout
            print(layout, dict(counts), f"{seconds:.2f} s of processor time each", flush=True)
        print(resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024, "MB at most")
    return 0


if __name__ == "__main__":
    raise SystemExit(main())
