"""Findings: words filled in, places in reading order, set-up errors that say where."""

from __future__ import annotations

import string

import pytest

from generator.core.language import WORDING
from generator.core.language.findings.arithmetic_findings import ARITHMETIC_WORDING
from generator.core.language.findings.legal_findings import STATUTES
from generator.core.language.findings.record_findings import RECORDS
from generator.core.values.finding import Finding, Place, SetupError, Severity


def test_a_finding_is_put_into_words():
    finding = Finding.of("row-cells", Place("a.csv", 5), cells=4, columns=3)

    assert finding.message == "这一行有 4 格，表头有 3 列"
    assert (finding.code, finding.severity, finding.is_error) == ("row-cells", Severity.ERROR, True)


def test_braces_in_a_cell_are_no_blanks_to_fill():
    finding = Finding.of(
        "cell-enum", Place("a.csv", 2, "账户"), value="{allowed} {0} %s", allowed="现金、银行"
    )

    assert finding.message == "「{allowed} {0} %s」不在可选的内容里"


def test_places_are_ordered_as_one_reads():
    places = [Place("b"), Place("a", 10, "支出"), Place("a", 2, "收入"), Place("a"), Place("a", 2)]

    assert sorted(places, key=lambda place: place.sort_key) == [
        Place("a"),
        Place("a", 2),
        Place("a", 2, "收入"),
        Place("a", 10, "支出"),
        Place("b"),
    ]


@pytest.mark.parametrize(
    ("where", "expected"),
    [
        ({"file": "a.yaml", "line": 3, "key": "name"}, "a.yaml，第 3 行，name：必须填写"),
        ({"file": "a.yaml", "key": "name"}, "a.yaml，name：必须填写"),
        ({"file": "a.yaml"}, "a.yaml：必须填写"),
        ({}, "必须填写"),
    ],
)
def test_a_set_up_error_says_where_as_far_as_it_is_known(where: dict[str, str], expected: str):
    assert str(SetupError("必须填写", **where)) == expected


def test_every_wording_speaks_chinese_says_what_to_do_and_never_accuses():
    for code, wording in WORDING.items():
        words = wording.message + wording.hint
        names = [name for _text, name, *_rest in string.Formatter().parse(words) if name is not None]

        assert wording.severity in ("error", "warning"), code
        assert any("一" <= sign <= "鿿" for sign in wording.hint), code
        assert "违法" not in words, code
        assert not words.endswith(("。", ".")), code
        assert all(map(str.isidentifier, names)), code


# What cannot be true whatever happened in the village: sums, counts, parts of wholes, check marks, and a
# display that ends before it begins. A new code of a law belongs here only if that is so.
ARITHMETIC = {
    *("running-balance", "period-balance", "continuity", "product", "total", "total-missing"),
    "total-stray",
    "of-which-stray",
    *("ballots-exceed", "ballots-split", "ballots-ceiling", "ballots-seats"),
    "product-per-person",
    "ballots-reference",
    *("votes-split", "sums", "limits", "counts", "part-totals", "ratio", "of-which"),
    *("sum-in-words", "not-negative", "cross-total", "credit-code", "display-order"),
}


def test_a_law_holds_a_record_back_only_for_what_cannot_be_true():
    errors = {
        code for code, wording in (ARITHMETIC_WORDING | STATUTES).items() if wording.severity == "error"
    }

    assert errors == ARITHMETIC


def test_display_order_is_the_only_statute_finding_that_is_an_error():
    assert {code for code, w in STATUTES.items() if w.severity == "error"} == {"display-order"}


def test_an_unreadable_table_is_held_back_and_a_merely_odd_one_is_not():
    warnings = {code for code, wording in RECORDS.items() if wording.severity == "warning"}

    assert warnings == {
        "amount-missing",
        "text-struck",
        "editions-unordered",
        "transfer-half",
        "account-unknown",
        "balance-negative",
        "closing-differs",
        "closing-includes",
        "statement-differs",
        *("counter-account-unused", "sub-account-cut", "sub-account-name"),
        *("ledger-differs", "mark-unreadable", "parties-unfit", "parties-unreadable"),
        *("cell-characters-lost", "cell-damaged"),
        *("extra-unshown", "line-unread", "links-unread", "changed-record-missing"),
        *("link-unknown", "remark-differs", "value-varies", "votes-beyond-winners"),
        *("debt-side", "party-is-village"),
        *("file-unexpected", "list-missing", "register-stray", "seal-missing", "yaml-comment", "yaml-folded"),
        *("period-outside", "privacy-unused", "rule-unused", "category-unstated", "words-unread"),
        *("balance-gap", "numbering-unclear", "shown-withdrawn", "list-waiting", "outgoing-unnamed"),
    }
