"""Gives each candidate the result that her election states elsewhere. Votes alone elect nobody."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from generator._internal.config.yaml_result import YamlProblem
from generator._internal.formats.cells.amounts import is_nothing
from generator._internal.formats.cells.compounds import cores, keys_of
from generator._internal.formats.cells.normalise_label import folded
from generator._internal.model.item import Field, TableSchema
from generator._internal.records.document_keys import Row, field_for

_ELECTED, _DEFEATED, _REMARK = "当选", "未当选", "备注"


def mark_results(top: Row, rows: list[Row], head: TableSchema, schema: TableSchema) -> Iterator[YamlProblem]:
    """Mark those whom the head names as elected. Where only winners are marked, their rivals have lost."""
    outcome, key = schema.name_of("outcome") or "", head.name_of("outcome") or ""
    if outcome not in schema.short.may_lack:
        return
    for row in rows:
        if is_nothing(str(row.cells.get(outcome))):
            del row.cells[outcome]
    if (named := top.cells.get(key)) and not is_nothing(named):
        winners = _named_rows(named, rows, head.field_named(key), head, schema)
        if not winners or any(row.cells.get(outcome, _ELECTED) != _ELECTED for row in winners):
            yield YamlProblem("winner-unmatched", top.lines.get(key, 1))
            return
        for row in winners:
            row.cells[outcome] = _ELECTED
    races = [[row.cells.get(schema.name_of(role) or "") for role in ("round", "post")] for row in rows]
    won = [race for race, row in zip(races, rows, strict=True) if outcome in row.cells]
    if all(row.cells.get(outcome, _ELECTED) == _ELECTED for row in rows):
        for race, row in zip(races, rows, strict=True):
            # A remark may give the result in words of its own.
            if race in won and (named or _REMARK not in row.cells):
                row.cells.setdefault(outcome, _DEFEATED)


def _named_rows(
    text: str, rows: Sequence[Row], field: Field, head: TableSchema, schema: TableSchema
) -> list[Row]:
    """Return the last row of each person in a list of winners; none if it says anything else."""
    names, posts = (
        [folded(str(row.cells.get(schema.name_of(role) or "", ""))) for row in rows]
        for role in ("candidate", "post")
    )
    known = sorted({*names, *posts} - {""}, key=len, reverse=True)
    pieces = re.split(f"({'|'.join(map(re.escape, known))})", folded(text))
    words, others = pieces[1::2], re.findall(r"[^\W\d]+", " ".join(pieces[::2]))
    fillers = (*field.fillers, *keys_of(field, head))
    if not words or not all("" in cores(word, fillers) or field_for(word, schema) for word in others):
        return []
    found: list[Row] = []
    post = ""
    # Posts stand either before their holders or behind them.
    for word in words if words[0] in posts else reversed(words):
        own = [at for at, name in enumerate(names) if name == word]
        own = [at for at in own if posts[at] == post] or own
        if len({posts[at] for at in own}) > 1 or (own and post and posts[own[0]] != post):
            return []
        found += (rows[at] for at in own[-1:])
        post = post if own else word
    return found
