"""The names of a book state the kinds of its owner and its account."""

from __future__ import annotations

import pytest

from generator.core.values.book_kinds import AccountKind, OwnerKind
from generator.subjects.finance.books import book_in, book_named
from tests.support.counties import sample_config
from tests.support.subjects.ledgers import CASH


@pytest.mark.parametrize(
    ("owner", "account", "kinds"),
    [
        ("村民委员会", "备用金", (OwnerKind.COMMITTEE, AccountKind.CASH)),
        ("村集体经济组织", "专户", (OwnerKind.COOPERATIVE, AccountKind.BANK)),
        ("三组股份经济合作社", "农商行定期存款", (OwnerKind.GROUP, AccountKind.DEPOSIT)),
        ("Group 2", "Fixed deposit", (OwnerKind.GROUP, AccountKind.DEPOSIT)),
        ("茶场", "非现金", (OwnerKind.UNKNOWN, AccountKind.UNKNOWN)),
    ],
)
def test_a_name_has_the_kind_that_it_states(owner: str, account: str, kinds: tuple[OwnerKind, AccountKind]):
    book = book_named(owner, account)

    assert (book.owner.kind, book.account.kind) == kinds
    assert book.is_deposit == (AccountKind.DEPOSIT in kinds)


def test_the_default_of_a_column_names_no_owner():
    schema = sample_config().catalogue.versions["finance"][-1].schema
    owner = schema.field_named("主体")

    assert book_in([owner, schema.field_named("账户")], [owner.default, CASH]) == book_named("", CASH)
