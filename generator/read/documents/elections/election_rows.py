"""Turns the rows of a tally into an election, whether they come from CSV, YAML or a Word file.

Every row ends up as a candidate, as a count or as an error. ``top`` holds the election's top-level fields.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from itertools import pairwise, takewhile
from typing import NamedTuple

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.values.item import TableSchema
from generator.read.documents.document_keys import (
    KeyedRow,
    add_note,
    field_for,
    main_list,
    role_for,
    row_about,
    row_of,
)
from generator.read.documents.elections.count_rows import take_counts
from generator.read.documents.elections.named_winners import complete_notice
from generator.read.documents.elections.stated_seats import SeatLine, seats_part, stated_seats
from generator.read.documents.elections.station_columns import add_station_columns
from generator.read.documents.elections.stations import (
    add_station_rows,
    drop_part_counts,
    station_column,
)
from generator.read.documents.elections.summary_rows import summary_doubts
from generator.read.documents.elections.tally_cells import quote_remarks, split_by_post, take_posts_won
from generator.read.documents.elections.village_groups import group_in_name, is_group_heading
from generator.read.documents.elections.winners import Seats, mark_results, take_winner_column
from generator.read.tables.posts import ELECTED, elected_post, is_village_wide, post_of_winner

_Parts = Mapping[str, TableSchema]
_Lists = dict[str, list[KeyedRow]]


class _Member(NamedTuple):
    """A candidate's row, with the name and the village group as they were written."""

    row: KeyedRow
    name: str
    group: str


def complete_election(
    top: KeyedRow, lists: _Lists, head: TableSchema, parts: _Parts
) -> Iterator[YamlProblem]:
    """Leave only candidates in the main list, each with the post and the result that the record states."""
    main = main_list(parts)
    schema = parts[main]
    is_english = all(str(row.cells.get(schema.name_of("candidate") or "")).isascii() for row in lists[main])
    quote_remarks([top], head, top, head, is_english=is_english)
    for name, part in parts.items():
        quote_remarks(lists.get(name, ()), part, top, head, is_english=is_english)
    take_posts_won(lists[main], schema)
    yield from split_by_post(lists[main], schema)
    yield from add_station_columns(lists[main], head, parts)
    station = station_column(lists[main], schema)
    problems = list(take_counts(top, lists, head, parts, station))
    yield from problems
    candidates = lists[main]
    complete_notice(top, candidates, head, schema)
    if station:
        yield from add_station_rows(candidates, station, schema)
    yield from drop_part_counts(candidates, schema)
    _fill_posts(top, candidates, schema)
    _fill_merged_groups(candidates, schema)
    groups = [_group_of(row, schema) for row in candidates]
    members = _take_groups(candidates, schema)
    _add_groups_to_names(_namesakes(members), schema)
    yield from take_winner_column(candidates, schema)
    yield from _move_shared_values(top, lists, head, parts)
    _take_seats_by_post(top, lists, head, parts)
    yield from (doubt for doubt in summary_doubts(top, lists, parts) if doubt not in problems)
    _quote_posts_without_seats(top, lists, head, parts)
    yield from mark_results(top, candidates, groups, _seats(lists, parts), head, schema)
    if _is_vote_by_group(members, schema):
        _add_groups_to_names(members, schema)
    yield from _repeated_candidates(candidates, schema)


def _group_of(row: KeyedRow, schema: TableSchema) -> str:
    """Return a candidate's village group, from its own column or from the name; "" if there is none."""
    name = str(row.cells.get(schema.name_of("candidate") or ""))
    return next((str(cell) for key, cell in row.cells.items() if is_group_heading(key)), group_in_name(name))


def _fill_merged_groups(candidates: list[KeyedRow], schema: TableSchema) -> None:
    """Copy each village group to the rows below it. Excel saves a merged cell in its first row only."""
    key = _merged_group_column(candidates, schema)
    if not key:
        return
    for above, row in pairwise(candidates):
        row.cells.setdefault(key, above.cells[key])


def _merged_group_column(candidates: list[KeyedRow], schema: TableSchema) -> str:
    """Return the heading of a column that names each group once, left of its first candidate; else ""."""
    name, post = (schema.name_of(role) or "" for role in ("candidate", "post"))
    if not candidates or any(is_village_wide(str(row.cells.get(post, ""))) for row in candidates):
        return ""
    before_name = takewhile(lambda key: key != name, candidates[0].cells)
    key = next(filter(is_group_heading, before_name), "")
    with_group = [row for row in candidates if row.cells.get(key)]
    groups = {str(row.cells[key]) for row in with_group}
    names = Counter(str(row.cells.get(name)) for row in with_group)
    # A clerk may write groups only to distinguish namesakes. The other candidates' groups are then unknown.
    is_for_namesakes = all(count > 1 for count in names.values())
    return key if len(groups) == len(with_group) and not is_for_namesakes else ""


def _take_groups(candidates: list[KeyedRow], schema: TableSchema) -> list[_Member]:
    """Remove the village group from each candidate's row, and return the candidates who had one."""
    name = schema.name_of("candidate") or ""
    members = []
    for row in candidates:
        key = next((key for key in row.cells if is_group_heading(key)), "")
        if row.cells.get(key) and name in row.cells:
            members.append(_Member(row, str(row.cells[name]), str(row.cells.pop(key))))
    return members


def _namesakes(members: list[_Member]) -> list[_Member]:
    """Return the candidates whose name occurs in several groups."""
    groups = defaultdict(set)
    for member in members:
        groups[member.name].add(member.group)
    return [member for member in members if len(groups[member.name]) > 1]


def _is_vote_by_group(members: list[_Member], schema: TableSchema) -> bool:
    """Return whether the groups fill the same posts separately, as when each group elects its leader."""
    post, outcome = (schema.name_of(role) or "" for role in ("post", "outcome"))
    # A result such as 当选组长 (elected group leader) gives only the winners a post.
    posts = {str(member.row.cells[post]) for member in members if post in member.row.cells}
    groups = {member.group for member in members}
    with_winner = {member.group for member in members if member.row.cells.get(outcome) == ELECTED}
    if len(with_winner) < 2:
        return False
    # A group's poll may be undecided, for example after a tie.
    return not any(map(is_village_wide, posts)) or (len(posts) == 1 and with_winner == groups)


def _add_groups_to_names(members: list[_Member], schema: TableSchema) -> None:
    """Add the village group to each candidate's name, as in 王某甲（一组）."""
    for row, name, group in members:
        unit = "组" if group.isnumeric() else ""
        row.cells[schema.name_of("candidate") or ""] = f"{name}（{group}{unit}）"


def _seats(lists: _Lists, parts: _Parts) -> Seats:
    """Return the number of seats that the record states for each round and post."""
    seats = {}
    for part, rows in lists.items():
        if not parts[part].name_of("seats"):
            continue
        names = [parts[part].name_of(role) or "" for role in ("round", "post", "seats")]
        for row in rows:
            voting_round, post, count = (str(row.cells.get(name)) for name in names)
            seats[voting_round, post] = count
    return seats


def _take_seats_by_post(top: KeyedRow, lists: _Lists, head: TableSchema, parts: _Parts) -> None:
    """Fill the list of seats from a total that is written by post, as in 主任1名，委员3名."""
    key = head.name_of("seats") or ""
    part = seats_part(parts)
    if key not in top.cells or lists.get(part):
        return
    stated = SeatLine(str(top.cells[key]), "", top.lines.get(key, 1))
    if seats := stated_seats([stated], lists[main_list(parts)], "", parts):
        lists[part] = [KeyedRow(cells, {}, stated.line) for cells in seats]
        del top.cells[key]


def _quote_posts_without_seats(top: KeyedRow, lists: _Lists, head: TableSchema, parts: _Parts) -> None:
    """Move a result such as 当选副主任 (elected deputy) to the notes if the seats do not include that post.

    The winner then fills a seat of the post that they ran for, and is checked with its other candidates.
    """
    main = main_list(parts)
    name, post, outcome = (parts[main].name_of(role) or "" for role in ("candidate", "post", "outcome"))
    with_seats = {stated for _round, stated in _seats(lists, parts)}
    for row in lists[main]:
        sought = str(row.cells.get(post, ""))
        won = elected_post(str(row.cells.get(outcome)))
        if won and sought in with_seats and won not in with_seats and post_of_winner(sought, won) == won:
            add_note(top, head, f"{row.cells.get(name, '')}：{row.cells[outcome]}")
            row.cells[outcome] = ELECTED


def _repeated_candidates(candidates: list[KeyedRow], schema: TableSchema) -> Iterator[YamlProblem]:
    """Yield a problem for each name that has two different numbers of votes for one post in one round."""
    seen: dict[tuple[str, ...], object] = {}
    for row in candidates:
        key = tuple(str(row.cells.get(name)) for name in schema.primary_key)
        votes = row.cells.get(schema.name_of("votes") or "")
        if key and schema.name_of("candidate") in row.cells and seen.setdefault(key, votes) != votes:
            yield YamlProblem("candidate-repeated", row.line)


def _fill_posts(top: KeyedRow, candidates: list[KeyedRow], schema: TableSchema) -> None:
    """Give each candidate who has no post the one that is stated for the whole election."""
    column = schema.name_of("post") or ""
    posts = [top.cells.pop(key) for key in list(top.cells) if role_for(key, schema) == "post"]
    # If the candidates name only one post, write-in candidates are running for that post too.
    named = list({str(post) for row in candidates if (post := row.cells.get(column))})
    for row in candidates:
        if posts or (len(named) == 1 and schema.name_of("nominated") in row.cells):
            row.cells.setdefault(column, (posts or named)[0])


def _move_shared_values(
    top: KeyedRow, lists: _Lists, head: TableSchema, parts: _Parts
) -> Iterator[YamlProblem]:
    """Move values that describe a round, a post or the whole election out of the candidates' rows.

    For example, a tally may repeat the number of voters in every row. If the rows disagree about a value, it
    is dropped and a problem is yielded.
    """
    main = main_list(parts)
    schema = parts[main]
    varied = []
    owners = [name for name in lists if name != main and parts[name].short.defaults]
    for row in lists[main]:
        for key in [key for key, cell in row.cells.items() if cell and not field_for(key, schema)]:
            part = next((name for name in owners if field_for(key, parts[name])), "")
            owner = row_about(row, lists[part], parts[part]) if part else None
            if owner is None and not field_for(key, head):
                continue
            moved = row_of({key: row.cells.pop(key)}, row.lines, row.line, parts[part] if owner else head)
            owner = owner or top
            for name, cell in moved.cells.items():
                owner.lines.setdefault(name, moved.lines[name])
                if owner.cells.setdefault(name, cell) != cell:
                    varied.append((owner, name, row.line))
    for owner, name, line in varied:
        if owner.cells.pop(name, None):
            yield YamlProblem("value-varies", line, {"key": name})
