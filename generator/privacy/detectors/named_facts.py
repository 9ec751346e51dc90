"""Finds the names in a row that are linked to a sensitive fact: an illness, welfare, or being a minor.

A "fact" is one occurrence of a keyword. Every cell is free text, a village's own word for a category too,
except our standard words and the columns that say where a row belongs or what an officer is in charge of.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from functools import cache, lru_cache

from generator.core.config.catalogue.forbidden_columns import is_person_heading
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.finding import Severity
from generator.privacy.detectors.analyse_text import analyse_text
from generator.privacy.detectors.fact_words import may_state_facts
from generator.privacy.detectors.normalise import plain_text
from generator.privacy.detectors.person_names import is_person
from generator.privacy.detectors.placeholders import name_placeholder, text_placeholder
from generator.privacy.detectors.text_analysis import Span, TextAnalysis, most_sensitive
from generator.privacy.leaks import WELFARE, Match

DOUBTFUL = "doubtful-name"
# The heading under which a file's name or a sheet's title is passed as one more cell of each row.
TITLE = "\x1ftitle"
Cells = Sequence[tuple[str, str]]

# Status, owner, account, group, item, period, post and duties.
_FIXED_HEADING = lazy_regex("(?:状态|主体|账户|组|项目|期间|职务|职责|分工)$")
# Category, type, kind, method, form and channel.
_CATEGORY_HEADING = lazy_regex("(?:类别|类型|种类|方式|形式|渠道|途径)$")
# The categories of our schemas that read like a fact. A hook scans without schemas.
_STANDARD_WORDS = frozenset(("困难帮扶", "应急救助", "助学", "儿童游乐场地"))
_STANDARD_IN_LISTS = _STANDARD_WORDS | {"低保", "特困供养", "临时救助"}
# Columns that say who acted in office.
_OFFICIAL_HEADING = lazy_regex(
    "经办|经手|批准|审[核批定计]|复核|核[实对]|编制|制表|保管|主[持讲任办]|讲课|召集|牵头|承办|责任|负责|联系|"
    "调解员|网格长|候选人|书记|领导|干部|代表人|捐赠方|提[出议]|发布|监督|担任|施工|咨询"
)
_AFTER_NAME = lazy_regex("[(、,/0-9]")
# Four to six characters that do not end like the name of a place or a firm.
_LONG_NAME = lazy_regex("[\u3400-\u9fff]{4,6}(?<![村组社会户民司厂场店站所心校院])")
# Paid to everybody of an age, by a list that has no column for it.
_UNIVERSAL_BENEFITS = {(WELFARE, "高龄补贴"), (WELFARE, "高龄津贴")}
_LATIN_NAME = lazy_regex("[A-Za-zÀ-ɏ][A-Za-zÀ-ɏ .'’-]{1,60}")
# A cell of up to this many bytes is one statement, which its neighbours complete. In UTF-8, a Chinese
# sentence is about as long as its English translation.
_SHORT_CELL = 120


def named_hits(cells: Cells) -> list[tuple[int, Match]]:
    """Return the names to mask in a row of (heading, text), each hit with the index of its cell.

    A hit is normally the name; one without a mask may be a name or ordinary words. In a list of persons, the
    name is meant to be read, so the hit is the whole cell that states the fact. Welfare that the row's own
    category states is not a hit, because the statute requires it to be displayed.
    """
    if not may_state_facts("\n".join([text for _heading, text in cells])):
        return []
    cells = with_chinese_headings(cells)
    if not any(may_state_facts(text) and _is_free_text(heading, text, cells) for heading, text in cells):
        return []
    is_listed = any(_is_listed_person(heading, text) for heading, text in cells)
    free_texts = [
        (index, heading, text, analyse_text(text))
        for index, (heading, text) in enumerate(cells)
        if _is_free_text(heading, text, cells, is_listed) and not _is_listed_person(heading, text)
    ]
    category_welfare = _category_welfare(cells) if is_listed else set()
    with_facts = [(index, text, analysis) for index, _heading, text, analysis in free_texts if analysis.facts]
    hits: list[tuple[int, Match]] = []
    for index, heading, text, analysis in free_texts:
        cell_facts = _fact_words(text) if is_listed else set()
        if kind := most_sensitive([kind for kind, _word in cell_facts - category_welfare]):
            hits.append((index, _hit(kind, (0, len(text)), text_placeholder(text))))
        elif analysis.names:
            neighbour_kinds = {
                fact.kind
                for other, other_text, other_analysis in with_facts
                if other != index and are_one_statement(other_text, text)
                for fact in other_analysis.facts
            }
            kind = "" if is_official_column(heading) else most_sensitive(neighbour_kinds)
            hits += [(index, hit) for hit in _name_hits(text, analysis, kind)]
    return hits


def cells_with_facts(cells: Cells) -> set[int]:
    """Return the cells of a row whose free text states a fact."""
    cells = with_chinese_headings(cells)
    return {
        index
        for index, (heading, text) in enumerate(cells)
        if _is_free_text(heading, text, cells) and analyse_text(text).facts
    }


def names_and_facts(cells: Collection[tuple[str, str]]) -> set[str]:
    """Return the free texts among ``cells`` that hold a name or a fact; none unless both occur."""
    if not any(may_state_facts(text) for _heading, text in cells):
        return set()
    cells = with_chinese_headings(cells)
    free_texts = {text for heading, text in cells if _is_free_text(heading, text, cells)}
    facts = {text for text in free_texts if may_state_facts(text) and analyse_text(text).facts}
    if not facts:
        return set()
    names = {text for text in free_texts if analyse_text(text).names}
    return names | facts if names else set()


def _name_hits(text: str, analysis: TextAnalysis, neighbour_kind: str) -> list[Match]:
    """Return the names of a cell that are linked to a fact in it, or else to that of its neighbours."""
    hits = []
    for span, stated_kind in analysis.names:
        if not (stated_kind or neighbour_kind):
            continue
        if span in analysis.doubtful:
            hits.append(_hit(DOUBTFUL, span, ""))
        else:
            hits.append(_hit(stated_kind or neighbour_kind, span, name_placeholder(text[slice(*span)])))
    return hits


def _hit(kind: str, span: Span, mask: str) -> Match:
    return Match(kind, Severity.WARNING, *span, mask)


def with_chinese_headings(cells: Collection[tuple[str, str]]) -> Cells:
    """Return a row with the headings that pages know it by, so that a file and its page get one verdict."""
    translated = []
    for heading, text in cells:
        # English has one word for the name of a person and of a thing.
        is_of_thing = heading.lower() == "name" and not analyse_text(text).names
        translated.append((heading if is_of_thing else _chinese_heading(heading), text))
    return translated


@lru_cache(maxsize=4_096)
def _chinese_heading(heading: str) -> str:
    if not heading.isascii():
        return heading
    return _headings_by_english_name().get("_".join(heading.lower().split()), heading)


@cache
def _headings_by_english_name() -> Mapping[str, str]:
    """Return the Chinese headings that matter to this module."""
    from generator.core.values.english_names import english_name, named_words

    patterns = (_FIXED_HEADING, _CATEGORY_HEADING, _OFFICIAL_HEADING)
    headings = {}
    for word in named_words():
        if is_person_heading(word) or any(pattern.search(word) for pattern in patterns):
            headings[english_name(word)] = word
    return headings


@cache
def _standard_words_in_english() -> Mapping[str, str]:
    from generator.core.values.english_names import english_word

    return {english_word(word).lower(): word for word in _STANDARD_IN_LISTS}


def is_official_column(heading: str) -> bool:
    """Return whether a column says who acted in office."""
    if not heading.isascii():
        return _OFFICIAL_HEADING.search(heading) is not None
    from generator.privacy.detectors.english.facts import is_official_heading

    return is_official_heading(heading)


def _fact_words(text: str) -> set[tuple[str, str]]:
    plain = plain_text(text)
    return {(fact.kind, plain[fact.start : fact.end]) for fact in analyse_text(text).facts}


def _category_welfare(cells: Cells) -> set[tuple[str, str]]:
    """Return the welfare that a row of a list is about: what its columns of fixed words state."""
    fixed = (
        text
        for heading, text in cells
        if _CATEGORY_HEADING.search(heading) or _is_fixed(heading, is_listed=True)
    )
    return _UNIVERSAL_BENEFITS | {fact for text in fixed for fact in _fact_words(text) if fact[0] == WELFARE}


def _is_listed_person(heading: str, text: str) -> bool:
    """Return whether a cell is the whole name of the person that its row is about."""
    return is_person_heading(heading) and _is_name(text) and "*" not in text and not text.endswith("某")


def _is_name(text: str) -> bool:
    """Return whether a cell below a heading of persons is a name, also a spread, long or annotated one."""
    first = _AFTER_NAME.split("".join(plain_text(text).split()))[0]
    if is_person(text):
        return True
    is_like_name = is_person(first) or _LONG_NAME.fullmatch(first) or _LATIN_NAME.fullmatch(text.strip())
    return bool(is_like_name) and not analyse_text(text).facts


def _is_free_text(heading: str, text: str, row: Collection[tuple[str, str]], is_listed: bool = False) -> bool:
    """Return whether a cell is free text. A cell that links a name to a fact is, whatever its heading."""
    if heading == TITLE:
        # The title of a list names its scheme.
        return not any(is_person_heading(other) for other, _text in row)
    if _CATEGORY_HEADING.search(heading):
        word = _standard_words_in_english().get(text.lower(), text) if text.isascii() else text
        if word in _STANDARD_IN_LISTS:
            return word not in _STANDARD_WORDS and not any(is_person_heading(other) for other, _text in row)
    if not _is_fixed(heading, is_listed):
        return True
    return may_state_facts(text) and any(kind for _span, kind in analyse_text(text).names)


@lru_cache(maxsize=4_096)
def _is_fixed(heading: str, is_listed: bool = False) -> bool:
    # 项目 is a free text in most tables; in a list it names the scheme. A ledger names its books freely.
    if not _FIXED_HEADING.search(heading):
        return False
    return is_listed or not heading.endswith(("项目", "主体", "账户"))


def are_one_statement(fact_text: str, text: str) -> bool:
    """Return whether the facts in ``fact_text`` are about those whom its neighbour ``text`` names."""
    shorter = min(fact_text, text, key=len)
    return len(shorter) <= _SHORT_CELL and len(shorter.encode(errors="replace")) <= _SHORT_CELL
