"""Packs the many rows that cite receipts or invoices into text, so that all villages can be compared.

A *paper* is a receipt or an invoice, and a *use* is a row that cites some.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from itertools import groupby
from typing import NamedTuple

from generator.audit.flags.flagged_rows import digest_with_parties, payment_cells
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.core.values.flag import FlaggedRow
from generator.core.values.spoken_references import row_keys
from generator.subjects.finance.rows import LedgerEntry, Row


class ReceiptUse(NamedTuple):
    """A row with the amount that its receipts support; ``entry`` is None outside the ledger."""

    row: Row
    day: date
    amount: Decimal
    entry: LedgerEntry | None


class PackedRows(NamedTuple):
    """One table's uses as tab-separated lines; the last cell lists the receipts or invoices as key=value."""

    village: str
    item: str
    stem: str
    file: str
    title: str
    lines: str


class SharedUse(NamedTuple):
    """An unpacked use of receipts or invoices, for the comparison between villages."""

    row: FlaggedRow
    day: date
    amount: Decimal
    papers: Mapping[str, str]


def packed(books: Books, uses: Iterable[tuple[ReceiptUse, Mapping[str, object]]]) -> Iterator[PackedRows]:
    """Yield ``uses``, each with what is known of its papers, table by table."""
    for path, grouped in groupby(uses, lambda use_and_facts: use_and_facts[0].row.resource.path):
        file_uses = list(grouped)
        resource = file_uses[0][0].row.resource
        keys = row_keys(resource.table, resource.table.schema)
        lines = []
        for (row, day, amount, entry), papers in file_uses:
            other_receipts = [receipt.sha256 for receipt in row.receipts if receipt.sha256 not in papers]
            digests = " ".join((digest_with_parties(books, row, entry), *other_receipts))
            known = " ".join(f"{key}={'' if value is None else value}" for key, value in papers.items())
            lines.append(f"{row.line}\t{keys[row.index]}\t{day}\t{amount}\t{digests}\t{known}")
        yield PackedRows(
            books.village.slug, resource.item.name, resource.stem, path, resource.title, "\n".join(lines)
        )


def shared_uses(tables: Sequence[PackedRows]) -> Iterator[SharedUse]:
    """Yield all uses of the villages that have a paper in common with another."""
    owners = dict[int, str]()
    villages = set[str]()
    for table in tables:
        for key in (hash(key) for text in table.lines.split("\n") for key in _papers(text)):
            if owners.setdefault(key, table.village) != table.village:
                villages |= {owners[key], table.village}
    for table in tables:
        if table.village not in villages:
            continue
        for text in table.lines.split("\n"):
            line, name, day, paid, digests, _known = text.split("\t")
            digest, *receipts = digests.split()
            cells = payment_cells(day, paid) if table.item == LEDGER else ()
            row = FlaggedRow(
                village=table.village,
                item=table.item,
                stem=table.stem,
                file=table.file,
                line=int(line),
                key=name,
                title=table.title,
                digest=digest,
                cells=cells,
                receipts=tuple(receipts),
            )
            yield SharedUse(row, date.fromisoformat(day), Decimal(paid), _papers(text))


def _papers(line: str) -> dict[str, str]:
    return dict(paper.rpartition("=")[::2] for paper in line.rpartition("\t")[2].split())
