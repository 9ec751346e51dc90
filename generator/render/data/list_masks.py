"""Masks the names of a list of persons, in their own columns and wherever another cell repeats them."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from generator.core.values.item import Field
from generator.core.values.listed_names import letters_of, name_pattern
from generator.core.values.surnames import COMPOUND_SURNAMES
from generator.core.values.table import Table

_DOTS = "·•・‧．"
_MASK = "**"
# A single letter or character identifies nobody, and occurs in many ordinary words.
_FEWEST_LETTERS = 2
# In lower case, such a short part of a name is an ordinary word: An, He, May.
_LONGEST_COMMON_WORD = 3


def masked(table: Table) -> Table:
    """Return ``table`` with its personal columns masked, and their values masked in all other text."""
    values: dict[str, Sequence[Any]] = dict(table.values)
    texts: dict[str, Sequence[str]] = dict(table.texts)
    fields = [field for field in table.schema.fields if field.name in table.texts]
    masker = _NameMasker(table)
    for field in fields:
        cells = table.texts[field.name]
        masks = {cell: masker.cell(field, cell) for cell in set(cells)}
        if field.privacy in MASKS or any(cell != mask for cell, mask in masks.items()):
            texts[field.name] = [masks[cell] for cell in cells]
            values[field.name] = [text or None for text in texts[field.name]]
    return replace(table, values=values, texts=texts)


class _NameMasker:
    """Masks the cells of one list. It remembers the list's names, so that it finds them in any row."""

    def __init__(self, table: Table) -> None:
        # Whole names come before their parts, because a whole name may keep its surname.
        masks = sorted(set(_masks_of(table)), key=lambda pair: (-len(pair[0]), pair))
        self._masks = [(letters_of(name), name, mask) for name, mask in masks]

    def cell(self, field: Field, text: str) -> str:
        """Return a cell of the column ``field`` as a masked list shows it."""
        if field.privacy in MASKS:
            return MASKS[field.privacy](text)
        letters = letters_of(text)
        if field.type != "string" or not letters or field.is_standard(text):
            return text
        for name_letters, name, mask in self._masks:
            if name_letters in letters:
                text = re.sub(name_pattern(name), partial(_replaced, mask), text, flags=re.IGNORECASE)
        return text


def _replaced(mask: str, match: re.Match[str]) -> str:
    is_common_word = match[0].islower() and len(match[0]) <= _LONGEST_COMMON_WORD
    return match[0] if is_common_word else mask


def _masks_of(table: Table) -> Iterator[tuple[str, str]]:
    """Yield each text that the list must not show, with the mask that replaces it."""
    for field in table.schema.fields:
        if field.privacy not in MASKS:
            continue
        for cell in set(table.texts.get(field.name, ())):
            if len(letters_of(cell)) >= _FEWEST_LETTERS:
                yield cell, MASKS[field.privacy](cell)
            if field.role == "person" or field.privacy == "surname":
                yield from ((part, _MASK) for part in _parts_of(cell) if part != cell)


def _parts_of(name: str) -> Iterator[str]:
    """Yield the parts by which a neighbour may call a person: each word, and a Chinese given name."""
    # The first pattern matches a run of letters in any script, and the second only Chinese characters.
    for word in re.findall(r"[^\W\d_]+", name):
        parts = [word]
        if re.fullmatch(r"[\u4e00-\u9fff]+", word):
            parts.append(word.removeprefix(_surname(word)))
        yield from (part for part in parts if len(part) >= _FEWEST_LETTERS)


def _surname(name: str) -> str:
    return name[:2] if len(name) > 2 and name[:2] in COMPOUND_SURNAMES else name[:1]


def mask_name(name: str) -> str:
    """Return the surname with the rest hidden, always to the same length: a longer mask reveals too much.

    A compound surname stays whole; of a name with a dot (买买提·艾力) its first part.
    """
    for dot in _DOTS:
        if dot in name[1:]:
            return f"{name.partition(dot)[0]}·{_MASK}"
    return f"{_surname(name)}{_MASK}" if name else ""


def mask_all(text: str) -> str:
    """Return a mask alone: in a small group even a surname reveals who receives relief."""
    return _MASK if text else ""


MASKS: Mapping[str, Callable[[str], str]] = {"surname": mask_name, "hidden": mask_all}
