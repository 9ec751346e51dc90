"""A finding: an error or warning in the data, with its location and a hint on how to fix it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum

from generator.core.language import (
    WORDING,
    WordedError,
    _,
    join_clauses,
    translate_message,
    with_hint,
    with_label,
)
from generator.core.language.translate import desk_term, translate_fact, translated_as


class Severity(StrEnum):
    """Whether a finding holds its resource back (error, 错误) or only asks for attention (warning, 提醒)."""

    ERROR = "error"
    WARNING = "warning"


@dataclass(frozen=True, slots=True)
class Place:
    """A position in a content file."""

    # The path below the county's root.
    file: str
    # The line, as a spreadsheet counts it.
    line: int | None = None
    column: str | None = None
    # This is printed instead of the line if a reader finds the position in another way, as by sheet and cell.
    label: str = field(default="", repr=False)
    # This is printed instead of the column if the file has its own name for that column.
    heading: str = field(default="", compare=False, repr=False)

    @property
    def sort_key(self) -> tuple[str, int, str]:
        """Return a key that puts places in reading order."""
        return (self.file, self.line or 0, self.column or "")


@dataclass(frozen=True, slots=True)
class Finding:
    """One thing that is wrong with the records, in words that a clerk understands.

    ``facts`` are the values of the message's placeholders; they allow translating the finding later. The
    fact ``first_hint`` is a sentence that comes before the usual hint. So is ``option_hint``, which names
    an option of a command, and is left out of the hints for the desk and for a workbook. The fact
    ``own_hint`` replaces the usual hint, where that would be bad advice.
    """

    code: str
    place: Place
    message: str
    hint: str
    severity: Severity
    facts: Mapping[str, object] = field(default_factory=dict, compare=False, repr=False)

    @classmethod
    def of(cls, code: str, place: Place, **facts: object) -> Finding:
        """Return the finding ``code`` at ``place``; ``facts`` fill the placeholders of its texts."""
        wording = WORDING[code]
        return cls(
            code=code,
            place=place,
            message=wording.message_for(facts).format_map(facts),
            hint=_hint(wording.hint, facts),
            severity=Severity(wording.severity),
            facts=facts,
        )

    def as_error(self, **more_facts: object) -> Finding:
        """Return this finding as an error, worded again with further facts such as a ``first_hint``."""
        finding = Finding.of(self.code, self.place, **{**self.facts, **more_facts})
        return replace(finding, severity=Severity.ERROR)

    def translated(self) -> tuple[str, str]:
        """Return the message and the hint in the current language."""
        wording = WORDING.get(self.code)
        if wording is None or not self.facts:
            return translate_message(self.message), translate_message(self.hint)
        facts = {name: translate_fact(name, fact) for name, fact in self.facts.items()}
        return wording.message_for(facts).format_map(facts), _hint(wording.hint, facts)

    @property
    def desk_message(self) -> str:
        """Return what is wrong, in terms of the desk's pages."""
        return self._in_desk_terms(self.message)

    def _in_desk_terms(self, text: str) -> str:
        plain = text
        for names in (str(self.facts.get(fact, "")) for fact in ("column", "columns")):
            plain = plain.replace(names, "、".join(map(desk_term, names.split("、"))))
        # Only Chinese has these terms, so a translation is made from the original text.
        return translated_as(plain, text)

    @property
    def desk_hint(self) -> str:
        """Return what to do, in terms of the desk's pages."""
        template = WORDING[self.code].at_desk if self.code in WORDING else ""
        return self._in_desk_terms(self._hint_from(template))

    @property
    def sheet_hint(self) -> str:
        """Return what to do in the clerk's own workbook."""
        return self._hint_from(WORDING[self.code].in_sheet if self.code in WORDING else "")

    def _hint_from(self, template: str) -> str:
        if not template and "option_hint" in self.facts:
            template = WORDING[self.code].hint
        # A finding that was read back from JSON has no facts.
        return _hint(template, defaultdict(str, self.facts, option_hint="")) if template else self.hint

    @property
    def is_error(self) -> bool:
        """Return whether this finding holds its resource back."""
        return self.severity is Severity.ERROR


def _hint(template: str, facts: Mapping[str, object]) -> str:
    own_hint = facts.get("own_hint")
    hint = own_hint if isinstance(own_hint, str) else translate_message(template).format_map(facts)
    first_hint = facts.get("option_hint") or facts.get("first_hint")
    if isinstance(first_hint, str) and first_hint:
        return with_hint(first_hint, hint)
    return hint


class FindingError(Exception):
    """Raised for unacceptable input, with the ``code`` and message values (``facts``) of its finding."""

    def __init__(self, code: str, **facts: object) -> None:
        super().__init__(code)
        self.code = code
        self.facts = facts


class SetupError(WordedError):
    """The configuration (schema, statute, profile, settings, template) is broken, so nothing can run.

    ``problem`` is Chinese; ``file``, ``line`` and ``key`` say where, as far as it is known.
    """

    def __init__(self, problem: str, *, file: str = "", line: int | None = None, key: str = "") -> None:
        self.problem = problem
        self.file = file
        self.line = line
        self.key = key
        parts = (file, _("line {line_number}").format(line_number=line) if line else "", key)
        where = join_clauses(part for part in parts if part)
        super().__init__(with_label(where, problem) if where else problem)


class HaltError(SetupError):
    """The configuration is fine, but the machine stops the run: a full disk, a held lock."""
