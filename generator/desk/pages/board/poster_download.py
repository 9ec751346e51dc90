"""Sends one or more posters to the browser as a single document."""

from __future__ import annotations

import threading
from collections.abc import Sequence

from flask import Response

from generator.core.values.finding import SetupError
from generator.desk.web.access_control import PREVIEW_POLICY
from generator.desk.web.file_responses import download
from generator.render.mkdocs.poster_pdf import Pdf, joined_pdf, pdf_of

# A poster takes a core and some 100 MB for a second.
_PRINTER = threading.Lock()
_PAGE_BREAK = '<div style="break-before:page"></div>'


def poster_download(sheets: Sequence[str], title: str) -> Response:
    """Return the posters' HTML ``sheets`` as a PDF, or as a page to print if this machine cannot make one."""
    try:
        parts = [_print(html) for html in sheets]
    except SetupError:
        return Response(_PAGE_BREAK.join(sheets), headers={"Content-Security-Policy": PREVIEW_POLICY})
    # Joining loses the tags for screen readers, so a single poster is sent as it is.
    content = joined_pdf(parts) if len(parts) > 1 else parts[0].content
    response = download(content, title + ".pdf")
    response.mimetype = "application/pdf"
    return response


def _print(html: str) -> Pdf:
    with _PRINTER:
        return pdf_of(html)
