"""Translates messages into the current language, at once or later.

The source has each message in English, and ``locale/zh_Hans`` has its Chinese text. From there on, the Chinese
text identifies the message: it is what we store and sign, and the key of all other catalogues.

Printed text is in the user's language, and stored text is in the county's. For a user of another language, a
command runs under ``lazy_messages``, so every text is still Chinese until ``for_user`` translates it. A text
that loses its template before then (in an f-string, or in ``str.join``) is printed in Chinese.

A "message" is a sentence of the program, and its "facts" are the values of its placeholders. A "term" is a
word of the schemas or settings, such as the name of a column. The "current" language is that of the page or
report being made, and the "user's" is that of the person who ran the command.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager, nullcontext
from contextvars import ContextVar
from dataclasses import replace
from datetime import date
from functools import cache, lru_cache, wraps
from numbers import Number
from string import Formatter
from types import MappingProxyType
from typing import Any, NamedTuple, TypeVar

from generator.core.language.finding_kinds import FindingKind
from generator.core.language.languages import EXTRA_FACTS, Language
from generator.core.language.shipped_catalogue import chinese_text

# None means simplified Chinese, which needs no further lookup.
_translator: ContextVar[Callable[[str], str] | None] = ContextVar("translator", default=None)
# Takes an English message, and returns what ``_translator`` makes of its Chinese text.
_from_english: ContextVar[Callable[[str], str]] = ContextVar("from_english", default=chinese_text)
_language: ContextVar[Language | None] = ContextVar("language", default=None)
_terms: ContextVar[Mapping[str, str]] = ContextVar("terms", default=MappingProxyType({}))
# The user's language is shared by all threads, unlike the current language.
_user_language: Language | None = None
# The language of notes and errors on the terminal, and whether only the system's locale has suggested it.
_terminal_language: Language | None = None
_is_from_locale = False
# Takes the place of the user's language while a thread of the desk answers one of its many readers.
_reader_language: ContextVar[Language | None] = ContextVar("reader_language")
# The placeholders that hold a term of the schemas or the law. All others may hold a record's own words.
_TERM_FACTS = frozenset({"term", "item", "unit", "basis", "round", "less", "more", "target", "what"})
# The placeholders that hold a column or a choice, which a file may have to spell in Chinese.
_SPELT_FACTS = frozenset({"column", "columns", "known", "allowed", "category", "likely", "stage"})
# The placeholders that hold the name of a file or folder, which the reader must be able to find on the disk.
_PATH_FACTS = frozenset({"file", "files", "folder", "path", "paths"})
# What ends a sentence or a clause in Chinese, and in languages that put a space after it.
_WIDE_STOPS = ("。", "？", "！", "；", "：", "，")
_NARROW_STOPS = (".", "?", "!", ";", ":", ",")
_TERM = "{term}"
_Function = TypeVar("_Function", bound=Callable[..., Any])


def _(message: str) -> str:
    """Return an English ``message`` in the current language.

    Pass only a literal, and call this where the text is used. No language is set at import time, so use ``N_``
    there.
    """
    return _from_english.get()(message)


def pgettext(context: str, message: str) -> str:
    """Return ``message`` as ``_`` does; ``context`` selects among several Chinese texts for the same English."""
    return translate_message(chinese_text(message, context))


def ngettext(singular: str, _plural: str, number: int) -> str:
    """Return the form of an English message for ``number``, in the current language."""
    return translate_counted(chinese_text(singular), number)


def npgettext(context: str, singular: str, _plural: str, number: int) -> str:
    """Return a message that has a context as ``ngettext`` does."""
    return translate_counted(chinese_text(singular, context), number)


def N_(message: str) -> str:
    """Return the Chinese text of an English ``message``, which ``translate_message`` translates later."""
    return chinese_text(message)


def NP_(context: str, message: str) -> str:
    """Return a message that has a context as ``N_`` does."""
    return chinese_text(message, context)


def NN_(singular: str, _plural: str) -> str:
    """Return a message that has a plural as ``N_`` does; ``translate_counted`` translates it later."""
    return chinese_text(singular)


def stored_word(word: str, _english: str, *, context: str = "") -> str:
    """Return a Chinese ``word`` that files contain, so that no edit to a catalogue can change it.

    The other arguments are extracted as its message, which lets ``translate_message`` translate the word.
    """
    return word


def translate_message(message: str) -> str:
    """Return the Chinese text of a message in the current language. English text is never looked up."""
    translate = _translator.get()
    return message if translate is None else translate(message)


def translate_counted(message: str, number: int) -> str:
    """Return the Chinese text of a message in the current language, in the form for ``number``."""
    language = _language.get()
    text = translate_message(message) if language is None else language.counted(message, number)
    if isinstance(text, LazyMessage):
        text.number = number
    return text


def translate_term(text: str, figure: str = "") -> str:
    """Return a term of the schemas or settings in the current language; a unit as it follows ``figure``."""
    language = _language.get()
    if language is None:
        term = _terms.get().get(text, text)
        return lazy_term(term) if _translator.get() and term else term
    if figure and text in language.plurals and figure.isdecimal():
        return language.counted(text, int(figure))
    terms = language.terms
    if text in terms:
        return terms[text]
    # An account and its sub-account are two terms.
    if "-" in text and terms.keys() >= set(text.split("-")):
        return " – ".join(terms[part] for part in text.split("-"))
    return text


def lazy_term(term: str) -> FormattedMessage:
    """Return a term of the schemas or settings that is translated when it is printed."""
    return FormattedMessage(_TERM, {"term": term}, term)


def glossed(text: str) -> str:
    """Return a word of a file; in a report in the user's language, a term with its meaning: 现金 (Cash).

    If the county's files are in that language too, a term has its name alone.
    """
    language = user_language()
    if language is None or _language.get() is not language:
        return text
    if language.name_fact is not None:
        return _named(language.name_fact, "choice", text)
    if isinstance(text, JoinedMessage):
        return translate_message(text.mark).join(format(glossed(part)) for part in text.parts)
    meaning = text if isinstance(text, LazyText) else translate_term(text)
    return text if meaning == text else f"{text} ({meaning})"


def _named(name_fact: Callable[[str, str], str], placeholder: str, text: str) -> str:
    """Return the value of a ``placeholder`` as the county's files spell it. A message is left as it is."""
    if type(text) is JoinedMessage:
        parts = [_named(name_fact, placeholder, part) for part in text.parts]
        return JoinedMessage(text.mark, parts, str(text))
    return text if isinstance(text, LazyText) else name_fact(placeholder, text)


def desk_term(name: str) -> str:
    """Return the name of a column as an accountant says it; files keep the schema's."""
    plain = {
        stored_word("主体", "Entity"): NP_("at the desk", "Entity"),
        stored_word("公开主体", "Disclosed by"): NP_("at the desk", "Disclosed by"),
        # No schema has this column, so the schemas' terms do not translate it.
        stored_word("审批人", "Approver"): N_("Approver"),
    }
    term = translate_term(name)
    return translate_message(plain[term]) if term in plain else term


def current_language() -> Language | None:
    """Return the current language; None is simplified Chinese."""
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


def current_wording() -> tuple[Callable[[str], str] | None, Language | None]:
    """Return the arguments of ``use_wording`` with which another process words messages as this one does."""
    return _translator.get(), _language.get()


@contextmanager
def use_wording(translator: Callable[[str], str] | None, language: Language | None) -> Iterator[None]:
    """Within the block, pass messages through ``translator``, and take terms from ``language``."""
    translator_token = _translator.set(translator)
    english_token = _from_english.set(chinese_text if translator is None else _english_reader(translator))
    language_token = _language.set(language)
    try:
        yield
    finally:
        _language.reset(language_token)
        _from_english.reset(english_token)
        _translator.reset(translator_token)


@lru_cache(maxsize=16)
def _english_reader(translator: Callable[[str], str]) -> Callable[[str], str]:
    """Return the function behind ``_``. It caches its results, because pages call it very often."""
    return cache(lambda message: translator(chinese_text(message)))


def use_language(language: Language | None) -> AbstractContextManager[None]:
    """Make ``language`` (None: simplified Chinese) the current language for the block."""
    return use_wording(language.say if language is not None else None, language)


@contextmanager
def use_terms(terms: Mapping[str, str]) -> Iterator[None]:
    """Within the block, say ``terms`` of simplified Chinese in other words."""
    token = _terms.set(terms)
    try:
        yield
    finally:
        _terms.reset(token)


def lazy_messages() -> AbstractContextManager[None]:
    """Within the block, return messages in simplified Chinese that keep their template and arguments.

    Records are thus checked once, and ``translate_again`` gives their findings in each language.
    """
    return use_wording(LazyMessage, None)


@contextmanager
def user_reads(language: Language, *, is_from_locale: bool = False) -> Iterator[None]:
    """Within the block, let ``for_user`` and ``for_terminal`` word messages in ``language``."""
    global _user_language, _terminal_language, _is_from_locale  # noqa: PLW0603
    former = (_user_language, _terminal_language, _is_from_locale)
    # Use a copy, so that it is not identical to the language of a site's edition.
    _user_language = replace(language)
    _terminal_language = language
    _is_from_locale = is_from_locale
    try:
        with lazy_messages():
            yield
    finally:
        _user_language, _terminal_language, _is_from_locale = former


@contextmanager
def ignoring_locale() -> Iterator[None]:
    """Within the block, let a language that nobody has stated apply to ``for_terminal`` only.

    Files and machine-readable reports are made in this block, so that they are the same in every locale.
    """
    global _user_language  # noqa: PLW0603
    former = _user_language
    if _is_from_locale:
        _user_language = None
    try:
        yield
    finally:
        _user_language = former


def terminal_language() -> Language | None:
    """Return the language in which ``for_terminal`` words messages; None is simplified Chinese."""
    return _terminal_language


def set_terminal_language(language: Language | None) -> None:
    """Give a worker process the ``terminal_language`` of its parent."""
    global _terminal_language  # noqa: PLW0603
    _terminal_language = language


@contextmanager
def reader_reads(language: Language | None) -> Iterator[None]:
    """Do what ``user_reads`` does, but for the calling thread alone. None is simplified Chinese."""
    token = _reader_language.set(language and replace(language))
    try:
        with lazy_messages():
            yield
    finally:
        _reader_language.reset(token)


def user_language() -> Language | None:
    """Return the language in which ``for_user`` words messages; None is simplified Chinese."""
    return _reader_language.get(_user_language)


def in_user_language() -> AbstractContextManager[None]:
    """Within the block, messages and f-strings are in the user's language: for laying out a report only."""
    language = user_language()
    return nullcontext() if language is None else use_language(language)


def for_user(text: str) -> str:
    """Return ``text`` as it is printed. Call it last, but before colouring, padding or quoting."""
    language = user_language()
    if language is None:
        return text
    with use_language(language):
        return in_current_language(text)


def for_terminal(text: str) -> str:
    """Return a note or an error as ``for_user`` does, also while the locale is ignored."""
    if user_language() is not None or _terminal_language is None:
        return for_user(text)
    with reader_reads(_terminal_language):
        return for_user(text)


def in_current_language(text: str) -> str:
    """Return a lazy message in the current language, and any other text as it is."""
    return text if _language.get() is None else str(_reworded(text, guesses_terms=False))


class LazyText(str):
    """A Chinese text that remembers its template and parts, even after ``+``."""

    __slots__ = ()

    def __add__(self, other: str) -> str:
        # Leave markup to its own ``__radd__``, which escapes this text.
        is_text = type(other) is str or isinstance(other, LazyText)
        return LazyMessage().join((self, other)) if is_text else str(self) + other

    def __radd__(self, other: str) -> str:
        return LazyMessage().join((other, self)) if isinstance(other, str) else NotImplemented

    def strip(self, chars: str | None = None, /) -> str:
        """Return the text without ``chars`` at its ends; itself, if it has none there."""
        return self if (stripped := str.strip(self, chars)) == self else stripped

    def __format__(self, form: str) -> str:
        return str.__format__(for_user(self) if _language.get() is user_language() else self, form)


class LazyMessage(LazyText):
    """A message that keeps its template when it is formatted; ``number`` selects its plural form."""

    number: int | None = None

    def format(self, /, *places: object, **facts: object) -> FormattedMessage:
        """Return the formatted text, which keeps the message and ``facts``."""
        return FormattedMessage(self, facts, str.format(self, *places, **facts))

    def format_map(self, facts: Any, /) -> FormattedMessage:
        """Return the same for a mapping, which may make up the values that it lacks."""
        return self.format(**{name: facts[name] for name in _placeholders(self)})

    def join(self, parts: Iterable[str]) -> str:
        """Return the joined text, which keeps this separator and ``parts``."""
        listed = list(parts)
        return JoinedMessage(str(self), listed, str.join(self, listed))


class FormattedMessage(LazyText):
    """A text that keeps the message and the facts that it was formatted from."""

    __slots__ = ("facts", "message")

    message: str
    facts: dict[str, object]

    def __new__(cls, message: str, facts: dict[str, object], text: str) -> FormattedMessage:
        """Return ``text``, made of ``message`` and ``facts``."""
        instance = super().__new__(cls, text)
        instance.message = message
        instance.facts = facts
        return instance

    def __reduce__(self) -> tuple[object, ...]:
        """Pickle only the facts that the text shows: another may be personal, and a cache keeps this."""
        shown = {*_placeholders(self.message), *EXTRA_FACTS.get(self.message, ())}
        facts = {
            name: fact if isinstance(fact, LazyText | Number | date) else str(fact)
            for name, fact in self.facts.items()
            if name in shown
        }
        return FormattedMessage, (self.message, facts, str(self))


class JoinedMessage(LazyText):
    """A joined text that keeps its separator (``mark``) and its parts."""

    __slots__ = ("mark", "parts")

    mark: str
    parts: list[str]

    def __new__(cls, mark: str, parts: list[str], text: str) -> JoinedMessage:
        """Return ``text``, made of ``parts`` with ``mark`` between them."""
        instance = super().__new__(cls, text)
        instance.mark = mark
        instance.parts = parts
        return instance

    def __reduce__(self) -> tuple[object, ...]:
        """Keep the separator and the parts when pickled for another process."""
        return type(self), (self.mark, self.parts, str(self))


class SubstitutedMessage(JoinedMessage):
    """A Chinese text whose translation is that of another message, its only part."""

    __slots__ = ()


class WordedError(Exception):
    """An error whose one argument is a message; ``str`` of it keeps the template."""

    def __str__(self) -> str:
        return self.args[0] if self.args and isinstance(self.args[0], LazyText) else super().__str__()


@lru_cache(maxsize=1_024)
def _placeholders(message: str) -> tuple[str, ...]:
    return tuple(name for _text, name, _form, _conversion in Formatter().parse(message) if name)


def join_texts(mark: str, parts: Iterable[str]) -> str:
    """Return ``mark.join(parts)``, in which the parts keep their templates."""
    return translate_message(mark).join(map(format, parts) if _language.get() else parts)


def translated_as(text: str, other: str) -> str:
    """Return ``text``, for which readers of other languages get ``other`` if that is a lazy message."""
    return SubstitutedMessage("", [other], text) if isinstance(other, LazyText) else text


def translate_again(fact: object) -> object:
    """Translate a text made under ``lazy_messages``, or a configured term, into the current language."""
    return _reworded(fact, guesses_terms=True)


def translate_fact(placeholder: str, fact: object) -> object:
    """Translate the value of a finding's placeholder. A path is never translated."""
    if placeholder in ("column", "columns"):
        return _translate_columns(fact)
    return _reworded_fact(placeholder, fact, guesses_terms=True)


def _translate_columns(names: object) -> object:
    """Translate one or several column names as terms, even if a message has the same Chinese text."""
    if isinstance(names, JoinedMessage):
        return translate_message(names.mark).join(str(_translate_columns(part)) for part in names.parts)
    if isinstance(names, str) and (term := translate_term(str(names))) != names:
        return translate_again(names) if isinstance(names, SubstitutedMessage) else term
    return translate_again(names)


def _is_known_term(text: str) -> bool:
    language = _language.get()
    return language is not None and text in language.terms


def _spelt(message: str, placeholder: str, text: str) -> str:
    """Return the value of a message's placeholder, with columns and choices as the reader must write them."""
    if placeholder in _TERM_FACTS or placeholder in _PATH_FACTS:
        return text
    language = _language.get()
    if language is not None and language.name_fact is not None:
        return _named(language.name_fact, placeholder, text)
    # A message with an option quotes a command to be copied, so its values get no glosses.
    return glossed(text) if placeholder in _SPELT_FACTS and "--" not in message else text


def _reworded_fact(placeholder: str, fact: object, *, guesses_terms: bool) -> object:
    if placeholder in _PATH_FACTS and type(fact) is str:
        return fact
    return _reworded(fact, guesses_terms=guesses_terms or placeholder in _TERM_FACTS)


def _reworded(fact: object, *, guesses_terms: bool) -> object:
    language = _language.get()
    if language is not None and type(fact) is str and fact in language.places:
        return language.places[fact]
    if isinstance(fact, SubstitutedMessage) and _language.get() is None:
        fact = str(fact)
    if isinstance(fact, FormattedMessage):
        # A message can have the same Chinese text as a term: the column 日期 is "Date", and not "a date".
        if fact.message == _TERM and _is_known_term(str(fact)):
            return translate_term(str(fact))
        facts = {}
        for name, value in fact.facts.items():
            shown = _spelt(fact.message, name, value) if isinstance(value, str) else value
            facts[name] = _reworded_fact(name, shown, guesses_terms=guesses_terms)
        number = getattr(fact.message, "number", None)
        message = str(fact.message)
        template = translate_message(message) if number is None else translate_counted(message, number)
        return template.format(**facts)
    if isinstance(fact, JoinedMessage):
        parts = [str(_reworded(part, guesses_terms=guesses_terms)) for part in fact.parts]
        return translate_message(fact.mark).join(parts) if fact.mark else _run_together(fact.parts, parts)
    if isinstance(fact, WordedError):
        return _reworded(str(fact), guesses_terms=guesses_terms)
    if isinstance(fact, str if guesses_terms else LazyMessage):
        text = str(fact)
        translated = translate_message(text)
        return translate_term(text) if translated == text else translated
    return fact


def needs_space_after(chinese: str, translation: str) -> bool:
    """Return whether a translation needs a space before the next text, unlike the ``chinese`` original.

    Chinese punctuation includes its own space, so code and templates put nothing between two sentences.
    """
    return chinese.endswith(_WIDE_STOPS) and translation.rstrip("”)").endswith(_NARROW_STOPS)


def _run_together(originals: Iterable[str], translations: Iterable[str]) -> str:
    """Return the translations of texts that Chinese joins without a separator."""
    text = ""
    is_space_due = False
    for original, translation in zip(originals, translations, strict=True):
        if not translation:
            continue
        if is_space_due and not translation[0].isspace():
            text += " "
        text += translation
        is_space_due = needs_space_after(original, translation)
    return text


class Wording(NamedTuple):
    """The templates of a finding's message and hint."""

    message: str
    hint: str
    kind: FindingKind = FindingKind.INVALID
    # An invented case for the manual: its location, if it has one, and a value for each placeholder.
    # It is written "finance/2026-02.csv 第 3 行 | stated=80.00 | computed=90.00".
    example: str = ""
    # These replace a hint that would not help at the desk, or in a marked workbook.
    at_desk: str = ""
    in_sheet: str = ""
    # The name of the fact that selects the form of a message that has a plural.
    counted_by: str = ""

    @property
    def severity(self) -> str:
        """Return "error" (错误) or "warning" (提醒). A doubt is a warning until it has been judged."""
        return "error" if self.kind is FindingKind.INVALID else "warning"

    def message_for(self, facts: Mapping[str, object]) -> str:
        """Return the message's template in the current language, in the form that suits ``facts``."""
        if not self.counted_by:
            return translate_message(self.message)
        number = str(facts.get(self.counted_by, ""))
        # A count that is masked or missing takes the form of zero, which is the general plural.
        return translate_counted(self.message, int(number) if number.isdecimal() else 0)

    def example_case(self) -> tuple[str, dict[str, str]]:
        """Return the place and the facts of ``example``."""
        parts = [part.partition("=") for part in self.example.split(" | ")]
        location = "".join(name for name, equals, _value in parts if not equals)
        return location, {name: value for name, equals, value in parts if equals}
