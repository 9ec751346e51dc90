"""The words for totals and balances, in both languages."""

import pytest

from generator.read.formats.cells.row_words import Role, explains_receipt, proposed_role


@pytest.mark.parametrize(
    ("label", "role"),
    [
        ("Total of Grants Paid", Role.TOTAL),
        ("All households", Role.TOTAL),
        ("全体农户", Role.TOTAL),
        ("All weather pitch", None),
        ("Cash on hand", Role.BALANCE),
        ("Balance of the pond lease", None),
        ("Straightforward repairs", None),
        ("10月余额", Role.CLOSING),
        ("10月财务收支上月结转", Role.OPENING),
    ],
)
def test_a_label_suggests_a_role_in_october(label, role):
    assert proposed_role(label, 10) is role


@pytest.mark.parametrize(
    ("label", "is_explained"),
    [("Hall hire", True), ("收上月电费", True), ("Grant left over", False), ("上届移交经费", False)],
)
def test_money_from_before_is_not_an_explained_receipt(label, is_explained):
    assert explains_receipt(label) is is_explained
