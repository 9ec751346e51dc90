"""Gives lines stable names, under which explanations of them are stored."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable

from generator.check.bank_marks.lines import MoneyLine
from generator.core.values.flag import short_digest

# Separates the names of lines that a person has matched with each other.
JOINED = "+"
# Separates the names of lines whose match a person has rejected.
PARTED = "/"


def reference_of(letter: str, *facts: str) -> str:
    """Return a short name for ``facts``.

    ``letter`` says what is named: Z a ledger row, Y a bank line, H an account without a statement, and N a
    question about a payee.
    """
    return (letter + short_digest(*facts)[:7]).upper()


def name_of(entity: str, line: MoneyLine, count: int = 1) -> str:
    """Return a name that changes with a line's day, amount, words and party; equal lines share it."""
    # Use only two digits of the private text's digest, so that a payee cannot be guessed from the name.
    private = short_digest(line.text, line.party, line.more)[:2]
    facts = str(line.day), f"{line.amount:.2f}", line.text if line.row else str(line.account), private
    return reference_of("Z" if line.row else "Y", entity, *facts, str(count))


def names_of(entity: str, lines: Iterable[MoneyLine]) -> tuple[str, ...]:
    """Return the names under which a match is stored."""
    return tuple(sorted(name_of(entity, line) for line in lines))


def references(entity: str, lines: Iterable[MoneyLine]) -> dict[MoneyLine, str]:
    """Return a unique name for each line."""
    seen = Counter[str]()
    by_line = {}
    for line in lines:
        name = name_of(entity, line)
        seen[name] += 1
        by_line[line] = name_of(entity, line, seen[name])
    return by_line
