"""A balance or total stated in a sheet, to be verified once the table is complete."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Any, NamedTuple

from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import CellFinding, FindingFactory, answer_address


class Claim(NamedTuple):
    """A balance or a total that the sheet states, and that must be verified. Positions count from 0."""

    file: str
    sheet: str
    row: int
    column: int
    # None if it is not known what the number is.
    role: Role | None
    amount: Decimal
    label: str
    # The label in a form that is safe to quote in a message.
    word: str
    # The row of the preceding transaction, for a balance in the middle of the table.
    after: int | None = None
    # The column that a total adds up.
    field: str = ""
    # A note only mentions this number, so it is reported only if it is a near miss.
    is_aside: bool = False
    # The entity and account in the figure's own row, with "" for each that the row omits.
    series: tuple[str, ...] = ()

    def may_refer_to(self, account: Sequence[str]) -> bool:
        """Return whether ``account`` has every name that the figure's row states."""
        return all(
            name in ("", account_name) for name, account_name in zip(self.series, account, strict=False)
        )


def wrong_counts(claims: Sequence[Claim], rows: int) -> Iterator[CellFinding]:
    """Report each stated household count that differs from the number of rows, which the site will show."""
    for claim in claims:
        if claim.amount != rows:
            message_args: dict[str, Any] = {"stated": claim.amount, "counted": rows}
            location = answer_address(claim.sheet, claim.row, claim.column)
            # Passing ``bool`` treats every text as personal, so that no cell is quoted.
            reporter = FindingFactory(claim.file, claim.sheet, bool)
            yield reporter.finding("sheet-households", claim.row, claim.column, cell=location, **message_args)
