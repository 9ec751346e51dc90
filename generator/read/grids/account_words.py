"""Relates the accounts of the statutory chart to a ledger's standard categories.

An account has *levels*: 应收款-张三 is the account 应收款 (receivables) with the sub-account 张三, a person.
Its *public title* keeps only the levels that are standard words.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from generator.core.config.catalogue.chart import (
    SUB_ACCOUNTS,
    AccountTitle,
    is_chart_category,
    is_kept_by_person,
    read_title,
    resembles_account,
)
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.core.values.table import OF_WHICH
from generator.read.formats.cells.row_words import names_only_a_balance
from generator.read.grids.category_names import has_name, is_debt, split_names
from generator.read.grids.value_spellings import SPELLINGS

# A Chinese name with further levels. Commas and 、 join equals, and so start no level.
_LEVELS = lazy_regex(
    r"(?s)(?P<code>\W*\d{3}[\d\W_]*)?(?P<name>(?!年)[\u4e00-\u9fff]{2,})\d*(?![、，,])[\W_](?P<rest>.+)"
)
_WORD = lazy_regex(r"[^\W\d_]+")
# The start of a line in a statement: 其中 (of which), or a number such as 一、 or (2).
_LINE_START = lazy_regex(rf"^(?:{OF_WHICH}\W*|\W?[一二三四五六七八九十\d]{{1,2}}\W+)")
# "Not disclosed", which is published in place of a debtor's or creditor's name.
_WITHHELD = "不公开"


def spelt_category(word: str, field: Field) -> str:
    """Return the standard category that ``word`` is or spells, or ""."""
    if word in field.words:
        return word
    return next((standard for standard in field.words if word in SPELLINGS.get(standard, ())), "")


def _levels(text: str, field: Field) -> tuple[str, ...]:
    """Return an account's name and its sub-accounts, whether or not the chart has the name."""
    if title := read_title(text):
        return title.name, *title.sub_accounts
    match = _LEVELS.fullmatch(text)
    if match is None or names_only_a_balance(match["name"]):
        return split_names(text, field.words)
    name, *people = split_names(match["name"], field.words)
    words = _WORD.findall(match["rest"])
    if words and is_debt(words[0]) and has_name(name):
        # The debtor is written before the debt.
        return *split_names(words[0], field.words), name, *people, *words[1:]
    return name, *people, *words


def _is_written_as_account(text: str) -> bool:
    """Return whether a cell has sub-accounts, after a code or after a name that is like the chart's."""
    match = _LEVELS.fullmatch(text)
    return match is not None and bool(match["code"] or resembles_account(match["name"]))


def is_account_column(heading: str, cells: Iterable[str]) -> bool:
    """Return whether a column of categories holds accounts, going by its heading or by any of its cells."""
    return "科目" in heading or any(map(_is_written_as_account, set(cells)))


def _is_public(word: str, field: Field) -> bool:
    return word in (*SUB_ACCOUNTS, _WITHHELD) or bool(spelt_category(word, field))


def private_sub_accounts(text: str, field: Field) -> list[str]:
    """Return the sub-accounts of an account that are not standard words, and so may name a person."""
    account = _LINE_START.sub("", text)
    name, *words = _levels(account, field)
    if text.startswith(OF_WHICH) and not words:
        words = [name]
    return [word for word in words if not _is_public(word, field)]


def public_title(text: str, field: Field, *, among_accounts: bool = False) -> str:
    """Return an account without its codes and private sub-accounts. Any other text is returned unchanged.

    A name that the chart lacks is an account if it is written like one, is ``among_accounts``, is money
    owed or held, or comes with a person's name.
    """
    if not field.is_own(text) or spelt_category(text, field):
        return text
    name, *words = _levels(text, field)
    public = [word for word in words if _is_public(word, field)]
    title = "-".join((name, *public))
    if read_title(text):
        return title
    if public == words:
        return text
    is_account = among_accounts or is_debt(name) or _is_written_as_account(text)
    return title if is_account or any(map(has_name, words)) else text


def public_lines(labels: Iterable[str], field: Field) -> Iterator[str]:
    """Yield the labels of a summary statement without their private sub-accounts."""
    whole = ""
    for label in labels:
        text = _LINE_START.sub("", label)
        start = label.removesuffix(text)
        is_part = start.startswith(OF_WHICH)
        if not is_part:
            whole = text
        title = read_title(text)
        if is_part and not title and _is_debtor(text, whole) and not _is_public(text, field):
            yield start + _WITHHELD
        # A sub-account of cash or bank is the name of a book.
        elif private_sub_accounts(text, field) and not (title and title.is_money):
            yield start + public_title(text, field)
        else:
            yield label


def _is_debtor(part: str, whole: str) -> bool:
    """Return whether an "of which" line below the line ``whole`` may name a debtor or creditor."""
    return is_kept_by_person(whole) or (is_debt(whole) and has_name(part))


def public_column(heading: str, cells: Sequence[str], field: Field) -> list[str]:
    """Return what may be published of a schema's ``account_field``."""
    # The column holds the labels of a statement, and not the categories of a ledger.
    if field.role == "lead":
        return list(public_lines(cells, field))
    among_accounts = is_account_column(heading, cells)
    return [public_title(text, field, among_accounts=among_accounts) for text in cells]


def category_of(title: AccountTitle, side: str, field: Field) -> str:
    """Return the category under which an account's money on ``side`` is added up; "" if none is known."""
    meaning = title.meaning(side)
    if meaning is None:
        return ""
    for word in reversed(title.sub_accounts):
        narrower = spelt_category(SUB_ACCOUNTS.get(word, word), field)
        if narrower in meaning.narrower:
            return narrower
    category = meaning.category or title.account
    return category if category in field.words or is_chart_category(category, side) else ""
