"""Masks personal data in a lazy message, so that the masked sentence can still be translated.

A "lazy" message remembers its template and the values of its placeholders ("facts"); see ``translate``.
"""

from __future__ import annotations

from generator.core.language.translate import FormattedMessage, JoinedMessage, LazyMessage, LazyText


def masked_message(text: str, secret: str, mask: str) -> str:
    """Return ``text`` with ``mask`` in place of each ``secret``, which is removed from its facts too.

    The result is plain text if masking the facts does not give the same sentence, as when a secret spans two.
    """
    if secret not in text:
        return text
    masked = text.replace(secret, mask)
    rebuilt = masked
    if isinstance(text, FormattedMessage):
        facts = {
            name: masked_message(_as_text(fact), secret, mask) if secret in str(fact) else fact
            for name, fact in text.facts.items()
        }
        rebuilt = _formatted(text.message, facts) or masked
    elif isinstance(text, JoinedMessage):
        rebuilt = LazyMessage(text.mark).join(masked_message(part, secret, mask) for part in text.parts)
    return rebuilt if rebuilt == masked else masked


def _as_text(fact: object) -> str:
    return fact if isinstance(fact, LazyText) else str(fact)


def _formatted(message: str, facts: dict[str, object]) -> str:
    try:
        return FormattedMessage(message, facts, str.format(message, **facts))
    except ValueError:
        # A masked number is text, which a numeric format refuses.
        return ""
