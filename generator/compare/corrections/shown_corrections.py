"""Finds changes to published pages whose own data files did not change.

The publication log stores "aspects" for the page of each data file ("record"): its state, totals and digests;
see ``core.values.shown_records``. Comparing them from one log entry to the next reveals changes that come
from the configuration, from templates or from the register (publications.csv). Entry 0 stands for the next
publication. "Nil" is a period declared to have nothing to report (本期无).

In the code, a ``line`` is a log entry, ``line.shown`` has the aspects that it changed, and ``state`` has the
latest aspects of every record. The key ``VILLAGE`` holds the aspects that all pages of the village share.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from itertools import pairwise

from generator.check.arithmetic.cross_table import CrossTotal
from generator.check.check_village import CheckedVillage
from generator.compare.changes.meanings import TotalsChanged
from generator.compare.changes.rows.file_diff import FileChanges
from generator.compare.corrections.aspect_changes import (
    OF_REGISTER,
    Aspects,
    can_file_explain_rules,
    carried_amount,
    content_of,
    has_other_rules,
    has_upgraded_schema,
    is_away,
    kind_of,
    moved_totals,
    totals_difference,
    unexplained_difference,
    whole_amount,
)
from generator.compare.corrections.correction_kinds import (
    Correction,
    CorrectionHistory,
    CorrectionKind,
    ShownChange,
)
from generator.compare.corrections.followers import line_of
from generator.compare.corrections.page_transition import PageTransition
from generator.compare.corrections.register_aspects import declared_in, lost_declarations
from generator.compare.corrections.site_or_record import (
    SetupTransition,
    altering_templates,
    split_site_changes,
)
from generator.compare.legacy.counted_copies import stops_counting_templates
from generator.compare.versions.logged_lines import LoggedLine, is_held_back, logged_lines, served_versions
from generator.compare.versions.public_versions import VILLAGE_FILE, PublicVersion, record_name, record_of
from generator.compare.versions.unreached_lists import without_outages
from generator.core.config.county_config import CountyConfig
from generator.core.git.proved_authors import UNKNOWN, joint_authors
from generator.core.values.item import TableSchema
from generator.core.values.page_rules import OPTIONAL
from generator.core.values.resource import Package
from generator.core.values.shown_records import (
    APART,
    BUILT_IN,
    CARRIES,
    CURRENCY,
    MAPPED,
    MAPPING,
    NEWLY,
    NIL,
    READER,
    TEMPLATES,
    UNSEALED,
    VILLAGE,
    WAITS,
    ShownState,
    ShownVillage,
    read_aspects,
)
from generator.core.values.table import ZERO
from generator.read.folders.stored_files import COMMITMENT_SUFFIX, record_key
from generator.read.record_path import RecordPath, shown_subject


def _next_line(lines: Sequence[LoggedLine], now: ShownVillage, as_of: date) -> LoggedLine:
    """Return the log entry that publishing the pages ``now`` would add after the entries ``lines``."""
    before: dict[str, str] = {}
    for line in lines:
        before |= line.shown
    changed = {record: "" for record, aspects in before.items() if aspects and record not in now.records}
    changed |= {record: aspects for record, aspects in now.records.items() if before.get(record) != aspects}
    day = max([as_of, *(line.day for line in lines[-1:])])
    return LoggedLine(0, day, as_of, shown=changed)


def with_shown(
    history: CorrectionHistory,
    logged: str,
    checked_village: CheckedVillage,
    config: CountyConfig,
    now: ShownVillage | None = None,
) -> CorrectionHistory:
    """Return ``history`` with authors added, and with the page changes that no data file explains.

    ``logged`` is the village's part of the log. ``now`` describes the pages of the current build.
    """
    lines = logged_lines(logged)
    if now is not None and lines:
        lines.append(_next_line(lines, now, checked_village.as_of))
    corrections = _VillageCorrections(history, checked_village.package, config, logged)
    state: dict[str, str] = {}
    for line in without_outages(lines):
        corrections.follow_names(state, line)
        # Older program versions logged no page properties, so the first entry that has them is the baseline.
        if state.get(VILLAGE) and line.shown:
            corrections.compare(state, line)
        corrections.add_newly_refused(line, has_aspects=bool(state or line.shown))
        corrections.name_authors(line)
        state |= line.shown
        corrections.earlier.append(line)
        corrections.seen |= {
            record for record, aspects in line.shown.items() if aspects and not is_held_back(aspects)
        }
    rereads = {(reread.path, line_of(reread)): reread for reread in history.rereads}
    explained = (
        _with_reread(entry, rereads.get((entry.edited_path, line_of(entry)))) for entry in corrections.entries
    )
    altering = altering_templates(lines)
    transitions = (replace(transition, altering=altering) for transition in corrections.transitions)
    of_records, site_changes = split_site_changes(explained, transitions, history.rereads)
    # Within one date, unpublished changes come first, and then later log entries before earlier ones.
    entries = sorted(of_records, key=lambda entry: (entry.since, line_of(entry)), reverse=True)
    with_rows = _with_withheld_rows(entries, history.withheld)
    return replace(
        history,
        entries=tuple(_with_undone(with_rows, counts_next=now is not None)),
        withheld=(),
        rereads=(),
        site_changes=tuple(site_changes),
    )


def _with_reread(entry: Correction, reread: Correction | None) -> Correction:
    """Return a logged change with the rows, totals and reasons of the schema, mapping or words behind it."""
    shown = entry.shown
    if reread is None or shown is None or shown.is_same_file:
        return entry
    if reread.is_refused_by_schema:
        if not entry.is_withheld:
            return entry
        return replace(entry, meanings=reread.meanings, shown=shown._replace(money=reread.logged_money))
    is_by_schema = reread.is_redefined and entry.kind == CorrectionKind.RULES
    if not is_by_schema and {MAPPED, CURRENCY, APART}.isdisjoint(shown.names):
        return entry
    stated = replace(
        reread, kind=entry.kind, before=None, after=entry.after, author=entry.author, shown=shown
    )
    if CURRENCY in shown.names or not (reread.changes.tables or reread.meanings):
        return replace(stated, changes=FileChanges(), meanings=())
    if "money" in shown.names and APART not in shown.names:
        # The log's own totals are printed.
        stated = replace(
            stated,
            meanings=tuple(meaning for meaning in reread.meanings if not isinstance(meaning, TotalsChanged)),
        )
    return replace(stated, shown=shown._replace(money=reread.logged_money))


def _with_withheld_rows(
    newest_first: Iterable[Correction], withheld: Iterable[Correction]
) -> Iterator[Correction]:
    """Yield the corrections, adding the rows of each ``withheld`` record to its newest removal."""
    by_path = {removal.path: removal for removal in withheld}
    for entry in newest_first:
        if entry.is_withheld and (removal := by_path.pop(entry.path, None)):
            yield replace(entry, gone=removal.gone, withdrawal=removal.withdrawal)
        else:
            yield entry


def _with_undone(newest_first: Iterable[Correction], *, counts_next: bool) -> Iterator[Correction]:
    """Yield the corrections, setting ``is_undone`` on each removal whose table was published again later.

    With ``counts_next``, a table that the next publication will restore counts too.

    A list of persons never counts as published again, nor does a table that returns as a different one or
    cannot be compared.
    """
    is_back: dict[str, bool] = {}
    removed: set[str] = set()
    for entry in newest_first:
        if entry.kind == CorrectionKind.REMOVED:
            # If a table was held back and then deleted, count its amount only once, with the deletion.
            shown = entry.shown._replace(money=ZERO) if entry.shown and entry.path in removed else entry.shown
            yield replace(entry, shown=shown, is_undone=is_back.get(entry.path, False))
            removed.add(entry.path)
            continue
        yield entry
        item = entry.subject.item
        shows_rows = entry.kind == CorrectionKind.RESTORED or entry.before is not None
        if shows_rows:
            removed.discard(entry.path)
        if shows_rows and item and not item.is_private and (counts_next or not entry.is_waiting):
            is_back[entry.path] = not (entry.is_replaced or entry.changes.refusal)


def _joint_author_text(authors: Iterable[str]) -> str:
    """Return the comma-separated authors of a change, given such a text for each of its steps.

    Every account that pushed a step is named, but a signing key only if it signed all steps. A step that is
    left without an author adds "?". The result is "" if there would be nothing but "?".
    """
    names = joint_authors(set(text.split(",")) - {""} for text in authors)
    return ",".join(sorted(names, reverse=True)) if names - {UNKNOWN} else ""


class _VillageCorrections:
    """Collects a village's corrections while the entries of the publication log are replayed in order."""

    def __init__(
        self, history: CorrectionHistory, package: Package, config: CountyConfig, logged: str
    ) -> None:
        self.entries = list(history.entries)
        self._package = package
        self._config = config
        self._purged = history.purged
        self._taken_back = history.taken_back
        self._logged = logged
        # The moves of records to another item's folder that the replay has not reached yet.
        self._moves = dict(history.moves)
        # The village's own aspects before and after each of the log entries that have been compared.
        self.transitions: list[SetupTransition] = []
        # The log entries that have been replayed so far.
        self.earlier: list[LoggedLine] = []
        # The records whose content has been public. A record that was held back from the start is not here,
        # so its first appearance is not a correction.
        self.seen: set[str] = set()
        # The records that are unchanged since cunwu 0.1 published them. That version logged no page
        # properties.
        self._of_first_version: set[str] = set()
        # For each record that is held back or removed: its aspects and the village's when it was last public.
        self._last_shown: dict[str, tuple[Aspects, Aspects]] = {}
        # For each record that is held back: the authors of its changes since it was last public.
        self._held_back_authors: dict[str, list[str]] = {}
        # For each record: its aspects when the balances of later tables were last computed from it.
        self._last_carried: dict[str, Aspects] = {}
        self._folder = f"{config.display_path(config.settings.content)}/{package.village.folder}"
        # The index in ``entries`` of the correction of a record's own file, by log entry number and record.
        self._file_corrections: dict[int, dict[str, int]] = {}
        # The records that add a book to a published period, by log entry number.
        self._added_books: dict[int, set[str]] = {}
        for index, entry in enumerate(self.entries):
            if entry.adds_book and entry.after is not None:
                self._added_books.setdefault(entry.after.line, set()).add(record_of(entry.after.path))
            if entry.before is not None and entry.after is not None:
                positions = self._file_corrections.setdefault(entry.after.line, {})
                positions |= {record_of(version.path): index for version in (entry.before, entry.after)}

    def follow_names(self, state: dict[str, str], line: LoggedLine) -> None:
        """Rename the keys of ``state`` for records whose extension or folder changes in entry ``line``."""
        gone = {record_key(record): record for record, aspects in line.shown.items() if not aspects}
        if not (gone or self._moves):
            return
        # Only the records that have a page after this entry; a removed one has the aspects "".
        for record in filter(line.shown.get, line.shown):
            former = self._moves.pop((line.number, record), "") or gone.pop(record_key(record), "")
            if former in self.seen and (former in line.shown or not state[former]):
                state[record] = state[former]
                state[former] = ""
                self.seen = self.seen - {former} | {record}

    def name_authors(self, line: LoggedLine) -> None:
        """Set ``author`` on the corrections of the files that the log entry ``line`` published."""
        for record, index in self._file_corrections.get(line.number, {}).items():
            authors = [line.by.get(record, "")] if record in {*line.by, *line.files} else []
            if author := _joint_author_text((*authors, *self._held_back_authors.get(record, ()))):
                self.entries[index] = replace(self.entries[index], author=author)
        for record, aspects in line.shown.items():
            if not is_held_back(aspects):
                self._held_back_authors.pop(record, None)
            elif record not in self._held_back_authors:
                self._held_back_authors[record] = []
        for record in self._held_back_authors.keys() & line.files:
            self._held_back_authors[record].append(line.by.get(record, ""))

    def add_newly_refused(self, line: LoggedLine, *, has_aspects: bool) -> None:
        """Add a removal for each record that cunwu 0.1 published and that a newer check now holds back."""
        if not has_aspects:
            self._of_first_version |= line.files
            return
        self._of_first_version -= {*line.files, *self._file_corrections.get(line.number, ())}
        for record in sorted((self._of_first_version & line.shown.keys()) - self.seen):
            if NEWLY in (after := read_aspects(line.shown[record])):
                change = ShownChange(("state", NEWLY), {"state": ""}, after)
                self._add(*self._subject(record), CorrectionKind.REMOVED, change, line, "")
                self.seen.add(record)

    def compare(self, state: Mapping[str, str], line: LoggedLine) -> None:
        """Add a correction for each page whose properties in log entry ``line`` differ from ``state``.

        A record's first appearance counts only if its period was published as "nothing to report". Changes
        that another correction already reports are skipped.
        """
        old = read_aspects(state[VILLAGE])
        new = read_aspects(line.shown.get(VILLAGE, state[VILLAGE]))
        replaced = self._add_after_nil(state, line)
        for record, aspects in line.shown.items():
            if record in replaced:
                continue
            # Skip the aspects of the village itself, and those of a deleted village, which its township's
            # office keeps under "<village>/.".
            if record.rpartition("/")[2] != VILLAGE and record in self.seen and aspects != state[record]:
                self._add_record(record, state, line, (old, new))
                self._add_carried(record, read_aspects(state[record]), read_aspects(aspects), line)
        has_records = any(aspects for record, aspects in state.items() if record != VILLAGE)
        if new and has_records:
            self.transitions.append(SetupTransition(line, old, new, self._config))
            if old.get("village") != new.get("village"):
                self._add_village_details(old, new, line)

    def _add_village_details(self, old: Aspects, new: Aspects, line: LoggedLine) -> None:
        """Add the correction of village.yaml, which affects all pages of the village."""
        path = f"{self._folder}/{VILLAGE_FILE}"
        subject = RecordPath(path, self._package.village.folder, "", "", None, TableSchema(()))
        change = ShownChange(("village",), old, new, is_of_village=True)
        self._add(path, subject, CorrectionKind.CHANGED, change, line, line.by.get(VILLAGE_FILE, ""))

    def _is_first_display(self, record: str, page: PageTransition) -> bool:
        """Return whether a missing list has arrived, and no correction reported its names as removed."""
        if page.before.get("state") != ShownState.MISSING or not page.after or page.after.get("state"):
            return False
        path, _subject = self._subject(record)
        return not any(entry.path == path and entry.kind == CorrectionKind.REMOVED for entry in self.entries)

    def _add_record(
        self, record: str, state: Mapping[str, str], line: LoggedLine, village: tuple[Aspects, Aspects]
    ) -> None:
        """Add a correction for the changes to a record's page that no other correction reports.

        ``village`` holds the aspects of the village itself, before and after the log entry ``line``.
        """
        page = self._track_page(record, read_aspects(state[record]), line, village)
        index = self._file_corrections.get(line.number, {}).get(record_of(record))
        names = self._with_register_history(page.changed_names(), page, is_file_corrected=index is not None)
        if not line.number and page.after.get("state") == ShownState.MISSING:
            # An auditor's clone never has the lists of persons. So a missing list is a correction only
            # once a publication has lacked it, and not in a build that is still unpublished.
            names = [name for name in names if name != "state"]
        if self._is_first_display(record, page):
            names = [name for name in names if name != "state"]
        if index is not None:
            self._set_logged_amount(index, page)
            names = page.beyond_file_correction(names)
            if self.entries[index].is_redefined and "rules" in names:
                names.remove("rules")
        elif page.is_remapped and self._has_same_file(record, line):
            names = [MAPPED, *(name for name in names if name != "order")]
        if "cells" in names and self._has_edited_cells(page, village[1]):
            names.remove("cells")
        money = moved_totals(page.last, page.after, names)
        if index is None and names == ["money"] and (sources := self._corrected_sources(record, state, line)):
            money = min(money, unexplained_difference((page.last, page.after), sources))
            names = names if money else []
        if not names:
            return
        kind = kind_of(names, page.before, page.after)
        author = _joint_author_text(page.authors(names))
        path, subject = self._subject(record)
        is_same_file = index is None and page.is_reread(names)
        if is_same_file and kind == CorrectionKind.RULES and "rules" not in names:
            kind = CorrectionKind.CHANGED
        change = ShownChange(tuple(names), page.last, page.after, money, is_same_file=is_same_file)
        self._add(path, subject, kind, change, line, author)

    def _has_edited_cells(self, page: PageTransition, village: Aspects) -> bool:
        """Return whether a public file had an edit that is not a correction, such as an added receipt.

        Such an edit can change the digest of the cells. Log entries of earlier releases are exempt, so that
        the corrections which they published do not disappear.
        """
        if OPTIONAL not in village or UNSEALED in page.after:
            return False
        return not self._has_same_file(page.record, page.line)

    def _has_same_file(self, record: str, line: LoggedLine) -> bool:
        """Return whether a log entry leaves a record's file unchanged; a changed file has its own diff."""
        if line.number:
            return record not in line.files
        served = [version.digest for version in served_versions(self._logged).get(record_of(record), ())]
        present = [resource.sha256 for resource in self._package.resources if record_name(resource) == record]
        return served[-1:] == present

    def _track_page(
        self, record: str, before: Aspects, line: LoggedLine, village: tuple[Aspects, Aspects]
    ) -> PageTransition:
        """Return how a log entry changes a record's page, remembering the aspects of a page that it hides."""
        old_village, new_village = village
        after = read_aspects(line.shown[record])
        has_new_rules = has_other_rules(old_village, new_village)
        item = self._subject(record)[1].item if BUILT_IN in new_village else None
        has_new_reader = old_village.get(READER) != new_village.get(READER)
        page = PageTransition(
            record,
            line,
            before,
            after,
            has_new_rules,
            has_new_reader,
            # Neutral sums came with the first release that logged the edition of its readers.
            had_neutral_sums=READER in old_village,
            is_of_earlier_release=OPTIONAL not in new_village,
            templates=(old_village.get(TEMPLATES, ""), new_village.get(TEMPLATES, "")),
            had_counted_copies=stops_counting_templates(old_village, new_village),
            has_upgraded_schema=item is not None and has_upgraded_schema(item.name, old_village, new_village),
        )
        if is_away(after):
            if not is_away(before):
                self._last_shown[record] = before, old_village
            return page
        village_then = old_village
        if record in self._last_shown:
            last_aspects, village_then = self._last_shown.pop(record)
            page = page._replace(
                content_before_hiding=content_of(last_aspects),
                rules_changed_while_hidden=has_other_rules(village_then, new_village),
            )
        return page._replace(
            has_refilled_columns=self._has_refilled_columns(page, (village_then, new_village))
        )

    def _has_refilled_columns(self, page: PageTransition, village: tuple[Aspects, Aspects]) -> bool:
        """Return whether the digest of a page's rules changed because of the file, and not of the schema."""
        if page.last.get("rules") == page.after.get("rules"):
            return False
        if not can_file_explain_rules((page.last, page.after), village):
            return False
        # A page can also get other columns from a new mapping, or from a version that an error had stopped.
        if page.content_before_hiding is not None or WAITS in page.before:
            return True
        if page.before.get(MAPPING) != page.after.get(MAPPING):
            return True
        return not self._has_same_file(page.record, page.line)

    def _with_register_history(
        self, changed: Iterable[str], page: PageTransition, *, is_file_corrected: bool
    ) -> list[str]:
        """Return the ``changed`` aspects, adjusted for reverts, backdating and purges in publications.csv."""
        names = list(changed)
        record = page.record
        # Git is consulted too, because the log misses two kinds of revert: one to a version that was never
        # published, and one that is followed by a further edit.
        reverted_count = self._taken_back.get((page.line.number, record_of(record)))
        has_new_content = is_file_corrected or "money" in names
        is_taken_back = has_new_content and reverted_count == lost_declarations(page.before, page.after)
        if "declared" in names and (
            is_taken_back or self._is_reverted(record, page.before, page.after, page.line)
        ):
            names.remove("declared")
            if not is_file_corrected:
                # A file that only carries a corrected balance forward has no correction of its own. The
                # removed row of publications.csv was the only trace of its change, so report the revert.
                names.append("followed")
        if not OF_REGISTER.intersection(names) and self._is_dated_back(record, page.before, page.after):
            names.append("register")
        file_stem = record.rpartition("/")[2].partition(".")[0]
        edited_beside_purge = self._purged.get(page.line.number)
        if edited_beside_purge is not None and file_stem not in edited_beside_purge:
            # Only a purge of personal data changed this record's rows in publications.csv. Their digests
            # differ, but nobody corrected them.
            names = [name for name in names if name not in OF_REGISTER]
        return names

    def _set_logged_amount(self, index: int, page: PageTransition) -> None:
        """Take the amount of the correction at ``index`` from the log, if the file's rows cannot give it."""
        if page.record.endswith(COMMITMENT_SUFFIX):
            self._set_list_amount(index, page.last, page.after, page.line)
        elif not page.after and (whole := whole_amount(page.last)):
            # The deleted file may have had derived balances, which are empty cells in git.
            self.entries[index] = replace(self.entries[index], logged_money=whole)

    def _is_dated_back(self, record: str, before: Aspects, after: Aspects) -> bool:
        """Return whether a newly entered posting date is earlier than the record's first log entry."""
        if "signed" not in before or "posted" in before or "posted" not in after:
            return False
        first = next(line for line in self.earlier if line.shown.get(record))
        return after["posted"] < min(first.day, first.as_of).isoformat()

    def _is_reverted(self, record: str, before: Aspects, after: Aspects, line: LoggedLine) -> bool:
        """Return whether a file was reverted, and only the reverted corrections left publications.csv.

        Both the change and the revert are reported for the file itself, so removing those rows hides nothing.
        """
        kept = declared_in(after)
        if declared_in(before)[: len(kept)] != kept:
            return False
        versions = served_versions(self._logged).get(record_of(record), ())
        shown = [version for version in versions if version.line <= self.earlier[-1].number]
        if line.number:
            digest = next((version.digest for version in versions if version.line == line.number), "")
        elif (index := self._file_corrections.get(0, {}).get(record_of(record))) is not None:
            upcoming = self.entries[index].after
            digest = upcoming.digest if upcoming else ""
        else:
            digest = next(
                (resource.sha256 for resource in self._package.resources if record_name(resource) == record),
                "",
            )
        if not digest or not shown or shown[-1].digest == digest:
            return False
        replaced_at = (following.line for version, following in pairwise(shown) if version.digest == digest)
        return any(
            len(declared_in(self._aspects_before(record, number))) == len(kept) for number in replaced_at
        )

    def _aspects_before(self, record: str, number: int) -> Aspects:
        lines = (line for line in reversed(self.earlier) if line.number < number and record in line.shown)
        return read_aspects(next((line.shown[record] for line in lines), ""))

    def _corrected_sources(
        self, record: str, state: Mapping[str, str], line: LoggedLine
    ) -> Sequence[tuple[Aspects, Aspects]]:
        """Return the old and new aspects of each table that ``record`` sums up and entry ``line`` corrects.

        Tables that are held back are skipped, because the log has no totals for them.
        """
        statement = self._subject(record)[1]
        items = {rule.item for rule in statement.item.rules(CrossTotal)} if statement.item else set()
        sources = []
        corrected = {*self._file_corrections.get(line.number, ()), *self._added_books.get(line.number, ())}
        for name in corrected & line.shown.keys():
            table = self._subject(name)[1]
            before = state.get(name, "")
            after = line.shown[name]
            is_within = statement.period.start <= table.period.start <= statement.period.end
            if table.name not in items or not table.item or not is_within:
                continue
            if not (is_held_back(before) or is_held_back(after)):
                sources.append((read_aspects(before), read_aspects(after)))
        return sources

    def _add_carried(self, record: str, before: Aspects, after: Aspects, line: LoggedLine) -> None:
        """Add a correction if a change to a held-back table altered later derived balances."""
        last = before if CARRIES in before else self._last_carried.get(record, {})
        self._last_carried[record] = last
        is_offline = ShownState.HELD in (before.get("state"), after.get("state"))
        is_changed = CARRIES in last and CARRIES in after and last[CARRIES] != after[CARRIES]
        if is_offline and is_changed and record_of(record) not in self._file_corrections.get(line.number, {}):
            change = ShownChange((CARRIES,), last, after, abs(carried_amount(after) - carried_amount(last)))
            self._add(*self._subject(record), CorrectionKind.CHANGED, change, line, line.by.get(record, ""))

    def _set_list_amount(self, index: int, last: Aspects, after: Aspects, line: LoggedLine) -> None:
        """Set the amount of a correction to a list of persons from the log, as its commitment has no rows."""
        entry = self.entries[index]
        if entry.is_renamed and entry.after is not None:
            after = read_aspects(line.shown.get(record_of(entry.after.path), ""))
        money = totals_difference(last, after)
        self.entries[index] = replace(entry, logged_money=money)
        if UNSEALED in last and entry.kind in (CorrectionKind.CHANGED, CorrectionKind.PUT_BACK):
            # The list had no commitment for a while, and its changes were reported during that time. Drop the
            # diff between the old and the new commitment, which would report them again.
            change = ShownChange((UNSEALED, "money"), last, after, money)
            self.entries[index] = replace(entry, changes=FileChanges(), shown=change)

    def _add_after_nil(self, state: Mapping[str, str], line: LoggedLine) -> set[str]:
        """Add a correction for each new record of a period that was published as "nothing to report".

        Returns the logged names of the declarations that those records replace.
        """
        replaced = set()
        for record, aspects in line.shown.items():
            if record in self.seen or not aspects or is_held_back(aspects) or record.endswith(f".{NIL}"):
                continue
            file_stem = record.partition(".")[0]
            nil = f"{file_stem}.{NIL}"
            if nil not in self.seen:
                nil = f"{file_stem.partition('--')[0]}.{NIL}"
            if nil in self.seen:
                before = read_aspects(state[nil])
                after = read_aspects(aspects)
                change = ShownChange((NIL, "money"), before, after, totals_difference(before, after))
                self._add(
                    *self._subject(record), CorrectionKind.CHANGED, change, line, line.by.get(record, "")
                )
                replaced.add(nil)
        return replaced

    def _subject(self, record: str) -> tuple[str, RecordPath]:
        """Return a record's current path, following later moves, and its parsed item and period."""
        for (_line, later), former in self._moves.items():
            record = later if record == former else record
        # A township's office keeps the records of a deleted village under that village's name.
        folder = self._folder if record == record_of(record) else self._folder.rpartition("/")[0]
        subject = shown_subject(f"{folder}/{record}", self._config)
        resource = next(
            (resource for resource in self._package.resources if record_name(resource) == record), None
        )
        return (resource.path, subject.holding(resource.committed)) if resource else (subject.path, subject)

    def _add(
        self,
        path: str,
        subject: RecordPath,
        kind: CorrectionKind,
        change: ShownChange,
        line: LoggedLine,
        author: str,
    ) -> None:
        if line.is_back and kind not in (CorrectionKind.REMOVED, CorrectionKind.RESTORED):
            kind = CorrectionKind.PUT_BACK
        after = PublicVersion(line.number, line.day, line.as_of, "", path, line.is_back)
        correction = Correction(
            path=path,
            subject=subject,
            day=line.day,
            kind=kind,
            since=line.day,
            after=after,
            author=author,
            shown=change,
        )
        self.entries.append(correction)
