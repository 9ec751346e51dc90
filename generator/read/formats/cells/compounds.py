"""Reads a heading or key as a field's name among words that add nothing to it: 合计得票, Amount paid.

Those words are a field's *fillers*, and what remains without them is a *core*: "Amount paid" has the core
"amount" if "paid" is a filler.
"""

from __future__ import annotations

from functools import lru_cache

from generator.core.values.item import Field, TableSchema
from generator.read.formats.cells.normalise_label import folded
from generator.read.formats.cells.units import COUNTERS

_LONGEST = 48


def keys_of(field: Field, schema: TableSchema) -> tuple[str, ...]:
    """Return the headings or keys that stand for a field."""
    return (field.name, *field.aliases, *schema.short.keys.get(field.name, ()))


def fields_meant(text: str, schema: TableSchema) -> list[Field]:
    """Return the fields of which ``text`` is a name; else those with the longest name among fillers."""
    word = folded(text)
    name, _bracket, unit = word.removesuffix(")").rpartition("(")
    matches = []
    for field in schema.fields:
        ends_in_unit = unit in (folded(field.unit), *COUNTERS.get(field.unit, ()))
        forms = (name, word) if ends_in_unit else (word,)
        for form in forms:
            for core, extra in cores(form, field.fillers).items():
                if core in _folded(keys_of(field, schema)):
                    matches.append((extra, field))
    fewest = min((extra for extra, _field in matches), default=0)
    return list({field.name: field for extra, field in matches if extra == fewest}.values())


@lru_cache(maxsize=4_096)
def cores(word: str, fillers: tuple[str, ...]) -> dict[str, int]:
    """Return what may remain of a folded word without fillers at its ends, and how much each has lost."""
    by_core = {word: 0}
    if len(word) <= _LONGEST:
        for filler in _folded(fillers):
            for rest in {word.removeprefix(filler), word.removesuffix(filler)} - {word}:
                by_core |= {core: len(word) - len(core) for core in cores(rest, fillers)}
    return by_core


@lru_cache(maxsize=1_024)
def _folded(words: tuple[str, ...]) -> frozenset[str]:
    return frozenset(map(folded, words))
