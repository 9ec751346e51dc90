"""The county's report on corrections, when it is limited to some paths."""

from __future__ import annotations

from datetime import date

import pytest

from generator.compare.corrections.county_corrections import read_county_corrections
from generator.core.config.county_config import load_config
from tests.support.flags.paid_twice import small_county
from tests.support.git.recording import Records
from tests.support.sample import AS_OF

pytestmark = pytest.mark.slow

YEAR = (date(2026, 1, 1), AS_OF)


@pytest.fixture(scope="module")
def config(tmp_path_factory):
    root = small_county(tmp_path_factory.mktemp("county"))
    Records(root).commit("2026-10-15")
    return load_config(root)


@pytest.mark.parametrize(
    "path", ["content/qingxi", "content/qingxi/qingshi", "content/qingxi/qingshi/finance/2026-08.csv"]
)
def test_a_report_on_a_path_is_that_part_of_the_whole_and_reads_no_other_village(config, path, villages_read):
    whole = read_county_corrections(config, YEAR, AS_OF)
    expected = tuple(record for record in whole.new if record.path.startswith(path))
    villages_read.clear()
    part = read_county_corrections(config, YEAR, AS_OF, [path])
    assert expected
    assert part.new == expected
    assert "shiqiao" not in villages_read
