"""Cleans a PDF or picture of the county's own pages as a receipt is cleaned."""

from __future__ import annotations

from functools import lru_cache
from pathlib import Path

from generator.core.language import N_, WORDING, join_texts, translate_message
from generator.core.values.finding import SetupError
from generator.privacy.redact.receipt_format import PDF, ReceiptRejectedError, form_of
from generator.read.formats.text_piece import ReadingLimits


def shown_content(path: Path) -> bytes:
    """Return the bytes to publish for a file; raises SetupError for one that cannot be cleaned."""
    content = path.read_bytes()
    try:
        form = form_of(content)
    except ReceiptRejectedError:
        return content
    # A script or a text may merely quote the signature.
    if form == PDF and not (content.startswith(b"%PDF-") or path.suffix.lower() == ".pdf"):
        return content
    try:
        return _cleaned(content, form)
    except ReceiptRejectedError as error:
        wording = WORDING[error.code]
        problem = join_texts(
            N_(". "),
            (translate_message(text).format_map(error.facts) for text in (wording.message, wording.hint)),
        )
        raise SetupError(problem, file=path.name) from None


@lru_cache(maxsize=16)
def _cleaned(content: bytes, form: str) -> bytes:
    if form == PDF:
        from generator.privacy.redact.clean_pdf import clean_pdf

        # A regulation is longer than a receipt: it may be as long as the privacy scan reads.
        return clean_pdf(content, most_pages=ReadingLimits().pages, most_bytes=ReadingLimits().file_bytes)
    from generator.privacy.redact.clean_image import clean_illustration

    return clean_illustration(content)
