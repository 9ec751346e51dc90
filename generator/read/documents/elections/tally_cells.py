"""Splits the cells and rows of a tally that state several things at once."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.english_names import english_name
from generator.core.values.item import Field, TableSchema
from generator.read.documents.document_keys import KeyedRow, add_note, field_for, role_for
from generator.read.documents.document_values import canonical_value
from generator.read.documents.list_entries import COUNT
from generator.read.documents.prose.days import DAY
from generator.read.formats.cells.amounts import is_nothing
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.normalise_label import listed_word
from generator.read.formats.cells.simplified import simplified
from generator.read.tables.posts import (
    ELECTED,
    elected_post,
    is_bare_post,
    is_post,
    leading_post,
)

_VOTE_UNIT = MeaningWords("vote_unit")
_WITH_REMARK = lazy_regex(r"([^（(]+)[（(]([^（()）]+)[)）]")
_WITH_RESULT = lazy_regex(r"(\d[\d,]*)[\s,，–-]*([^\W\d][^\d(（]+)")
# The words that may follow a date without changing it: a day of the week, and times of day.
_TIME_OF_DAY = lazy_regex(
    r"(?:(?:星期|周)[日天]|[\W\d星期周一二三四五六七八九十早晚上中下午时点分半整至到])+"
)


def split_votes_and_result(cells: dict[str, Any], schema: TableSchema) -> None:
    """Move the result in a cell of votes such as "312 Elected" to its own column, if that is empty."""
    votes, outcome = (schema.name_of(role) or "" for role in ("votes", "outcome"))
    text = str(cells.get(votes, ""))
    if text.isdecimal() or not outcome or outcome in cells:
        return
    match = _WITH_RESULT.fullmatch(_VOTE_UNIT.removed_from(text))
    if not match:
        return
    count = canonical_value(match[1], schema.field_named(votes))
    result = listed_word(simplified(match[2]), schema.field_named(outcome))
    # Beside a number, "yes" and "no" may be the kind of votes.
    if result and COUNT.fullmatch(count) and match[2].lower() not in ("yes", "no"):
        cells[votes] = count
        cells[outcome] = result


def quote_remarks(
    rows: Sequence[KeyedRow], schema: TableSchema, top: KeyedRow, head: TableSchema, *, is_english: bool
) -> None:
    """Read each count, date or result that a remark follows, and quote the whole cell in the notes.

    The notes are published as they are, so a record that ``is_english`` gets English labels.
    """
    for row in rows:
        subject = [row.cells.get(schema.name_of(role) or "") for role in ("post", "candidate")]
        for key, cell in list(row.cells.items()):
            field = field_for(key, schema)
            if field and (value := _value_before_remark(str(cell), field)):
                row.cells[key] = value
                words = [str(word) for word in subject if word]
                # Beside a candidate's name, the votes need no heading.
                if field.role != "votes":
                    words.append(english_name(key).replace("_", " ") if is_english else key)
                add_note(top, head, " ".join(words) + (": " if is_english else "：") + str(cell))


def _value_before_remark(text: str, field: Field) -> str:
    """Return the count, date or result that precedes the remark in a cell; "" for any other cell."""
    if field.type == "date":
        return _date_before_time(text, field)
    match = _WITH_REMARK.fullmatch(text)
    if not match or elected_post(text):
        return ""
    value = canonical_value(match[1].strip(), field)
    if field.role == "outcome" and "enum" in field.constraints:
        result = listed_word(value, field)
        return "" if result == ELECTED and _may_reverse_win(match[2], field) else result
    return value if field.type == "integer" and COUNT.fullmatch(value) else ""


def _may_reverse_win(remark: str, field: Field) -> bool:
    """Return whether a remark may mean that the candidate did not win, as 候补 (alternate) does.

    A remark is harmless only if it means "elected" too, or names another post that the winner holds.
    """
    names_post = is_post(remark) and "候补" not in remark
    return not names_post and listed_word(remark, field) != ELECTED


def _date_before_time(text: str, field: Field) -> str:
    """Return the date in a cell such as 2026年3月27日上午8时 (at 8 a.m.); "" for any other cell."""
    day = DAY.match(text)
    if not day or not day[0].endswith(("日", "号")):
        return ""
    rest = text[day.end() :]
    names_time = any(word in rest for word in ("星期", "周", "午", "时", "点", ":", "："))
    return canonical_value(day[0], field) if names_time and _TIME_OF_DAY.fullmatch(rest) else ""


def take_posts_won(rows: Sequence[KeyedRow], schema: TableSchema) -> None:
    """Read a post under 结果 (result) or 当选职务 (post won) as an election to that post."""
    outcome = schema.name_of("outcome") or ""
    with_result = [row for row in rows if outcome in row.cells]
    for row in with_result:
        if is_bare_post(str(row.cells[outcome])):
            row.cells[outcome] = f"{ELECTED}{row.cells[outcome]}"
    if with_result:
        return
    for row in rows:
        for key in [key for key in row.cells if key.startswith(ELECTED)]:
            if role_for(key.removeprefix(ELECTED), schema) != "post":
                continue
            text = str(row.cells[key])
            result = listed_word(text, schema.field_named(outcome))
            if not result and elected_post(f"{ELECTED}{text}"):
                result = f"{ELECTED}{text}"
            if result:
                del row.cells[key]
                row.cells[outcome] = result


def counted_post(heading: str, schema: TableSchema) -> str:
    """Return the post in a heading such as 主任票 (votes for director), or "" for any other heading."""
    post = leading_post(heading)
    rest = heading.removeprefix(post)
    if not is_bare_post(post):
        return ""
    counts_votes = rest == "票" or role_for(rest, schema) == "votes"
    return post if counts_votes else ""


def split_by_post(rows: list[KeyedRow], schema: TableSchema) -> Iterator[YamlProblem]:
    """If each post has its own column of votes, replace each row by one row per post.

    Yields a problem for a winner whose result does not identify one of these posts.
    """
    post, votes, outcome = (schema.name_of(role) or "" for role in ("post", "votes", "outcome"))
    keys = dict.fromkeys(key for row in rows for key in row.cells)
    if votes in keys or post in keys:
        return
    posts = {key: name for key in keys if (name := counted_post(key, schema))}
    by_column: dict[str, list[KeyedRow]] = {key: [] for key in posts}
    without_votes = []
    for row in rows:
        written = (key for key in posts if row.cells.get(key))
        filled = [key for key in written if not is_nothing(str(row.cells[key]))]
        if not filled:
            without_votes.append(row)
            continue
        result = str(row.cells.get(outcome, ""))
        decided = filled
        if result.startswith(ELECTED):
            decided = [key for key in filled if elected_post(result) in ("", posts[key])]
            if len(decided) != 1:
                yield YamlProblem("winner-unmatched", row.line)
        for key in filled:
            cells = {name: cell for name, cell in row.cells.items() if name not in posts}
            cells[post] = posts[key]
            cells[votes] = canonical_value(str(row.cells[key]), schema.field_named(votes))
            if key not in decided:
                del cells[outcome]
            by_column[key].append(KeyedRow(cells, {}, row.line))
    rows[:] = [row for column in by_column.values() for row in column] + without_votes
