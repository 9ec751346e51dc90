"""Posters of a county with a publication log: they carry its head, unless the log does not hold."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime
from pathlib import Path

import pytest

from generator.core.values.publication_log import NAME as LOG
from generator.publish.builder.posters.render_posters import open_posters
from generator.render.village.poster_page import resources_for
from tests.support.pages.drawing import SmallCounty, ledger
from tests.support.publish.log_entries import next_entry

pytestmark = pytest.mark.slow

DAY, NOON = date(2026, 10, 20), datetime(2026, 10, 20, 12, tzinfo=UTC)


def test_a_poster_gets_the_head_of_a_valid_log_only(tmp_path: Path):
    county = SmallCounty(tmp_path / "county")
    first = next_entry(b"", {"a": "1" * 64}, moment=NOON, as_of=DAY, engine="1", site="0" * 64)
    log = first.line() + b"\n"
    second = next_entry(log, {"a": "2" * 64}, moment=NOON, as_of=DAY, engine="1", site="0" * 64)

    assert open_posters(county.root, "liuhe", DAY).log_head == ""
    county.write(LOG, log + second.line() + b"\n")
    assert open_posters(county.root, "liuhe", DAY).log_head == second.digest
    county.write(LOG, log.replace(b"1", b"2") + second.line() + b"\n")
    assert open_posters(county.root, "liuhe", DAY).log_head == ""


def test_a_poster_is_printed_though_the_head_of_the_log_resembles_an_account(tmp_path: Path):
    county = SmallCounty(tmp_path / "county")
    county.put("finance/2026-09.csv", ledger("1,上月结转,村集体,银行,上月结转,,,1000.00"))
    posters = replace(open_posters(county.root, "liuhe", DAY), log_head="6206361075741409" * 4)
    (resource,) = resources_for(posters.village_data, "2026-09")

    assert "6206-3610-7574-1409" in posters.html_of(resource)
