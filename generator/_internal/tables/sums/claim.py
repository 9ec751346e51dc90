"""A balance or total stated in a sheet, to be verified once the table is complete."""

from __future__ import annotations

from decimal import Decimal

from generator._internal.formats.cells.row_words import Role
from generator._internal.model.frozen import frozen


@frozen
class Claim:
    """A stated balance, or a total of the column ``field``, with its cell; ``role`` is None if unknown.

    ``word`` is its label as a finding may quote it. A balance within the table follows the entry in the row
    ``after``. With ``is_aside``, a mismatch counts only if it is a near miss. Rows and columns count from 0.
    """

    file: str
    sheet: str
    row: int
    column: int
    role: Role | None
    amount: Decimal
    label: str
    word: str
    after: int | None = None
    field: str = ""
    is_aside: bool = False
