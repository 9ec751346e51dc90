"""What contract-above-offer asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.works.overruns import ContractAboveOffer
from tests.support.flags.registers import tender
from tests.support.flags.small_cases import (
    auction,
    decision,
    outcomes,
    road,
    village,
)

CASES = {
    "both records have the higher price": (road(合同价=131000) | tender(合同价=131000), ["flag 5000"]),
    "only the tender is on record": (tender(合同价=131000), ["flag 5000"]),
    "a meeting added as much": (road(合同价=131000) | tender(合同价=131000) | decision("追加", 5000), []),
    "two lots": (
        road(合同价=252000) | tender() | tender(day="2026-06-04", 项目="边沟", 项目号="2020-01"),
        [],
    ),
    "the village gets more": (auction(合同价=25000), []),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(ContractAboveOffer(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = ContractAboveOffer().find(village(tmp_path, CASES["both records have the higher price"][0]))

    assert ContractAboveOffer.example.endswith(flag.message)
