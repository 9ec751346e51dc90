"""Translates the findings, warnings and errors of the Python API into the county's language."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from pathlib import Path

from generator.check.reports.finding_json import FindingDict, finding_as_dict
from generator.core.config.folder_names import custom_items_in, select_custom_items
from generator.core.config.staff_language import staff_language
from generator.core.config.translations import load_user_language
from generator.core.language import for_user
from generator.core.language.languages import ENGLISH, Language
from generator.core.language.translate import LazyText, reader_reads
from generator.core.values.finding import Finding, SetupError
from generator.core.values.names import names_in


@dataclass(frozen=True, slots=True)
class CountyWording:
    """The wording of one county. ``english`` is None in a Chinese county, whose texts stay as they are."""

    english: Language | None = None
    custom_items: frozenset[str] = frozenset()

    @classmethod
    def of(cls, root: Path) -> CountyWording:
        """Return the wording of the county at ``root``, even if its settings have an error."""
        if staff_language(root) != ENGLISH:
            return cls(None, custom_items_in(root))
        return cls(load_user_language(root, ENGLISH, ENGLISH), custom_items_in(root))

    @property
    def language(self) -> str:
        """Return the argument of ``names_in``."""
        return ENGLISH if self.english else ""

    @contextmanager
    def applied(self) -> Iterator[None]:
        """Within the block, read folders and word messages as a command does in the county."""
        select_custom_items(self.custom_items)
        if self.english is None:
            yield
            return
        with reader_reads(self.english):
            try:
                yield
            except (SetupError, LookupError) as error:
                error.args = tuple(
                    for_user(text) if isinstance(text, LazyText) else text for text in error.args
                )
                if isinstance(error, SetupError):
                    error.problem = for_user(error.problem)
                raise

    def finding(self, finding: Finding) -> Finding:
        """Return a finding that was made under ``applied``, with its sentences and its column worded."""
        if self.english is None:
            return finding
        column = finding.place.column
        place = replace(finding.place, column=column and names_in(ENGLISH).column(column))
        with self.applied():
            return replace(
                finding, place=place, message=for_user(finding.message), hint=for_user(finding.hint)
            )

    def finding_dict(self, finding: Finding) -> FindingDict:
        """Return a translated finding as a dict."""
        return finding_as_dict(self.finding(finding))
