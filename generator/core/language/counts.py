"""Counts that several reports print. Each number has its own message, and so its own plural form."""

from __future__ import annotations

from generator.core.language.translate import NP_, join_texts, ngettext


def finding_counts(errors: int, warnings: int) -> str:
    """Return how many findings there are, such as "1 error, 2 warnings"."""
    counts = (
        ngettext("{count} error", "{count} errors", errors).format(count=errors),
        ngettext("{count} warning", "{count} warnings", warnings).format(count=warnings),
    )
    return join_texts(NP_("clauses", ", "), counts)
