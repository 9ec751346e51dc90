"""An import asks about a title once, and saves the answer in private."""

from __future__ import annotations

import pytest

from tests.support.english_county import PAYEES, EnglishCounty

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def county(tmp_path_factory):
    return EnglishCounty(tmp_path_factory.mktemp("misfiled"))


def test_an_answer_serves_the_same_wording_and_no_other(county):
    asked = county.import_list("Applications\n" + PAYEES, code=1)

    county.import_list("Applications 2026\n" + PAYEES, "--map", "title-words:Applications=accept")

    assert "sheet-other-list" in asked
    assert "applications" in next(county.root.parent.glob("county-private/**/answers.yaml")).read_text(
        "utf-8"
    )
    county.import_list("Applications\n" + PAYEES)
    assert "sheet-other-list" in county.import_list("Rejected applications\n" + PAYEES, code=1)


def test_an_imported_tally_may_not_be_labelled_as_another_villages(county):
    tally = county.write(
        "../tally.csv", "Village: Willow\nname,post,votes,result\nZhou Jia,Chair,421,elected\n"
    )
    where = ("--village", "qingshi", "--item", "election", "--period", "2026-04-18")

    assert "title-village" in county.run("import", tally, *where, code=1)
