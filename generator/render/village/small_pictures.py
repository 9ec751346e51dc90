"""Small copies of receipts and photographs, which a page shows without the reader opening a fold.

A copy is never stored. Each build makes it from the published original, so erasing a receipt erases its
copies too.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import NamedTuple

from generator.core.values.receipt import ROLE, Stored, receipts_in
from generator.core.values.site import File
from generator.privacy.redact.receipt_format import ReceiptRejectedError
from generator.render.data.lookups.thing_finder import ThingMention
from generator.render.data.public_receipts import receipt_file, receipt_path
from generator.render.data.village_data import VillageData

# Width and height in pixels.
PHOTOGRAPH = (320, 240)
THUMBNAIL = (84, 84)


class Attachment(NamedTuple):
    """A published receipt or photograph, with the clerk's caption."""

    caption: str
    url: str
    stored: Stored

    @property
    def is_picture(self) -> bool:
        """Return whether the file is a picture and not a PDF."""
        return self.stored.kind == "jpg"


class SmallPicture(NamedTuple):
    """A copy of a picture, cropped and scaled to the given size."""

    original: Attachment
    width: int
    height: int

    @property
    def url(self) -> str:
        """Return the copy's address, which is beside the original's."""
        return f"{self.original.url.removesuffix('.jpg')}-w{self.width}.jpg"


def attachments_of(village_data: VillageData, entry: ThingMention) -> Iterator[Attachment]:
    """Yield the files attached to a row, except those that are missing, changed or erased."""
    # Only the receipts of a record's main table are published.
    if entry.table is not village_data.tables.get(entry.resource.path):
        return
    for receipt in receipts_in(entry.text(ROLE)):
        stored = village_data.receipts.get(receipt.sha256)
        if stored is not None and stored.is_sound:
            yield Attachment(receipt.caption, receipt_path(village_data, stored), stored)


def picture_files(village_data: VillageData, pictures: Iterable[SmallPicture]) -> Iterator[File]:
    """Yield the file of each different small picture."""
    for url, picture in {picture.url: picture for picture in pictures}.items():
        # Pillow is slow to import, and most villages have no pictures.
        from generator.privacy.redact.clean_image import small_copy

        content = receipt_file(village_data.config, url, picture.original.stored).content
        # A damaged JPEG is published unchanged, like its original: a browser may still show a part of it.
        with suppress(ReceiptRejectedError):
            content = small_copy(content, (picture.width, picture.height))
        yield File(url, content)
