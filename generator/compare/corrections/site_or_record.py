"""Decides whether a page's change is a correction of its record, or only a change of the site.

A change of the site alters no figure, name or wording of a record. If the log cannot show that, the change
stays the record's correction. "Aspects" are the logged properties of a page (see ``shown_records``).

For example, a new title in a schema is a change of the site, but a template that hides a column is a
correction of every record that loses figures.
"""

from __future__ import annotations

from collections.abc import Container, Iterable
from dataclasses import dataclass, field, replace
from functools import cached_property

from generator.check.elections.ballots import Ballots
from generator.compare.changes.rows.file_diff import TableChange
from generator.compare.corrections.aspect_changes import OF_REGISTER, Aspects, kind_of
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind, ShownChange
from generator.compare.corrections.followers import line_of
from generator.compare.corrections.site_changes import (
    DIGESTS,
    PROGRAM,
    changed_settings,
    county_aspects,
)
from generator.compare.legacy.counted_copies import stops_counting_copies
from generator.compare.versions.logged_lines import LoggedLine
from generator.compare.versions.public_versions import REGISTER_FILE
from generator.core.config.county_config import CountyConfig
from generator.core.git.run_git import git_output
from generator.core.values.item import DisclosureItem
from generator.core.values.publication_log import SET_UP
from generator.core.values.shown_records import (
    ALTERED,
    AMENDMENT,
    CARRIES,
    SCHEMAS,
    TEXT,
    UNSEALED,
    VALUES,
    WHOLE,
    ShownState,
    read_aspects,
)
from generator.core.values.site_change import ChangeOfSite

# The aspects of a record that the configuration or the program can change without changing the record.
_OF_SITE = frozenset(("rules", "look", "cells", AMENDMENT))
# The aspects that have their own cause in the village, whatever the county changed at the same time.
_OF_VILLAGE = OF_REGISTER | {"receipts"}
# The settings that can change a record's masked text, its categories, and the figures of an election.
_OF_MASKS = frozenset((*DIGESTS, "privacy_allow", "contacts", PROGRAM))
_OF_CATEGORIES = frozenset(("income_words", "expense_words"))
_OF_LAW = frozenset(("setup", "schemas", "profile", "profiles", PROGRAM))
# The checks that derive the figures which a page prints.
_DERIVING_CHECKS = ("total", "running_balance", "ballots")


@dataclass(frozen=True)
class SetupTransition:
    """A village's own aspects before (``old``) and after (``new``) the log entry ``line``.

    ``altering`` is the result of ``altering_templates`` for the village.
    """

    line: LoggedLine
    old: Aspects
    new: Aspects
    config: CountyConfig = field(repr=False)
    altering: Container[tuple[str, str]] = frozenset()

    @property
    def changes_site(self) -> bool:
        """Return whether the county's configuration or the program changed."""
        old = self.old
        if VALUES not in old:
            # The first entry that has the single values does not change them.
            old = {**old, VALUES: self.new.get(VALUES, "")}
        return county_aspects(old) != county_aspects(self.new)

    def site_change(self, files: list[str], corrected: int) -> ChangeOfSite:
        """Return the village's part of the change, given the records that it concerns."""
        has_new_setup = self.old.get("setup") != self.new.get("setup")
        is_comparable = has_new_setup and not stops_counting_copies(self.old, self.new)
        return ChangeOfSite(
            self.line.number,
            self.line.day.isoformat(),
            county_aspects(self.old),
            county_aspects(self.new),
            author=self.line.by.get(SET_UP, ""),
            is_back=self.line.is_back,
            has_new_frame=is_comparable and self.old.get("look") != self.new.get("look"),
            pages=len(files),
            corrected=corrected,
            files=tuple(sorted(files)),
        )

    def leaves_record(self, correction: Correction, shown: ShownChange) -> bool:
        """Return whether the log shows that a record's content is as it was."""
        item = correction.subject.item
        if item is None or shown.money:
            return False
        if not (_OF_SITE | _OF_VILLAGE).issuperset(shown.names):
            return False
        is_altered = self._is_altered(item, shown.before) or self._is_altered(item, shown.after)
        if "look" in shown.names and is_altered:
            return False
        if "cells" in shown.names and self._may_change_cells(item, shown):
            return False
        return "rules" not in shown.names or not self._may_change_values(correction, shown)

    def _is_altered(self, item: DisclosureItem, aspects: Aspects) -> bool:
        """Return whether a custom template hides or changes some of a record's content."""
        if aspects.get("state") == ShownState.CUT or ALTERED in aspects:
            return True
        # Log entries up to version 0.7 lack that aspect, so use a later entry with the same templates.
        return VALUES not in self.new and (item.name, aspects.get("look")) in self.altering

    def _may_change_cells(self, item: DisclosureItem, shown: ShownChange) -> bool:
        """Return whether the digest of the cells may have changed by more than warnings and lateness."""
        # Only a table without masks has a digest of its order, but one with a single row has none either.
        has_order = ["order" in aspects for aspects in (shown.before, shown.after)]
        if UNSEALED in shown.after or has_order[0] != has_order[1]:
            return True
        # The village's own phone numbers are exempt from masking.
        has_new_phones = self.old.get("village") != self.new.get("village")
        if not any(has_order) and (has_new_phones or self._has_changed(_OF_MASKS)):
            return True
        if item.has_check(Ballots):
            return self._has_changed(_OF_LAW)
        return item.is_ledger and self._has_changed(_OF_CATEGORIES)

    def _may_change_values(self, correction: Correction, shown: ShownChange) -> bool:
        """Return whether a new digest of the rules may stand for more than titles and legal basis."""
        # Other totals come from an edit of the file, which has a correction of its own.
        has_same_totals = shown.before.get("money") == shown.after.get("money")
        has_other_figures = any(
            shown.before[name] != shown.after[name]
            for name in (WHOLE, CARRIES, TEXT)
            if name in shown.before and name in shown.after
        )
        if has_same_totals and has_other_figures:
            return True
        if SCHEMAS not in self.old:
            # Without the digest of the schemas, the columns of the two versions were not compared.
            return self._has_changed(frozenset(("setup", "schemas")))
        if self.old[SCHEMAS] == self.new.get(SCHEMAS):
            return False
        if self._derivations is None:
            return True
        old, new = self._derivations
        return old.get(correction.subject.name) != new.get(correction.subject.name)

    def _has_changed(self, keys: frozenset[str]) -> bool:
        return not keys.isdisjoint(self._changed_keys)

    @cached_property
    def _changed_keys(self) -> set[str]:
        changes = changed_settings(county_aspects(self.old), county_aspects(self.new), self.config.root)
        return {change.key for change in changes}

    @cached_property
    def _derivations(self) -> list[dict[str, set[str]]] | None:
        """Return the ``_derivation`` of each item before and after; None if git lacks either's schemas."""
        # Imported late, because most counties never edit a schema.
        from generator.read.folders.schema_versions import logged_catalogue

        head = git_output(self.config.root, "rev-parse", "--verify", "HEAD") or ""
        derivations = []
        for aspects in (self.old, self.new):
            catalogue = logged_catalogue(self.config, aspects.get(SCHEMAS, ""), head)
            if catalogue is None:
                return None
            derivations.append(
                {
                    name: set(map(_derivation, item_versions))
                    for name, item_versions in catalogue.versions.items()
                }
            )
        return derivations


def _derivation(item: DisclosureItem) -> str:
    """Return what a schema says on derived figures and on names, which a comparison of rows cannot see."""
    checks = [item.written_checks.get(name) for name in _DERIVING_CHECKS]
    # The rows of a list of persons are not public, so they are never compared.
    fields = item.all_fields if item.is_private else ()
    columns = [(column.name, column.role, column.unit, column.privacy) for column in fields]
    return repr((checks, columns, item.name_display.during, item.name_display.after))


def altering_templates(lines: Iterable[LoggedLine]) -> set[tuple[str, str]]:
    """Return each item with each digest of the templates that were found to alter one of its figures."""
    return {
        (record.partition("/")[0], read_aspects(aspects).get("look", ""))
        for line in lines
        for record, aspects in line.shown.items()
        if f"{ALTERED}=" in aspects
    }


def _has_other_rows(reread: Correction) -> bool:
    if reread.meanings or reread.changes.refusal:
        return True
    return not all(map(_only_gains_empty_columns, reread.changes.tables))


def _only_gains_empty_columns(table: TableChange) -> bool:
    difference = table.difference
    if difference.added or difference.removed or difference.changed or difference.columns.removed:
        return False
    added = [index for index, name in enumerate(difference.columns.after) if name in difference.columns.added]
    return bool(added) and not any(row[index] for row in table.after.rows() for index in added)


def split_site_changes(
    entries: Iterable[Correction], transitions: Iterable[SetupTransition], rereads: Iterable[Correction] = ()
) -> tuple[list[Correction], list[ChangeOfSite]]:
    """Return a village's real corrections among ``entries``, and its part of each change of the site.

    ``rereads`` compare the rows of unchanged files under the former and the new schemas.
    """
    differing = {(reread.path, line_of(reread)) for reread in rereads if _has_other_rows(reread)}
    by_line = {transition.line.number: transition for transition in transitions if transition.changes_site}
    files: dict[int, list[str]] = {number: [] for number in by_line}
    corrected = dict.fromkeys(by_line, 0)
    corrections = []
    for entry in entries:
        shown = entry.shown
        transition = by_line.get(entry.after.line) if entry.after is not None else None
        if shown is None or transition is None or _OF_SITE.isdisjoint(shown.names):
            corrections.append(entry)
        elif (entry.path, line_of(entry)) not in differing and transition.leaves_record(entry, shown):
            files[transition.line.number].append(entry.path)
            if not _OF_SITE.issuperset(shown.names):
                corrections.append(_without_site_aspects(entry, shown, transition.line))
        else:
            corrections.append(entry)
            corrected[transition.line.number] += 1
    changes = [by_line[number].site_change(files[number], corrected[number]) for number in by_line]
    return corrections, changes


def _without_site_aspects(correction: Correction, shown: ShownChange, line: LoggedLine) -> Correction:
    """Return what the village itself changed in the same publication, such as a posting date."""
    names = tuple(name for name in shown.names if name not in _OF_SITE)
    kind = correction.kind
    if kind != CorrectionKind.PUT_BACK:
        kind = kind_of(names, shown.before, shown.after)
    author = "" if OF_REGISTER.isdisjoint(names) else line.by.get(REGISTER_FILE, "")
    return replace(correction, kind=kind, author=author, shown=shown._replace(names=names))
