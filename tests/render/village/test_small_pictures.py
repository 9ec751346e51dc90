"""Small copies of photographs and receipts are light, clean, and published only with their originals."""

from __future__ import annotations

import io
import re
from hashlib import sha256

from PIL import Image

from generator.core.values.receipt import stored_name
from generator.core.values.site import File
from generator.privacy.redact.jpeg_metadata import is_bare_jpeg
from tests.support.pages.answers import PROJECTS
from tests.support.pages.drawing import SmallCounty, file_at, page_at


def photograph() -> bytes:
    buffer = io.BytesIO()
    Image.linear_gradient("L").resize((800, 600)).save(buffer, "JPEG", comment=b"taken at home")
    return buffer.getvalue()


def attach(county: SmallCounty, content: bytes) -> str:
    """Attach ``content`` to a project without cleaning it, and return its digest."""
    digest = sha256(content).hexdigest()
    county.write(f"receipts/{stored_name(digest, 'jpg')}", content)
    row = f"1,村集体,东沟桥,900,,,,,900,,800,,,,施工中,,桥墩 sha256:{digest}\n"
    county.put("projects/2026.csv", PROJECTS.replace("\n", ",票据\n") + row)
    return digest


def copies(county: SmallCounty) -> list[File]:
    return [file for file in county.site().files if "/receipts/" in file.path]


def test_a_project_s_unfolded_pictures_are_small_and_load_lazily(sites):
    site = sites["qingshi"]
    content = page_at(site, "projects/no-2026-02/").content.partition("<details")[0]
    paths = re.findall(r'<img [^>]*qingshi/([^"]+)"[^>]* loading="lazy"', content)

    assert len(paths) == content.count("<img") == 4
    assert sum(len(file_at(site, path)) for path in paths) < 15_000
    assert re.findall("<img [^>]*><span>(.*?)<", content) == ["开工前的路", "九月，右边路肩还没做"]


def test_a_copy_has_no_metadata_even_if_its_original_has(county: SmallCounty):
    attach(county, photograph())

    assert not is_bare_jpeg(photograph())
    assert [is_bare_jpeg(file.content) for file in copies(county)] == [True, True]


def test_a_photograph_that_was_changed_in_the_store_gets_no_copy(county: SmallCounty):
    digest = attach(county, photograph())
    county.write(f"receipts/{stored_name(digest, 'jpg')}", photograph() + b"changed")

    assert copies(county) == []
    assert "<img" not in page_at(county.site(), "projects/no-1/").content
