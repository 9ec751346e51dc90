"""A leak: the kind and position of personal data found in a text or file, never its value."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from generator.core.values.finding import Severity
from generator.read.formats.text_piece import OVER_LIMIT, TOO_LARGE

UNREADABLE = "unreadable"
LISTED_NAME = "listed-name"
PERSON_LIST = "person-list"
# A file that is not read as a public record, and so may hold anything.
UNREAD_FILE = "unread-file"
PARTY_COLUMN = "party-column"
UNUSED = "allowance-unused"
ACCOUNT = "account"
CONTACT = "contact"
HEALTH = "health"
MINOR = "minor"
WELFARE = "welfare"
# The kinds of leak that link a name to a keyword. Where several apply, the first is reported.
NAMED_KINDS = (HEALTH, MINOR, WELFARE)
ADDRESS = "address"
BIRTH_DATE = "birth-date"
# The kinds of leak that are personal only if they belong to a person, and not to a shop or an age group.
DETAIL_KINDS = (ADDRESS, BIRTH_DATE)
# The places of a leak that is in the name of a file or folder, or in no file at all.
FILENAME = "filename"
COMMIT_MESSAGE = "commit-message"


class Match(NamedTuple):
    """A span of a text that looks personal, with its kind and severity.

    A match carries no value, so that no message, log or report can repeat one. ``mask`` is its replacement
    on pages; see ``detectors/masking.py`` for the matches that have one. Such a match is an error in
    newly submitted text, and a warning in text that is already stored. Detectors call a match a "hit".
    """

    kind: str
    severity: Severity
    start: int
    end: int
    mask: str = ""

    @property
    def is_error(self) -> bool:
        """Return whether this hit is an identifier, and not only something that a person must confirm."""
        return self.severity is Severity.ERROR


class Leak(NamedTuple):
    """Personal data in a file. A file name or heading that itself holds a value is redacted."""

    # The file is "" for a leak in a commit message.
    file: str
    kind: str
    severity: Severity
    line: int | None = None
    column: str | None = None
    cell: str | None = None
    sheet: str | None = None
    # Any other position, such as "page:2" or "comment". Nested positions are joined by semicolons.
    where: str | None = None
    # Whether pages can mask the leak, which is then an error only in new text.
    is_maskable: bool = False
    # A message that replaces the usual advice for this kind of leak.
    advice: str = ""

    @property
    def is_error(self) -> bool:
        """Return whether this stops a commit, a push and a build."""
        return self.severity is Severity.ERROR

    @property
    def is_oversized(self) -> bool:
        """Return whether this reports a file that was too large to be scanned."""
        return self.kind == UNREADABLE and (self.where or "").rpartition(";")[2] in (TOO_LARGE, OVER_LIMIT)

    def facts(self) -> dict[str, str | int | None]:
        """Return the leak as a dictionary for JSON reports; the keys are always the same."""
        return {
            "file": self.file or None,
            "line": self.line,
            "column": self.column,
            "cell": self.cell,
            "sheet": self.sheet,
            "where": self.where,
            "kind": self.kind,
            "severity": self.severity.value,
        }


def has_errors(leaks: Iterable[Leak]) -> bool:
    """Return whether any of the leaks is an error."""
    return any(leak.is_error for leak in leaks)


def oversized_as_warning(leak: Leak) -> Leak:
    """Return ``leak``, as a warning if it reports an oversized file.

    The build never publishes such a file, so the file need not stop the publication of the others.
    """
    return leak._replace(severity=Severity.WARNING) if leak.is_oversized else leak


def error(kind: str, start: int, end: int) -> Match:
    """Return a match of severity ERROR, as for an identifier."""
    return Match(kind, Severity.ERROR, start, end)


def warning(kind: str, start: int, end: int) -> Match:
    """Return a match that a responsible person must confirm or remove."""
    return Match(kind, Severity.WARNING, start, end)
