"""A reason that nobody typed is shown in the reader's language, whichever language it was stored in."""

from __future__ import annotations

import pytest

from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.core.language.translate import for_user, reader_reads
from generator.core.values.fixed_reasons import FixedReason, reason_stored_as, worded_reason
from tests.support.sample import ROOT

STORED = {
    "拿回去接着改": "Taken back to be edited",
    "随2026年8月财务收支改动，结余和合计跟着改": "after the change to August 2026 ",
    "随2026年第三季度财务收支改动，结余和合计跟着改": "after the change to 2026 Q3 ",
    "A typo；A lost receipt": "A typo; A lost receipt",
    "Typo；补附票据": "Typo; Receipts added",
}


@pytest.mark.parametrize(("stored", "english"), STORED.items())
def test_a_chinese_reason_is_translated_on_a_page_and_at_the_desk(stored, english):
    language = load_language(ROOT, "en")
    with use_language(language):
        on_page = worded_reason(stored)
    with reader_reads(language):
        at_desk = for_user(worded_reason(stored))

    assert english in on_page
    assert on_page.isascii()
    assert at_desk == on_page
    assert worded_reason(stored) == stored


def test_every_reason_is_recognised_as_an_english_county_stores_it():
    with use_language(load_language(ROOT, "en")):
        english = {reason: reason.text for reason in FixedReason if reason is not FixedReason.UNSTATED}

    assert [reason for reason, text in english.items() if reason_stored_as(text) is not reason] == []
    assert worded_reason("Taken back to be edited") == "拿回去接着改"


@pytest.mark.parametrize("typed", ["办公费", "金额抄错了；见：发票", "随便改动，结余和合计跟着改", "A; b: c"])
def test_a_typed_reason_stays_as_it_is(typed):
    with use_language(load_language(ROOT, "en")):
        assert worded_reason(typed) == typed
