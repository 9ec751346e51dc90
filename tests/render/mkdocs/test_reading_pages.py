"""The villagers' guide, which is a page of every county's site."""

from __future__ import annotations

from generator.core.language.languages import SOURCE
from generator.render.mkdocs.reading_pages import GUIDE_FOLDER, reading_pages
from tests.catalogue import draw_reading
from tests.support.pages.parsing import Parsed


def test_villagers_read_the_same_in_every_language():
    texts = {code: Parsed(page.content) for code, page in reading_pages().items()}
    counts = {code: [len(text.texts(tag)) for tag in ("h2", "li", "tr", "p")] for code, text in texts.items()}

    assert set(counts) == {SOURCE, "zh-Hant", "en"}
    assert all(count == counts[SOURCE] for count in counts.values()), counts
    assert (GUIDE_FOLDER / "zh-Hant.md").read_bytes() == draw_reading(), "run: make catalogue"
