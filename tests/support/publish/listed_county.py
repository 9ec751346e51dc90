"""A published county with a private list."""

from __future__ import annotations

from pathlib import Path

from tests.support.publish.hooked_server import POSTED_LIST
from tests.support.publish.shown_county import LIST, PERSONS, REGISTER, ShownCounty

RAISED = PERSONS.replace("2.00,月,50.00,100.00", "3.00,月,50.00,150.00")


def county_with_list(folder: Path, line: str = POSTED_LIST, *, seals: bool = True) -> ShownCounty:
    county = ShownCounty(folder)
    county.begin()
    county.write(LIST, PERSONS)
    county.append(REGISTER, line)
    if seals:
        county.run("privacy", "seal")
    county.publish()
    return county


def amounts(county: ShownCounty) -> list[tuple[str, str]]:
    return sorted((kind, money) for _title, kind, money in county.correction_summaries())
