"""Finds the last day on which a list that waits on a public branch may still be needed.

Such a list is in the private folder already, but its line in publications.csv is not merged yet.
``merged_end`` is the last day that the merged publications.csv gives it, if any.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta

from generator.core.config.county_config import CountyConfig
from generator.core.git.cat_file import BlobReader
from generator.core.git.run_git import git_lines
from generator.core.values.resource import Resource, postings_of
from generator.read.list_versions import ListVersions
from generator.read.registers.publications_file import read_register
from generator.read.tables.table_reader import TableReader

_ABANDONED_AFTER = timedelta(days=30)


def last_day_of_unmerged(
    resource: Resource, merged_end: date | None, versions: ListVersions, config: CountyConfig
) -> date | None:
    """Return the latest of ``merged_end`` and the last days that the unmerged branches give a list.

    A list without any last day counts as abandoned a month after its last commit. It is not deleted sooner,
    because this clone may not have fetched its branch yet.
    """
    ends = [end for end in (merged_end, *_ends_on_branches(resource, config)) if end]
    if ends:
        return max(ends)
    if not versions.is_committed(resource):
        return None
    return versions.changes(resource)[0].day + _ABANDONED_AFTER


def _ends_on_branches(resource: Resource, config: CountyConfig) -> Iterator[date | None]:
    content = config.settings.content
    path = f"{resource.village.folder}/publications.csv"
    options = ("--format=%(objectname)", "--no-merged=HEAD", "refs/heads", "refs/remotes")
    tips = git_lines(content, "for-each-ref", *options)
    with BlobReader(content) as blobs:
        registers = set(blobs.read_all(f"{tip}:./{path}" for tip in tips))
    reader = TableReader(config.catalogue.register.schema)
    for register in filter(None, registers):
        lines, _findings = read_register(register, path, reader, config.catalogue)
        for line in postings_of(lines):
            if (line.item, line.stem) == (resource.item.name, resource.stem):
                yield line.posted_to
