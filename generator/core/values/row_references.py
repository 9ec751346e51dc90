"""The permanent references of a table's rows, where corrections have made them differ from the numbers.

A row's "number" is what ``row_keys`` gives for today's table. Its "reference" is in its link and its inquiry
number, and never passes to another row.

For example, if the second of three rows is deleted from a table without a key, the last row has the number
2 but keeps the reference 3.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import NamedTuple

# The item and the stem of a record's page.
PageName = tuple[str, str]


class ReferredRow(NamedTuple):
    """The row that a reference means: its ``page``, and its own ``reference`` and ``number`` there.

    For a row that was ``deleted`` on some date, these are the last that it had.
    """

    page: PageName
    reference: str
    number: str
    deleted: date | None = None


class PageReferences(NamedTuple):
    """The ``numbers`` and ``references`` of a page's rows in order, and the row of every reference it gave.

    ``earlier`` has the row that a reference meant before an older release gave it to another one.
    """

    numbers: tuple[str, ...]
    references: tuple[str, ...]
    given: Mapping[str, ReferredRow]
    earlier: Mapping[str, ReferredRow]
