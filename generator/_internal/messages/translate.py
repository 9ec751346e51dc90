"""Translates messages into the current language, at once or later."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from functools import lru_cache, wraps
from types import MappingProxyType
from typing import Any, TypeVar

from generator._internal.messages.languages import Language

# None means the source language, simplified Chinese: a county with one language pays for no lookups.
_translator: ContextVar[Callable[[str], str] | None] = ContextVar("translator", default=None)
_language: ContextVar[Language | None] = ContextVar("language", default=None)
_terms: ContextVar[Mapping[str, str]] = ContextVar("terms", default=MappingProxyType({}))
_Function = TypeVar("_Function", bound=Callable[..., Any])


def _(message: str) -> str:
    """Return ``message`` in the current language.

    Call it where the text is used. No language is set at import time, so use ``N_`` there.
    """
    translate = _translator.get()
    return message if translate is None else translate(message)


def N_(message: str) -> str:
    """Mark ``message`` for extraction and return it unchanged; ``_`` translates it later."""
    return message


def ngettext(message: str, number: int) -> str:
    """Return the plural form of ``message`` for ``number``, in the current language."""
    language = _language.get()
    return _(message) if language is None else language.counted(message, number)


def translate_term(text: str, figure: str = "") -> str:
    """Return a term of the schemas or settings in the current language; a unit as it follows ``figure``."""
    language = _language.get()
    if language is not None and figure.isdecimal() and text in language.plurals:
        return language.counted(text, int(figure))
    return _terms.get().get(text, text) if language is None else language.terms.get(text, text)


def current_language() -> Language | None:
    """Return the current language; None is the source language."""
    return _language.get()


def cached_per_language(most: int) -> Callable[[_Function], _Function]:
    """Return a decorator that caches a function's last ``most`` results by language and arguments.

    It suits dates, periods and other values that all villages share. Arguments must be
    positional and hashable.
    """

    def decorate(function: _Function) -> _Function:
        # typed=True: a lazy message, or HTML markup, equals the plain string but must not share its entry.
        @lru_cache(maxsize=most, typed=True)
        def cached(_language_key: object, *facts: object) -> Any:
            return function(*facts)

        @wraps(function)
        def wrapper(*facts: object) -> Any:
            return cached(_translator.get(), *facts)

        return wrapper  # type: ignore[return-value]

    return decorate


@contextmanager
def use_language(language: Language | None) -> Iterator[None]:
    """Make ``language`` (None: the source language) the current language for the block."""
    translator_token = _translator.set(language.say if language is not None else None)
    language_token = _language.set(language)
    try:
        yield
    finally:
        _language.reset(language_token)
        _translator.reset(translator_token)


@contextmanager
def use_terms(terms: Mapping[str, str]) -> Iterator[None]:
    """Within the block, say ``terms`` of the source language in other words."""
    token = _terms.set(terms)
    try:
        yield
    finally:
        _terms.reset(token)


@contextmanager
def lazy_messages() -> Iterator[None]:
    """Within the block, return messages in the source language that keep their template and arguments.

    Records are thus checked once, and ``translate_again`` gives their findings in each language.
    """
    translator_token = _translator.set(LazyMessage)
    language_token = _language.set(None)
    try:
        yield
    finally:
        _language.reset(language_token)
        _translator.reset(translator_token)


class LazyMessage(str):
    """A source-language message that keeps its template when it is formatted."""

    __slots__ = ()

    def format(self, /, *places: object, **facts: object) -> FormattedMessage:
        """Return the formatted text, which keeps the message and ``facts``."""
        return FormattedMessage(str(self), facts, str.format(self, *places, **facts))

    def join(self, parts: object) -> str:
        """Return the joined text, which keeps this separator and ``parts``."""
        listed = list(parts)  # type: ignore[call-overload]
        return JoinedMessage(str(self), listed, str.join(self, listed))


class FormattedMessage(str):
    """A source-language text that keeps the message and the facts that it was formatted from."""

    __slots__ = ("facts", "message")

    message: str
    facts: dict[str, object]

    def __new__(cls, message: str, facts: dict[str, object], text: str) -> FormattedMessage:
        """Return ``text``, made of ``message`` and ``facts``."""
        instance = super().__new__(cls, text)
        instance.message, instance.facts = message, facts
        return instance

    def __reduce__(self) -> tuple[object, ...]:
        """Keep the message and the facts when pickled for another process."""
        return FormattedMessage, (self.message, self.facts, str(self))


class JoinedMessage(str):
    """A joined text that keeps its separator (``mark``) and its parts."""

    __slots__ = ("mark", "parts")

    mark: str
    parts: list[str]

    def __new__(cls, mark: str, parts: list[str], text: str) -> JoinedMessage:
        """Return ``text``, made of ``parts`` with ``mark`` between them."""
        instance = super().__new__(cls, text)
        instance.mark, instance.parts = mark, parts
        return instance

    def __reduce__(self) -> tuple[object, ...]:
        """Keep the separator and the parts when pickled for another process."""
        return JoinedMessage, (self.mark, self.parts, str(self))


def translate_again(fact: object) -> object:
    """Translate a text made under ``lazy_messages``, or a configured term, into the current language."""
    if isinstance(fact, FormattedMessage):
        return _(fact.message).format(**{name: translate_again(value) for name, value in fact.facts.items()})
    if isinstance(fact, JoinedMessage):
        return _(fact.mark).join(str(translate_again(part)) for part in fact.parts)
    if isinstance(fact, str):
        text = str(fact)
        return translate_term(text) if (translated := _(text)) == text else translated
    return fact


@dataclass(frozen=True, slots=True)
class Wording:
    """The templates of a finding's message and hint; severity is "error" (错误) or "warning" (提醒).

    ``at_desk`` and ``in_sheet`` replace a hint that would not help at the desk, or in a marked workbook.
    ``example`` is a made-up case for the manual: its location, if it has one, and a value for each placeholder.
    It is written "finance/2026-02.csv 第 3 行 | stated=80.00 | computed=90.00".
    """

    message: str
    hint: str
    severity: str = "error"
    example: str = ""
    at_desk: str = ""
    in_sheet: str = ""

    def example_case(self) -> tuple[str, dict[str, str]]:
        """Return the place and the facts of ``example``."""
        parts = [part.partition("=") for part in self.example.split(" | ")]
        location = "".join(name for name, equals, _value in parts if not equals)
        return location, {name: value for name, equals, value in parts if equals}
