"""Reads a line that states the seats, such as 应选名额：主任1名，委员3名 or "Member (2 seats)"."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import STATUTORY_POSTS, TableSchema
from generator.read.documents.document_keys import KeyedRow, main_list
from generator.read.formats.cells.simplified import simplified
from generator.read.tables.posts import standard_post

_Parts = Mapping[str, TableSchema]
# Without one of these words, a number beside a post may count its candidates.
_OF_SEATS = lazy_regex(r"(?i)应选|名额|职数|\d\s*选\s*\d|\bseats?\b|\bvote for\b|\bto (?:be )?elect")
_NUMBERING = lazy_regex(r"^\W*[\d一二三四五六七八九][、.）)]")
# In 5选3 (three out of five), the first number counts the candidates.
_OUT_OF = lazy_regex(r"\d+\s*选(?=\s*\d)")
_NUMERALS = {"两": "2"} | {word: str(number) for number, word in enumerate("一二三四五六七八九", 1)}
_NUMBER = r"\d{1,2}|[一二两三四五六七八九](?=[名人位席])"
_ENGLISH_POSTS = ("deputy chair", "vice chair", "chair", "member")
# The other words that a line of seats may have. A line with any further word is not read.
_FILLERS = lazy_regex(
    r"村民委员会|村委会|应选|名额|职数|人数|候选人|成员|本次|本届|选举|其中|得票|情况|合计|[村共计名人位席为和及]"
    r"|\b(?:seats?|votes?|for|to|be|elect(?:ed)?|and|total|candidates)\b|[\W_]"
)


class SeatLine(NamedTuple):
    """A text that may state seats. ``round`` is "" if the text appears under no round's caption."""

    text: str
    round: str
    line: int


def mentions_seats(text: str) -> bool:
    """Return whether a text has a word for seats, and a number."""
    words = simplified(text)
    return bool(_OF_SEATS.search(words) and re.search(_NUMBER, words))


def seats_part(parts: _Parts) -> str:
    """Return the name of the list of seats, or "" if the schema has none."""
    return next((name for name, schema in parts.items() if schema.name_of("seats")), "")


def stated_seats(
    lines: Sequence[SeatLine], candidates: Sequence[KeyedRow], total: str, parts: _Parts
) -> list[dict[str, Any]]:
    """Return the rows for the list of seats; none if the lines do not fit the candidates or the ``total``.

    The posts are spelt as the candidates' rows spell them.
    """
    schema = parts[main_list(parts)]
    round_column, post_column = (schema.name_of(role) or "" for role in ("round", "post"))
    usual = schema.short.defaults.get(round_column, "")
    races = [(row.cells.get(round_column, usual), row.cells.get(post_column, "")) for row in candidates]
    posts = {str(post) for _round, post in races} - {""}
    if not posts or not seats_part(parts):
        return []
    first_round = races[0][0]
    seats: dict[tuple[str, str], int] = {}
    for line in lines:
        for post, count in _seats_in(line.text, posts).items():
            if seats.setdefault((line.round or first_round, post), count) != count:
                return []
    first_seats = {race: count for race, count in seats.items() if race[0] == first_round}
    if not first_seats or total not in ("", str(sum(first_seats.values()))):
        return []
    with_seats = {voting_round for voting_round, _post in seats}
    without_seats = {race for race in races if race[0] in with_seats and race not in seats}
    if without_seats and seats.keys() - set(races):
        # The line and the rows may call one post by two names.
        return []
    seats_column = parts[seats_part(parts)].name_of("seats") or ""
    return [
        {round_column: voting_round, post_column: post, seats_column: str(count)}
        for (voting_round, post), count in seats.items()
    ]


def _seats_in(text: str, posts: set[str]) -> dict[str, int]:
    """Return the seats by post; nothing if the text says anything else, or its own total is wrong."""
    spellings = _spellings(posts)
    words = _OUT_OF.sub("", _NUMBERING.sub("", simplified(text).lower()))
    names = "|".join(map(re.escape, sorted(spellings, key=len, reverse=True)))
    token = re.compile(rf"({names})(?!会)s?|({_NUMBER})")
    if _FILLERS.sub("", token.sub(" ", words)):
        return {}
    tokens = token.findall(words)
    named = [spellings[post] for post, _number in tokens if post]
    numbers = [int(_NUMERALS.get(number, number)) for _post, number in tokens if number]
    # Each post is a "p" and each number an "n". A total may precede or follow the pairs.
    order = "".join("p" if post else "n" for post, _number in tokens)
    totals = []
    if re.fullmatch("n(?:pn)+", order):
        totals.append(numbers.pop(0))
    elif re.fullmatch("(?:pn)+n", order):
        totals.append(numbers.pop())
    elif not re.fullmatch("(?:pn)+|(?:np)+", order):
        return {}
    if totals not in ([], [sum(numbers)]) or len(set(named)) < len(named):
        return {}
    return {post: count for post, count in zip(named, numbers, strict=True) if count}


def _spellings(posts: set[str]) -> dict[str, str]:
    """Map each name that a line may use for a post to the name in the candidates' rows."""
    by_standard = {}
    for post in sorted(posts):
        standard_name = re.sub("^(?:村民委员会|村委会|村)", "", standard_post(simplified(post)))
        by_standard[standard_name] = post
    statutory = (*STATUTORY_POSTS, *_ENGLISH_POSTS)
    spellings = {name: by_standard.get(standard_post(name), name.capitalize()) for name in statutory}
    return spellings | {simplified(post).lower(): post for post in sorted(posts)}
