"""Chooses a command's language: --lang, CUNWU_LANG, the county's setting, and then Chinese.

The command line is read here by hand, because click needs the language before it parses.
"""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from itertools import takewhile
from pathlib import Path

from generator._internal.commands.terminal import warn
from generator._internal.config.staff_language import SETTINGS, county_around, language_in, staff_language
from generator._internal.messages.languages import ASKED, ENGLISH, SOURCE_CODES

ENGLISH_HINT = "For English, add --lang en or set CUNWU_LANG=en."
# Set for the commands that another command, a hook or a pipeline's script starts.
NESTED = "CUNWU_NESTED"
# Git sets this variable for every program that it starts, such as the diff driver.
_STARTED_BY_GIT = "GIT_EXEC_PATH"
# The help already ends with the hint, and the version is not translated.
_OPTIONS_WITHOUT_HINT = frozenset({"-h", "--help", "--version"})


@contextmanager
def command_language(words: list[str]) -> Iterator[None]:
    """Remove --lang from the command line ``words``, and print in the chosen language within the block.

    Child processes, such as git's hooks, inherit the language.
    """
    asked = _take_option(words, "--lang") or os.environ.get(ASKED)
    arguments = words[1:]
    county = _county_of(arguments)
    code = asked or _county_language(county, arguments)
    if not code and _needs_hint(arguments):
        warn(ENGLISH_HINT)
    with ExitStack() as stack:
        stack.enter_context(_exported(NESTED, "1"))
        stack.enter_context(_exported(ASKED, code))
        if code not in SOURCE_CODES:
            from generator._internal.config.translations import printing_in

            stack.enter_context(printing_in(county or Path.cwd(), code))
        yield


def _take_option(words: list[str], option: str) -> str:
    """Remove ``option`` from ``words`` and return its value, or "" if it is not there."""
    for index, word in enumerate(takewhile("--".__ne__, words)):
        name, _equals, value = word.partition("=")
        if name == option and (value or words[index + 1 :]):
            del words[index]
            return value or words.pop(index)
    return ""


def _county_of(arguments: Sequence[str]) -> Path | None:
    """Return the county of --root, or else that of the current folder, or else that of a named file."""
    root = _take_option(list(arguments), "--root")
    names = [root] if root else [".", *filter(os.path.exists, arguments)]
    try:
        counties = (county_around(Path(os.path.realpath(name))) for name in names)
        return next(filter(None, counties), None)
    except FileNotFoundError:
        # The current folder has been deleted.
        return None


def _county_language(county: Path | None, arguments: Sequence[str]) -> str:
    """Return the language of the county that a command creates or works on, or ""."""
    if "init" in arguments and "--english" in arguments:
        return ENGLISH
    if county is not None:
        return staff_language(county)
    # A server's hooks have already looked into their repository.
    return "" if os.environ.get(NESTED) else _server_language(arguments)


def _server_language(arguments: Sequence[str]) -> str:
    """Return the language of the bare repository that a command such as ``doctor`` is given, or ""."""
    for folder in map(Path, arguments):
        if os.path.isfile(folder / "HEAD"):  # noqa: PTH113 (no error in a closed folder)
            from generator._internal.git.run_git import try_git

            return language_in(try_git(folder, "cat-file", "blob", f"HEAD:{SETTINGS}").stdout)
    return ""


def _needs_hint(arguments: Sequence[str]) -> bool:
    """Return whether a person ran this command under a locale that names a language other than Chinese."""
    if os.environ.get(NESTED) or os.environ.get(_STARTED_BY_GIT):
        return False
    if not arguments or not _OPTIONS_WITHOUT_HINT.isdisjoint(arguments):
        return False
    locale = os.environ.get("LC_ALL") or os.environ.get("LC_MESSAGES") or os.environ.get("LANG") or "C"
    name = locale.partition(".")[0]
    return name not in ("C", "POSIX") and not name.startswith("zh")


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
