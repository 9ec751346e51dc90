"""Works out what a withdrawn record leaves behind, and which records took its place.

A record is withdrawn when its file is deleted or refiled, or when an error takes it off the site (it is then
"withheld"). Log entry 0 stands for the next publication.

A ``line`` is the number of a log entry. A "pool" has the new rows of a record that may be a successor; see
``changes.rows.refiled_rows``.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from math import inf
from typing import NamedTuple

from generator.compare.changes.refiled_records import follow_rows
from generator.compare.changes.rows.file_diff import Tables, compare_versions, tables_by_part
from generator.compare.changes.rows.masked_words import words_masked_between
from generator.compare.changes.rows.refiled_rows import RowPool, may_share_rows
from generator.compare.changes.rows.text_table import CompareProblem
from generator.compare.corrections.correction_kinds import (
    GONE_UNREAD,
    Correction,
    CorrectionKind,
    Withdrawal,
)
from generator.compare.corrections.logged_schemas import LoggedSchemas
from generator.compare.versions.logged_lines import LoggedLine, is_held_back, logged_lines
from generator.compare.versions.public_versions import PublicVersion, record_of
from generator.core.config.county_config import CountyConfig
from generator.core.config.engine_version import is_older
from generator.core.values.resource import Package, Resource
from generator.read.mapping_versions import (
    as_published,
)
from generator.read.record_path import RecordPath, shown_subject

# Earlier releases removed a withdrawn record's figures from the site. An upgrade must not bring them back.
FIRST_WITH_FORMER_ROWS = "0.5.0"


class _Arrival(NamedTuple):
    """A version of ``record`` and the one before it; ``version`` is None until it is published."""

    record: str
    version: PublicVersion | None
    earlier: PublicVersion | None

    @property
    def line(self) -> float:
        return self.version.line if self.version else inf


class Withdrawals:
    """Completes one village's withdrawals. No file is read unless the village has one.

    ``public`` has the published versions by record name, and ``read`` returns the bytes of one of them.
    """

    def __init__(
        self,
        package: Package,
        config: CountyConfig,
        logged: str,
        public: Mapping[str, Sequence[PublicVersion]],
        read: Callable[[PublicVersion], bytes | None],
        schemas: LoggedSchemas,
    ) -> None:
        self._package = package
        self._config = config
        self._logged = logged
        self._public = public
        self._read = read
        self._schemas = schemas
        # Withdrawals share the pools, so that one new row cannot account for two withdrawn rows.
        self._pools: dict[_Arrival, RowPool] = {}

    def completed(self, correction: Correction) -> Correction:
        """Return a deletion with its ``withdrawal``, without the rows that another entry refiled."""
        item = correction.subject.item
        before, after = correction.before, correction.after
        if item is None or item.is_private or before is None or after is None or after.digest:
            return correction
        is_public = self._is_public(record_of(before.path), after.line)
        withdrawal = replace(correction.withdrawal or Withdrawal(is_public), is_public=is_public)
        candidates = list(self._candidates(correction.subject, before, after.line or inf))
        if not candidates or correction.is_rearranged:
            return replace(correction, withdrawal=withdrawal)
        followed = follow_rows(
            correction.gone, item, {arrival: self._pool(arrival) for arrival in candidates}
        )
        withdrawal = Withdrawal(
            is_public,
            successors=(
                *withdrawal.successors,
                *map(self._subject, sorted({successor.record for successor in followed.successors})),
            ),
            refiled=withdrawal.refiled + followed.refiled,
            masked=withdrawal.masked | followed.masked,
        )
        return replace(correction, gone=followed.rest, withdrawal=withdrawal)

    def withheld(self) -> Iterator[Correction]:
        """Yield an undated removal with the last published rows of each record that is withheld now."""
        # The auditor's report does not run the checks, so the log is consulted too.
        lines = self._lines if is_held_back(self._logged) else []
        if not lines and not any(resource.is_withheld for resource in self._package.resources):
            return
        aspects = {record: text for line in lines for record, text in line.shown.items()}
        for record, resource in self._present.items():
            versions = self._public.get(record)
            is_withheld = resource.is_withheld or is_held_back(aspects.get(record, ""))
            if is_withheld and versions and versions[-1].digest:
                yield self._withheld(record, resource, versions[-1])

    def _withheld(self, record: str, resource: Resource, last: PublicVersion) -> Correction:
        content = self._read(last)
        subject = self._subject(record).holding(content)
        item = subject.item or resource.item
        published = as_published(self._schemas.as_of(subject, last.line), last.path)
        gone = GONE_UNREAD if content is None else compare_versions(content, None, published, last.path)
        old = RowPool.of_withdrawn(gone, item)
        new = RowPool.of_added(_tables(resource.committed, subject), {}, item)
        withdrawal = Withdrawal(
            self._is_public(record, 0), masked=words_masked_between(old.values, new.values)
        )
        kind = CorrectionKind.REMOVED
        removal = Correction(
            path=resource.path,
            subject=subject,
            day=last.day,
            kind=kind,
            since=last.day,
        )
        return replace(removal, gone=gone, withdrawal=withdrawal)

    def _is_public(self, record: str, number: int) -> bool:
        """Return whether the former figures of a record that is off the site at entry ``number`` are public.

        They are not if a release before ``FIRST_WITH_FORMER_ROWS`` took the record off the site.
        """
        engine = ""
        for line in self._lines:
            if line.number == number:
                engine = engine or line.engine
                break
            if record in line.shown:
                engine = (engine or line.engine) if is_held_back(line.shown[record]) else ""
        return not is_older(engine, FIRST_WITH_FORMER_ROWS)

    def _candidates(self, withdrawn: RecordPath, last: PublicVersion, line: float) -> Iterator[_Arrival]:
        """Yield the versions that may have taken the place of a record that entry ``line`` withdrew.

        They are newer records of the same item for the same dates, which another entry published.
        """
        for arrival in self._arrivals:
            # A new record, published after the withdrawn version and not by the entry that withdrew it.
            is_newer_record = arrival.earlier is None and last.line < arrival.line != line
            if arrival.record == record_of(withdrawn.path) or not is_newer_record:
                continue
            subject = self._subject(arrival.record)
            is_related = may_share_rows(withdrawn.item, subject.item) and withdrawn.name == subject.name
            if is_related and withdrawn.period.overlaps(subject.period) and self._outlasts(arrival, line):
                yield arrival

    def _outlasts(self, arrival: _Arrival, line: float) -> bool:
        """Return whether a version had not been replaced or withdrawn itself by log entry ``line``."""
        if line == inf and arrival.version is not None:
            resource = self._present.get(arrival.record)
            if resource is None or resource.sha256 != arrival.version.digest:
                return False
        return not any(arrival.line < later.line <= line for later in self._public.get(arrival.record, ()))

    @cached_property
    def _arrivals(self) -> list[_Arrival]:
        arrivals = []
        latest: dict[str, PublicVersion | None] = {}
        for record, versions in self._public.items():
            for version in versions:
                if version.digest:
                    arrivals.append(_Arrival(record, version, latest.get(record)))
                latest[record] = version if version.digest else None
        for record, resource in self._present.items():
            earlier = latest.get(record)
            is_checked = bool(len(resource.table) or resource.parts) and not resource.is_held_back
            if is_checked and (earlier is None or earlier.digest != resource.sha256):
                arrivals.append(_Arrival(record, None, earlier))
        return sorted(arrivals, key=lambda arrival: (arrival.line, arrival.record))

    def _pool(self, arrival: _Arrival) -> RowPool:
        if arrival not in self._pools:
            self._pools[arrival] = self._added_rows(arrival)
        return self._pools[arrival]

    def _added_rows(self, arrival: _Arrival) -> RowPool:
        record, version, _earlier = arrival
        content = self._read(version) if version else self._present[record].committed
        subject = self._subject(record).holding(content)
        item = subject.item
        if item is None:
            return RowPool(())
        if version is not None:
            subject = self._schemas.as_of(subject, version.line)
            subject = as_published(subject, version.path, version.line).saved_as(version.path)
        new = _tables(content, subject)
        return RowPool.of_added(new, {}, item)

    def _subject(self, record: str) -> RecordPath:
        if resource := self._present.get(record):
            return shown_subject(resource.path, self._config).holding(resource.committed)
        return shown_subject(self._public[record][-1].path, self._config)

    @cached_property
    def _present(self) -> dict[str, Resource]:
        return {
            record_of(resource.unique_path): resource
            for resource in self._package.resources
            if not resource.item.is_private
        }

    @cached_property
    def _lines(self) -> list[LoggedLine]:
        return logged_lines(self._logged)


def _tables(content: bytes | None, subject: RecordPath) -> Tables:
    tables = tables_by_part(content, subject)
    return {} if isinstance(tables, CompareProblem) else tables
