"""Judges whether the label of a row in a list of payments names a recipient or a scheme."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.values.surnames import SURNAMES
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import Role, names_a_scheme, proposed_role, without_sum_words
from generator.read.grids.row_data.figure_line import Naming
from generator.read.grids.rows.group_names import is_place_name

_BUSINESS = MeaningWords("business")
_LONGEST_NAME = 4
# Joins the parts of a name that is written in Chinese characters by its sound.
_BETWEEN_NAMES = "·"


def is_known_name(label: str) -> bool:
    """Return whether a label begins with a surname and is as short as a name, or is a masked name."""
    is_name = 1 < len(label) <= _LONGEST_NAME and label[:1] in SURNAMES and not is_place_name(label)
    # A masked name is written as 张某 or 张*.
    return is_name or "某" in label or "*" in label


def person_naming(text: str, others: Sequence[str]) -> Naming:
    """Return how far ``text`` names a recipient, in a list whose other rows have the labels ``others``."""
    label = normalise_label(text)
    if proposed_role(text) is Role.TOTAL or (label.isalpha() and not without_sum_words(label)):
        return Naming.UNLIKE
    if _BUSINESS.find(text):
        return Naming.KNOWN
    if is_known_name(label):
        # Few names have four characters, and many phrases begin with a character that is also a surname.
        return Naming.POSSIBLE if len(label) == _LONGEST_NAME else Naming.KNOWN
    shape = _shape(text)
    is_capitalised = len(shape) > 1 and shape[0] and shape[-1]
    if is_capitalised or _BETWEEN_NAMES in label:
        return Naming.POSSIBLE
    unknown = (other for other in others if not is_known_name(normalise_label(other)))
    return Naming.POSSIBLE if shape in map(_shape, unknown) else Naming.UNLIKE


def scheme_naming(text: str) -> Naming:
    """Return how far ``text`` names a scheme. A scheme's name can have any form."""
    if proposed_role(text) is Role.TOTAL:
        return Naming.UNLIKE
    return Naming.KNOWN if names_a_scheme(text) else Naming.POSSIBLE


def _shape(text: str) -> tuple[bool, ...]:
    """Return which of the words of a label begin with a capital letter."""
    return tuple(word[0].isupper() for word in text.split())
