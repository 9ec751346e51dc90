"""A site of thousands of villages is verified in pieces, with the verdicts that the whole would get."""

from __future__ import annotations

import gzip
import hashlib
import random
import subprocess
import tracemalloc
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, date, datetime
from pathlib import Path

import pytest

from generator.core.git.file_hashes import CommittedVersions
from generator.core.values.long_log_lines import read_long_line
from generator.core.values.manifest import Manifest
from generator.core.values.publication_log import START, LogEntry, LogKind, read_line
from generator.publish.verify.verify_site import verify_site
from tests.support.git.repositories import left_alone

PAGE = b"<h1>"
SHA256 = hashlib.sha256(PAGE).hexdigest()
PACKED = gzip.compress(PAGE)


def first_line(villages: int, records: int) -> LogEntry:
    folders = [f"content/dong/v{number:04}" for number in range(villages)]
    names = [f"finance/{2000 + number}-01.csv" for number in range(records)]
    paths = [f"{folder}/{name}" for folder in folders for name in names]
    return LogEntry(
        *(1, START, LogKind.PUBLICATION, datetime(2026, 11, 22, tzinfo=UTC), date(2026, 11, 22), "1", START),
        changes={path: hashlib.sha256(path.encode()).hexdigest() for path in paths},
        shown={folder: dict.fromkeys(names, "money=0/1.00/0") for folder in folders},
        by=dict.fromkeys(paths, "account:会计"),
    )


def entry_facts(entry: LogEntry | None) -> object:
    if entry is None:
        return None
    tables = [[(key, table[key]) for key in table] for table in (entry.changes, entry.shown, entry.by)]
    rest = replace(entry, changes={}, shown={}, by={})
    return tables, len(entry.changes), entry.line(), entry.digest, rest.number, rest.site, rest.reason


@pytest.mark.parametrize("folder", ["content/dong/v0001", "by", "reason", 'a},"by":{', 'a,"b'])
def test_a_line_that_is_read_in_pieces_says_what_the_whole_does(folder: str):
    entry = first_line(6, 3)
    line = replace(entry, shown={"a": {}, folder: {".": None}, **entry.shown}, reason="理由").line()

    assert (
        entry_facts(read_long_line(line, 0, len(line), 200))
        == entry_facts(read_line(line, 0, len(line)))
        is not None
    )


def test_the_items_of_a_table_that_is_read_in_pieces_are_those_that_were_written():
    written = first_line(6, 3)
    line = written.line()

    entry = read_long_line(line, 0, len(line), 200)

    assert entry is not None
    assert list(entry.changes.items()) == list(written.changes.items())
    assert list(entry.shown.items()) == list(written.shown.items())


def test_a_damaged_line_gets_the_same_verdict_in_pieces_as_whole():
    line, draw = first_line(5, 3).line(), random.Random(1)
    items = line.split(b",")
    for _turn in range(150):
        first, other = draw.randrange(len(items)), draw.randrange(len(items))
        place = draw.randrange(len(line))
        for damaged in (
            b",".join([*items[:first], items[other], *items[first:]]),
            line[:place] + draw.choice([b"", b" ", b'"', b",", b"}", b"a"]) + line[place + 1 :],
        ):
            whole = read_line(damaged, 0, len(damaged))
            assert entry_facts(read_long_line(damaged, 0, len(damaged), 200)) == entry_facts(whole), damaged


class MadeUpSite:
    """Villages of equal pages in two languages, each page with a packed copy; nothing of them is stored."""

    def __init__(self, villages: int) -> None:
        self.slugs = [f"v{number:04}" for number in range(villages)]
        self.top = Manifest({}, {f"{slug}/manifest.json": self.part(slug).root for slug in self.slugs})
        self.other: dict[str, bytes] = {}

    def part(self, slug: str) -> Manifest:
        return Manifest({f"{top}{slug}/{n}/index.html": SHA256 for top in ("", "en/") for n in range(8)})

    def read(self, path: str) -> bytes:
        if path.endswith("manifest.json") and path not in self.other:
            return (self.part(path.partition("/")[0]) if "/" in path else self.top).content()
        return self.other.get(path, PACKED if path.endswith(".gz") else PAGE)

    def names(self) -> Iterator[str]:
        for slug in self.slugs:
            yield from (f"{path}{ending}" for path in self.part(slug).files for ending in ("", ".gz"))
        yield from self.other


def test_every_fault_is_found_among_more_villages_than_are_held_at_a_time():
    site = MadeUpSite(120)
    site.other = {
        "en/v0003/1/index.html": b"<h2>",
        "v0110/2/index.html.gz": gzip.compress(b"<h2>"),
        "v0119/manifest.json.gz": PACKED,
        "en/v0101/more.html": PAGE,
        "more.html": PAGE,
    }

    assert [(finding.place.file, finding.code) for finding in verify_site(site.read, site.names())] == [
        ("en/v0003/1/index.html", "site-file-changed"),
        ("v0110/2/index.html.gz", "site-file-changed"),
        ("v0119/manifest.json.gz", "site-file-changed"),
        ("en/v0101/more.html", "site-file-extra"),
        ("more.html", "site-file-extra"),
    ]


def commit_packed(root: Path, contents: list[bytes]) -> None:
    """Make a repository with the files content/0, content/1 and so on in one pack, not compressed."""
    files = (
        b"M 644 inline content/%d\ndata %d\n%b\n" % (n, len(content), content)
        for n, content in enumerate(contents)
    )
    commit = b"".join((b"commit refs/heads/main\ncommitter a <a@b> 1 +0000\ndata 0\n", *files))
    git = ["git", "-C", str(root), "-c", "core.compression=0", "-c", "fastimport.unpackLimit=0"]
    (root / "content").mkdir()
    subprocess.run([*git, "init", "--quiet", "--initial-branch=main"], env=left_alone(), check=True)
    subprocess.run([*git, "fast-import", "--quiet", "--depth=0"], input=commit, env=left_alone(), check=True)


def test_a_committed_version_costs_a_verification_less_than_forty_bytes(tmp_path: Path):
    commit_packed(tmp_path, [PAGE] * 2000)

    tracemalloc.start()
    versions = CommittedVersions(tmp_path, tmp_path / "content", ())
    held = tracemalloc.take_snapshot().filter_traces([tracemalloc.Filter(True, "*/file_hashes.py")])
    tracemalloc.stop()

    assert [versions.holds(f"content/{number}", SHA256) for number in (0, 1999, 2000)] == [True, True, False]
    assert not versions.holds("content/0", START)
    assert sum(trace.size for trace in held.traces) < 2000 * 40
