"""Separates the counts in a tally, such as 合计 (total) and 废票 (spoilt ballots), from its candidates.

A total is checked. Any other count fills its field, or else is quoted in the election's notes.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.values.item import TableSchema
from generator.read.documents.document_keys import (
    REMARKS,
    KeyedRow,
    add_note,
    field_for,
    leaves,
    main_list,
    outer_field,
    row_about,
)
from generator.read.documents.document_values import canonical_value
from generator.read.documents.elections.tally_labels import (
    LabelKind,
    has_count_words,
    is_one_person,
    is_write_in,
    label_kind,
    may_name_person,
)
from generator.read.documents.list_entries import COUNT, caption_cell
from generator.read.formats.cells.amounts import is_nothing
from generator.read.formats.cells.grid import text_cell
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.normalise_label import without_brackets
from generator.read.formats.cells.simplified import simplified
from generator.read.grids.heading.row_kinds import total_word
from generator.read.tables.posts import ELECTED

_Parts = Mapping[str, TableSchema]
# The roles of the counts that a total may include besides the votes for persons.
_UNUSED_BALLOTS = ("abstained", "invalid")
_TOTAL = MeaningWords("total")
# Each further kind of count doubles the number of possible totals.
_MOST_KINDS = 8


class _Entry(NamedTuple):
    """A row of a tally, with the round and the post under which it appears. A candidate has no ``label``."""

    row: KeyedRow
    label: str
    votes: str
    round: str
    post: str


def count_label(row: KeyedRow, head: TableSchema, parts: _Parts) -> str:
    """Return the label of a row that is a count, or "". Without a name, any cell may hold the label."""
    schema = parts[main_list(parts)]
    name = cell_of(row, "candidate", schema)
    if name and cell_of(row, "outcome", schema).startswith(ELECTED):
        # Only a person is elected, whatever the name looks like.
        return ""
    texts = [name] if name[:1].isalpha() else map(str, row.cells.values())
    label = next((text for text in texts if _is_count_label(text, head, parts)), "")
    if label == name and has_result(row, schema) and _names_person(row, label):
        # A result answers the question about a count that names a person.
        return ""
    return label


def _is_count_label(text: str, head: TableSchema, parts: _Parts) -> bool:
    """Return whether ``text`` names a number of votes, ballots or voters rather than a person."""
    schema = parts[main_list(parts)]
    label = simplified(without_brackets(text)[0])
    field = outer_field(label, head, parts) or field_for(label, schema)
    if field and field.is_numeric:
        return True
    caption = caption_cell(label, schema)
    if schema.name_of("round") in caption:
        return False
    is_write_ins = schema.name_of("nominated") in caption
    if is_total_label(label):
        return True
    return (is_write_ins or has_count_words(text)) and not is_one_person(text)


def is_total_label(label: str) -> bool:
    """Return whether a label is a word for a total or a subtotal."""
    return bool(total_word([text_cell(simplified(label))])) or _TOTAL.is_all_of(label)


def take_counts(
    top: KeyedRow, lists: dict[str, list[KeyedRow]], head: TableSchema, parts: _Parts, station: str
) -> Iterator[YamlProblem]:
    """Remove the counts from the list of candidates, and yield a problem for each total that is wrong.

    ``station`` is the heading of the polling stations, if a candidate has a row for each.
    """
    main = main_list(parts)
    entries = list(_entries(lists[main], head, parts))
    if not station:
        yield from _label_sums(entries, top, head, parts)
    candidates = [entry for entry in entries if not entry.label]
    if not candidates:
        yield YamlProblem("rows-missing", entries[0].row.line)
        return
    lists[main] = [entry.row for entry in candidates]
    yield from _wrong_totals(entries, head, parts)
    for entry in entries:
        if entry.label and entry.votes:
            yield from _named_persons(entry, top, head, parts[main])
    counts = defaultdict(list)
    for entry in entries:
        if entry.label and entry.votes and not is_total_label(entry.label):
            counts[entry.label].append(entry)
    for same_label in counts.values():
        if station and (len(same_label) > 1 or station in same_label[0].row.cells):
            # One station's count must not be published as the count of the whole election.
            for count in same_label:
                add_note(
                    top, head, f"{count.row.cells.get(station, '')} {count.label}：{count.votes}".strip()
                )
        else:
            _place_counts(same_label, candidates, top, lists, head, parts)


def _named_persons(
    count: _Entry, top: KeyedRow, head: TableSchema, schema: TableSchema
) -> Iterator[YamlProblem]:
    """Ask about a count that may be a person's votes."""
    remark = str(count.row.cells.get(REMARKS, ""))
    if _names_person(count.row, count.label):
        yield count_question(count.row, count.label)
    elif remark and is_write_in(count.label) and label_kind(remark) is LabelKind.NAME:
        # The remark lists several people who share these votes.
        add_note(top, head, f"{count.label}：{remark}")


def _names_person(row: KeyedRow, label: str) -> bool:
    """Return whether a count has a person's name in its label or, for a write-in, as its remark."""
    if may_name_person(label):
        return True
    return REMARKS in row.cells and is_write_in(label) and is_one_person(f"{label}, {row.cells[REMARKS]}")


def count_question(row: KeyedRow, label: str) -> YamlProblem:
    """Return the question whether a row is a candidate or a count."""
    return YamlProblem("candidate-or-count", row.line, {"label": label})


def _entries(rows: Sequence[KeyedRow], head: TableSchema, parts: _Parts) -> Iterator[_Entry]:
    """Yield an entry for each row. A count without a round or a post gets those of the row above."""
    schema = parts[main_list(parts)]
    voting_round = cell_of(rows[0], "round", schema)
    post = ""
    for row in rows:
        label = count_label(row, head, parts)
        voting_round = cell_of(row, "round", schema) or voting_round
        post = cell_of(row, "post", schema) or post
        yield _Entry(row, label, cell_of(row, "votes", schema), voting_round, post)


def cell_of(row: KeyedRow, role: str, schema: TableSchema) -> str:
    """Return the text of the cell that has ``role``, or ""."""
    return str(row.cells.get(schema.name_of(role) or "", ""))


def has_result(row: KeyedRow, schema: TableSchema) -> bool:
    """Return whether a row states a result, rather than a dash or nothing."""
    result = cell_of(row, "outcome", schema)
    return bool(result) and not is_nothing(result)


def _label_sums(
    entries: list[_Entry], top: KeyedRow, head: TableSchema, parts: _Parts
) -> Iterator[YamlProblem]:
    """Find counts by their figures, whatever they are called, and give those entries a label.

    A row without a result is a count if it is the sum of the rows above and exceeds a winner's votes. If
    nobody has won, the clerk is asked about a race's last row.
    """
    schema = parts[main_list(parts)]
    stated = " ".join(leaves(top.cells))
    last = {(entry.round, entry.post): entry for entry in entries if not entry.label}
    sums: dict[object, Counter[str]] = defaultdict(Counter)
    highest: Counter[object] = Counter()
    decided = set()
    for index, entry in enumerate(entries):
        if not COUNT.fullmatch(entry.votes) or is_total_label(entry.label):
            continue
        votes = int(entry.votes)
        name = cell_of(entry.row, "candidate", schema)
        race = (entry.round, entry.post)
        scopes = (race, entry.round)
        # Nothing else in the record shows that this row is a person.
        is_open = not entry.label and name not in stated and not describes_person(entry.row, schema)
        if is_open and 0 < highest[race] < votes:
            is_sum = any(
                sums[scope]["votes"] > highest[scope] and votes in _possible_totals(sums[scope])
                for scope in scopes
            )
            if is_sum and race in decided:
                entries[index] = entry._replace(label=name)
                continue
            if is_sum and entry is last[race] and label_kind(name) is not LabelKind.NAME:
                yield count_question(entry.row, name)
        kind = _kind_in_total(entry.label, head, parts)
        if kind:
            for scope in scopes:
                sums[scope][kind] += votes
                if not entry.label:
                    highest[scope] = max(highest[scope], votes)
        if cell_of(entry.row, "outcome", schema).startswith(ELECTED):
            decided.add(race)


def describes_person(row: KeyedRow, schema: TableSchema) -> bool:
    """Return whether a row has a result, a remark or another cell of words besides its name and its race."""
    fields = (
        field
        for field in schema.fields
        if not field.is_numeric and field.role not in ("round", "post", "candidate")
    )
    return any(not is_nothing(str(row.cells[field.name])) for field in fields if row.cells.get(field.name))


def wrong_column_totals(
    rows: Sequence[KeyedRow], columns: Iterable[Sequence[int | None]], head: TableSchema, parts: _Parts
) -> Iterator[YamlProblem]:
    """Check the totals in further columns of votes, each of which has a count or None for every row."""
    entries = list(_entries(rows, head, parts))
    for column in columns:
        pairs = zip(entries, column, strict=True)
        counted = [entry._replace(votes=str(count)) for entry, count in pairs if count is not None]
        yield from _wrong_totals(counted, head, parts)


def _wrong_totals(entries: Sequence[_Entry], head: TableSchema, parts: _Parts) -> Iterator[YamlProblem]:
    """Compare each total with the votes of its post, its round, its section and the whole tally."""
    if not all(COUNT.fullmatch(entry.votes) for entry in entries if not entry.label):
        return
    sums: dict[object, Counter[str]] = defaultdict(Counter)
    totals: list[tuple[_Entry, Sequence[object]]] = []
    for entry in (entry for entry in entries if COUNT.fullmatch(entry.votes)):
        # A section is the rows since the previous total. The scope () is the whole tally.
        section = len(totals)
        scopes = ((), entry.round, (entry.round, entry.post), section)
        if is_total_label(entry.label):
            totals.append((entry, scopes))
        elif kind := _kind_in_total(entry.label, head, parts):
            for scope in scopes:
                sums[scope][kind] += int(entry.votes)
    for total, total_scopes in totals:
        possible = (figure for scope in total_scopes for figure in _possible_totals(sums[scope]))
        stated = int(total.votes)
        gap, computed = min((abs(stated - figure), figure) for figure in possible)
        if gap:
            facts = {"gap": str(gap), "stated": str(stated), "computed": str(computed)}
            yield YamlProblem("total-wrong", total.row.line, facts)


def _kind_in_total(label: str, head: TableSchema, parts: _Parts) -> str:
    """Return what a row contributes to a total; "" for a count, such as the voters, that is not added."""
    if not label:
        return "votes"
    field = outer_field(label, head, parts)
    return label if field is None or field.role in _UNUSED_BALLOTS else ""


def is_unused_ballots(label: str, head: TableSchema, parts: _Parts) -> bool:
    """Return whether a count is of ballots for no candidate, which a total may include."""
    return not is_total_label(label) and bool(_kind_in_total(label, head, parts))


def _possible_totals(sums: Counter[str]) -> set[int]:
    """Return the candidates' votes, with and without each kind of further count."""
    totals = {sums["votes"]}
    kinds = [kind for kind in sums if kind != "votes"]
    for kind in kinds[:_MOST_KINDS]:
        totals |= {total + sums[kind] for total in totals}
    return totals


def _place_counts(
    counts: Sequence[_Entry],
    candidates: Sequence[_Entry],
    top: KeyedRow,
    lists: dict[str, list[KeyedRow]],
    head: TableSchema,
    parts: _Parts,
) -> None:
    """Store the counts that have the same label, each in its field or in the election's notes."""
    schema = parts[main_list(parts)]
    has_rounds = len({entry.round for entry in candidates}) > 1
    has_posts = len({entry.post for entry in candidates}) > 1
    figures = Counter(
        voting_round for voting_round, _votes in {(entry.round, entry.votes) for entry in counts}
    )
    occurrences = Counter(entry.round for entry in counts)
    for count in counts:
        is_repeated = occurrences[count.round] > 1
        names_post = has_posts and bool(cell_of(count.row, "post", schema))
        is_of_post = figures[count.round] > 1 or (names_post and not is_repeated)
        # A single count below the last of several rounds could belong to any of them.
        is_first = count.round == candidates[0].round
        knows_round = is_first or len(figures) > 1 or bool(cell_of(count.row, "round", schema))
        if knows_round and not is_of_post and _fill_field(count, top, lists, head, parts):
            continue
        voting_round = count.round if has_rounds and knows_round else ""
        post = count.post if is_of_post else ""
        label = " ".join(filter(None, (voting_round, post, count.label)))
        add_note(top, head, f"{label}：{count.votes}")


def _fill_field(
    count: _Entry, top: KeyedRow, lists: dict[str, list[KeyedRow]], head: TableSchema, parts: _Parts
) -> bool:
    """Store a count in its field; return False if it has none, or if that field has another value."""
    owner: KeyedRow | None = top
    field = field_for(count.label, head)
    for name, schema in parts.items():
        if field is None and schema.short.in_head and name in lists:
            field = field_for(count.label, schema, count.votes)
            key = KeyedRow({schema.name_of("round") or "": count.round}, {}, count.row.line)
            owner = row_about(key, lists[name], schema)
    if field is None or owner is None:
        return False
    value = canonical_value(count.votes, field)
    owner.lines.setdefault(field.name, count.row.line)
    return bool(owner.cells.setdefault(field.name, value) == value)
