"""Converts a poster's HTML to PDF; wraps WeasyPrint."""

from __future__ import annotations

import contextlib
import io
import logging
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from generator.core.language import _
from generator.core.values.finding import SetupError

_SYSTEM = "libpango-1.0-0 libpangoft2-1.0-0 libharfbuzz-subset0 fonts-noto-cjk"
_PROBE = ord("公")  # on every sheet, and in every font for Chinese


@dataclass(frozen=True, slots=True)
class Pdf:
    """A PDF: its bytes, its number of pages, and the characters that no font of this machine can draw."""

    content: bytes
    pages: int
    missing: str


def pdf_of(html: str) -> Pdf:
    """Return ``html`` as a PDF: the same bytes for the same text and fonts; raises SetupError.

    Nothing is fetched: a sheet that asks for a file or an address shows nothing in its place.
    """
    weasyprint = _weasyprint()
    absent: set[int] = set()

    def note_absent(document: Any, pdf: object) -> None:
        for font in document.fonts.values():
            absent.update(font.missing)

    no_fetching = weasyprint.URLFetcher(allowed_protocols=())
    document = weasyprint.HTML(string=html, url_fetcher=no_fetching).render()
    content = document.write_pdf(finisher=note_absent, pdf_tags=True)
    if _PROBE in absent:
        raise SetupError(
            _(
                "This computer has no Chinese fonts and cannot print Chinese characters. "
                "On Debian, run: apt-get install {packages}"
            ).format(packages="fonts-noto-cjk")
        )
    return Pdf(content, len(document.pages), "".join(map(chr, sorted(absent))))


def joined_pdf(parts: Iterable[Pdf]) -> bytes:
    """Return one PDF with the pages of all ``parts``, each of which keeps its own page numbers."""
    # Imported here, like WeasyPrint, so that a build does not load it.
    import pypdf

    writer = pypdf.PdfWriter()
    for part in parts:
        writer.append(io.BytesIO(part.content))
    joined = io.BytesIO()
    writer.write(joined)
    return joined.getvalue()


def _weasyprint() -> Any:
    # WeasyPrint takes 0.6 s to import and needs system libraries, so only posters load it.
    try:
        with contextlib.redirect_stdout(io.StringIO()):  # it prints a page of advice in English
            import weasyprint
    except ImportError:
        raise SetupError(
            _('Printing notices requires WeasyPrint. Run: pip install "cunwu-….whl[poster]"')
        ) from None
    except OSError:
        raise SetupError(
            _(
                "Printing notices requires the Pango system library. "
                "On Debian, run: apt-get install {packages}"
            ).format(packages=_SYSTEM)
        ) from None
    from PIL import ImageFile

    # Importing it makes Pillow accept a cut-off picture in the whole process, a receipt too.
    ImageFile.LOAD_TRUNCATED_IMAGES = False
    logging.getLogger("weasyprint").setLevel(logging.ERROR)
    return weasyprint
