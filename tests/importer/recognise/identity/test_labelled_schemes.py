"""A label names the scheme of a list, and the key above a YAML list never invents one."""

from __future__ import annotations

import pytest

from generator.core.values.period import Period
from generator.importer.recognise.table_identity import GivenIdentity
from tests.support.importer.outcomes import errors, put, sample_item, sample_village

ENTRIES = "\n  - {name: Zhang Jia, amount: 300}\n  - {name: Li Yi, amount: 450}\n"


def imported(name: str, text: str):
    asked = GivenIdentity(village=sample_village("shiqiao"), item="subsidy", period=Period.parse("2026Q4"))
    return put((name, text.encode()), asked=asked)


@pytest.mark.parametrize(
    ("name", "text", "scheme"),
    [
        ("list.yaml", f"subsidy: Old-age allowance\nrows:{ENTRIES}", "高龄津贴"),
        ("list.yaml", f"项目: 清洁炉具\n人员名单:{ENTRIES}", "清洁炉具"),
        ("list.yaml", f"Old-age allowance:{ENTRIES}", "高龄津贴"),
        ("list.yaml", f"recipients:{ENTRIES}", ""),
    ],
)
def test_the_scheme_is_the_one_that_the_file_states(name, text, scheme):
    report = imported(name, text)

    assert errors(report) == []
    assert sample_item("subsidy").scheme_named(report.placed[0].draft.slug) == scheme


@pytest.mark.parametrize("key", ["rows", "HIV support"])
def test_any_other_key_is_asked_about(key):
    report = imported("list.yaml", f"{key}:{ENTRIES}")

    assert [error.partition(":")[2] for error in errors(report)] == ["sheet-column-missing"]
