"""Writes a village's facts as the files that its clerk would commit."""

from __future__ import annotations

import csv
import hashlib
import io
import json
from collections.abc import Iterable, Iterator, Sequence

from tests.support.edits.facts import (
    COLLECTIVE,
    COLUMN_BOOKS,
    MAPPED_BOOK,
    NAMED_BOOK,
    SEPTEMBER,
    Batch,
    Clause,
    Election,
    Mapping,
    Village,
)
from tests.support.receipts import picture, saved

FOLDER = "content/qingxi/qingshi"
_OPENING = "Opening balance"
_MAPPED_HEADINGS = ("When", "What for", "Got", "Gave", "Left", "Kind of job")
# The picture of every receipt.
RECEIPT = saved(picture(), "JPEG")
RECEIPT_HASH = hashlib.sha256(RECEIPT).hexdigest()

_Row = dict[str, object]


def public_files(village: Village) -> dict[str, str]:
    """Return the files of the public repository by path, without the commitment of the private list."""
    words = [
        {"item": "finance", "column": "category", "word": word, "standard": standard}
        for word, standard in village.words.items()
    ]
    totals = village.batches["totals"]
    total_row: _Row = {
        "scheme": "Old-age allowance",
        "households": totals.households,
        "amount": totals.amount,
    }
    files = dict(_ledgers(village))
    for month in village.statements:
        files[f"finance_summary/{month}.csv"] = _csv(_statement(village, month))
    files["words.csv"] = _csv(words)
    files["mappings.yaml"] = _mappings(village.mapping)
    files[f"subsidy/{batch_stem(totals)}.csv"] = _csv([total_row])
    for year, edition in village.editions.items():
        files[f"village_rules/{year}.md"] = _rules(edition.values())
    for day, election in village.elections.items():
        files.update([_election(day, election)])
    if village.fees:
        fees = [{"lane": lane, "fee": fee.amount, "reading": fee.note} for lane, fee in village.fees.items()]
        files[f"water/2025-09.{village.fee_suffix}"] = _table(fees, village.fee_suffix)
    paths = {f"{FOLDER}/{name}": text for name, text in files.items()}
    return paths | {"schemas/water.yaml": _water_schema(village)}


def private_files(village: Village) -> dict[str, str]:
    """Return the files of the private repository by path."""
    batch = village.batches["list"]
    rows: list[_Row] = [{"name": name, "amount": amount} for name, amount in batch.recipients.items()]
    return {f"{FOLDER}/subsidy/{batch_stem(batch)}.csv": _csv(rows)}


def batch_stem(batch: Batch) -> str:
    return "--".join(part for part in (batch.period, batch.kind, batch.scheme) if part)


def ledger_stem(village: Village, book_key: str, month: str) -> str:
    """Return the name, without its suffix, of the file that has a book's entries of one month."""
    book = village.books[book_key]
    split = village.filings[month].split if book_key in COLUMN_BOOKS else "owner"
    if split == "joined":
        return f"{month}--owners"
    if split == "account":
        return f"{month} cash" if book_key == "cash" else f"{month} bank"
    if split == "owner" and book.owner != COLLECTIVE:
        return f"{month} {book.owner.lower()}"
    return month


def _ledgers(village: Village) -> Iterator[tuple[str, str]]:
    tables: dict[tuple[str, str], list[_Row]] = {}
    for book_key, month, row in _ledger_rows(village):
        suffix = village.filings[month].suffix if book_key in COLUMN_BOOKS else "csv"
        stem = ledger_stem(village, book_key, month)
        if book_key in COLUMN_BOOKS and int(str(row["date"])[-2:]) >= village.filings[month].second_part:
            stem = _second_part(stem)
        tables.setdefault((stem, suffix), []).append(row)
    for (stem, suffix), rows in tables.items():
        yield f"finance/{stem}.{suffix}", _table(rows, suffix)


def _second_part(stem: str) -> str:
    """Return the name of the file with the later entries. No two files of a month may share a number."""
    if "--" in stem:
        return f"{stem}-2"
    book = stem.partition(" ")[2]
    return f"{stem}--{2 + ('', 'bank', 'cash', 'group 1').index(book)}"


def _ledger_rows(village: Village) -> Iterator[tuple[str, str, _Row]]:
    """Yield the book, month and cells of each row. Only opening rows state a balance."""
    for key, month, day in _openings(village):
        cells = (f"{month}-{day:02}", _OPENING, "", "", village.balance(key, month, day))
        yield key, month, _ledger_row(village, key, cells, category="", job=_OPENING)
    for entry in sorted(village.entries.values(), key=lambda entry: entry.day):
        sides = (entry.amount, "") if entry.is_in else ("", entry.amount)
        cells = (f"{entry.month}-{entry.day:02}", entry.description, *sides, "")
        row = _ledger_row(village, entry.book, cells, category=entry.category, job=entry.job)
        if entry.has_receipt:
            row["attached receipts"] = f"Invoice sha256:{RECEIPT_HASH}"
        yield entry.book, entry.month, row


def _openings(village: Village) -> Iterator[tuple[str, str, int]]:
    """Yield the book, month and day of each stated opening balance."""
    for key, book in village.books.items():
        yield key, book.month, 1
        yield from ((key, month, 1) for month in village.filings if (key, month) in village.brought_forward)
    for month, filing in village.filings.items():
        books = filing.reopened_books(month, village.entries.values())
        yield from ((key, month, filing.second_part) for key in COLUMN_BOOKS if key in books)


def _statement(village: Village, month: str) -> list[_Row]:
    """Return a statement of the collective's two books. Its items are the village's own words."""
    books = ("bank", "cash")
    sundries = village.sundries if month == SEPTEMBER else 0
    opening = sum(village.balance(book, month) for book in books) - (village.sundries - sundries)
    lines = [(_OPENING, _OPENING, opening)]
    closing = opening - sundries
    for is_in, side, words in ((True, "Income", "Received in"), (False, "Expense", "Paid from")):
        for book in books:
            entries = (
                entry for entry in village.entries.values() if (entry.book, entry.month) == (book, month)
            )
            total = sum(entry.amount for entry in entries if entry.is_in == is_in)
            lines.append((side, f"{words} {book}", total))
            closing += total if is_in else -total
    if sundries:
        lines.append(("Expense", "Sundries", sundries))
    lines.append(("Closing balance", "Closing balance", closing))
    return [{"type": kind, "item": label, "amount": amount} for kind, label, amount in lines]


def _ledger_row(village: Village, book_key: str, cells: Sequence[object], *, category: str, job: str) -> _Row:
    if book_key == MAPPED_BOOK:
        return dict(zip(_MAPPED_HEADINGS, (*cells, job), strict=True))
    row = dict(zip(("date", "description", "income", "expense", "balance"), cells, strict=True))
    row["category"] = category
    if book_key != NAMED_BOOK:
        row["entity"] = village.books[book_key].owner
        row["account"] = village.books[book_key].account
    return row


def _mappings(mapping: Mapping) -> str:
    sides = ("expense", "income") if mapping.is_swapped else ("income", "expense")
    purpose, job = ("", "description") if mapping.shows_job else ("description", "")
    columns = list(zip(_MAPPED_HEADINGS, ("date", purpose, *sides, "balance", job), strict=True))
    if mapping.is_reordered:
        columns.reverse()
    headings = json.dumps([heading for heading, _name in columns])
    return f"finance:\n  - headings: {headings}\n    columns: {json.dumps(dict(columns))}\n"


def _rules(clauses: Iterable[Clause]) -> str:
    lines = ["# Village rules", ""]
    number = 0
    for clause in clauses:
        text = f"**{clause.text}**" if clause.is_bold else clause.text
        if clause.depth:
            lines.append(f" {'  ' * clause.depth}- {text}")
        else:
            number += 1
            lines.append(f"{number}. {text}")
    return "\n".join(lines) + "\n"


def _election(day: str, election: Election) -> tuple[str, str]:
    """Return the name and text of a tally. One with polling stations is CSV, and any other is YAML."""
    head = {"type": "general" if election.is_general else "by-election"}
    head |= {"Registered voters": "812", "Turnout": "702"}
    if election.outgoing:
        head["Outgoing member"] = election.outgoing
    rows = []
    for name, candidate in election.candidates.items():
        row: _Row = {"name": name, "post": candidate.post}
        if len(candidate.stations) > 1:
            row |= {f"Station {number}": votes for number, votes in enumerate(candidate.stations, 1)}
        row["votes"] = sum(candidate.stations)
        row["result"] = "elected" if candidate.is_elected else "not elected"
        rows.append(row)
    if "Station 1" in rows[0]:
        return f"election/{day}.csv", "".join(f"{key},{value}\n" for key, value in head.items()) + _csv(rows)
    lines = "".join(f"{key}: {value}\n" for key, value in head.items())
    return f"election/{day}.yaml", f"{lines}candidates:\n{_yaml(rows)}"


def _water_schema(village: Village) -> str:
    lines = [
        "title: Water supply",
        "fieldsMatch: superset",
        "fields:",
        "  - {name: lane, type: string, role: lead, constraints: {required: true}}",
        '  - {name: fee, type: number, unit: 元, step: "0.01", role: amount}',
    ]
    if village.shows_fee_notes:
        lines.append("  - {name: reading, type: string}")
    return "\n".join([*lines, "primaryKey: lane", ""])


def _table(rows: Sequence[_Row], suffix: str) -> str:
    return _yaml(rows) if suffix == "yaml" else _csv(rows)


def _csv(rows: Sequence[_Row]) -> str:
    text = io.StringIO()
    headings = dict.fromkeys(heading for row in rows for heading in row)
    writer = csv.DictWriter(text, list(headings), lineterminator="\n")
    writer.writeheader()
    writer.writerows(rows)
    return text.getvalue()


def _yaml(rows: Sequence[_Row]) -> str:
    filled = ({key: value for key, value in row.items() if value != ""} for row in rows)
    return "".join(f"- {json.dumps(row, ensure_ascii=False)}\n" for row in filled)
