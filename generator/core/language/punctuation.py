"""Joins texts with the punctuation of the current language.

Each mark is a message, so a county's catalogue can change it. Under ``lazy_messages`` the result keeps its
parts, and is translated when it is printed. The name of a placeholder then decides whether a plain value is
translated too, which is why several functions have the same punctuation.
"""

from __future__ import annotations

from collections.abc import Iterable

from generator.core.language.translate import _, pgettext


def join_list(names: Iterable[str]) -> str:
    """Return "cash, bank". Chinese separates the members of a list with 、."""
    return _(", ").join(names)


def join_clauses(clauses: Iterable[str]) -> str:
    """Return "12 voted, 9 agreed". Chinese separates the clauses of a sentence with ，."""
    return pgettext("clauses", ", ").join(clauses)


def join_statements(statements: Iterable[str]) -> str:
    """Return "cash agrees; bank differs"."""
    return _("; ").join(statements)


def side_by_side(first: str, second: str) -> str:
    """Return two texts with a space between them, which Chinese leaves out."""
    return _("{first} {second}").format(first=first, second=second)


def as_sentence(text: str) -> str:
    """Return ``text`` with a full stop."""
    return _("{text}.").format(text=text)


def as_aside(note: str) -> str:
    """Return " (note)", to be appended to another text."""
    return _(" ({place})").format(place=note)


def in_quotes(label: str) -> str:
    """Return ``label`` in quotation marks."""
    return _("“{label}”").format(label=label)


def with_hint(message: str, hint: str) -> str:
    """Return "The file is empty. Save it again", without a final full stop."""
    return message + _(". ") + hint


def with_period(subject: str, period: str) -> str:
    """Return "Finances, May 2026". Chinese puts the period first."""
    return _("{what}, {period}").format(what=subject, period=period)


def with_label(label: str, details: object) -> str:
    """Return "label: details"."""
    return _("{title}: {details}").format(title=label, details=details)


def with_title(title: object, text: str) -> str:
    """Return "title: text". A plain ``text`` may quote a record, and is never translated."""
    return _("{title}: {text}").format(title=title, text=text)


def with_note(name: str, note: object) -> str:
    """Return "name (note)"."""
    return _("{place} ({words})").format(place=name, words=note)


def with_term(name: str, term: str) -> str:
    """Return "name (term)". A ``term`` that the schemas have, such as a unit or an owner, is translated."""
    return _("{name} ({unit})").format(name=name, unit=term)


def with_qualifier(text: str, qualifier: str) -> str:
    """Return "text (qualifier)". A plain ``text`` may quote a record, and is never translated."""
    return _("{text} ({qualifiers})").format(text=text, qualifiers=qualifier)
