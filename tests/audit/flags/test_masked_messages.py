"""A flag's sentence can be translated after a name in it was masked, and the name stays out."""

from __future__ import annotations

import pickle

from generator.audit.flags.flagged_rows import without_leaks
from generator.core.config.translations import in_english
from generator.core.language.masked_messages import masked_message
from generator.core.language.translate import _, join_texts, lazy_messages


def test_a_masked_sentence_is_translated_and_cached_without_the_personal_value():
    with lazy_messages():
        sentence = _("The reason given is “{reason}”").format(reason="张某甲 电话13812345678") + _(". ")
        masked = without_leaks(masked_message(sentence, "张某甲", "某某"))

    assert in_english(masked).startswith("The reason given is “某某 ")
    for secret in ("张某甲", "13812345678"):
        assert secret.encode() not in pickle.dumps(masked)


def test_a_name_that_spans_two_parts_does_not_return_in_the_translation():
    with lazy_messages():
        sentence = join_texts("", ("张", "某甲"))

    assert in_english(masked_message(sentence, "张某甲", "某某")) == "某某"
