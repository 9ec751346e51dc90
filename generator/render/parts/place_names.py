"""The names of places as a page prints them: in Latin letters on English pages, and unchanged on others."""

from __future__ import annotations

import re
from functools import lru_cache
from itertools import product
from typing import TYPE_CHECKING

from generator.core.language import N_, _, translate_term, with_qualifier
from generator.core.names.pinyin import spelling, typed
from generator.core.values.village import Township, Village
from generator.read.grids.village_names import without_kind
from generator.render.parts.page_language import is_english_page

if TYPE_CHECKING:
    from generator.render.village_summaries import VillageSummary

KIND_TITLES = {
    "village": N_("Village"),
    "community": N_("Community"),
    "township": N_("Township"),
    "county": N_("County"),
}
# A proper name followed by a kind of place, such as 村 (village) or 镇 (town), which English pages omit. A
# name of one character keeps the kind, as on maps: 王村 is Wangcun.
_WITH_KIND = re.compile(r"(.{2,}?)(?:行政村|村|社区|嘎查|街道|镇|乡|县)")
_CHINESE = re.compile(r"[\u4e00-\u9fff]+")
# A longer name is written syllable by syllable, so that a line can break inside it.
_LONGEST_WORD = 4


def place_name(place: Village | VillageSummary | Township) -> str:
    """Return the name of a village, township or office in the language of the page."""
    return latin_name(place.name, place.folder if isinstance(place, Township) else place.slug)


def with_scope(title: str, village: Village) -> str:
    """Return a title that says, on an office's site, that it does not cover the villages' records."""
    scopes = {"township": _("township office only"), "county": _("county office only")}
    return with_qualifier(title, scopes[village.kind]) if village.kind in scopes else title


def latin_name(name: str, address: str = "") -> str:
    """Return ``name`` in pinyin on an English page, unless the county has translated it; else ``name``.

    The place's ``address`` decides how a character is read: 单家村 at ``shanjia`` is Shanjia, not Danjia.
    The address itself is not printed, because it may be a code, or the name before a renaming.
    """
    if name.isascii() or not is_english_page():
        return name
    translation = translate_term(name)
    return _romanised(name, address) if translation == name else translation


def short_names(name: str) -> tuple[str, ...]:
    """Return what people type for a village beside other words: 青石 and qingshi for 青石村."""
    short = without_kind(name).strip()
    if len(short) < 2:
        short = name
    if not _CHINESE.search(short):
        return (short,)
    return short, typed(short).partition(" ")[0]


def county_title(title: str, county: str) -> str:
    """Return the site's title in the language of the page. The usual translation has the county's name."""
    translation = translate_term(title)
    return title if translation == title else translation.replace(county, latin_name(county))


@lru_cache(1024)
def _romanised(name: str, address: str) -> str:
    match = _WITH_KIND.fullmatch(name)
    proper_name = match[1] if match else name
    spaced = _CHINESE.sub(lambda run: f" {_word(run[0], address)} ", proper_name)
    return " ".join(spaced.split())


def _word(characters: str, address: str) -> str:
    # A character with several pronunciations has them separated by "/", the usual one first.
    readings = [syllable.split("/") for syllable in spelling(characters).split()]
    if len(readings) > _LONGEST_WORD:
        word = " ".join(usual for usual, *_rare in readings)
    else:
        spellings = ["".join(syllables) for syllables in product(*readings)]
        word = next(
            (candidate for candidate in spellings if candidate in address.replace("-", "")), spellings[0]
        )
    # Keyboards and addresses write ü as v.
    return word.replace("v", "ü").title()
