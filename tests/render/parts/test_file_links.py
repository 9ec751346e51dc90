"""A page that is opened from a disk links to files, because a browser would list a folder."""

from __future__ import annotations

import pytest

from generator.render.parts.file_links import with_file_links


@pytest.mark.parametrize(
    ("address", "expected"),
    [("./", "./index.html"), ("../items/", "../items/index.html"), ("en/#late", "en/index.html#late")],
)
def test_a_link_to_a_folder_names_its_page(address, expected):
    page = with_file_links(f'<a class="btn" href="{address}">Items</a>'.encode())

    assert page == f'<a class="btn" href="{expected}">Items</a>'.encode()


@pytest.mark.parametrize(
    "page",
    [
        b'<a href="flags/rules.html">Rules</a>',
        b'<a href="#a/">Top</a>',
        b'<a href="https://county.example/oakfield/">Oakfield</a>',
        b'<a href="//county.example/">County</a>',
        b'<p>&lt;a href="items/"&gt;</p>',
    ],
)
def test_files_other_sites_and_texts_stay_as_they_are(page):
    assert with_file_links(page) == page
