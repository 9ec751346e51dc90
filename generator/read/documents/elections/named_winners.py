"""Reads winners who are named without votes, as in 主任：周某甲；委员：郑某丙、冯某丁."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.read.documents.document_keys import KeyedRow, field_for, leaves, main_list, role_for
from generator.read.formats.cells.simplified import simplified
from generator.read.tables.posts import ELECTED, has_one_seat, is_post, leading_post, standard_post

_Parts = Mapping[str, TableSchema]
_BODY = r"(?:本村|新一届|第\w{1,3}届|\w{0,6}?[村居]民委员会|[村居]委会|村|社区)*"
_POST = (
    r"副?主任|妇女委员|委员(?!会)|副?[理监]事长|[理监]事(?!会)"
    r"|(?i:\b(?:(?:deputy|vice)[ -])?chair(?:man|woman|person)?s?\b|\bmembers?\b)"
)
# The names follow the post in 主任：周某甲, and precede it in 周某甲当选主任 or 周某甲（主任）.
_AFTER_POST = lazy_regex(rf"(?:当选)?{_BODY}(?P<post>{_POST})(?:\s*[:：为是]\s*|\s+)(?P<names>.+)")
_BEFORE_POST = lazy_regex(rf"(?P<names>.+?)(?:当选为?{_BODY}|\s*[(（])(?P<post>{_POST})[)）]?")
# Official notices space out short words, as in 主　任：王　明, so that their lines align.
_SPACED_OUT = lazy_regex(r"(?<![一-鿿])([一-鿿])\s+([一-鿿])(?![一-鿿])")
_CHINESE_NAME = lazy_regex(r"[一-鿿]{2,4}|[一-鿿]+(?:·[一-鿿]+)+")
_ENGLISH_NAME = lazy_regex(r"(?:[A-Z][\w'.-]* ){0,3}[A-Z][\w'-]+")
# What a list may have in place of a name, or beside one.
_NOT_A_NAME = lazy_regex(
    r"(?i)[缺选票等]|待定|暂无|[兼连担]任|主任|委员|以上|名单"
    r"|\b(?:vacan|tb[acd]|(?:no|not|none|nobody)\b)"
)
_SEX = lazy_regex(r"[(（][男女][)）]|同志")
_ANNOUNCES = lazy_regex(r"(?<![未不])当选|选举产生|选出")
# Any further word may reverse an English sentence, so an announcement has only these.
_ENGLISH_ANNOUNCEMENT = lazy_regex(
    r"(?i)(?=.*\b(?:elected|winners)\b)(?!.*election committee)"
    r"(?:(?:\w+ village|the|these|following|people|persons|members|were|are|have|been|duly|newly|new|declared"
    r"|elected|winners|list|of|to|as|follows|village|committee|election|results?|\d{4} election)\b\W*)+"
)
# A list below these words is of other people, such as the candidates or those who run the election.
_OF_OTHERS = lazy_regex(r"候选|提名|选举委员会|监票|计票|未当选|落选|无人|没有")
# With these words, a sentence states a rule or a plan, as in 当选须得票过半数 (a winner needs a majority).
_NOT_YET = lazy_regex(r"[须拟]|方[可能]|始得|才能|[应将]选|将于")
_LONGEST_ANNOUNCEMENT = 100
_OF_CANDIDATES = lazy_regex(r"(?i)候选|candidate|nominat")


class Winner(NamedTuple):
    """A person whom a text names as elected. ``post`` is "" if the text states none."""

    post: str
    name: str


def announces_winners(text: str) -> bool:
    """Return whether a title or a sentence says that the people listed below it were elected."""
    words = simplified(text)
    last = max((match.start() for match in _ANNOUNCES.finditer(words)), default=-1)
    if last < 0:
        sentence = words.strip(" .").rpartition(". ")[2]
        return (
            len(sentence) <= _LONGEST_ANNOUNCEMENT and _ENGLISH_ANNOUNCEMENT.fullmatch(sentence) is not None
        )
    clause_start = max(words.rfind(mark, 0, last) for mark in ("，", "。", "；", "关于")) + 1
    clause = words[clause_start:]
    return not _OF_OTHERS.search(clause) and not _NOT_YET.search(clause)


def starts_with_post(text: str) -> bool:
    """Return whether a line has the form "post: …"."""
    return _AFTER_POST.fullmatch(_SPACED_OUT.sub(r"\1\2", text)) is not None


def winners_in(text: str) -> list[Winner]:
    """Return the posts and names in a text that consists of nothing else; otherwise []."""
    winners: list[Winner] = []
    for clause in _clauses(_SPACED_OUT.sub(r"\1\2", text)):
        match = _AFTER_POST.fullmatch(clause) or _BEFORE_POST.fullmatch(clause)
        names = names_in(match["names"] if match else clause)
        if not names:
            return []
        post = _in_singular(match["post"]) if match else ""
        if len(names) > 1 and has_one_seat(post):
            return []
        winners += (Winner(post, name) for name in names)
    return winners


def _clauses(text: str) -> Iterator[str]:
    """Yield the parts of a text that are each about one post."""
    next_post = rf"[、，,\s]+(?={_BODY}(?:{_POST})\s*[:：])(?<![Dd]eputy )(?<![Vv]ice )"
    after_post = r"(?<=[任员长事)）])[、，,]"
    for clause in re.split(rf"[；;。\n]|{next_post}|{after_post}", text):
        if words := clause.strip(" .，,、"):
            yield words


def names_in(text: str) -> list[str]:
    """Return the names in a list of people; [] if the text has anything else."""
    words = _SPACED_OUT.sub(r"\1\2", _SEX.sub("", text)).strip()
    pattern = _ENGLISH_NAME if words.isascii() else _CHINESE_NAME
    names = []
    for piece in re.split(r"\s*(?:[、，,]| and )\s*", words):
        if re.search("[一-鿿]", piece):
            # 和 (and) is also a character of names, so it separates only two whole names.
            names += re.split(r"\s+|(?<=\w\w)和(?=\w\w)", piece)
        elif piece:
            pattern = _ENGLISH_NAME
            names.append(piece)
    are_names = all(pattern.fullmatch(name) and not _NOT_A_NAME.search(simplified(name)) for name in names)
    return names if are_names else []


def listed_winners(
    written: Mapping[str, Any], top: KeyedRow, head: TableSchema, parts: _Parts
) -> list[KeyedRow]:
    """Return a row for each winner among the ``written`` top-level keys of a record without candidates.

    If all winners can be read, their text is removed from ``top``. Otherwise there are no rows.
    """
    schema = parts[main_list(parts)]
    if schema.name_of("votes") not in schema.short.may_lack:
        # A county's older schema would refuse the rows, so the winners stay a text.
        return []
    key = head.name_of("outcome") or ""
    winners: list[Winner | None] = []
    for label, value in written.items():
        if role_for(label, head) == "outcome":
            winners += _winners_under(leading_post(label.removeprefix(ELECTED)), value, schema)
    if not winners or None in winners:
        return []
    del top.cells[key]
    rows = []
    for winner in filter(None, winners):
        cells = {"candidate": winner.name, "post": winner.post, "outcome": ELECTED}
        named = {schema.name_of(role) or "": text for role, text in cells.items() if text}
        rows.append(KeyedRow(named, {}, top.lines.get(key, 1)))
    return rows


def _winners_under(post: str, value: object, schema: TableSchema) -> Iterator[Winner | None]:
    """Yield the winners in a text, a list or a mapping by post, and None for whatever cannot be read."""
    if isinstance(value, list):
        for entry in value:
            yield from _winners_under(post, entry, schema)
    elif not isinstance(value, dict):
        winners = winners_in(str(value))
        if not winners:
            yield None
        yield from (Winner(winner.post or post, winner.name) for winner in winners)
    elif any(field_for(key, schema) for key in value):
        by_role = {role_for(key, schema): str(cell) for key, cell in value.items()}
        is_plain = "candidate" in by_role and by_role.keys() <= {"candidate", "post"}
        yield Winner(by_role.get("post", post), by_role["candidate"]) if is_plain else None
    else:
        for key, names in value.items():
            singular = _in_singular(key)
            is_known = is_post(standard_post(singular)) and not post
            yield from _winners_under(singular, names, schema) if is_known else [None]


def _in_singular(post: str) -> str:
    """Return "Member" for "Members", and any post that is not a standard one unchanged."""
    singular = post.removesuffix("s")
    return singular if standard_post(singular) != singular else post


def complete_notice(top: KeyedRow, rows: list[KeyedRow], head: TableSchema, schema: TableSchema) -> None:
    """In a list without votes, give each name its own row, and mark everybody if the text above says so."""
    name, outcome = (schema.name_of(role) or "" for role in ("candidate", "outcome"))
    if any(has_figures(row.cells, schema) for row in rows):
        return
    single: list[KeyedRow] = []
    for row in rows:
        names = names_in(str(row.cells.get(name, "")))
        if len(names) > 1:
            single += (row._replace(cells=row.cells | {name: winner}) for winner in names)
        else:
            single.append(row)
    rows[:] = single
    texts = [top.cells.get(head.name_of(role) or "", "") for role in ("lead", "text")]
    lines = simplified("\n".join(leaves(texts))).splitlines()
    is_announced = any(map(announces_winners, lines)) and not any(map(_OF_CANDIDATES.search, lines))
    if is_announced and not any(outcome in row.cells for row in rows):
        for row in rows:
            row.cells[outcome] = ELECTED


def has_figures(cells: Mapping[str, Any], schema: TableSchema) -> bool:
    """Return whether a candidate's row has votes, or a number under a heading that may mean votes."""
    for key, cell in cells.items():
        field = field_for(key, schema)
        if field and field.is_numeric and cell:
            return True
        if not field and str(cell)[:1].isdigit() and key.lower() not in schema.unshown:
            return True
    return False


def names_only_winners(rows: Sequence[Mapping[str, Any]], schema: TableSchema) -> bool:
    """Return whether a list says who won, and gives nobody's votes."""
    has_winner = any(cells.get(schema.name_of("outcome") or "") == ELECTED for cells in rows)
    return has_winner and not any(has_figures(cells, schema) for cells in rows)
