"""Fills in each candidate's result from what the election record says elsewhere about the winners.

Nobody is marked as elected on the strength of vote counts alone. A "race" is one post in one poll.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from typing import NamedTuple

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field, TableSchema
from generator.read.documents.document_keys import REMARKS, KeyedRow, add_note, field_for, leaves, role_for
from generator.read.formats.cells.amounts import is_nothing
from generator.read.formats.cells.compounds import cores, keys_of
from generator.read.formats.cells.normalise_label import folded, listed_word
from generator.read.tables.posts import (
    ELECTED,
    elected_post,
    has_one_seat,
    is_village_wide,
    post_of_winner,
)

_DEFEATED = "未当选"
_RESULT = lazy_regex(
    r"(?i)(?P<lost>[未没不]\w?(?:当选|选上|过半)|落选|\b(?:not elected|lost)\b)"
    r"|(?P<won>当选|选[上为出]|[连新]任|胜[出选者]|获胜|\b(?:elected|won|wins|winner))"
)


# The name of a body between the word "elected" and a post, as in 当选村务监督委员会主任.
_BODY = lazy_regex("(?<=当选)为?[^，、]{0,6}?[委员事监]会")
# The number of seats as written, by round and post.
Seats = Mapping[tuple[str, str], str]


class _Race(NamedTuple):
    """A post in a round. ``group`` is "" unless each village group may hold its own poll for the post."""

    round: str
    post: str
    group: str


def _race_of(row: KeyedRow, group: str, schema: TableSchema) -> _Race:
    voting_round = str(row.cells.get(schema.name_of("round") or ""))
    post = str(row.cells.get(schema.name_of("post") or ""))
    return _Race(voting_round, post, "" if is_village_wide(post) else group)


def mark_results(
    top: KeyedRow,
    rows: list[KeyedRow],
    groups: Sequence[str],
    seats: Seats,
    head: TableSchema,
    schema: TableSchema,
) -> Iterator[YamlProblem]:
    """Mark the candidates whom the record names as elected, and yield a problem if a name does not fit.

    ``groups`` has the village group of each row, or "" if the row states none.
    """
    outcome = schema.name_of("outcome") or ""
    post = schema.name_of("post") or ""
    key = head.name_of("outcome") or ""
    # Note the races first: a winner may get a post below, which the other candidates do not share.
    races = [_race_of(row, group, schema) for row, group in zip(rows, groups, strict=True)]
    yield from _split_results(rows, outcome, post)
    if outcome not in schema.short.may_lack:
        return
    for row in rows:
        if is_nothing(str(row.cells.get(outcome))):
            del row.cells[outcome]
    statements = [*_stated_in_head(top, rows, head, schema), *_stated_in_rows(top, rows, head, schema)]
    named = [_named_rows(text, rows, head.field_named(key), head, schema) for text, _line in statements]
    for (text, line), winners in zip(statements, named, strict=True):
        if not winners or any(row.cells.get(outcome, ELECTED) != ELECTED for row in winners):
            yield YamlProblem("winner-unmatched", line)
            return
        for row in winners:
            row.cells[outcome] = ELECTED
            if text.count(ELECTED) == 1 and (won := elected_post(text[text.index(ELECTED) :])):
                row.cells.setdefault(post, won)
    total = str(top.cells.get(head.name_of("seats") or ""))
    filled = _filled_races(rows, races, seats, total, schema)
    for row, race in zip(rows, races, strict=True):
        if race in filled:
            row.cells.setdefault(outcome, _DEFEATED)


def take_winner_column(rows: Sequence[KeyedRow], schema: TableSchema) -> Iterator[YamlProblem]:
    """Mark the candidates who are named in a column such as 当选人 (winner), and remove those cells."""
    name, outcome, voting_round, post = (
        schema.name_of(role) or "" for role in ("candidate", "outcome", "round", "post")
    )
    keys = [key for key in {key for row in rows for key in row.cells} if role_for(key, schema) == "outcome"]
    races: dict[tuple[str, str], list[KeyedRow]] = defaultdict(list)
    for row in rows:
        races[str(row.cells.get(voting_round)), str(row.cells.get(post))].append(row)
    for race in races.values():
        by_name = {folded(str(row.cells[name])): row for row in race if name in row.cells}
        winners: set[str] = set()
        for row, key in product(race, keys):
            named = {
                folded(listed_name)
                for listed_name in str(row.cells.get(key, "")).replace("，", "、").split("、")
            }
            if named <= by_name.keys():
                row.cells.pop(key, None)
                winners |= named
        for candidate, row in by_name.items():
            if candidate in winners and not str(row.cells.setdefault(outcome, ELECTED)).startswith(ELECTED):
                yield YamlProblem("winner-unmatched", row.line)


def _split_results(rows: Sequence[KeyedRow], outcome: str, post: str) -> Iterator[YamlProblem]:
    """Split a result such as 当选主任 (elected director) in two; report it if the row names another post."""
    for row in rows:
        won = elected_post(str(row.cells.get(outcome) or row.cells.get(REMARKS)))
        if not won:
            continue
        row.cells[outcome] = ELECTED
        agreed = post_of_winner(str(row.cells.get(post, "")), won)
        row.cells[post] = agreed or won
        if not agreed:
            yield YamlProblem("winner-unmatched", row.line)


def _filled_races(
    rows: Sequence[KeyedRow], races: Sequence[_Race], seats: Seats, total: str, schema: TableSchema
) -> set[_Race]:
    """Return the races in which no seat is left. In any other, an unmarked candidate may still be elected.

    ``total`` is the number of seats in the whole election, as written.
    """
    outcome = schema.name_of("outcome") or ""
    winners = [
        (row, race) for row, race in zip(rows, races, strict=True) if row.cells.get(outcome) == ELECTED
    ]
    if str(len(winners)) == total:
        return {race for _row, race in winners}
    # A winner fills a seat of the post won, which may differ from the post sought.
    taken = Counter(_race_of(row, race.group, schema) for row, race in winners)
    single = {race for race in taken if has_one_seat(race.post)}
    if schema.has_exact_keys:
        # Version 0.5 knew no English posts. Adding results to its tallies would log a correction.
        single = {race for race in single if not race.post.isascii()}
    return single | {
        race for race, count in taken.items() if str(count) == seats.get((race.round, race.post))
    }


def _results_in(text: str) -> set[str | None]:
    """Return which of the results "won" and "lost" a text mentions."""
    return {match.lastgroup for match in _RESULT.finditer(text)}


def _unmarked(rows: Sequence[KeyedRow], schema: TableSchema) -> list[KeyedRow]:
    name = schema.name_of("candidate")
    return [row for row in rows if name in row.cells and schema.name_of("outcome") not in row.cells]


def _stated_in_head(
    top: KeyedRow, rows: list[KeyedRow], head: TableSchema, part: TableSchema
) -> Iterator[tuple[str, int]]:
    """Yield each top-level text that may name winners, with its line; "" if the clerk must clarify it."""
    column = part.name_of("candidate") or ""
    # A sentence may leave out the group that tells two namesakes apart.
    names = {str(row.cells[column]).partition("（")[0] for row in _unmarked(rows, part)}
    for key, value in list(top.cells.items()):
        text = "、".join(leaves(value))
        line = top.lines.get(key, 1)
        is_custom = not field_for(key, head)
        if role_for(key, head) == "outcome" and text and not is_nothing(text):
            yield text, line
        elif is_custom or "won" in _results_in(text):
            for words in re.split(r"[，。；;\n]|(?<=票)\s", text):
                clause = key + words if is_custom else words
                results = _results_in(clause)
                if results != {"lost"} and any(name in clause for name in names):
                    yield clause if results else "", line
                    if is_custom and top.cells.pop(key, None):
                        add_note(top, head, f"{key}：{text}")


def _stated_in_rows(
    top: KeyedRow, rows: list[KeyedRow], head: TableSchema, part: TableSchema
) -> Iterator[tuple[str, int]]:
    """Yield each remark that calls its candidate elected, and "" for such a mark in an unknown column."""
    name = part.name_of("candidate") or ""
    outcome = part.field_named(part.name_of("outcome") or "")
    unmarked = _unmarked(rows, part)
    is_open = unmarked == rows and not top.cells.get(head.name_of("outcome") or "")
    for row in unmarked:
        for key, value in row.cells.items():
            text = str(value)
            says_won = "won" in _results_in(key + text)
            is_marked = says_won or listed_word(text, outcome) == ELECTED
            names_candidate = key != name and str(row.cells[name]) in text
            if key == REMARKS and says_won:
                yield f"{row.cells[name]}{text}", row.line
            elif is_open and (is_marked or names_candidate):
                yield "", row.line


def _named_rows(
    text: str, rows: Sequence[KeyedRow], field: Field, head: TableSchema, schema: TableSchema
) -> list[KeyedRow]:
    """Return the last row of each candidate named in a list of winners; [] if ``text`` says anything else."""
    names = [folded(str(row.cells.get(schema.name_of("candidate") or "", ""))) for row in rows]
    posts = [folded(str(row.cells.get(schema.name_of("post") or "", ""))) for row in rows]
    if not any("会" in post for post in posts):
        text = _BODY.sub("", text)
    known = sorted({*names, *posts} - {""}, key=len, reverse=True)
    pieces = re.split(f"({'|'.join(map(re.escape, known))})", folded(text))
    # The split alternates between other text and the names and posts that it found.
    words = pieces[1::2]
    others = re.findall(r"[^\W\d]+", " ".join(pieces[::2]))
    fillers = (*field.fillers, *keys_of(field, head))
    if not words:
        return []
    if not all("" in cores(word, fillers) or field_for(word, schema) for word in others):
        return []
    named: list[KeyedRow] = []
    post = ""
    # A post may be written before or after its winners. Iterate so that the post comes first.
    for word in words if words[0] in posts else reversed(words):
        indexes = [index for index, name in enumerate(names) if name == word]
        if not indexes:
            post = word
            continue
        indexes = [index for index in indexes if posts[index] == post] or indexes
        is_ambiguous = len({posts[index] for index in indexes}) > 1
        if is_ambiguous or (post and posts[indexes[0]] != post):
            return []
        named.append(rows[indexes[-1]])
    return named
