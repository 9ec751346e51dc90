"""Decides whether two names in a village's votes may mean the same post."""

from __future__ import annotations

from collections.abc import Iterable

from generator.core.values.item import STATUTORY_POSTS
from generator.read.tables.posts import standard_post
from generator.subjects.elections.election import CHAIR, DEPUTY_CHAIR, MEMBER, Election


class PostNames:
    """The names of the posts in a series of votes."""

    def __init__(self, votes: Iterable[Election]) -> None:
        self._distinct = [
            {_general_name(candidate.post.standard) for candidate in vote.candidates} for vote in votes
        ]
        self._distinct.append(set(STATUTORY_POSTS))

    def may_be_same(self, first: str, second: str) -> bool:
        """Return True unless the statute or one of the votes lists the two posts side by side."""
        pair = {_general_name(first), _general_name(second)}
        shorter, longer = sorted((first.casefold(), second.casefold()), key=len)
        # A longer name may only qualify the shorter one. The chair is exempt, because "deputy chair" ends in
        # "chair" and is another post.
        if len(pair) == 1 or (CHAIR not in pair and longer.endswith(shorter)):
            return True
        return not any(pair <= posts for posts in self._distinct)


def _general_name(post: str) -> str:
    """Return the statutory post that a name only qualifies, as "Committee member" does; else the name."""
    last_word = standard_post(post.rpartition(" ")[2])
    if last_word.endswith(DEPUTY_CHAIR):
        return DEPUTY_CHAIR
    return MEMBER if last_word.endswith(MEMBER) and CHAIR not in post else post.casefold()
