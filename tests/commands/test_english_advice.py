"""What commands tell an English county is true, and can be followed without Chinese."""

from __future__ import annotations

import pytest

from tests.support.english_county import ELECTION, PAYEES, VILLAGE, EnglishCounty

pytestmark = pytest.mark.slow

LEDGER = """date,description,category,income,expense,voucher_number
2026-09-01,Opening balance,,41000,,
2026-09-06,Bank loan,Borrowed,1000,,V-001
2026-09-19,Pump house,Roofing,,490,V-002
"""


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> EnglishCounty:
    county = EnglishCounty(tmp_path_factory.mktemp("advice"))
    schema = (county.root / "schemas/finance.yaml").read_text("utf-8")
    constraint = 'role: voucher\n    constraints: {pattern: "V-[0-9]{3}"}'
    county.write("schemas/finance.yaml", schema.replace("role: voucher", constraint))
    county.write(f"{VILLAGE}/finance/2026-09.csv", LEDGER)
    county.write(f"{VILLAGE}/finance/2026-10.csv", LEDGER.replace("-09-", "-10-").replace("V-002", "2"))
    men = ELECTION + "".join(
        f"  - {{name: {name}, post: Member, votes: 400, result: elected}}\n"
        for name in ("Li Bing", "Ma Ding")
    )
    county.write(f"{VILLAGE}/election/2026-09-20.yaml", "type: general\n" + men.replace("}", ", sex: male}"))
    county.write(
        f"{VILLAGE}/election/2026-09-21.yaml", ELECTION + "polls: [{Voted: 702, Valid ballots: 690}]\n"
    )
    county.write(f"{VILLAGE}/现金/2026-09.csv", LEDGER)
    county.write("content_private/qingxi/qingshi/subsidy/2026Q3--farmland.csv", PAYEES)
    return county


@pytest.fixture(scope="module")
def report(county: EnglishCounty) -> str:
    return county.run("check", VILLAGE, "--workers", "1", code=1)


@pytest.mark.parametrize(
    "advice",
    [
        "Lists in content_private/ are ignored",
        "Use the required format (the pattern V-[0-9]{3})",
        "There is no disclosure item “现金”",
        "item,column,word,standard",
        "finance,category,Roofing,CATEGORY",
        "the record lists 0 as “Female”",
        "voting_rounds, seats_to_fill",
    ],
)
def test_check_gives_advice_in_english(report: str, advice: str):
    assert advice in report


def test_displaying_a_list_keeps_the_register_in_english(county: EnglishCounty):
    before = (
        "item,period,times,type,prepared_by,reviewed_by,review_date,posted_from,posted_until,place,note\n"
        "finance,2026-09,1,Disclosure,Clerk,Supervision committee,2026-10-09,2026-10-09,2026-11-08,Board,\n"
    )
    register = county.write(f"{VILLAGE}/publications.csv", before)

    county.import_list(PAYEES, "--display")

    assert register.read_text("utf-8").startswith(before)
    assert ",2026Q3--farmland,1,Disclosure," in register.read_text("utf-8")
