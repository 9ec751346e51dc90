"""Attaching a receipt at the desk."""

from __future__ import annotations

from io import BytesIO

from tests.support.desk.clerks import TARGET, Clerk, Page
from tests.support.receipts import photograph

PICTURE = photograph(900, 600)


def attach(
    clerk: Clerk,
    work: str,
    row: str = "003",
    *files: tuple[str, bytes, str],
    looked: bool = True,
    table: str = TARGET,
) -> Page:
    """Send the form of one row as a browser does."""
    form: dict[str, object] = {"table": table, "key_": row}
    for number, (name, content, caption) in enumerate(files or (("照片.jpg", PICTURE, "水渠发票"),)):
        form |= {f"file.{number}": (BytesIO(content), name), f"caption.{number}": caption}
    return clerk.post(f"{work}/receipts", form | ({"looked": "1"} if looked else {}))
