"""Reads a configuration file key by key, so that every mistake names its file, line and key."""

from __future__ import annotations

from collections.abc import Iterator, Set
from contextlib import AbstractContextManager
from datetime import date
from decimal import Decimal, InvalidOperation
from functools import lru_cache
from pathlib import Path
from typing import Any, NoReturn

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.config.strict_yaml.yaml_result import YamlText
from generator.core.language import N_, WORDING, _, join_list, join_texts, pgettext, translate_message
from generator.core.system.lazy_regex import lazy_regex
from generator.core.system.program_files import file_content
from generator.core.values.finding import SetupError
from generator.core.values.setup_errors import noting
from generator.core.values.size_limits import oversized_finding

_INTEGER_DIGITS = 6
_CHINESE_QUOTES = lazy_regex("[“”‘’＂＇]")
_DASH = lazy_regex("[-－—–−•·](?![0-9])")


# The web app reloads the configuration often, and a commit's privacy scan reads schemas too, so parsed texts
# are cached. Callers must not modify the values.
read_yaml_cached = lru_cache(maxsize=512)(read_yaml)


def load_section(path: Path, root: Path) -> Section:
    """Return the mapping in the YAML file ``path``; raises SetupError when it is missing or broken."""
    return section_of(*read_config_text(path, root))


def read_config_text(path: Path, root: Path) -> tuple[str, str]:
    """Return the display path and the text of a configuration file; raises SetupError."""
    file_name = path.as_posix().removeprefix(root.as_posix().rstrip("/") + "/")
    return read_named_text(file_name, str(path))


def read_named_text(file_name: str, path: str) -> tuple[str, str]:
    """Return the display path ``file_name`` and the text of the file at ``path``; raises SetupError."""
    try:
        return decode_text(file_name, file_content(path))
    except FileNotFoundError:
        raise SetupError(_("This file is missing"), file=file_name) from None
    except OSError:
        raise _unreadable(file_name) from None


def decode_text(file_name: str, content: bytes) -> tuple[str, str]:
    """Return the display path ``file_name`` and the decoded ``content``; raises SetupError."""
    if oversized := oversized_finding(file_name, len(content)):
        raise SetupError(oversized.message, file=file_name)
    try:
        # Normalise line ends, as opening a file in text mode does.
        return file_name, content.decode("utf-8-sig").replace("\r\n", "\n").replace("\r", "\n")
    except UnicodeDecodeError:
        raise _unreadable(file_name) from None


def _unreadable(file_name: str) -> SetupError:
    return SetupError(_("Cannot be read; save it as text in UTF-8"), file=file_name)


def section_of(file_name: str, text: str) -> Section:
    """Return the mapping in ``text``; raises SetupError, naming the file ``file_name``, if it is broken."""
    document = read_yaml_cached(text)
    if document.problems:
        problem = document.problems[0]
        wording = WORDING[problem.code]
        message = join_texts(
            N_(". "),
            (translate_message(text).format_map(problem.facts) for text in (wording.message, wording.hint)),
        )
        raise SetupError(message, file=file_name, line=problem.line, key=_("(whole file)"))
    section = Section(file_name, document, ())
    if not isinstance(document.value, dict):
        section.fail(_("Must be a mapping, in the form “name: value”"))
    return section


class Section:
    """One mapping in a configuration file; ``close`` rejects every key that was not read.

    Mistakes are raised, unless ``errors`` is set to a list. An invalid optional value is then added to the
    list and read as its default. Nested sections share the list.
    """

    def __init__(self, file: str, document: YamlText, path: tuple[str | int, ...]) -> None:
        self.file = file
        self._document = document
        self._path = path
        value: Any = document.value
        for step in path:
            value = value.get(step, "") if isinstance(value, dict) else value[step]
            if value == "":
                value = {}
        self._value: Any = {} if value == "" else value
        self._read_keys: set[str] = set()
        self.errors: list[SetupError] | None = None

    @property
    def document(self) -> YamlText:
        """Return the whole document that this mapping is part of."""
        return self._document

    def __contains__(self, key: str) -> bool:
        return isinstance(self._value, dict) and key in self._value

    def fail(self, problem: str, key: str | None = None) -> NoReturn:
        """Raise SetupError naming the file, the line and the key."""
        path = self._path if key is None else (*self._path, key)
        file, line, path = self._document.locate(self.file, path)
        key_path = ".".join(str(step) for step in path) or _("(whole file)")
        written = self._value.get(key) if isinstance(self._value, dict) else None
        if isinstance(written, str) and _CHINESE_QUOTES.match(written):
            problem += _("; replace the Chinese quotation marks with ASCII ones")
        elif isinstance(written, str) and _DASH.match(written):
            problem += _('; for several lines, begin each with "- ": a plain hyphen and a space')
        raise SetupError(problem, file=file, line=line, key=key_path)

    def recovering(self) -> AbstractContextManager[None]:
        """Return a context after which reading continues despite a mistake, if errors are collected."""
        return noting(self.errors)

    def report(self, problem: str, key: str) -> None:
        """Like ``fail``, but return if errors are collected."""
        with self.recovering():
            self.fail(problem, key)

    @property
    def known_keys(self) -> Set[str]:
        """Return the keys that have been asked for, whether or not the file has them."""
        return self._read_keys

    def _fall_back(self, problem: str, key: str, default: str | None) -> str:
        if default is None:
            self.fail(problem, key)
        self.report(problem, key)
        return default

    def _take(self, key: str) -> Any:
        self._read_keys.add(key)
        return self._value.get(key)

    def text(self, key: str, default: str | None = None) -> str:
        """Return the text at ``key``; without a default the key must be there."""
        value = self._take(key)
        if value is None or value == "":
            if default is not None:
                return default
            if key in self:
                self.fail(pgettext("by law", "Required"), key)
            self.fail(_("“{key}” is missing").format(key=key), key)
        if not isinstance(value, str):
            return self._fall_back(_("Should be a single value"), key, default)
        return value

    def texts(self, key: str) -> tuple[str, ...]:
        """Return the list of texts at ``key``, empty if the key is absent."""
        value = self._take(key)
        if value is None or value == "":
            return ()
        if not isinstance(value, list) or not all(isinstance(entry, str) for entry in value):
            self.report(_("Should be a list of values, written [a, b]"), key)
            return ()
        return tuple(value)

    def flag(self, key: str, *, default: bool = False) -> bool:
        """Return the boolean at ``key``."""
        if self._take(key) is None:
            return default
        value = self.text(key, "true" if default else "false")
        if value not in ("true", "false"):
            self.report(_("Only true or false is allowed"), key)
        return value == "true"

    def integer(self, key: str, default: int | None = None) -> int:
        """Return the whole number at ``key``."""
        value = self.text(key, None if default is None else str(default))
        if not value.isascii() or not value.isdigit() or len(value) > _INTEGER_DIGITS:
            self.fail(
                _("Should be a whole number of at most {digits} digits").format(digits=_INTEGER_DIGITS), key
            )
        return int(value)

    def decimal(self, key: str) -> Decimal | None:
        """Return the decimal at ``key``, or None when it is absent."""
        value = self.text(key, "")
        if not value:
            return None
        try:
            number = Decimal(value)
        except InvalidOperation:
            number = Decimal("NaN")
        if not number.is_finite():
            self.report(_("Should be a number"), key)
            return None
        return number

    def day(self, key: str) -> date | None:
        """Return the date at ``key`` (written 2026-01-31), or None when it is absent."""
        value = self.text(key, "")
        if not value:
            return None
        try:
            day = date.fromisoformat(value)
        except ValueError:
            day = None
        if day is None or len(value) != 10:
            self.report(_("Write dates like 2026-01-31"), key)
            return None
        return day

    def choice(self, key: str, allowed: tuple[str, ...], default: str | None = None) -> str:
        """Return the text at ``key``, which must be one of ``allowed``."""
        value = self.text(key, default)
        if value not in allowed:
            problem = _("Only these are allowed: {allowed}").format(allowed=join_list(allowed))
            return self._fall_back(problem, key, default)
        return value

    def choices(self, key: str, allowed: tuple[str, ...]) -> tuple[str, ...]:
        """Return the list of texts at ``key``, each one of ``allowed``."""
        values = self.texts(key)
        if any(value not in allowed for value in values):
            self.report(_("Only these are allowed: {allowed}").format(allowed=join_list(allowed)), key)
            return tuple(value for value in values if value in allowed)
        return values

    def section(self, key: str) -> Section:
        """Return the mapping at ``key``, empty if the key is absent."""
        self._read_keys.add(key)
        child = Section(self.file, self._document, (*self._path, key))
        child.errors = self.errors
        if not isinstance(child._value, dict):
            child.fail(_("Must be a mapping, in the form “name: value”"))
        return child

    def sections(self, key: str) -> list[Section]:
        """Return the mappings in the list at ``key``."""
        value = self._take(key)
        if value in (None, ""):
            return []
        if not isinstance(value, list):
            self.fail(_("Should be a list of entries, each beginning with “- ”"), key)
        children = [
            Section(self.file, self._document, (*self._path, key, index)) for index in range(len(value))
        ]
        for child in children:
            child.errors = self.errors
            if not isinstance(child._value, dict):
                child.fail(_("Must be a mapping, in the form “name: value”"))
        return children

    def entries(self) -> Iterator[tuple[str, Section]]:
        """Yield each key with the mapping under it, in the order written."""
        for key in self._value:
            yield key, self.section(key)

    def names(self) -> tuple[str, ...]:
        """Return the keys, in the order written."""
        return tuple(self._value)

    def plain(self, key: str) -> Any:
        """Return the unchecked value at ``key``: text, or lists and mappings of text."""
        return self._take(key)

    def close(self) -> None:
        """Report each key that was never read, so that a typo does not go unnoticed."""
        for key in self._value:
            if key not in self._read_keys:
                self.report(_("Unknown key “{key}”; check the spelling").format(key=key), key)
