"""Compares the villages that a text names with the village under which its table is filed."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.names.pinyin import is_pinyin, is_spelt_in
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.book_kinds import OwnerKind, owner_kind
from generator.core.values.village import Village
from generator.read.formats.cells.group_titles import describes_table
from generator.read.formats.cells.normalise_label import folded, normalise_label

# Matches the name of a village or community. The name must start a phrase, or follow a date or the name of a
# township or county. 村民小组 (villagers' group) is not a village.
_PLACE = lazy_regex(
    r"(?:^|(?<=[\W0-9年月份度于镇乡县道]))[^\W0-9年月份度于镇乡县道]{2,6}?(?<![农本全各政然驻])"
    r"(?:村(?![级干]|民小?组)|社区|嘎查)"
)
_KIND_OF_PLACE = lazy_regex("(?i)(?:行政村|村|社区|嘎查|village|community)$")
_CHINESE = lazy_regex(r"[\u3400-\u9fff]+")
_LATIN_WORD = lazy_regex("[A-Za-zü]+")


def names_a_place(text: str) -> bool:
    """Return whether a normalised text has the Chinese name of some village or community."""
    return bool(_places(text))


def names_village(text: str, village: Village) -> bool:
    """Return whether a text with its spaces names ``village``, in Chinese, in pinyin or in English."""
    names = (village.name, *village.former_names)
    if any(_has_name(normalise_label(text), name) for name in names):
        return True
    latin = "".join(_LATIN_WORD.findall(text)).lower()
    for name in (*map(without_kind, names), village.slug):
        letters = "".join(filter(str.isalpha, name)).lower()
        if latin and letters and (letters in latin if letters.isascii() else is_spelt_in(letters, latin)):
            return True
    return False


def is_name_of(cell: str, village: Village) -> bool:
    """Return whether a cell is the name or the slug of ``village``, or the name of one of its bodies."""
    names = map(_bare_name, (village.name, village.slug, *village.former_names))
    return _bare_name(cell) in names or (_is_of_body(cell) and names_village(cell, village))


def is_village_name(cell: str, known: Sequence[Village]) -> bool:
    """Return whether a cell is the name of some village, by its form or as one of the ``known`` ones."""
    label = normalise_label(cell)
    if without_kind(label) != label or (_is_of_body(cell) and names_a_place(label)):
        return True
    return any(is_name_of(cell, village) for village in known if village.kind in ("village", "community"))


def _bare_name(name: str) -> str:
    return without_kind(folded(name))


def _is_of_body(cell: str) -> bool:
    return owner_kind(cell) is not OwnerKind.UNKNOWN


def names_other_village(texts: Sequence[str], village: Village) -> bool:
    """Return whether normalised ``texts`` that name some village are known not to name ``village``.

    A Chinese name cannot be compared with a translated one, such as "Willow".
    """
    names = (village.name, *village.former_names)
    if any(_has_name(text, name) for text in texts for name in names):
        return False
    if _CHINESE.search(village.name):
        return True
    places = [place for text in texts for place in _places(text)]
    if any(is_spelt_in(place, name) for place in places for name in (*names, village.slug)):
        return False
    words = _LATIN_WORD.findall(without_kind(village.name))
    return any(map(_CHINESE.search, names)) or (bool(words) and all(map(is_pinyin, words)))


def _has_name(text: str, name: str) -> bool:
    """Return whether ``text`` has ``name``, perhaps without 村 (village), as in 青石经济合作社."""
    if normalise_label(name) in text:
        return True
    places = _places(text)
    short_names = [short for part in _CHINESE.findall(name) if len(short := without_kind(part)) > 1]
    # 青石岭村 is another village than 青石村.
    rest = _PLACE.sub(" ", text)
    return any(short in places or short in rest for short in short_names)


def _places(text: str) -> list[str]:
    """Return the villages in ``text``, each without the word for its kind."""
    names = map(without_kind, _PLACE.findall(text))
    return [name for name in names if not describes_table(name)]


def without_kind(name: str) -> str:
    """Return a name without the word for its kind of place: 青石 of 青石村."""
    return _KIND_OF_PLACE.sub("", name)
