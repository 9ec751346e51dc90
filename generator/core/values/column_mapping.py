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
    """What a clerk confirmed for the sheets of one village and item."""

    # The column for each heading; "" leaves the heading out.
    columns: Mapping[str, str] = field(default_factory=dict)
    # The schema's word for each pair of a column and a spelling. In a mapping with ``headings``, this maps a
    # heading and a word below it to "income" or "expense".
    values: Mapping[tuple[str, str], str] = field(default_factory=dict)
    # The value in all rows of each column that the sheet lacks.
    constants: Mapping[str, str] = field(default_factory=dict)
    # If set, the mapping applies only to tables with exactly these headings.
    headings: tuple[str, ...] = ()
    # Either "day-first" or "month-first".
    dates: str = ""
    # This is "comma" for numbers such as 1.234,50.
    decimals: str = ""
    # This is "negative" if money out has a minus sign or brackets.
    payments: str = ""
    # An ISO 4217 code.
    currency: str = ""
    # The keys of OPTIONAL_ROLES whose cells an entry may lack.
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
    if shared is None:
        return list(mappings)
    return [*(with_shared(mapping, [shared]) for mapping in mappings), shared]
