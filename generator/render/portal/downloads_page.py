"""The portal's download page, which offers the data of all villages in a few files."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from generator.core.language import _, join_list, ngettext
from generator.core.values.site import Page
from generator.render.downloads.download_sets import DownloadSet
from generator.render.parts.number_text import size_text
from generator.render.renderer import Renderer

DOWNLOADS = "downloads/"
SQLITE = "county.sqlite"
TABLES = "county.zip"


class Download(NamedTuple):
    """One file below ``DOWNLOADS``: its name, its size in bytes and its SHA-256."""

    name: str
    size: int
    sha256: str


class Downloads(NamedTuple):
    """The county's downloads; ``held`` tables and the villages in ``withheld`` are not in them."""

    files: tuple[Download, ...] = ()
    held: int = 0
    withheld: tuple[str, ...] = ()


NO_DOWNLOADS = Downloads()


def downloads_page(downloads: Downloads, offered: DownloadSet, renderer: Renderer) -> Page:
    """Return the page that links to the ``offered`` files, each with its size and purpose."""
    words = {
        SQLITE: (
            _("One database (SQLite)"),
            _(
                "Contains every village's tables; "
                "each amount also has a column in fen (1/100 yuan) that can be summed directly"
            ),
        ),
        TABLES: (_("All tables (ZIP)"), _("One CSV per table, with notes on the columns (Data Package)")),
    }
    files = {file.name: file for file in downloads.files}
    rows = []
    for name, (title, note) in words.items():
        file = files[offered.name_of(name)]
        rows.append((title, note, f"{DOWNLOADS}{file.name}", size_text(file.size), file.sha256))
    content = renderer.content("downloads.html.j2", DOWNLOADS, rows=rows, left_out=_left_out(downloads))
    return Page(
        DOWNLOADS,
        _("Download data"),
        _("Data published by all villages of the county, for statistics and analysis"),
        content,
        section="",
    )


def _left_out(downloads: Downloads) -> Sequence[str]:
    notes = [_("Lists of subsidies, relief and the like are not included.")]
    if downloads.held:
        notes.append(
            ngettext(
                "{count} table is awaiting correction and is not included.",
                "{count} tables are awaiting correction and are not included.",
                downloads.held,
            ).format(count=downloads.held)
        )
    if downloads.withheld:
        notes.append(_("Missing for now: {villages}.").format(villages=join_list(downloads.withheld)))
    return notes
