"""What one log entry changed on one record's page, and who caused the change.

A page's "aspects" are the properties that the publication log stores for it: its state, totals and digests.

See ``core.values.shown_records`` for each aspect. The "readers" are the program's code that parses files. A
record is "reread" if its file is unchanged but is now parsed differently, and "away" if it is deleted or held
back by an error. ``line.by`` has the authors of each file, and ``SET_UP`` stands for the configuration.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from generator.compare.corrections.aspect_changes import (
    OF_REGISTER,
    READ_ASPECTS,
    Aspects,
    apart_amount,
    changed_aspects,
    content_of,
    is_away,
)
from generator.compare.versions.logged_lines import LoggedLine
from generator.compare.versions.public_versions import REGISTER_FILE
from generator.core.values.publication_log import SET_UP
from generator.core.values.resource import MAPPING_FILE, WORDS
from generator.core.values.shown_records import (
    AMENDMENT,
    APART,
    CURRENCY,
    MAPPED,
    MAPPING,
    NIL,
    TEXT,
    UNSEALED,
    ShownState,
)
from generator.read.folders.stored_files import COMMITMENT_SUFFIX

# The aspects that a change of a record's schema can change.
_OF_SCHEMA = READ_ASPECTS | {"rules", "state"}


class PageTransition(NamedTuple):
    """The aspects of a record's page ``before`` and ``after`` the log entry ``line``.

    ``has_new_rules`` means that the same entry changed the configuration or village.yaml, and
    ``has_new_reader`` that it is the first entry after an upgrade of the readers. The two fields about hiding
    are set only if the record reappears after it was held back or removed.
    """

    record: str
    line: LoggedLine
    before: Aspects
    after: Aspects
    has_new_rules: bool
    has_new_reader: bool
    content_before_hiding: Aspects | None = None
    rules_changed_while_hidden: bool = False
    # Whether the page before called its totals only money in and money out wherever a category was unknown.
    had_neutral_sums: bool = False
    # Whether the record's schema is built in, and the entry follows an upgrade that may have changed it.
    has_upgraded_schema: bool = False
    # Whether the digest of the rules changed only because the file fills other optional columns.
    has_refilled_columns: bool = False
    # Whether version 0.6 or earlier wrote the log entry. The corrections that it published stay as they are.
    is_of_earlier_release: bool = False
    # The digests of the county's edited templates before and after the entry; "" if the log has none.
    templates: tuple[str, str] = ("", "")
    # Whether the digest of the look before the entry may have counted unedited copies of templates.
    had_counted_copies: bool = False

    @property
    def last(self) -> Aspects:
        """Return the aspects to compare with; a record that reappears uses its last visible content."""
        if self.content_before_hiding is None:
            return self.before
        return {**self.before, **self.content_before_hiding}

    @property
    def is_remapped(self) -> bool:
        """Return whether a table that stays on the site has another mapping, and other cells."""
        if is_away(self.before) or is_away(self.after):
            return False
        return all(self.before.get(name) != self.after.get(name) for name in (MAPPING, MAPPED))

    def is_by_built_in_schema(self, names: list[str]) -> bool:
        """Return whether the aspects ``names`` changed only because an upgrade changed the schema."""
        if not self.has_upgraded_schema or not _OF_SCHEMA.issuperset(names):
            return False
        if self.content_before_hiding is not None or UNSEALED in self.after:
            return False
        if {self.record, WORDS, MAPPING_FILE} & {*self.line.files, *self.line.by}:
            return False
        if "state" in names and self.after.get("state") != ShownState.HELD:
            return False
        # If the county changed its settings too, only the digest of the rules proves a change of the schema.
        return "rules" in names or not self.has_new_rules

    def is_reread(self, names: list[str]) -> bool:
        """Return whether the aspects ``names`` changed because the same file is now read differently."""
        if self.is_by_built_in_schema(names):
            return True
        is_public = UNSEALED not in self.after and not self.record.endswith(COMMITMENT_SUFFIX)
        if not is_public or MAPPED in names or CURRENCY in names or self.content_before_hiding is not None:
            return False
        # Without a logged upgrade, only new totals count, and only if no file but publications.csv changed.
        if not self.has_new_reader:
            return names == ["money"] and not self.line.files - {REGISTER_FILE}
        if {self.record, WORDS, MAPPING_FILE} & {*self.line.files, *self.line.by}:
            return False
        is_now_held = "state" in names and self.after.get("state") == ShownState.HELD
        return is_now_held or not READ_ASPECTS.isdisjoint(names)

    def changed_names(self) -> Iterator[str]:
        """Yield the names of the changed aspects, including those that changed while the page was hidden."""
        for name in self._different_names():
            if name != "rules" or not self.has_refilled_columns:
                yield name

    def _different_names(self) -> Iterator[str]:
        names = list(changed_aspects(self.before, self.after, has_new_rules=self.has_new_rules))
        if "rules" not in names and self._has_upgraded_rules():
            names.append("rules")
        if "cells" in names and "rules" not in names and self._follows_withdrawal():
            names.remove("cells")
        if APART in names and self._only_explains_more():
            names.remove(APART)
        if "look" in names and self._has_look_from_upgrade():
            names.remove("look")
        if self._is_reread_as_amendment():
            # The other digests differ for the same reason.
            names = [AMENDMENT, *(name for name in names if name not in READ_ASPECTS)]
        yield from names
        if READ_ASPECTS.isdisjoint(names) and self._has_other_text() and self.is_reread([TEXT]):
            yield TEXT
        if self.content_before_hiding is not None:
            yield from changed_aspects(
                self.content_before_hiding,
                content_of(self.after),
                has_new_rules=self.rules_changed_while_hidden,
            )

    def _is_reread_as_amendment(self) -> bool:
        """Return whether an upgrade shows as an amendment what was published as an edition."""
        is_new = AMENDMENT in self.after and AMENDMENT not in self.before and not is_away(self.before)
        return is_new and self.has_new_reader and self.is_reread([AMENDMENT])

    def _follows_withdrawal(self) -> bool:
        """Return whether the same log entry withdrew a table that this record's warnings may concern.

        The digest of the cells includes warnings about other files, such as a book that is missing. The
        withdrawal is then the correction, whatever else the entry changed in the configuration.
        """
        if UNSEALED in self.after or self.is_of_earlier_release:
            return False
        folder = self.record.rpartition("/")[0]
        withdrawn = (record for record, aspects in self.line.shown.items() if not aspects)
        return any(record.rpartition("/")[0] == folder for record in withdrawn)

    def _has_upgraded_rules(self) -> bool:
        """Return whether a built-in schema now puts other titles, columns or checks on the page."""
        if not self.has_upgraded_schema or is_away(self.before) or is_away(self.after):
            return False
        return self.before.get("rules") != self.after.get("rules")

    def _only_explains_more(self) -> bool:
        """Return whether a newer reader sets more money apart, which contradicts no published total."""
        is_more = apart_amount(self.after) > apart_amount(self.before)
        return self.had_neutral_sums and is_more and self.is_reread([APART])

    def _has_look_from_upgrade(self) -> bool:
        """Return whether the digest of the look can have changed without an edit by the county."""
        return self.had_counted_copies or self._is_template_retired() or self._has_same_templates()

    def _is_template_retired(self) -> bool:
        """Return whether the page is the stock page after an upgrade, which may stop using an edited macro.

        An upgrade from a version before 0.5 keeps the corrections that it has published.
        """
        return self.has_new_reader and self.had_neutral_sums and "look" not in self.after

    def _has_same_templates(self) -> bool:
        """Return whether the county's templates are unchanged, so that only their effect on the page is new.

        An upgrade can make an edited copy differ from the built-in page, or make the copy fail.
        """
        before, after = self.templates
        if not after:
            return False
        if before:
            return before == after
        # Up to 0.7, the log had a digest of the templates only for the pages that they changed.
        return self.has_new_reader and "look" not in self.before

    def _has_other_text(self) -> bool:
        """Return whether the digest of the text has changed. Releases before 0.5 logged no such digest."""
        return TEXT in self.before and TEXT in self.after and self.before[TEXT] != self.after[TEXT]

    def beyond_file_correction(self, names: list[str]) -> list[str]:
        """Return the aspects in ``names`` that the correction of the record's own file does not report."""
        if not self.after:
            return []
        covered = {"money", "cells", "order", TEXT}
        if WORDS not in self.line.by:
            covered.add(APART)
        # The file's diff does not reveal that a template omits rows, or that a list of persons is missing.
        if self.after.get("state") not in (ShownState.CUT, ShownState.MISSING):
            covered.add("state")
        # Rolling back a correction also removes the row of publications.csv that declared it.
        if self.line.is_back:
            covered.add("declared")
        return [name for name in names if name not in covered]

    def authors(self, names: list[str]) -> list[str]:
        """Return the logged authors of each file that changed the aspects ``names``; "" means unknown."""
        if self.is_by_built_in_schema(names):
            return []
        changed_files = {*self.line.by, *self.line.files}
        if self.has_new_rules:
            changed_files.add(SET_UP)
        authors = [self.line.by.get(file, "") for file in self._possible_causes(names) & changed_files]
        # The log entry does not name who edited a list of persons in the private repository, nor who
        # changed the configuration earlier, while the record was hidden.
        by_private_list = UNSEALED in self.after and {"money", "cells"} & set(names)
        by_earlier_rules = self.rules_changed_while_hidden and {"money", "rules", "look"} & set(names)
        if by_private_list or by_earlier_rules:
            authors.append("")
        return authors

    def _possible_causes(self, names: list[str]) -> set[str]:
        """Return the files in which an edit could have changed the aspects ``names``."""
        if MAPPED in names or CURRENCY in names:
            return {MAPPING_FILE}
        if NIL in self.before:
            return {REGISTER_FILE}
        files = {REGISTER_FILE if name in OF_REGISTER else SET_UP for name in names if name != "receipts"}
        if APART in names and WORDS in self.line.by:
            return (files - {SET_UP}) | {WORDS}
        if names == ["order"]:
            return {self.record}
        if UNSEALED in names and not self.has_new_rules:
            return (files - {SET_UP}) | {self.record}
        if "state" in names:
            files.add(self.record)
        return files
