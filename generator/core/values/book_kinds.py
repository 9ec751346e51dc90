"""Derives the kind of an owner or an account from the village's own name for it.

A book is the money of one owner in one account. Each kind has a standard word, which rules and other tables
use: 二组 (Group 2) is a 组级集体 (group collective), and 专户 (special account) is 银行 (bank).
"""

from __future__ import annotations

import re
from enum import Enum
from functools import lru_cache


class OwnerKind(Enum):
    """Whose money a book holds. The value is the standard word."""

    COMMITTEE = "村委会"
    COOPERATIVE = "村集体"
    GROUP = "组级集体"
    UNKNOWN = ""


class AccountKind(Enum):
    """Where a book's money is kept. The value is the standard word."""

    CASH = "现金"
    BANK = "银行"
    DEPOSIT = "定期存款"
    UNKNOWN = ""


# The owner of a ledger that names none.
UNNAMED_OWNER = "集体"
NUMERAL = "[一二三四五六七八九十0-9]{1,3}"
_DIGITS = str.maketrans("一二三四五六七八九", "123456789")
# The first match decides: a group may have a cooperative of its own, and a fixed deposit is at a bank.
_OWNERS = (
    (OwnerKind.GROUP, rf"组(?!织)|{NUMERAL}(?:社(?!区)|队)|生产队|自然村|屯$|(?<![a-z])group(?![a-z])"),
    (OwnerKind.COMMITTEE, "[村居]民?委|committee"),
    (OwnerKind.COOPERATIVE, "合作社|经济社|联合?社|村级?集体|集体经济|co-?op|village collective"),
)
_ACCOUNTS = (
    (AccountKind.DEPOSIT, "定期|定存|存单|(?:fixed|term|time).?deposit"),
    (AccountKind.CASH, "(?<!非)现金|备用金|(?<!non-)cash"),
    (
        AccountKind.BANK,
        "银行|[农工建中商]行|邮储|信用社|农信|存款|存折|活期|(?:基本|一般|专用?|代管|对公)账?户|bank",
    ),
)


@lru_cache(maxsize=1_024)
def owner_kind(name: str) -> OwnerKind:
    """Return the kind of owner that ``name`` states."""
    return next((kind for kind, words in _OWNERS if re.search(words, name.lower())), OwnerKind.UNKNOWN)


@lru_cache(maxsize=1_024)
def account_kind(name: str) -> AccountKind:
    """Return the kind of account that ``name`` states. 现金及银行存款 (cash and bank) has no single kind."""
    kinds = [kind for kind, words in _ACCOUNTS if re.search(words, name.lower())]
    if not kinds or (AccountKind.CASH in kinds and len(kinds) > 1):
        return AccountKind.UNKNOWN
    return kinds[0]


def standard_name(role: str, name: str) -> str:
    """Return the standard word for the name of an "entity" or an "account"; "" if its kind is unknown."""
    if role == "account":
        return account_kind(name).value
    kind = owner_kind(name)
    # An urban community has a residents' committee.
    if kind is OwnerKind.COMMITTEE and re.search("居民?委|resident", name.lower()):
        return "居委会"
    return kind.value


@lru_cache(maxsize=1_024)
def group_number(name: str) -> int | None:
    """Return the number of a group whose name says nothing else: 12 for 十二组, 第12村民小组 or Group 12."""
    match = re.fullmatch(f"第?({NUMERAL})(?:村民|居民)?小?[组社队]|group ?([0-9]{{1,3}})", name.lower())
    if match is None:
        return None
    tens, ten, ones = (match[1] or match[2]).translate(_DIGITS).partition("十")
    if not ten:
        return int(tens)
    return 10 * int(tens or 1) + int(ones.strip("十") or 0)


@lru_cache(maxsize=1_024)
def short_group_name(name: str) -> str:
    """Return a group's name without the place before its number: 三组 for 东三组; "" if it has no place."""
    match = re.fullmatch(rf"\D+?(第?{NUMERAL}(?:村民|居民)?小?组)", name)
    return match[1] if match and group_number(name) is None else ""


def released_group_name(name: str) -> str:
    """Return the name that version 0.6 took from a title with the owner ``name``."""
    short_name = short_group_name(name)
    # Version 0.6 found no group at all in a name such as 永和三组, so there is no short name to keep.
    if not short_name or name.endswith(f"和{short_name}"):
        return name
    return short_name


def owner_rank(name: str) -> tuple[bool, int]:
    """Return a sort key that puts the village's own bodies first, and then its groups by number."""
    return owner_kind(name) is OwnerKind.GROUP, group_number(name) or 0


def owner_identity(name: str) -> str:
    """Return what all spellings of a name have in common: a group's place and number, or an owner's kind."""
    if short_name := short_group_name(name):
        return f"{name.removesuffix(short_name)}{group_number(short_name)}"
    if owner_kind(name) is OwnerKind.GROUP:
        return str(group_number(name) or name)
    return standard_name("entity", name) or name
