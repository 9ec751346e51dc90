"""Finds the lists of persons on a village's published site, and the expiry date of each.

Such a list is public only for a fixed period, its "display". The days are in the village's publications.csv,
its "register". A "tree" holds one village's published files; ``metadata.part`` is the path of its manifest.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Collection
from contextlib import suppress
from datetime import date
from functools import cached_property
from typing import TYPE_CHECKING

from generator.core.config.county_config import CountyConfig
from generator.core.values.manifest import read_manifest
from generator.core.values.period import read_stem
from generator.core.values.resource import Publication, postings_of
from generator.core.values.site import ENGLISH_TOTALS_HEADER, TOTALS_HEADER, file_name
from generator.core.values.village import Village
from generator.publish.private_pages import is_list_file
from generator.publish.serving_rules import LIST_ROBOTS
from generator.publish.storage.village_trees import DisplayedList, VillageTree
from generator.read.folders.find_files import County, walk_county

# Most rollbacks read no table, so the table readers are imported where they are used.
if TYPE_CHECKING:
    from generator.read.package_reader import PackageReader

_PAGE = "index.html"
_REGISTER = "publications.csv"
# A download that starts with one of these headers has only totals, and no names.
_TOTALS = (TOTALS_HEADER, ENGLISH_TOTALS_HEADER)
# The HTML attribute with a list's last day of display.
_UNTIL = b' data-until="'


class PublicationRegisters:
    """Reads each village's publications.csv, by the village's slug.

    Passing ``county`` saves reading the villages again.
    """

    def __init__(self, config: CountyConfig, county: County | None = None) -> None:
        self.config = config
        self._villages = {village.slug: village for village in (county or walk_county(config)).villages}
        self._digests: dict[str, str] = {}

    @cached_property
    def _reader(self) -> PackageReader:
        from generator.read.package_reader import PackageReader

        return PackageReader(self.config)

    def digest(self, slug: str) -> str:
        """Return the SHA-256 of a village's publications.csv, read once; "" if there is no such file."""
        village = self._villages.get(slug)
        if village is not None and slug not in self._digests:
            path = f"{self.config.settings.content}/{village.folder}/{_REGISTER}"
            with suppress(OSError), open(path, "rb", buffering=0) as file:  # noqa: PTH123 (every village)
                self._digests[slug] = hashlib.sha256(file.read()).hexdigest()
        return self._digests.get(slug, "")

    def lines(self, slug: str) -> tuple[Publication, ...]:
        """Return the valid lines of a village's publications.csv."""
        village = self._villages.get(slug)
        return self._reader.read_publications(village) if village else ()

    def spans(self, slug: str, as_of: date) -> dict[tuple[str, str], tuple[date, date]]:
        """Return the start and end of each record's latest posting up to ``as_of``, by item and stem.

        A record is left out if that posting has no end date, or if a pipeline keeps its names offline.
        """
        records: dict[tuple[str, str], list[Publication]] = {}
        for line in self.lines(slug):
            records.setdefault((line.item, line.stem), []).append(line)
        # Only the newest posting counts. If it has no end date, the record has no display period.
        return {
            key: (line.posted_from, line.online_until)
            for key, lines in records.items()
            for line in postings_of(lines, as_of)[-1:]
            if line.posted_from and line.online_until and line.hold is None
        }

    def village(self, slug: str) -> Village | None:
        """Return the village at ``slug``, or None if the county no longer has one."""
        return self._villages.get(slug)

    def slug_at(self, folder: str) -> str:
        """Return the slug of the village in ``folder``, a path from the county's root; "" if it has none."""
        villages = self._villages.values()
        return next((village.slug for village in villages if folder.endswith(f"/{village.folder}")), "")

    def withholds(self, item: str, file_stem: str) -> bool:
        """Return whether today's settings allow a list to show only its totals."""
        period, slug = read_stem(file_stem)
        schema = self.config.catalogue.governing(item, period)
        return schema is not None and schema.withholds(slug)

    def hides_more(self, item: str, file_stem: str, *, is_displayed: bool) -> bool:
        """Return whether a list must reveal less about its persons once its display period is over."""
        schema = self.config.catalogue.governing(item, read_stem(file_stem)[0])
        if schema is None or schema.name_display.after != "mask":
            return True
        return is_displayed and schema.name_display.during != schema.name_display.after


def names_expire(posting: Publication, config: CountyConfig) -> bool:
    """Return whether ``posting`` displays names that must be removed after its last day."""
    period, slug = read_stem(posting.stem)
    item = config.catalogue.governing(posting.item, period)
    if item is None or not item.is_private:
        return False
    return item.name_display.during != item.name_display.after and not item.withholds(slug)


def lists_on_display(
    tree: VillageTree, items: Collection[str], as_of: date, registers: PublicationRegisters
) -> tuple[DisplayedList, ...]:
    """Return the lists of persons in a village's files (``tree``, built for ``as_of``) that will expire.

    ``items`` are the items that are lists of persons. A list without an end date in publications.csv expires
    after ``as_of``. A list whose masked names may stay online never expires.
    """
    manifest = read_manifest((tree.files / tree.metadata.part).read_bytes())
    list_paths = [path for path in manifest.files if is_list_file(path, items)]
    pages: dict[tuple[str, str], list[str]] = {}
    expiring = set[str]()
    for path in list_paths:
        names = path.split("/")
        # A list's page is at <village>/<item>/<stem>/index.html, perhaps below a language's folder.
        is_list = names[-1] == _PAGE and names[-3] in items
        page = (tree.files / path).read_bytes() if is_list else b""
        if _UNTIL in page:
            expiring.add(path)
        # The page of a list is recognised by its instruction to search engines.
        if LIST_ROBOTS.encode() in page:
            pages.setdefault((names[-3], names[-2]), []).append(path)
    spans = registers.spans(tree.metadata.part.rpartition("/")[0], as_of) if pages else {}
    displayed = []
    for (item, file_stem), page_paths in sorted(pages.items()):
        if not registers.hides_more(item, file_stem, is_displayed=(item, file_stem) in spans):
            continue
        _first, end = spans.get((item, file_stem), (as_of, as_of))
        # A page that was built after the display period has no data-until attribute, and may stay online.
        if end >= as_of and page_paths[0] in expiring:
            data_name = re.compile(rf"{re.escape(file_name(item, file_stem))}(-[0-9]+)?\.(csv|yaml)")
            files = [path for path in list_paths if data_name.fullmatch(path.rpartition("/")[2])]
            files = [path for path in files if not (tree.files / path).read_bytes().startswith(_TOTALS)]
            displayed.append(DisplayedList(item, file_stem, end.isoformat(), (*page_paths, *files)))
    return tuple(displayed)
