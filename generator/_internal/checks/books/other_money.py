"""The words for a fixed deposit."""

from __future__ import annotations

from generator._internal.system.lazy_regex import lazy_regex

FIXED_DEPOSIT = lazy_regex(
    "定期存|[转存]入?.{0,4}定期|定期(?:到期|转|支取)|定存|存单|(?:结构性|通知|协定)存款"
)
