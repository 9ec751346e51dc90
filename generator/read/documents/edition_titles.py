"""Reads the title of an edition of village rules, in Chinese or English."""

from __future__ import annotations

from datetime import date

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.period import Period
from generator.read.documents.prose.days import DAY, day_in, with_numeric_days
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.simplified import simplified
from generator.read.formats.cells.title_dates import without_times

_DRAFT = MeaningWords("draft")
_AMENDMENT = MeaningWords("amendment")
_REVISED = MeaningWords("revised_text")
# The names of a village's general rules, such as 村规民约, and of the committee that issues them.
_GENERAL_NAME = lazy_regex(r"[村乡]规(?:民约)?|(?:[村居]民)?公约|[村居]民委员会|rules")
_PLACE = lazy_regex(r"^.*(?:村|社区|village)")
# A place that follows the subject, as in "Ferry rules of Willow Village". 村 stands for the village's name.
_PLACE_AFTER = lazy_regex(
    r"\b(?:of|in|for) (?:the )?(?:村(?: village)?|village\b)|(?<=\W)村(?: village)?(?=[\W\d]*$)"
)
# Words that only identify an edition: a date, an ordinal, "revised" or "on trial".
_EDITION = lazy_regex(
    r"第?[\d〇零一二三四五六七八九十]+ ?(?:年度?|[月日次版])|\d{4}|修[订正改][稿本]?|新|版|试行|征求|"
    r"\bas (?:revised|amended)[^)]*|revised|revision|amended|edition|version"
)
_YEAR_OR_MONTH = lazy_regex(r"(?<!\d)([12]\d{3})(?!\d)(?:[-年](0?[1-9]|1[0-2])(?!\d))?")


def says_draft(title: str) -> bool:
    """Return whether a title calls its text a draft."""
    return bool(_DRAFT.find(title))


def says_amendment(title: str) -> bool:
    """Return whether a title calls its text an amendment to other rules."""
    return bool(_AMENDMENT.find(title))


def says_revised(title: str) -> bool:
    """Return whether a title calls its text the whole of the revised rules."""
    return bool(_REVISED.find(title))


def amended_subject(title: str, village_name: str) -> str:
    """Return what the title of an amendment says beyond that it is one, in the form of ``subject_in``."""
    undated = _AMENDMENT.removed_from(without_times(title))
    return "".join(filter(str.isalpha, subject_in(_AMENDMENT.without_fillers(undated), village_name)))


def periods_in(text: str) -> list[Period]:
    """Return the dates in a text that names an edition. Without one, return its months or years."""
    days = filter(None, (day_in(match[0], None) for match in DAY.finditer(with_numeric_days(text))))
    if periods := [Period.holding(day, "day") for day in days]:
        return periods
    for year, month in _YEAR_OR_MONTH.findall(text):
        first_day = date(int(year), int(month or 1), 1)
        periods.append(Period.holding(first_day, "month" if month else "year"))
    return periods


def mentions_rules(title: str) -> bool:
    """Return whether a title contains a name of the village's general rules."""
    return bool(_GENERAL_NAME.search(simplified(title).lower()))


def subject_in(title: str, village_name: str) -> str:
    """Return a title without its place and edition; "" for the village's general rules."""
    village = simplified(village_name).lower()
    # In 柳河村规民约, the name of the village and the name of the rules share the character 村.
    rest = simplified(title).lower().replace(village, "村")
    rest = _DRAFT.removed_from(_PLACE_AFTER.sub("", rest))
    rest = _PLACE.sub("", _GENERAL_NAME.sub("", rest))
    rest = rest.replace(village.removesuffix("村"), "")
    return "".join(filter(str.isalnum, _REVISED.removed_from(_EDITION.sub("", rest))))
