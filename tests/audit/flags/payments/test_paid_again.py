"""One amount for one matter is paid once."""

from __future__ import annotations

import pytest

from generator.audit.flags.payments.repeats import PaidAgain
from tests.support.flags.books import books_of
from tests.support.flags.entries import outcomes, paid
from tests.support.flags.officers import parties

ROOF = paid("03-05,村部屋顶维修,维修养护,3600", "04-09,修村部屋顶款,其他支出,3600")
WAGES = [f"0{n}-25,{n} 月保洁员工资,环境卫生,2400" for n in range(1, 7)]
CASES = {
    "the example": (ROOF, "flag 3600"),
    "two payees": (ROOF | parties("2026-03-05,,3600,田大壮,,", "2026-04-09,,3600,向小山,,"), ""),
    "an odd amount in other words": (
        paid("03-05,水泵大修,维修养护,1980", "04-09,抽水机,维修养护,1980"),
        "flag 1980",
    ),
    "one payee in other words": (
        paid("03-05,屋顶,维修养护,3600", "04-09,补漏,维修养护,3600")
        | parties("2026-03-05,,3600,田大壮,,", "2026-04-09,,3600,田大壮,,"),
        "flag 3600",
    ),
    "small and round": (paid("03-05,购打印纸,办公费,300", "04-09,购打印纸,办公费,300"), "gap 300"),
    "instalments": (paid("03-05,旋耕机第一期款,其他支出,3150", "04-05,旋耕机第二期款,其他支出,3150"), ""),
    "monthly wages": (paid(*WAGES), ""),
    "one month again": (paid(*WAGES, "05-02,3 月保洁员工资,环境卫生,2400"), "flag 2400"),
}


@pytest.mark.parametrize(("files", "expected"), CASES.values(), ids=CASES)
def test_one_amount_for_one_matter_is_paid_once(tmp_path, files, expected):
    assert outcomes(PaidAgain(), tmp_path, files) == expected


def test_the_example_of_its_page_is_what_it_says(tmp_path):
    [flag] = PaidAgain().find(books_of(tmp_path, CASES["the example"][0]))
    assert PaidAgain.example.endswith(flag.message)
