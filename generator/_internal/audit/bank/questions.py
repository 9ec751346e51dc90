"""What a person must answer before a month is marked, and for how long an explanation holds."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from typing import NamedTuple

from generator._internal.audit.bank.bank_files import Explanation
from generator._internal.audit.bank.pair_lines import grouped
from generator._internal.checks.bank_marks.lines import BankAccount, Line, Statement
from generator._internal.model.flag import short_digest
from generator._internal.model.period import Period

# Matched lines, and why that needs a person's word.
Doubt = tuple[tuple[Line, ...], str]


class Question(NamedTuple):
    """Whether the ``doubts`` of a month are true matches, or why an ``account`` has no statement of it."""

    reference: str
    explanation: Explanation | None
    doubts: Sequence[Doubt] = ()
    account: BankAccount | None = None


def questions_of(
    month: Period, own: Sequence[Statement], doubts: Sequence[Doubt], said: Mapping[str, Explanation]
) -> Iterator[Question]:
    """Yield the questions of a month; ``own`` are its entity's statements, from the oldest on."""
    for account in dict.fromkeys(statement.account for statement in own):
        statements = [statement for statement in own if statement.account == account]
        last = next((s for s in reversed(statements) if s.month <= month), None)
        # Money may pass through an empty account, and one that begins with money has a past.
        if (last.month < month and not last.closing) if last else statements[0].opening:
            reference = _reference("H", str(account.number), last.month.text if last else "")
            yield Question(reference, said.get(reference), account=account)
    if doubts:
        facts = sorted(fact for lines, _why in doubts for line in lines for fact in _facts(line))
        facts += sorted(short_digest(*x.sellers)[:2] for lines, _why in doubts for x in lines if x.sellers)
        reference = _reference("Q", own[0].account.entity, month.text, *facts)
        yield Question(reference, said.get(reference), doubts)


def references(entity: str, lines: Iterable[Line]) -> dict[Line, str]:
    """Return a name for each line, which changes with its day, its amount, its words and its party."""
    seen, found = Counter[tuple[str, ...]](), {}
    for line in lines:
        seen[facts := _facts(line)] += 1
        found[line] = _reference("Z" if line.row else "Y", entity, *facts, str(seen[facts]))
    return found


def _facts(line: Line) -> tuple[str, ...]:
    # So little of the private words that no name can be guessed from it.
    private = short_digest(line.text, line.party, line.more)[:2]
    return str(line.day), f"{line.amount:.2f}", line.text if line.row else str(line.account), private


def _reference(letter: str, *facts: str) -> str:
    return (letter + short_digest(*facts)[:7]).upper()


def settled(explained: Iterable[Line]) -> set[Line]:
    """Return the lines that cancel each other: in twos, all of a month, or all that are left."""

    def effect(line: Line) -> Decimal:
        return -line.amount if line.row else line.amount

    lines, found = sorted(explained, key=lambda line: line.day), set[Line]()
    by_effect = grouped(lines, effect)
    for own in by_effect.values():
        found.update(own[: len(by_effect.get(-effect(own[0]), ()))])
    for key in (lambda line: line.day.replace(day=1), lambda _line: True):
        for group in grouped((line for line in lines if line not in found), key).values():
            found.update(() if sum(map(effect, group)) else group)
    return found
