"""Holds the findings of a whole county, compressed, and returns them in reading order."""

from __future__ import annotations

import pickle
import zlib
from collections.abc import Callable, Collection, Iterable, Iterator
from typing import Any

from generator.check.reports.finding_json import FindingDict, finding_as_dict, finding_from_dict
from generator.check.reports.finding_text import by_file
from generator.core.values.finding import Finding


class FindingStore(Collection[Finding]):
    """Masked findings sorted by file, line, column and code; ties keep the order in which they were added.

    A city has a hundred thousand similar findings, so each file's findings are compressed together.
    """

    def __init__(self) -> None:
        self._packed: dict[str, list[bytes]] = {}
        self._count = self.errors = 0

    def add(self, findings: Iterable[Finding]) -> None:
        """Add the findings of one village, or of the files outside all villages."""
        for _file, file_findings in by_file(findings):
            rows = [tuple(finding_as_dict(finding).values()) for finding in file_findings]
            self._packed.setdefault(str(rows[0][0]), []).append(zlib.compress(pickle.dumps(rows), 1))
            self._count += len(file_findings)
            self.errors += sum(finding.is_error for finding in file_findings)

    def merge(self, other: FindingStore) -> None:
        """Add the findings of another store without unpacking them."""
        for file, chunks in other._packed.items():
            self._packed.setdefault(file, []).extend(chunks)
        self._count += len(other)
        self.errors += other.errors

    def by_file(self) -> Iterator[tuple[str, list[Finding]]]:
        """Yield each file with its findings."""
        for file in sorted(self._packed):
            chunks = map(zlib.decompress, self._packed[file])
            rows = (row for chunk in chunks for row in pickle.loads(chunk))  # noqa: S301 (never stored)
            dicts: Any = (dict(zip(FindingDict.__annotations__, row, strict=True)) for row in rows)
            yield file, sorted(map(finding_from_dict, dicts), key=_reading_order)

    def __iter__(self) -> Iterator[Finding]:
        for _file, file_findings in self.by_file():
            yield from file_findings

    def __len__(self) -> int:
        return self._count

    def __contains__(self, finding: object) -> bool:
        return any(other == finding for other in self)


class FindingDicts(Collection[FindingDict]):
    """A store as ``generator.api`` returns it: its findings are the dicts that ``as_dict`` makes."""

    def __init__(
        self, store: FindingStore | None = None, as_dict: Callable[[Finding], FindingDict] = finding_as_dict
    ) -> None:
        self._as_dict = as_dict
        self._store = FindingStore() if store is None else store

    @property
    def errors(self) -> int:
        """Return how many of the findings are errors."""
        return self._store.errors

    def __iter__(self) -> Iterator[FindingDict]:
        return map(self._as_dict, self._store)

    def __len__(self) -> int:
        return len(self._store)

    def __contains__(self, finding: object) -> bool:
        return any(other == finding for other in self)


def _reading_order(finding: Finding) -> tuple[tuple[str, int, str], str]:
    return finding.place.sort_key, finding.code
