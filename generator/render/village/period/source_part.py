"""The closing lines of a record's page: who signed it, its legal basis, its source and downloads."""

from __future__ import annotations

from dataclasses import dataclass
from posixpath import basename

from generator.check.calendar.obligations import legal_basis_of
from generator.check.elections.elected_body import may_elect_other_body
from generator.core.language import _
from generator.core.values.per_village import per_village
from generator.core.values.resource import Resource
from generator.read.folders.stored_files import canonical_path
from generator.render.data.village_data import VillageData
from generator.render.downloads.data_package import ResourceFiles, download_link, english_links
from generator.render.parts.number_text import (
    day,
)
from generator.render.village.period.sign_off_lines import (
    sign_off_lines,
)
from generator.subjects.rules.edition import subject_of


@dataclass(slots=True)
class SourceReference:
    """Where the figures come from: path or title, commit, the commit's date, and the download's SHA-256."""

    path: str
    commit: str
    day: str
    sha256: str


@dataclass(slots=True)
class SourcePart:
    """Where a record comes from. Each download is a link's text and its path."""

    sign_off: tuple[str, ...]
    basis: tuple[str, ...]
    proof: SourceReference
    download: tuple[str, str] | None
    spreadsheet: str = ""
    english_downloads: tuple[tuple[str, str], ...] = ()
    # Whether ``download`` is the table that the page shows.
    is_table_download: bool = False


def source_part(
    village_data: VillageData, resource: Resource, published: ResourceFiles, *, is_public: bool
) -> SourcePart:
    """Return the source of one record, of which the files ``published`` are offered."""
    is_rows = is_public and not resource.item.is_document
    return SourcePart(
        sign_off=sign_off_lines(village_data, resource),
        basis=_basis(village_data, resource),
        proof=_source_reference(village_data, resource, published.digest),
        download=download_link(village_data, resource, published, is_rows=is_rows),
        spreadsheet=published.copy.path if published.copy is not None else "",
        english_downloads=tuple(english_links(resource, published)),
        is_table_download=is_rows and not resource.item.is_private,
    )


def _basis(village_data: VillageData, resource: Resource) -> tuple[str, ...]:
    articles = legal_basis_of(resource.item, resource.village.kind, village_data.config, resource.period.end)
    if not articles or may_elect_other_body(resource) or subject_of(resource):
        return ()
    return tuple(article.citation for article in articles)


def _source_reference(village_data: VillageData, resource: Resource, digest: str) -> SourceReference:
    if resource.item.is_private:
        path = _("Public part; the original list is not public")
        return SourceReference(path=path, commit=_("not public"), day="", sha256=digest)
    version = village_data.versions.of(resource.path)
    return SourceReference(
        path=resource.path if _has_plain_name(resource) else resource.title,
        commit=version.commit if version else _("not yet in the repository"),
        day=day(version.day) if version else "",
        sha256=digest,
    )


@per_village
def _has_plain_name(resource: Resource) -> bool:
    """Return whether a file has its canonical name. Any other words in a name may be private."""
    return basename(resource.path) == basename(canonical_path(resource.unique_path))
