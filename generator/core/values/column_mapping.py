"""A clerk's answers about the columns of a table."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

DECIMAL_COMMA = "comma"
NEGATIVE_PAYMENTS = "negative"
# The cells that a mapping may allow an entry to lack, each with the role of its column.
OPTIONAL_ROLES = {"date": "date", "description": "lead"}


@dataclass(frozen=True, slots=True)
class ColumnMapping:
    """What a clerk confirmed for the sheets of one village and item.

    ``columns`` maps a heading to a column ("" leaves it out), ``values`` a column and a spelling to the
    word that the schema allows, ``constants`` a column that the sheet lacks to what appears in all its rows.
    A mapping with ``headings`` serves only tables with exactly those. Its ``values`` map a heading and a word
    below it to "income" or "expense". ``dates`` is day-first or month-first.
    ``decimals`` is "comma" for 1.234,50. ``payments`` is "negative" if money out has a minus or brackets.
    ``currency`` is an ISO 4217 code, and ``optional`` has keys of OPTIONAL_ROLES.
    """

    columns: Mapping[str, str] = field(default_factory=dict)
    values: Mapping[tuple[str, str], str] = field(default_factory=dict)
    constants: Mapping[str, str] = field(default_factory=dict)
    headings: tuple[str, ...] = ()
    dates: str = ""
    decimals: str = ""
    payments: str = ""
    currency: str = ""
    optional: tuple[str, ...] = ()

    @property
    def notation(self) -> dict[str, str]:
        """Return the answers about how entries are written, as keys and values of mappings.yaml."""
        answers = {"dates": self.dates, "decimals": self.decimals, "payments": self.payments}
        answers["currency"] = self.currency
        answers["optional"] = f"[{', '.join(self.optional)}]" if self.optional else ""
        return {key: answer for key, answer in answers.items() if answer}

    @property
    def digest(self) -> str:
        """Return a short identifier of a mapping with headings, which the publication log records."""
        answers: list[object] = [sorted(self.headings), sorted(self.columns.items()), self.notation]
        if self.values:
            answers.append(sorted(self.values.items()))
        return hashlib.sha256(json.dumps(answers).encode()).hexdigest()[:12]


def shared_answers(mappings: Sequence[ColumnMapping]) -> ColumnMapping | None:
    """Return the answers that apply to a village's whole ledger, as a mapping without headings."""
    currency = next((mapping.currency for mapping in mappings if mapping.currency), "")
    optional = tuple(sorted({name for mapping in mappings for name in mapping.optional}))
    return ColumnMapping(currency=currency, optional=optional) if currency or optional else None


def with_shared(mapping: ColumnMapping, others: Sequence[ColumnMapping]) -> ColumnMapping:
    """Return ``mapping`` with the ``shared_answers`` of ``others`` added to its own."""
    shared = shared_answers([mapping, *others])
    return replace(mapping, currency=shared.currency, optional=shared.optional) if shared else mapping


def effective_mappings(mappings: Sequence[ColumnMapping]) -> list[ColumnMapping]:
    """Return each mapping with the shared answers, and those answers alone for files with other headings."""
    shared = shared_answers(mappings)
    return [*(with_shared(mapping, [shared]) for mapping in mappings), shared] if shared else list(mappings)
