"""Writes lists of recipients and tables of totals, and reads them as schemes."""

from __future__ import annotations

from collections.abc import Mapping

from generator.subjects.subsidies.scheme import Scheme, schemes_of
from tests.support.counties import sample_config
from tests.support.subjects.records import read_records

# The titles of the schemes "elderly" and "farmland".
ELDERLY = "高龄津贴"
FARMLAND = "耕地地力保护补贴"


def known_schemes() -> Mapping[str, str]:
    """Return the titles of the schemes that the schema lists, by slug."""
    return sample_config().catalogue.versions["subsidy"][-1].schemes


def paid_list(stem: str, *amounts: object) -> dict[str, str]:
    """Return the file of a list with a household for each amount."""
    rows = (f"{number:03},田某{number},{amount}\n" for number, amount in enumerate(amounts, 1))
    return {f"subsidy/{stem}.csv": "编号,户主,金额\n" + "".join(rows)}


def totals_table(stem: str, *rows: str, columns: str = "") -> dict[str, str]:
    """Return the file of a table of totals. A row has a scheme, an amount, and the further ``columns``."""
    head = f"户数,补贴项目,金额,{columns}".rstrip(",")
    return {f"subsidy_totals/{stem}.csv": f"{head}\n" + "".join(f"9,{row}\n" for row in rows)}


def schemes_in(files: Mapping[str, str]) -> dict[str, Scheme]:
    """Return the schemes that the files name, by key."""
    return schemes_of(read_records(files), known_schemes())
