"""Knows a post under its other names: 村支书 is 党支部书记, and one of the posts of 书记兼主任."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping

from generator._internal.checks.books.wording import are_apart
from generator._internal.model.answer_rule import AnswerRule
from generator._internal.model.item import DisclosureItem
from generator._internal.site.answers.figures import Rows
from generator._internal.site.answers.remarks.caveats import RowNote
from generator._internal.site.parts.synonyms import in_plain_words

_JOINS = re.compile("兼任?|[、/（(）)]")
_CADRE = re.compile("书记|支书|主任|委员(?!会)|文书|会计|干部")
# The cadres as a whole, or a kind of pay that names no post.
_SHARED = re.compile(
    "(?!.*(?:其[他余它]|[离卸]任|退[休职]|[老组]干部))"
    "(?:.*(?:干部|两委|班子)|(?!.*(?:[员长生师人]|(?<!误)工|代表|书记|支书|主任|文书|会计)).*(?:[补津]贴|补助|绩效|奖))"
)


def tells_of_pay(item: DisclosureItem, rule: AnswerRule) -> bool:
    """Return whether ``rule`` tells what a period paid to each post, or to the posts of one measure."""
    measure, post = item.schema.name_of("measure"), item.schema.name_of("lead")
    if not measure or not rule.sentences or rule.time != "during" or item.period_kind is None:
        return False
    return rule.each == post or measure in rule.sentences[0].rows.where


def names_of(post: str) -> set[str]:
    """Return the plain name of a post, and those of the posts that it joins."""
    return {plain_name(one) for one in (post, *_JOINS.split(post))} - {""}


def plain_name(post: str) -> str:
    """Return what all the names of one post have in common."""
    return in_plain_words(post).removeprefix("村")


def without_brackets(post: str) -> str:
    """Return a post's name up to its first bracket: 村支书 of 村支书（7月）."""
    return post.replace("(", "（").partition("（")[0]


def under_other_names(post: str, labels: Iterable[str]) -> list[str]:
    """Return the ``labels`` that may pay the same post, as 党支部书记年终绩效 may pay 村支书."""
    own = tuple(names_of(without_brackets(post)))
    return [one for one in labels if one != post and any(name.startswith(own) for name in names_of(one))]


def are_like_posts(post: str, other: str) -> bool:
    """Return whether two posts of one rank share two characters in a row, as 小组长 and 一组组长 do."""
    name, theirs = plain_name(post), plain_name(other)
    shares = any(pair in theirs for pair in map(str.__add__, name, name[1:]))
    return shares and ("副" in post) == ("副" in other) and not are_apart(post, other)


def shared_rows(post: str, groups: Mapping[str, Rows]) -> dict[str, Rows]:
    """Return by label the rows that pay several persons, of whom a cadre may be one: 两委干部绩效."""
    if not _CADRE.search(post):
        return {}
    return {
        label: rows
        for label, rows in groups.items()
        if label and label != post and _SHARED.match(label) and _pays_several(rows)
    }


def _pays_several(rows: Rows) -> bool:
    columns = (field.name for field in rows.schema.fields if field.unit == "人")
    return any(count and count > 1 for name in columns for count in rows.cells(name))


def noted_rows(
    post: str, groups: Mapping[str, Rows], notes: Mapping[int, Mapping[int, RowNote]]
) -> dict[str, Rows]:
    """Return by label the other rows whose notes name a post; ``notes`` go by their table's identity."""
    own = {name for name in names_of(post) if len(name) > 1} if any(notes.values()) else set()
    if not own:
        return {}
    # 主任 in 妇女主任 or 副主任 is another post.
    others = {name for label in groups if label for name in names_of(label)} | {f"副{name}" for name in own}
    words = own | {name for name in others if name.endswith(tuple(own))}
    named = re.compile("|".join(map(re.escape, sorted(words, key=len, reverse=True))))
    found = {}
    for label, rows in groups.items():
        noted = [
            (table, index)
            for table, index in (rows.rows if label and label != post else ())
            if (note := notes[id(table)].get(index))
            and own.intersection(named.findall(in_plain_words(note.text)))
        ]
        if noted:
            found[label] = Rows(rows.schema, noted)
    return found
