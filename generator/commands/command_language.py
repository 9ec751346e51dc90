"""Chooses a command's language: --lang, CUNWU_LANG, the county's setting, and then the default.

The command line is read here by hand, because click needs the language before it parses.

A language is "stated" if somebody chose it. Otherwise a default applies.
"""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from contextvars import ContextVar
from itertools import takewhile
from pathlib import Path

from generator.commands.owning_county import owning_county_language
from generator.commands.terminal import warn
from generator.core.config.folder_names import custom_items_in, select_custom_items
from generator.core.config.staff_language import county_around
from generator.core.config.user_language import (
    BY_SCRIPT,
    NESTED,
    LanguageChoice,
    choice_in_county,
    default_outside_counties,
)
from generator.core.language.languages import ASKED, ENGLISH, SOURCE, Language
from generator.core.language.shipped_catalogue import ENGLISH_OF_USED
from generator.core.language.system_language import is_system_chinese, locale_name
from generator.core.language.translate import user_reads

ENGLISH_HINT = "For English, add --lang en or set CUNWU_LANG=en."
# Git sets this variable for every program that it starts, such as the diff driver.
_STARTED_BY_GIT = "GIT_EXEC_PATH"
# The options that cunwu answers without running a command.
_OWN_OPTIONS = frozenset({"-h", "--help", "--version"})
_typed: ContextVar[str] = ContextVar("typed_language", default="")


@contextmanager
def command_language(words: list[str]) -> Iterator[None]:
    """Remove --lang from the command line ``words``, and print in the chosen language within the block.

    Child processes, such as git's hooks, inherit a stated language.
    """
    typed = _take_option(words, "--lang")
    asked = typed or os.environ.get(ASKED, "")
    arguments = words[1:]
    county = _county_of(arguments)
    select_custom_items(custom_items_in(county))
    choice = _choose(county, arguments, asked)
    if not choice.stated and choice.default == SOURCE and _needs_hint(arguments):
        warn(ENGLISH_HINT)
    with ExitStack() as stack:
        stack.callback(_typed.reset, _typed.set(typed))
        stack.enter_context(_exported(NESTED, choice.default))
        stack.enter_context(_exported(ASKED, choice.stated))
        if not choice.stated and choice.default == ENGLISH and _OWN_OPTIONS.issuperset(arguments):
            # The list of commands needs no plural forms or terms, and loading those would slow it down.
            stack.enter_context(user_reads(Language(ENGLISH, "English", ENGLISH_OF_USED, {})))
        else:
            stack.enter_context(choice.applied(county or Path()))
        yield


def typed_language() -> str:
    """Return the value of --lang on this command line, or "". The environment and the county do not count."""
    return _typed.get()


def _take_option(words: list[str], option: str) -> str:
    """Remove ``option`` from ``words`` and return its value, or "" if it is not there."""
    # Words after "--" are not options.
    for index, word in enumerate(takewhile("--".__ne__, words)):
        name, _equals, value = word.partition("=")
        if name == option and (value or words[index + 1 :]):
            del words[index]
            return value or words.pop(index)
    return ""


def _places(arguments: Sequence[str]) -> list[Path]:
    """Return the folder of --root, or else the current folder and then each file that is named."""
    root = _take_option(list(arguments), "--root")
    values = (word.partition("=")[2] if word.startswith("--") else word for word in arguments)
    names = [root] if root else [".", *filter(os.path.exists, values)]
    try:
        return [Path(os.path.realpath(name)) for name in names]
    except FileNotFoundError:
        # The current folder has been deleted.
        return []


def _county_of(arguments: Sequence[str]) -> Path | None:
    """Return the county whose own folder is named, or else the first one that contains a place."""
    places = _places(arguments)
    for named in places[1:]:
        if county_around(named) == named:
            return named
    return next(filter(None, map(county_around, places)), None)


def _choose(county: Path | None, arguments: Sequence[str], asked: str) -> LanguageChoice:
    """Return the language for a command that creates or works on a county, or that has none."""
    if "init" in arguments and "--english" in arguments:
        return LanguageChoice(asked or ENGLISH)
    if county is not None:
        return choice_in_county(county, asked)
    # A server's hooks have already looked into their repository.
    if asked or os.environ.get(NESTED) == BY_SCRIPT:
        return LanguageChoice(asked)
    for path in _places(arguments):
        setting = owning_county_language(path)
        if setting is not None:
            return LanguageChoice(setting)
    return LanguageChoice("", default_outside_counties())


def _needs_hint(arguments: Sequence[str]) -> bool:
    """Return whether a person ran this command under a locale that names a language other than Chinese."""
    if os.environ.get(NESTED) or os.environ.get(_STARTED_BY_GIT):
        return False
    # The help already ends with the hint, and the version is not translated.
    if not arguments or not _OWN_OPTIONS.isdisjoint(arguments):
        return False
    return locale_name() not in ("C", "POSIX") and not is_system_chinese()


@contextmanager
def _exported(name: str, value: str) -> Iterator[None]:
    former = os.environ.get(name)
    os.environ[name] = value
    try:
        yield
    finally:
        if former is None:
            os.environ.pop(name, None)
        else:
            os.environ[name] = former
