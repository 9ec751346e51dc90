"""Recognises a post under its other names: 村支书 is 党支部书记, and one of the posts of 书记兼主任.

村支书 and 党支部书记 both mean the Party branch secretary, and 书记兼主任 is "secretary and chair".
"""

from __future__ import annotations

import re

from generator.core.values.answer_rule import AnswerRule
from generator.core.values.item import DisclosureItem
from generator.render.parts.synonyms import in_plain_words

# What separates the posts of one person: 兼 or 兼任 ("and also"), a list comma, a slash or a bracket.
_JOINS = re.compile("兼任?|[、/（(）)]")


def tells_of_pay(item: DisclosureItem, rule: AnswerRule) -> bool:
    """Return whether ``rule`` reports what a period paid to each post, or to the posts of one measure."""
    measure = item.schema.name_of("measure")
    post = item.schema.name_of("lead")
    if not measure or not rule.sentences or rule.time != "during" or item.period_kind is None:
        return False
    return rule.each == post or measure in rule.sentences[0].rows.where


def names_of(post: str) -> set[str]:
    """Return the plain name of a post, and those of the posts that it joins."""
    return {plain_name(post_name) for post_name in (post, *_JOINS.split(post))} - {""}


def plain_name(post: str) -> str:
    """Return what all the names of one post have in common."""
    return in_plain_words(post).removeprefix("村")
