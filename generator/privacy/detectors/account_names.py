"""Finds people among the sub-accounts of a bookkeeping account, as in 内部往来-张某某."""

from __future__ import annotations

from generator.core.config.catalogue.chart import SUB_ACCOUNTS, read_title
from generator.core.names.find_names import find_names
from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.person_names import named_persons

_WORD = lazy_regex(r"[^\W\d_]+")
# A sub-account may also be a kind of money or a place that begins with a surname: 卫生费, 杨家湾.
_FEE_OR_HAMLET = lazy_regex("..[费款税]|.家[村组湾坝沟坪岭坡庄屯寨洼岗塘冲堡营嘴]")


def names_person(sub_account: str) -> bool:
    """Return whether one level of an account seems to name a person."""
    if _FEE_OR_HAMLET.fullmatch(sub_account):
        return False
    return bool(find_names(sub_account) or named_persons(sub_account))


def personal_sub_accounts(account: str) -> list[str]:
    """Return the levels of an account that seem to name a person."""
    title = read_title(account)
    levels = title.sub_accounts if title else _WORD.findall(account)
    return [level for level in levels if level not in SUB_ACCOUNTS and names_person(level)]
