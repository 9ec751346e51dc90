"""Gives stems to the files of one item in one village, as they change from one commit to the next.

A freely named file, such as ferry.yml, gets its stem from the date that it states, with a number if that stem
is taken. It keeps the stem when it is corrected or renamed. Two files get the same stem if they seem to be
copies, and the reader then reports a duplicate.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from functools import cached_property, partial
from itertools import count

from generator.core.values.item import DisclosureItem
from generator.core.values.period import is_slug, read_stem, stem_of
from generator.read.folders.stored_files import book_in_name, is_named_freely, record_stem
from generator.read.stems.headings import StatedHeading, heading_of


@dataclass(frozen=True)
class FileContent:
    """One version of a file. ``item`` loads its schema, which most files do not need for their stem."""

    folder: str
    name: str
    content: bytes
    item: Callable[[], DisclosureItem | None]

    @cached_property
    def digest(self) -> str:
        """Return the hash by which the log knows this version."""
        return hashlib.sha256(self.content).hexdigest()

    @cached_property
    def heading(self) -> StatedHeading:
        """Return the title and the date that the file states."""
        item = self.item()
        return heading_of(item, self.content, self.name) if item else StatedHeading()

    @property
    def is_free(self) -> bool:
        """Return whether the file's name is not enough to give its stem."""
        return is_named_freely(f"{self.folder}/{self.name}")

    def allows(self, stem: str) -> bool:
        """Return whether the file's name leaves ``stem`` possible."""
        named = record_stem(self.name)
        return not named or read_stem(named)[0].overlaps(read_stem(stem)[0])

    def is_dated_to(self, stem: str) -> bool:
        """Return whether the file's name or its date has the period of ``stem``, or it states no date."""
        period = read_stem(stem)[0]
        return record_stem(self.name) == period.text or self.heading.period in (None, period)

    def is_near(self, stem: str) -> bool:
        """Return whether the file has the period of ``stem``, or another date of the same year."""
        period = read_stem(stem)[0]
        stated = self.heading.period
        if stated is None or stated.kind != "day":
            return stated == period
        return stated.start.year == period.start.year


class StemBook:
    """The stems that have been given so far.

    ``logged`` has the stem of each published version by its hash, and ``history`` has the committed versions.
    """

    def __init__(
        self,
        logged: Mapping[str, str],
        is_online: Callable[[str], bool],
        history: Iterable[FileContent] = (),
    ) -> None:
        self._logged = logged
        self._is_online = is_online
        # The last stem of every file, including those that have since been renamed or deleted.
        self.stems: dict[str, str] = {}
        # The last version of each record; None if a purge erased it, or a shallow clone lacks it.
        self._records: dict[str, FileContent | None] = dict.fromkeys(sorted(logged.values()))
        for version in history:
            if version.digest in logged:
                self._records[logged[version.digest]] = version
        # The file that has each stem, among those that are being assigned.
        self._owners: dict[str, FileContent] = {}

    def assign(self, files: Iterable[FileContent]) -> None:
        """Give stems to ``files``, which exist together.

        Every file tries a rule before any file tries the next one, so a weak likeness never takes a stem from
        a better claim.
        """
        self._owners = {}
        waiting = sorted(files, key=lambda file: file.name)
        for rule in (self.logged_stem, self._kept_stem, _fixed_stem):
            waiting = self._apply(rule, waiting)
        waiting.sort(key=lambda file: file.heading.day or date.min)
        for rule in (
            partial(self._vacant_stem, self._has_same_heading),
            partial(self._vacant_stem, self._has_same_title),
            partial(self._vacant_stem, self._has_same_name),
            partial(self._vacant_stem, self._has_same_date),
            self._named_stem,
            partial(self._vacant_stem, self._is_lost_of_same_period),
            partial(self._vacant_stem, self._is_lost_nearby),
            self._new_stem,
        ):
            waiting = self._apply(rule, waiting)
        self.stems |= {file.name: "" for file in waiting}
        self._records |= self._owners

    def _apply(self, rule: Callable[[FileContent], str], files: list[FileContent]) -> list[FileContent]:
        """Give each file the stem that ``rule`` finds for it, and return the other files."""
        rest = []
        for file in files:
            if stem := rule(file):
                self.stems[file.name] = stem
                self._owners.setdefault(stem, file)
            else:
                rest.append(file)
        return rest

    def logged_stem(self, file: FileContent) -> str:
        """Return the stem under which this very version of a freely named file was published, or ""."""
        stem = self._logged.get(file.digest, "")
        return stem if stem and file.is_free and file.allows(stem) else ""

    def _kept_stem(self, file: FileContent) -> str:
        stem = self.stems.get(file.name, "")
        if not stem or stem in self._owners or not file.is_free:
            return ""
        earlier = self._records[stem]
        return stem if earlier and earlier.name == file.name and file.is_dated_to(stem) else ""

    def _vacant_stem(self, continues: Callable[[FileContent, str], bool], file: FileContent) -> str:
        """Return the stem of a record that has no file now, and that ``file`` continues."""
        vacant = (stem for stem in self._records if stem not in self._owners and file.allows(stem))
        # Until a record is online, its stem follows its date.
        possible = (stem for stem in vacant if self._is_online(stem) or file.is_dated_to(stem))
        return next((stem for stem in possible if continues(file, stem)), "")

    def _has_same_heading(self, file: FileContent, stem: str) -> bool:
        earlier = self._records[stem]
        return earlier is not None and file.heading.day is not None and earlier.heading == file.heading

    def _has_same_title(self, file: FileContent, stem: str) -> bool:
        earlier = self._records[stem]
        return earlier is not None and file.is_near(stem) and earlier.heading.title == file.heading.title

    def _has_same_name(self, file: FileContent, stem: str) -> bool:
        return self.stems.get(file.name) == stem

    def _has_same_date(self, file: FileContent, stem: str) -> bool:
        earlier = self._records[stem]
        day = file.heading.day
        return earlier is not None and day is not None and earlier.heading.day == day

    def _is_lost_of_same_period(self, file: FileContent, stem: str) -> bool:
        return self._is_lost_nearby(file, stem) and file.is_dated_to(stem)

    def _is_lost_nearby(self, file: FileContent, stem: str) -> bool:
        return self._records[stem] is None and self._is_online(stem) and file.is_near(stem)

    def _named_stem(self, file: FileContent) -> str:
        """Return the period in a file's name, unless that is taken and the file states a date."""
        stem = record_stem(file.name)
        return stem if stem not in self._owners or file.heading.period is None else ""

    def _new_stem(self, file: FileContent) -> str:
        period = file.heading.period
        item = file.item()
        if period is None or item is None:
            return ""
        # A name such as cash.csv says whose book a ledger is, and that is read only beside a period.
        if book_in_name(f"{file.folder}/{period.text} {file.name}"):
            return ""
        _words, dashes, slug = file.name.rpartition(".")[0].lower().rpartition("--")
        if dashes and is_slug(slug):
            return stem_of(period, slug)
        if item.is_ledger:
            # A second ledger of a period may be a copy, whose figures must not be counted twice.
            return "" if period.text in self._owners else period.text
        for stem, owner in self._owners.items():
            is_told_apart = owner.is_free and "--" in owner.name
            if owner.heading == file.heading and not is_told_apart:
                return stem
        stems = (stem_of(period, str(number) if number > 1 else "") for number in count(1))
        return next(stem for stem in stems if stem not in self._owners and stem not in self._records)


def _fixed_stem(file: FileContent) -> str:
    return "" if file.is_free else record_stem(file.name)
