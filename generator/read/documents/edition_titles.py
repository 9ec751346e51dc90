"""Reads the title of an edition of village rules, in Chinese or English."""

from __future__ import annotations

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.simplified import simplified

_DRAFT = MeaningWords("draft")
_GENERAL_NAME = lazy_regex(r"[村乡]规(?:民约)?|(?:[村居]民)?公约|[村居]民委员会|rules")
_PLACE = lazy_regex(r"^.*(?:村|社区|village)")
_EDITION = lazy_regex(
    r"第?[\d〇零一二三四五六七八九十]+ ?(?:年度?|[月日次版])|\d{4}|修[订正改][稿本]?|新|版|试行|征求|"
    "revised|revision|amended|edition|version"
)


def says_draft(title: str) -> bool:
    """Return whether a title calls its text a draft."""
    return bool(_DRAFT.find(title))


def mentions_rules(title: str) -> bool:
    """Return whether a title contains a name of the village's general rules."""
    return bool(_GENERAL_NAME.search(simplified(title).lower()))


def subject_in(title: str, village_name: str) -> str:
    """Return a title without its place and edition; "" for the village's general rules."""
    village = simplified(village_name).lower()
    # In 柳河村规民约, the name of the village and the name of the rules share the character 村.
    rest = _DRAFT.removed_from(simplified(title).lower().replace(village, "村"))
    rest = _PLACE.sub("", _GENERAL_NAME.sub("", rest))
    rest = rest.replace(village.removesuffix("村"), "")
    return "".join(filter(str.isalnum, _EDITION.sub("", rest)))
