"""The articles that set the quorum and the majority of each deciding body."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from generator.core.config.catalogue.statutes import StatuteArticle
from generator.core.language import N_, translate_message
from generator.subjects.elections.majority import Keys

# The codes of the warnings that a vote lacked a quorum or a majority.
SHORT_VOTES = frozenset(
    {
        "majority-attendance",
        "majority-elected",
        "majority-passed",
        "majority-turnout",
        "share-exceeded",
        "share-reached",
    }
)


class Body(NamedTuple):
    """The voting rules of one body, such as the village assembly, as keys of statute articles.

    Only the articles in force on the date of the vote apply.
    """

    agree: Keys
    attend: Keys = ()
    # These replace ``attend`` when one person per household attends.
    households: Keys = ()
    notice: Keys = ()
    size: Keys = ()
    # Whether the majority is counted among all members instead of those present.
    of_all: bool = False


BODIES: Mapping[str, Body] = {
    "村民会议": Body(
        agree=("VC18-22-pass", "VC25-26-pass"),
        attend=("VC18-22-attend", "VC25-26-attend"),
        households=("VC18-22-households", "VC25-26-households"),
        notice=("VC18-21-notice", "VC25-25-notice"),
    ),
    "村民代表会议": Body(agree=("VC18-26-pass", "VC25-30-pass"), attend=("VC18-26-attend", "VC25-30-attend")),
    "村民小组会议": Body(agree=("VC18-28-pass", "VC25-32-pass"), attend=("VC18-28-attend", "VC25-32-attend")),
    "居民会议": Body(agree=("RC25-27-pass",), attend=("RC25-27-attend",), notice=("RC25-26-notice",)),
    "居民代表会议": Body(agree=("RC25-29-pass",), attend=("RC25-29-attend",)),
    "成员大会": Body(
        agree=("CL25-27-pass",), attend=("CL25-27-attend",), notice=("CL25-27-notice",), of_all=True
    ),
    "成员代表大会": Body(agree=("CL25-28-pass",), size=("CL25-28-size",), of_all=True),
    "理事会": Body(agree=("CL25-31-pass",), attend=("CL25-31-attend",), size=("CL25-29-size",), of_all=True),
    "党员大会": Body(agree=("PR-party-pass",), attend=("PR-party-attend",), of_all=True),
    "社区议事会": Body(agree=("PR-council-pass",), of_all=True),
}


_SHARES = {
    ("1/2", True): N_("more than half"),
    ("1/2", False): N_("at least half"),
    ("2/3", True): N_("more than two thirds"),
    ("2/3", False): N_("at least two thirds"),
    ("1/3", False): N_("at least one third"),
    ("1/5", False): N_("at least one fifth"),
    ("1/10", False): N_("at least one tenth"),
}


def share_words(article: StatuteArticle) -> str:
    """Return the share that ``article`` requires in words, such as "more than half"."""
    is_strict = bool(article.number("strict"))
    return translate_message(_SHARES.get((article.share, is_strict), article.share))


def share_in_digits(article: StatuteArticle) -> str:
    """Return a share that has no words, such as "3/4"; "" for any other."""
    return "" if (article.share, bool(article.number("strict"))) in _SHARES else article.share
