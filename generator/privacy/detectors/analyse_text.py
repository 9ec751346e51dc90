"""Finds the names and sensitive keywords of one text, in both languages.

In 张三患癌症 (Zhang San has cancer), the keyword is a "fact" of the kind "health", and the name is "linked"
to it. ``text_analysis`` describes the result.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator
from functools import lru_cache

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.english.words import distinct_words
from generator.privacy.detectors.normalise import plain_text
from generator.privacy.detectors.text_analysis import Span, TextAnalysis, most_sensitive

# A web address in brackets, as it follows the words of a link. A page shows only the words.
_LINK_ADDRESS = lazy_regex(r"(?i)[\] ]?[(（]https?://(?:[^\s()（）]|\([^\s()]*+\))++[)）]")
# A keyword within this many characters of a name in the other language is taken to be about that person.
_MAX_DISTANCE = 40


@lru_cache(maxsize=8_192)
def analyse_text(text: str) -> TextAnalysis:
    """Analyse a text as it is written, and also without the link addresses that may split a statement."""
    written = _analyse_words(text)
    if "://" not in text:
        return written
    hidden = {offset for address in _LINK_ADDRESS.finditer(text) for offset in range(*address.span())}
    offsets = [offset for offset in range(len(text)) if offset not in hidden]
    shown = _analyse_words("".join(text[offset] for offset in offsets))
    linked = [
        ((offsets[start], offsets[end - 1] + 1), kind)
        for (start, end), kind in shown.names
        if kind and (start, end) not in shown.doubtful
    ]
    covered = {offset for span, _kind in linked for offset in range(*span)}
    others = [(span, kind) for span, kind in written.names if covered.isdisjoint(range(*span))]
    doubtful = written.doubtful.difference(span for span, _kind in linked)
    return TextAnalysis(written.facts, tuple(sorted(linked + others)), doubtful)


@lru_cache(maxsize=8_192)
def every_name(text: str) -> tuple[Span, ...]:
    """Return where a text names people, whatever it says of them and whatever their role."""
    from generator.core.names.find_names import find_names

    spans = find_names(plain_text(text))
    if distinct_words(text):
        from generator.privacy.detectors.english.facts import latin_name_spans

        spans += latin_name_spans(text)
    return tuple(sorted(spans))


def _analyse_words(text: str) -> TextAnalysis:
    # Most commits have no keyword, and most counties write only one language.
    chinese = TextAnalysis()
    if not text.isascii():
        from generator.privacy.detectors.chinese_facts import analyse_chinese

        chinese = analyse_chinese(text)
    if not distinct_words(text):
        return chinese
    from generator.privacy.detectors.english.facts import analyse_english

    english = analyse_english(text)
    names = sorted((*_linked_to(chinese, english), *_linked_to(english, chinese)))
    return TextAnalysis((*chinese.facts, *english.facts), tuple(names), chinese.doubtful)


def _linked_to(analysis: TextAnalysis, other: TextAnalysis) -> Iterator[tuple[Span, str]]:
    """Yield the names of one language, linked also to the nearby keywords of the ``other``."""
    starts = [fact.start for fact in other.facts]
    for (start, end), kind in analysis.names:
        lowest = bisect_left(starts, start - _MAX_DISTANCE)
        highest = bisect_left(starts, end + _MAX_DISTANCE)
        nearby = [fact.kind for fact in other.facts[lowest:highest]]
        yield (start, end), kind or most_sensitive(nearby)
