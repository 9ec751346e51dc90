"""The audit site spells the dates in a red flag's message, and nothing that only looks like one."""

from __future__ import annotations

import pickle
from datetime import date

from generator.audit.pages.page_text import page_text
from generator.core.language.translate import LazyMessage


def test_a_date_is_spelt_after_the_message_was_cached_and_a_quoted_text_is_kept():
    message = LazyMessage("{day}付了「{word}」").format(day=date(2026, 9, 2), word="2026-09-03") + "。"
    cached = pickle.loads(pickle.dumps(message))

    assert page_text(cached) == "2026年9月2日付了「2026-09-03」。"
    assert cached == "2026-09-02付了「2026-09-03」。"
