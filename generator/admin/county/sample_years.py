"""Adds the earlier years of one village's ledgers to the sample county, so that its charts compare years.

These ledgers are kept outside content/, because most tests build that folder and do not need them.
"""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

_FOLDER = Path(__file__).parent / "files/sample_years"
_VILLAGE = "content/qingxi/qingshi"
_REGISTER = "publications.csv"
_EXTENDED_REGISTER = f"{_VILLAGE}/{_REGISTER}"
# The ledger that opens with the closing balances of the earlier years.
_NEXT_LEDGER = f"{_VILLAGE}/finance/2025-10.csv"


def with_earlier_years(files: Mapping[str, bytes]) -> dict[str, bytes]:
    """Return the sample's ``files`` with the earlier ledgers and their lines in the register.

    A sample without the ledger that continues them is returned unchanged.
    """
    if _NEXT_LEDGER not in files or _EXTENDED_REGISTER not in files:
        return dict(files)
    paths = sorted(_FOLDER.glob("????-??.csv"))
    ledgers = {f"{_VILLAGE}/finance/{path.name}": path.read_bytes() for path in paths}
    _header, _newline, later_lines = files[_EXTENDED_REGISTER].partition(b"\n")
    return {**ledgers, **files, _EXTENDED_REGISTER: (_FOLDER / _REGISTER).read_bytes() + later_lines}
