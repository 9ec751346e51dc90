"""Decides which of the people named in an English text its sensitive keywords are about.

In "Mary Lee has cancer" the keyword is about her, but in "Mary Lee visited cancer patients" it is not.
``listed("links")`` and the like are sections of ``words.txt``.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from enum import Enum, auto
from functools import cache
from itertools import pairwise

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.english.keywords import Keyword, keywords_in, personal_keywords
from generator.privacy.detectors.english.names import Name, names_in
from generator.privacy.detectors.english.words import Word, is_listed, listed, words_of
from generator.privacy.detectors.text_analysis import Span, TextAnalysis, most_sensitive
from generator.privacy.leaks import warning

# A keyword within this many words of a name, in its sentence, is taken to be about that person.
_MAX_DISTANCE = 25
# A job title has at most this many words, and so have the words that link an officer to a keyword.
_SHORT_PHRASE = 5
_SENTENCE_END = lazy_regex(r"[.!?;][\"')]?\s|[。；！？]|\n\s*[-*\n]")
_LIST_GAP = lazy_regex(r"[\s,;&/、*-]*")
_SAME_PERSON = frozenset(("he", "she", "his", "her"))


class _Role(Enum):
    """Why a text names a person."""

    PRIVATE = auto()
    # The person has a job title, but nothing says that they act in it.
    OFFICER = auto()
    ACTOR = auto()


def analyse_english(text: str) -> TextAnalysis:
    """Return the English keywords and names of a text."""
    words = words_of(text)
    every_keyword = list(keywords_in(words))
    keywords = list(personal_keywords(words, every_keyword))
    firsts = [keyword.first for keyword in keywords]
    names: list[tuple[Span, str]] = []
    for group in _groups(words, names_in(words, every_keyword)):
        whole = Name(group[0].first, group[-1].stop)
        lowest = bisect_left(firsts, whole.first - _MAX_DISTANCE)
        highest = bisect_left(firsts, whole.stop + _MAX_DISTANCE)
        role = _role_of(words, whole)
        kinds = [
            keyword.kind for keyword in keywords[lowest:highest] if _is_about(words, whole, role, keyword)
        ]
        kind = most_sensitive(kinds)
        if kind or role is _Role.PRIVATE:
            names += [(_span(words, name), kind) for name in group]
    facts = tuple(warning(keyword.kind, *_span(words, keyword)) for keyword in keywords)
    return TextAnalysis(facts, tuple(names))


def latin_name_spans(text: str) -> list[Span]:
    """Return where a text names people in Latin letters, whatever it says of them."""
    words = words_of(text)
    return [_span(words, name) for name in names_in(words, list(keywords_in(words)))]


def is_official_heading(heading: str) -> bool:
    """Return whether an English heading is of a column of people who acted in office: "approved_by"."""
    words = [word.text for word in words_of(heading)]
    if words[-1:] == ["by"]:
        return listed("receiving").isdisjoint(words)
    return bool(words) and is_listed(words[-1], "offices")


def _span(words: Sequence[Word], phrase: Name | Keyword) -> Span:
    return words[phrase.first].start, words[phrase.stop - 1].end


def _groups(words: Sequence[Word], names: Sequence[Name]) -> Iterator[list[Name]]:
    """Yield the names that are listed one after the other: a fact about one is about all."""
    group: list[Name] = []
    for name in names:
        if group and not _continues_list(words, group[-1], name):
            yield group
            group = []
        group.append(name)
    if group:
        yield group


def _continues_list(words: Sequence[Word], last: Name, name: Name) -> bool:
    if words[last.stop - 1].is_possessive:
        return False
    for word in words[last.stop : name.first]:
        is_joining = word.text in ("and", "or") or word.text.isdigit() or word.text in listed("honorifics")
        if not is_joining:
            return False
    return name.first > last.stop or _LIST_GAP.fullmatch(words[name.first].gap) is not None


def _role_of(words: Sequence[Word], name: Name) -> _Role:
    before = [word.text for word in reversed(_sentence_before(words, name.first))]
    if before and before[0] in listed("honorifics"):
        del before[0]
    if before[:1] in (["by"], ["from"]) and listed("receiving").isdisjoint(before[1:2]):
        # In "aid from Mary Lee" she gives, but in "aid was withdrawn from Mary Lee" she does not.
        return _Role.ACTOR
    if _is_acting(words, name):
        return _Role.ACTOR
    if before[:1] in (["to"], ["for"], ["members"], ["member"]):
        del before[0]
    if before and is_listed(before[0], "offices"):
        return _Role.OFFICER
    if ":" in words[name.first].gap and _is_label_of_officers(before[::-1]):
        return _Role.ACTOR
    return _Role.OFFICER if _title_after(words, name) else _Role.PRIVATE


def _is_label_of_officers(label: Sequence[str]) -> bool:
    """Return whether the words before a colon are like "Reviewers of the relief list"."""
    return any(
        is_listed(word, "offices") and following in ("of", "for") for word, following in pairwise(label)
    )


def _sentence_before(words: Sequence[Word], index: int) -> Sequence[Word]:
    """Return the few words before ``index`` that are in its sentence."""
    first = index
    while first > max(0, index - _SHORT_PHRASE) and not _begins_sentence(words, first):
        first -= 1
    return words[first:index]


def _is_acting(words: Sequence[Word], name: Name) -> bool:
    """Return whether a name is the subject of a verb such as "reviewed" or "donated"."""
    if words[name.stop - 1].is_possessive:
        return False
    for index in range(name.stop, min(name.stop + _SHORT_PHRASE, len(words))):
        word = words[index]
        if not word.is_joined and word.text != "who":
            return False
        if word.text in _acts():
            if words[index - 1].text in ("is", "are", "for") and word.text.endswith("ed"):
                return False
            is_passive = index + 1 < len(words) and words[index + 1].text in listed("passives")
            return not (is_passive and word.text.endswith("ed"))
        if word.text not in listed("auxiliaries"):
            return False
    return False


def _title_after(words: Sequence[Word], name: Name) -> int:
    """Return how many words of a job title follow a name, as in "Mary Lee, village treasurer"."""
    following = words[name.stop : name.stop + _SHORT_PHRASE]
    if not following or (following[0].gap.strip() not in (",", "(", "-") and following[0].text != "as"):
        return 0
    for count, word in enumerate(following, 1):
        if count > 1 and (not word.is_joined or word.text in listed("links")):
            break
        if word.text in listed("offices"):
            return count
    return 0


def _is_about(words: Sequence[Word], name: Name, role: _Role, keyword: Keyword) -> bool:
    if keyword.first < name.first:
        if role is _Role.OFFICER:
            return _is_granted_to(words, name, keyword)
        return role is _Role.PRIVATE and _is_about_later_name(words, name, keyword)
    if not _keeps_subject(words, name.stop, keyword.first):
        return False
    if role is _Role.PRIVATE and not keyword.is_of_group:
        return True
    title = _title_after(words, name)
    between = [word.text for word in words[name.stop + title : keyword.first]]
    if not _SAME_PERSON.isdisjoint(between[-_SHORT_PHRASE:]):
        return True
    is_linked = words[name.stop - 1].is_possessive or not listed("links").isdisjoint(between)
    # The last word may describe the keyword, as in "has breast cancer".
    for text in between[:-1] if is_linked and role is _Role.OFFICER else between:
        if text not in listed("links") and text not in listed("fillers"):
            return False
    if is_linked:
        return True
    if keyword.is_of_group:
        return role is _Role.PRIVATE and not between
    return role is _Role.OFFICER


def _is_granted_to(words: Sequence[Word], officer: Name, keyword: Keyword) -> bool:
    """Return whether an officer is the recipient, as in "hardship grant for retired teacher Mary Lee"."""
    between = words[keyword.stop : officer.first]
    if keyword.is_of_group or len(between) > _SHORT_PHRASE or not all(word.is_joined for word in between):
        return False
    texts = {word.text for word in between}
    is_addressed = any(is_listed(text, "receiving") for text in texts)
    return not is_addressed and not texts.isdisjoint(("for", "to"))


def _is_about_later_name(words: Sequence[Word], name: Name, keyword: Keyword) -> bool:
    gaps = [word.gap for word in words[keyword.stop : name.first + 1]]
    # The last gap may be the bullet or the number of a list.
    if any(":" in gap for gap in gaps[-2:]):
        return not any(_begins_sentence(words, index) for index in range(keyword.stop, name.first - 1))
    if any(_begins_sentence(words, index) for index in range(keyword.stop, name.first + 1)):
        return False
    return not keyword.is_of_group or name.first - keyword.stop <= _SHORT_PHRASE // 2 + 1


def _keeps_subject(words: Sequence[Word], start: int, keyword: int) -> bool:
    """Return whether every sentence that begins between a name and a keyword goes on about that person."""
    for index in range(start, keyword + 1):
        if not _begins_sentence(words, index):
            continue
        text = words[index].text
        is_fragment = index == keyword and ";" in words[index].gap
        if not (is_fragment or text in listed("pronouns") or text in listed("links")):
            return False
    return True


def _begins_sentence(words: Sequence[Word], index: int) -> bool:
    if index == 0:
        return True
    word = words[index]
    if word.is_joined or _SENTENCE_END.search(word.gap) is None:
        return False
    before = words[index - 1].text
    is_abbreviation = len(before) == 1 or before in ("dr", "no") or before in listed("honorifics")
    return not (is_abbreviation and word.gap == ". ")


@cache
def _acts() -> frozenset[str]:
    """Return all forms of the verbs for what officers and workers do."""
    forms: set[str] = set()
    for verb in listed("acts"):
        stem = verb.removesuffix("e")
        forms |= {verb, f"{verb}s", f"{stem}es", f"{stem}ed", f"{stem}ing"}
    return frozenset(forms)
