"""The audit site has one copy of each receipt and attachment, which every language links to."""

from __future__ import annotations

from urllib.parse import urljoin

from generator.audit.pages.worklist_addresses import Addresses, TranslatedAddresses
from generator.core.values.receipt import Stored


def test_a_translation_links_to_the_files_above_its_folder():
    stored = Stored("a" * 64, "jpg")
    original = Addresses()
    translated = TranslatedAddresses()

    receipt = urljoin("en/", translated.receipt("xi", stored))
    attachment = urljoin("en/", translated.answer_file("xi", stored))

    assert receipt == original.receipt("xi", stored)
    assert attachment == original.answer_file("xi", stored)
    assert attachment != receipt
