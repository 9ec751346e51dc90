"""Finds the guides whose articles govern a village on a day.

A guide explains a right or a procedure to villagers. Its articles are those of the statutes that it cites.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta
from typing import NamedTuple

from generator.core.config.catalogue.statutes import StatuteArticle
from generator.core.config.county_config import CountyConfig
from generator.core.values.item import Guide

# The guide that says when an answer is due.
REPLY = "reply"
# The guide that says who to appeal to.
APPEAL = "appeal"


class GuideInForce(NamedTuple):
    """A guide of ``item``, with those of its articles that are in force."""

    item: str
    guide: Guide
    articles: tuple[StatuteArticle, ...]

    @property
    def anchor(self) -> str:
        """Return the guide's id on a page."""
        return f"{self.item}-{self.guide.name}"


def guides_in_force(config: CountyConfig, kind: str, day: date) -> tuple[GuideInForce, ...]:
    """Return the guides for a village of ``kind``, except those that have no article in force."""
    return tuple(
        GuideInForce(item, guide, articles)
        for item, guide in _guides(config)
        if (articles := config.law.in_force(guide.articles[kind], day))
    )


def next_change_of_guides(config: CountyConfig, kind: str, day: date) -> date:
    """Return the first day after ``day`` on which a guide's article begins or has ended; else date.max."""
    articles = [config.law.articles[key] for _item, guide in _guides(config) for key in guide.articles[kind]]
    changes = []
    for article in articles:
        changes.append(article.valid_from)
        if article.valid_to and article.valid_to < date.max:
            changes.append(article.valid_to + timedelta(days=1))
    return min((change for change in changes if change > day), default=date.max)


def _guides(config: CountyConfig) -> Iterator[tuple[str, Guide]]:
    for name, versions in config.catalogue.versions.items():
        for guide in versions[-1].guides:
            yield name, guide
