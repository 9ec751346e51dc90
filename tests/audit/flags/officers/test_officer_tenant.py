"""What officer-tenant asks about, and what it leaves in peace."""

from __future__ import annotations

import pytest

from generator.audit.flags.officers.own_interest import OfficerTenant
from tests.support.flags.small_cases import (
    outcomes,
    pond,
    village,
)

CASES = {
    "the director rents": (pond(承包方="甲青松", 关系="无"), ["flag 24000"]),
    "behind a farm": (pond(承包方="乙山家庭农场"), ["flag 24000"]),
    "as his own relative": (pond(承包方="甲青松", 关系="村干部近亲属"), ["flag 24000"]),
    "it is declared": (pond(承包方="甲青松", 关系="村干部"), []),
    "signed before any roster": (pond(承包方="甲青松", 签订日="2019-01-01"), ["gap 24000"]),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_misuse_is_told_from_honest_records(tmp_path, files, expected):
    assert outcomes(OfficerTenant(), tmp_path, files) == expected


def test_the_pages_example_holds(tmp_path):
    [flag] = OfficerTenant().find(village(tmp_path, CASES["the director rents"][0]))

    assert OfficerTenant.example.endswith(flag.message)
