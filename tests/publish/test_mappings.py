"""A village's mappings.yaml is a logged input, and each version of a table keeps its own mapping."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.publish.shown_county import AUGUST, ShownCounty

pytestmark = pytest.mark.slow

MAPPINGS = "content/qingxi/qingshi/mappings.yaml"
PAGE = "finance/2026-08/index.html"


@pytest.fixture
def county(county: ShownCounty) -> ShownCounty:
    """Return a published county whose August has two unknown columns of text, of which one is shown."""
    header, *rows = (county.root / AUGUST).read_text("utf-8-sig").splitlines()
    header = header.replace("摘要", "甲甲") + ",乙乙"
    county.write(AUGUST, "\n".join([header, *(f"{row},另一种说法" for row in rows)]) + "\n")
    county.write(MAPPINGS, f"finance:\n  - headings: [{header}]\n    columns: {{甲甲: 摘要, 乙乙: ''}}\n")
    county.publish()
    return county


def test_a_broken_or_emptied_mapping_leaves_the_published_table_online(county: ShownCounty):
    published = county.served("data/finance-2026-08.csv")

    for text in ("finance: [", "finance: []\n"):
        county.write(MAPPINGS, text)
        county.publish()

        assert county.served("data/finance-2026-08.csv") == published
        assert county.correction_summaries() == []


def test_the_diff_reads_a_broken_mapping_as_the_last_readable_one_before_it(county: ShownCounty):
    readable = (county.root / MAPPINGS).read_text("utf-8")
    county.write(MAPPINGS, "finance: [")
    county.commit()
    county.write(MAPPINGS, readable.replace("甲甲: 摘要, 乙乙: ''", "甲甲: '', 乙乙: 摘要"))
    county.commit("--message", "Correction-Reason: 摘要选错了列")

    assert "另一种说法" in cunwu("diff", "HEAD~1", "HEAD", cwd=county.root).stdout
    assert "另一种说法" not in cunwu("diff", "HEAD~2", "HEAD~1", cwd=county.root).stdout


def test_a_changed_currency_is_a_correction_of_every_month(county: ShownCounty, tmp_path: Path):
    county.append(MAPPINGS, "    currency: EUR\n")
    county.commit("--message", "Correction-Reason: 币种写错了")
    county.publish()

    months = list((county.root / AUGUST).parent.glob("*.csv"))
    assert [correction[1] for correction in county.correction_summaries()] == ["改动"] * len(months)
    assert "EUR" in county.served(PAGE)
    assert "以 EUR 记账" in (tmp_path / "www/current/index.html").read_text("utf-8")
    assert "村里改了记账币种" in county.served("corrections/index.html")
    assert "币种写错了" in county.served("corrections/index.html")
    county.run("verify")


def test_the_diff_driver_reads_the_old_version_with_its_own_mapping(county: ShownCounty, tmp_path: Path):
    new = county.root / AUGUST
    old = tmp_path / "old.csv"
    old.write_bytes(new.read_bytes())
    blob = county.git("rev-parse", f"HEAD:{AUGUST}").strip()
    for file in (AUGUST, MAPPINGS):
        county.write(file, (county.root / file).read_text("utf-8").replace("甲甲", "丙丙"))

    output = county.run("diff", "--driver", AUGUST, old, blob, "100644", new, "0" * 40, "100644")

    assert "甲甲" not in output
    assert len(output.splitlines()) == 2
