"""Applies amendments to an edition of rules, and keeps the history of each article.

"Prose" is any row of an amendment that is not an unambiguous change of one article, and so is not applied.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from difflib import SequenceMatcher
from enum import Enum, auto
from functools import cached_property
from typing import NamedTuple

from generator.core.values.resource import Resource
from generator.read.documents.amendments.change_marks import ArticleNumber, KeyRole, read_number
from generator.subjects.rules.amended_edition import amended_edition
from generator.subjects.rules.amendment import AmendingText, ArticleChange, in_order, number_of
from generator.subjects.rules.article import Article, ArticleLine, letters_of
from generator.subjects.rules.edition import Edition

# A row that names no action is an article's new wording if it keeps its opening, and this share of its text.
_OPENING_LETTERS = 3
_LEAST_KEPT = 0.5


class ArticleStep(NamedTuple):
    """One ``change`` in an article's history. ``before`` is None if the change added the article."""

    amendment: AmendingText
    change: ArticleChange
    before: Article | None
    after: Article


class ArticleInForce(NamedTuple):
    """An article with the ``steps`` that led to its wording. A repealed article keeps its place."""

    article: Article
    steps: tuple[ArticleStep, ...] = ()

    @property
    def is_repealed(self) -> bool:
        """Return whether the last change repealed the article."""
        return bool(self.steps) and self.steps[-1].change.action is KeyRole.REPEAL


class Misfit(Enum):
    """Why a change cannot be applied."""

    NO_SUCH_ARTICLE = auto()
    SEVERAL_ARTICLES = auto()
    NUMBER_TAKEN = auto()
    WORDS_NOT_FOUND = auto()


class _MisfitError(Exception):
    """Raised with the ``Misfit`` of a change."""


@dataclass(frozen=True)
class AmendedRules:
    """An edition after some of its ``amendments``.

    The ``articles`` lack something of each amendment in ``unapplied``: its prose, or all of it if one of its
    changes is among the ``misfits``.
    """

    edition: Edition
    articles: tuple[ArticleInForce, ...]
    amendments: tuple[AmendingText, ...] = ()
    unapplied: tuple[AmendingText, ...] = ()
    misfits: tuple[tuple[AmendingText, ArticleChange, Misfit], ...] = ()

    @cached_property
    def standing(self) -> tuple[Article, ...]:
        """Return the articles and passages that are not repealed."""
        return tuple(entry.article for entry in self.articles if not entry.is_repealed)

    @property
    def article_count(self) -> int | None:
        """Return the number of articles in force, or None if a count could mislead."""
        count = self.edition.article_count
        if count is None or self.unapplied:
            return None
        return count + len(self.standing) - len(self.edition.articles)


def amendments_to(edition: Resource, records: Sequence[Resource]) -> list[AmendingText]:
    """Return the public amendments among an item's ``records`` that change ``edition``, in their order."""
    amendments = in_order(records)
    targets = (amended_edition(amendment.resource, records) for amendment in amendments)
    pairs = zip(amendments, targets, strict=True)
    return [amendment for amendment, target in pairs if target and target.path == edition.path]


def amend(edition: Edition, amendments: Sequence[AmendingText]) -> AmendedRules:
    """Return ``edition`` with the ``amendments`` applied in turn."""
    rules = AmendedRules(edition, tuple(map(ArticleInForce, edition.articles)))
    for amendment in amendments:
        rules = with_amendment(rules, amendment)
    return rules


def with_amendment(rules: AmendedRules, amendment: AmendingText) -> AmendedRules:
    """Return ``rules`` after one more amendment."""
    changes = [change for change in amendment.changes if _is_certain(change, rules.standing)]
    articles = list(rules.articles)
    misfits = []
    for change in changes:
        try:
            _apply(change, amendment, articles)
        except _MisfitError as error:
            misfits.append((amendment, change, error.args[0]))
    is_whole = not misfits and len(changes) == len(amendment.text.articles)
    return replace(
        rules,
        articles=rules.articles if misfits else tuple(articles),
        amendments=(*rules.amendments, amendment),
        unapplied=rules.unapplied if is_whole else (*rules.unapplied, amendment),
        misfits=(*rules.misfits, *misfits),
    )


def _is_certain(change: ArticleChange, articles: Sequence[Article]) -> bool:
    """Return whether a change can have one meaning only. Any other is left as prose."""
    wordings = [article.letters for article in articles if number_of(article) == change.number]
    text = letters_of("".join(change.paragraphs))
    if change.action is KeyRole.REPEAL:
        # A repeal that quotes anything but the whole article may concern only a part of it.
        return {text, letters_of(change.was)} <= {"", *wordings} or not wordings
    return change.is_marked or bool(change.was) or any(_rewords(text, wording) for wording in wordings)


def _rewords(new: str, old: str) -> bool:
    """Return whether ``new`` is ``old`` with changes. A remark that quotes ``old`` begins differently."""
    if new[:_OPENING_LETTERS] != old[:_OPENING_LETTERS]:
        return False
    return SequenceMatcher(None, old, new, autojunk=False).ratio() >= _LEAST_KEPT


def _apply(change: ArticleChange, amendment: AmendingText, articles: list[ArticleInForce]) -> None:
    if change.action is KeyRole.ADD:
        _add(change, amendment, articles)
        return
    index = _index_of(change.number, change.section, articles)
    old = articles[index].article
    if change.action is KeyRole.REPEAL:
        new = old._replace(lines=())
    else:
        new = old._replace(lines=_new_lines(change, old), title=change.source.title or old.title)
    articles[index] = ArticleInForce(new, (*articles[index].steps, ArticleStep(amendment, change, old, new)))


def _new_lines(change: ArticleChange, old: Article) -> tuple[ArticleLine, ...]:
    """Return an article's new paragraphs. If the change quotes a part of the old ones, the rest stays."""
    if not change.was or letters_of(change.was) == old.letters:
        return tuple(map(ArticleLine, change.paragraphs))
    if sum(line.text.count(change.was) for line in old.lines) != 1:
        raise _MisfitError(Misfit.WORDS_NOT_FOUND)
    words = " ".join(change.paragraphs)
    return tuple(
        ArticleLine(line.text.replace(change.was, words)) if change.was in line.text else line
        for line in old.lines
    )


def _in_section(section: str, articles: Sequence[ArticleInForce]) -> list[int]:
    """Return the indexes of the numbered articles whose heading has the words or the number ``section``."""
    numbered = [index for index, entry in enumerate(articles) if entry.article.is_numbered]
    return [index for index in numbered if not section or articles[index].article.is_in_section(section)]


def _index_of(number: ArticleNumber, section: str, articles: Sequence[ArticleInForce]) -> int:
    """Return the index of the only article in force that has ``number``."""
    indexes = [index for index in _in_section(section, articles) if not articles[index].is_repealed]
    indexes = [index for index in indexes if number_of(articles[index].article) == number]
    if len(indexes) != 1:
        raise _MisfitError(Misfit.SEVERAL_ARTICLES if indexes else Misfit.NO_SUCH_ARTICLE)
    return indexes[0]


def _add(change: ArticleChange, amendment: AmendingText, articles: list[ArticleInForce]) -> None:
    numbers = {index: number_of(articles[index].article) for index in _in_section("", articles)}
    section = _in_section(change.section, articles)
    if len(set(numbers.values())) < len(numbers):
        # The numbers restart, so only those of one section count.
        numbers = {index: numbers[index] for index in section}
        if change.number and not change.section:
            raise _MisfitError(Misfit.SEVERAL_ARTICLES)
    namesakes = [index for index, number in numbers.items() if change.number and number == change.number]
    if not all(articles[index].is_repealed for index in namesakes):
        raise _MisfitError(Misfit.NUMBER_TAKEN)
    lines = tuple(map(ArticleLine, change.paragraphs))
    if namesakes:
        repealed = articles[namesakes[0]]
        new = repealed.article._replace(lines=lines, title=change.source.title)
        articles[namesakes[0]] = ArticleInForce(
            new, (*repealed.steps, ArticleStep(amendment, change, None, new))
        )
        return
    index = _place_for(change, section, articles)
    chapter = articles[index - 1].article.chapter
    opens = (change.section,) if change.section and not section else ()
    # Published anchors stay as they are, so a new article gets the next free one.
    new = change.source._replace(
        position=max(entry.article.position for entry in articles) + 1,
        lines=lines,
        chapter=opens or chapter,
        opens=opens,
        former="",
    )
    if change.number and change.source.written_label.isdecimal():
        new = new._replace(number=change.number[0], written_label="")
    articles.insert(index, ArticleInForce(new, (ArticleStep(amendment, change, None, new),)))


def _place_for(change: ArticleChange, section: Sequence[int], articles: Sequence[ArticleInForce]) -> int:
    """Return the index for a new article: behind the one that it names or follows, or else at the end."""
    if change.after:
        return _index_of(read_number(change.after), change.section, articles) + 1
    lower = [index for index in section if number_of(articles[index].article) < change.number]
    return (lower or section or [len(articles) - 1])[-1] + 1
