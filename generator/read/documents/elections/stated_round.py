"""Gives a record of one round the round that its title, its type or the name of its file states."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field, TableSchema
from generator.read.documents.document_keys import main_list
from generator.read.formats.cells.normalise_label import folded
from generator.read.formats.cells.simplified import simplified

_Parts = Mapping[str, TableSchema]
_Cells = dict[str, Any]
_SENT_TO_RUNOFF = "进入另行选举"
# The top-level fields that say what a vote was. A type or a method outside its list is stored in these.
_DESCRIPTIONS = ("名称", "选举事项", "投票方式")
# In a title, a spelling that is only a number may count anything, such as meetings.
_ONLY_A_NUMBER = lazy_regex(r"[第次\d一二三]+|first|second|third")
# After these words, a title announces a run-off, or adds one to another vote: "results and run-off".
_NOT_THIS_VOTE = lazy_regex(r"(?:[及和与暨需须将待不未无]|进入|\+|&|and|before|no)$")


def later_round(top: _Cells, candidates: Sequence[_Cells], parts: _Parts, file: str) -> str:
    """Return the later round that a record calls itself, although its rows are of the first; else ""."""
    schema = parts[main_list(parts)]
    column = schema.name_of("round") or ""
    first = schema.short.defaults.get(column)
    if first is None or any(cells.get(column, first) != first for cells in candidates):
        return ""
    if any(cells.get(schema.name_of("outcome") or "") == _SENT_TO_RUNOFF for cells in candidates):
        return ""
    texts = [str(top.get(key, "")) for key in _DESCRIPTIONS]
    texts.append(file.rpartition("/")[2])
    named = {word for text in texts for word in _rounds_in(text, schema.field_named(column))}
    if len(named) != 1 or first in named:
        return ""
    return named.pop()


def take_stated_round(top: _Cells, lists: Mapping[str, Sequence[_Cells]], parts: _Parts, file: str) -> None:
    """Move all rows to the round that ``later_round`` finds, unless some list has another round."""
    main = main_list(parts)
    column = parts[main].name_of("round") or ""
    rows = [cells for part in lists.values() for cells in part if column in cells]
    if len({str(cells[column]) for cells in rows}) != 1:
        return
    if stated := later_round(top, lists[main], parts, file):
        for cells in rows:
            cells[column] = stated


def _rounds_in(text: str, field: Field) -> Iterator[str]:
    """Yield each round that a text names as the round of its vote."""
    words = folded(simplified(text))
    own_names = ((str(word), str(word)) for word in field.constraints.get("enum", ()))
    for written, word in (*own_names, *field.spellings):
        spelling = folded(written)
        before, spelt, after = words.partition(spelling)
        if not spelt or _ONLY_A_NUMBER.fullmatch(spelling) or _NOT_THIS_VOTE.search(before):
            continue
        # "Round 2" is not part of "final round 2026".
        if not (spelling[-1].isdigit() and after[:1].isdigit()):
            yield word
