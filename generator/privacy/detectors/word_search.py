"""Builds expressions that search a long text for many words in one fast pass.

For example, 出院 is searched as 院 with a look back at 出, because 出 is common in ledgers.
"""

from __future__ import annotations

import re

# Characters that are common in ledgers. A word is searched from a rarer character, so few positions match.
_COMMON = frozenset(
    "银结电现居出生账拨户类证社三小学服存一年二初中门心大地手家身号实心人行会卡保医高精白因病新留"
    "费工收入补助水车上期月元五四组村同少确结开送就建监供两自安先流难早"
)


def by_rare_char(words: list[str]) -> str:
    """Return an expression that matches within any of the words, from the word's first rare character."""
    endings: dict[str, list[str]] = {}
    for word in words:
        index = next((offset for offset, char in enumerate(word) if char not in _COMMON), 0)
        before = f"(?<={re.escape(word[: index + 1])})" if index else ""
        endings.setdefault(word[index], []).append(before + word[index + 1 :])
    return "|".join(f"{re.escape(char)}(?:{'|'.join(rest)})" for char, rest in endings.items())
