"""Findings of a whole county come back in reading order."""

from __future__ import annotations

import random
from dataclasses import replace
from typing import Any

from generator.check.reports.finding_json import finding_as_dict, finding_from_dict
from generator.check.reports.finding_store import FindingDicts, FindingStore
from generator.core.values.finding import Finding, Place


def finding(village: int, number: int, severity: str = "warning") -> Finding:
    return finding_from_dict(
        {
            "file": f"content/t{village % 40:02}/v{village:04}/finance/2026-{number % 10:02}.csv",
            "line": number % 7 or None,
            "column": ("摘要", "金额", None)[number % 3],
            "code": f"code-{number % 2}",
            "severity": severity,
            "message": f"第{number}笔的金额和凭证不一致",
            "hint": "请核对凭证以后改正，并在备注里说明原因",
        }
    )


def test_findings_are_read_in_order_of_file_line_column_and_code_however_they_came():
    findings = [finding(village, number) for village in range(30) for number in range(20)]
    findings.append(replace(finding(3, 4, "error"), place=Place("content/\udce9.csv")))
    random.Random(1).shuffle(findings)
    store = FindingStore()
    for start in range(0, len(findings), 50):
        store.add(findings[start : start + 50])

    def place(finding: Finding) -> tuple[Any, ...]:
        return finding.place.file, finding.place.line or 0, finding.place.column or "", finding.code

    assert list(store) == sorted(findings, key=place)
    assert (len(store), store.errors) == (601, 1)
    assert [file for file, _own in store.by_file()] == sorted({finding.place.file for finding in findings})


def test_a_store_and_its_dicts_contain_only_what_was_added():
    added = finding(1, 1)
    other = finding(1, 2)
    store = FindingStore()
    store.add([added])

    assert added in store
    assert other not in store
    assert finding_as_dict(added) in FindingDicts(store)
    assert finding_as_dict(other) not in FindingDicts(store)
