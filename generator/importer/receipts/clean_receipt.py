"""Cleans an uploaded receipt according to its format."""

from __future__ import annotations

from collections.abc import Sequence

from generator.privacy.redact.receipt_format import PDF, Bar, form_of


def cleaned(content: bytes, bars: Sequence[Bar] = ()) -> tuple[str, bytes]:
    """Return a receipt's suffix, and its bytes reduced to the visible content.

    ``bars`` are blacked out in a picture and ignored for a PDF. Raises ReceiptRejectedError for any other
    format, and for a file that cannot be cleaned.
    """
    form = form_of(content)
    if form == PDF:
        from generator.privacy.redact.clean_pdf import KIND, clean_pdf

        return KIND, clean_pdf(content)
    from generator.privacy.redact.clean_image import KIND as PICTURE
    from generator.privacy.redact.clean_image import clean_image

    return PICTURE, clean_image(content, bars)
