"""Finds the title, signature or note that gives a record to another village, in Chinese or English."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from itertools import groupby

from generator.core.names.pinyin import is_pinyin, is_spelt_in
from generator.core.values.record_text import RecordText, TextRole
from generator.core.values.village import Village
from generator.read.formats.cells.date_parser import MONTH_NAME
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.titles.text_clauses import is_named_in, note_clauses, title_clauses
from generator.read.grids.titles.title_meaning import TitleObjection
from generator.read.grids.village_names import names_a_place, names_other_village, names_village

OTHER_VILLAGE = "title-village"
_VILLAGE = MeaningWords("village")
_MENTION = MeaningWords("mention")
_MONTHS = MONTH_NAME.split("|")
# Returns the slugs of the county's villages.
Slugs = Callable[[], Collection[str]]


def village_objections(
    texts: Sequence[RecordText], village: Village, slugs: Slugs, *, is_document: bool = False
) -> Iterator[TitleObjection]:
    """Yield an objection for each text that names another village as the record's own."""
    if village.kind not in ("village", "community"):
        return
    titles = [text for text in texts if text.role not in (TextRole.NOTE, TextRole.NAME)]
    # A title that names the village may name a neighbour too.
    is_titled = any(names_village(text.text, village) for text in titles)
    for text in texts:
        is_title = text.role in (TextRole.TITLE, TextRole.SUBTITLE)
        if text.role is TextRole.NAME or (is_title and is_titled) or names_village(text.text, village):
            continue
        # In the title of a table, 村 always ends a name. In 第十二届村民委员会 (12th committee) it does not.
        is_other = is_title and not is_document and _names_chinese_place(text.text, village)
        if is_other or any(_names_other(clause, village, slugs) for clause in _clauses(text)):
            yield TitleObjection(OTHER_VILLAGE, {"village": village.name}, text)


def _clauses(text: RecordText) -> list[str]:
    if text.role is TextRole.NOTE:
        return list(note_clauses(text, _VILLAGE))
    label, _colon, value = text.text.partition(":")
    if text.role is TextRole.OWNER and _VILLAGE.is_all_of(label) and not _VILLAGE.find(value):
        return [f"{value} {_VILLAGE.find(label)}"]
    return title_clauses(text)


def _names_other(clause: str, village: Village, slugs: Slugs) -> bool:
    """Return whether a clause names a village, by a word such as "village" or as one of the county's."""
    before, kind, after = _VILLAGE.partition(clause)
    if is_named_in(clause, _VILLAGE):
        if _names_chinese_place(before + kind, village):
            return True
        following = _latin_words(after)
        # The name follows in "Village of Willow", and comes first in "Willow Village".
        names = following[1:2] if following[:1] == ["of"] else _latin_words(before)[-1:]
        if any(_is_other_name(name, kind, village) for name in names):
            return True
    return _names_neighbour(_MENTION.partition(clause)[0], village, slugs)


def _names_chinese_place(text: str, village: Village) -> bool:
    label = normalise_label(text)
    return names_a_place(label) and names_other_village([label], village)


def _is_other_name(name: str, kind: str, village: Village) -> bool:
    """Return whether the word beside ``kind``, such as "Village", is known to be another village's name."""
    if not _VILLAGE.without_start(name) or name.lower() in (*_MONTHS, village.township):
        return False
    # A translated name cannot be compared with a Chinese one.
    is_proper_name = name[0].isupper() and kind[0].isupper() and village.name.isascii()
    return is_proper_name or is_pinyin(name)


def _names_neighbour(text: str, village: Village, slugs: Slugs) -> bool:
    """Return whether ``text`` has the name of another village of the county, as its slug spells it."""
    spaced = f"-{'-'.join(_latin_words(text)).lower()}-"
    # Without 村 (village), too many Chinese words sound like the name of a village.
    endings = (part[-2:] for part in text.split("村")[:-1])
    chinese = [name for name in endings if len(name) == 2 and not name.isascii()]
    if spaced == "--" and not chinese:
        return False
    for slug in set(slugs()) - {village.slug, village.township}:
        if f"-{slug}-" in spaced or any(is_spelt_in(name, slug) for name in chinese):
            return True
    return False


def _latin_words(text: str) -> list[str]:
    runs = groupby(text, lambda character: character.isascii() and character.isalpha())
    return ["".join(letters) for is_word, letters in runs if is_word]
