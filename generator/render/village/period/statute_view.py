"""Lays out an edition of rules, with what changed against the edition before.

"Statute" here means the village's own rules. An article's ``was`` or "sources" are the articles of the former
edition that it continues. A "fold" is the collapsed history of an article that was corrected.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

from markupsafe import Markup, escape

from generator.core.language import _, join_clauses, translate_term
from generator.core.values.resource import Resource
from generator.core.values.text_layout import without_spaces
from generator.render.answers.amendments import amendment_name, edition_amended_by, rules_before
from generator.render.answers.editions import (
    EditionStatus,
    adoption_words,
    edition_name,
    edition_of,
    force_note,
    is_dated_by_amendment,
    predates_edition,
)
from generator.render.data.lookups.articles import FEW_ARTICLES, ShownArticle, shown_articles
from generator.render.data.village_data import VillageData
from generator.render.parts.formatted_text import Block, text_blocks
from generator.render.parts.number_text import capitalised, day
from generator.render.village.period.amended_view import (
    AmendmentLink,
    HistoryLine,
    MarkedArticle,
    amendment_articles,
    amendment_links,
    history_of,
    marked_by_amendments,
)
from generator.render.village.period.row_folds import row_folds
from generator.subjects.rules.amendment import AmendingText, read_amendment
from generator.subjects.rules.article import ArticleLine
from generator.subjects.rules.consolidation import AmendedRules
from generator.subjects.rules.edition import Edition

# An article that keeps its number and this share of its text is an amendment of the former one.
_LEAST_KEPT = 0.75


class StatuteView(NamedTuple):
    """The page of an edition or an amendment.

    ``gone`` are the articles of the ``former`` edition that no article continues. Once amendments have
    changed an edition's articles, the edition is compared with itself as it was adopted.
    """

    adopted: str
    note: str
    newer_url: str
    former: str
    articles: tuple[MarkedArticle, ...]
    gone_title: str
    gone: tuple[ShownArticle, ...]
    shared_count: int = 3
    # The mark and the fold of each article that was corrected, by its index.
    folds: Mapping[int, tuple[str, Markup]] = {}
    preamble: tuple[ArticleLine, ...] = ()
    is_formatted: bool = True
    # How the preamble differs from the former edition's, if it does, and that edition's wording.
    preamble_mark: str = ""
    former_preamble: str = ""
    # Whether an article that seems new may be one of those that are ``gone``, in other words.
    may_be_rewritten: bool = False
    # Why the edition is not compared with the former one, if an amendment in prose prevents that.
    uncompared: str = ""
    # For an amended edition: the changes to each article by its index, and the view before any of them.
    history: Mapping[int, tuple[HistoryLine, ...]] = {}
    as_adopted: StatuteView | None = None
    amendments: tuple[AmendmentLink, ...] = ()
    # For an amendment: the address of its edition.
    edition_url: str = ""

    def unformatted(self) -> StatuteView:
        """Return the view as older templates show it: plain, and without changes to the preamble."""
        articles = []
        for article in self.articles:
            lines = tuple(ArticleLine(line.text) for line in article.article.lines)
            articles.append(article._replace(article=article.article._replace(lines=lines)))
        return self._replace(articles=tuple(articles), is_formatted=False, preamble_mark="")

    @property
    def preamble_blocks(self) -> list[Block]:
        """Return the paragraphs, lists and tables of the preamble."""
        if self.is_formatted:
            return text_blocks(self.preamble)
        return [Block(line.text, escape(line.text)) for line in self.preamble]

    @property
    def shared(self) -> tuple[str, ...]:
        """Return the lines of the first articles, which go into the picture and the shared text."""
        first = (article.article for article in self.articles[: self.shared_count])
        lines = (
            line for article in first for line in (f"{article.label} {article.title}".strip(), *article.texts)
        )
        return tuple(filter(None, lines))

    @property
    def contents(self) -> list[tuple[str, str, str]]:
        """Return anchor, number and title of the chapters, or else of the articles; none if they are few."""
        articles = [article.article for article in self.articles] if len(self.articles) > FEW_ARTICLES else []
        chapters = [(article.anchor, "", " ".join(article.opens)) for article in articles if article.opens]
        if chapters:
            return chapters
        return [
            (article.anchor, article.label, article.title)
            for article in articles
            if article.label or article.title
        ]

    @property
    def changes(self) -> list[tuple[str, list[ShownArticle]]]:
        """Return each mark with its articles."""
        marks = dict.fromkeys(article.mark for article in self.articles if article.mark)
        return [
            (mark, [article.article for article in self.articles if article.mark == mark]) for mark in marks
        ]


def statute_view(village_data: VillageData, resource: Resource) -> StatuteView | None:
    """Return the view of an edition or an amendment; None for any other record."""
    return village_data.once(_statute_view, resource)


def counted_changes(edition: EditionStatus, view: StatuteView) -> list[tuple[str, Sequence[ShownArticle]]]:
    """Return each kind of change to an edition with its articles; none if the changes cannot be counted."""
    # An amendment in prose may have changed any article.
    if edition.amended.unapplied or not edition.text.article_count or not (view.changes or view.history):
        return []
    # A rewritten article must not be counted both as new and as removed.
    gone = () if view.may_be_rewritten else view.gone
    return [(mark, articles) for mark, articles in (*view.changes, (_("Deleted"), gone)) if articles]


def articles_on_page(village_data: VillageData, resource: Resource) -> tuple[ShownArticle, ...]:
    """Return the articles of an amendment or of an amended edition; none for any other record."""
    view = statute_view(village_data, resource)
    if view is None or not (view.history or view.edition_url):
        return ()
    return tuple(marked.article for marked in view.articles)


def articles_for_search(village_data: VillageData, resource: Resource) -> tuple[ShownArticle, ...] | None:
    """Return the articles to index for an amendment or an amended edition; None for any other record."""
    view = statute_view(village_data, resource)
    if view and view.edition_url and not view.note:
        # An applied change is found in its edition, where a later amendment may have changed it again.
        return tuple(marked.article for marked in view.articles if not marked.mark)
    return articles_on_page(village_data, resource) or None


def _statute_view(village_data: VillageData, resource: Resource) -> StatuteView | None:
    if resource.item.layout != "document":
        return None
    if amendment := read_amendment(resource):
        return _amendment_view(village_data, amendment)
    edition = edition_of(village_data, resource)
    if edition is None:
        return None
    view = _adopted_view(village_data, edition)
    view = view._replace(amendments=tuple(amendment_links(village_data, edition.amended)))
    if any(entry.steps for entry in edition.amended.articles):
        return _amended_view(village_data, edition.amended, view)
    return view


def _amendment_view(village_data: VillageData, amendment: AmendingText) -> StatuteView:
    edition = edition_amended_by(village_data, amendment)
    return StatuteView(
        adopted=capitalised(_adopted(village_data, amendment.text)),
        note=force_note(village_data, amendment.resource),
        newer_url="",
        former="",
        articles=amendment_articles(village_data, amendment),
        gone_title="",
        gone=(),
        preamble=amendment.text.preamble,
        folds=_folds(village_data, amendment.text),
        edition_url=village_data.resource_url(edition.resource) if edition else "",
    )


def _amended_view(village_data: VillageData, rules: AmendedRules, as_adopted: StatuteView) -> StatuteView:
    articles, gone = marked_by_amendments(rules)
    index_by_anchor = {marked.article.anchor: index for index, marked in enumerate(articles)}
    anchors = [marked.article.anchor for marked in as_adopted.articles]
    name = edition_name(village_data, rules.edition.resource)
    return as_adopted._replace(
        former=_("{edition} as adopted").format(edition=name),
        articles=articles,
        gone_title=_("Articles removed"),
        gone=gone,
        may_be_rewritten=False,
        preamble_mark="",
        folds={index_by_anchor[anchors[index]]: fold for index, fold in as_adopted.folds.items()},
        history={
            index: history_of(village_data, entry)
            for index, entry in enumerate(rules.articles)
            if entry.steps
        },
        as_adopted=as_adopted,
    )


def _adopted_view(village_data: VillageData, edition: EditionStatus) -> StatuteView:
    """Return an edition as it was adopted, compared with the rules that it replaced."""
    resource = edition.resource
    previous = edition_of(village_data, edition.former) if edition.former else None
    former = rules_before(previous.amended, resource) if previous else None
    uncompared = ""
    if former and former.unapplied:
        # The wording that was last in force is unknown, and the adopted one may be outdated.
        uncompared = _uncompared(village_data, former)
        former = None
    articles = shown_articles(edition.text.articles)
    before = shown_articles(former.standing) if former and articles else ()
    # Only the clerk can tell a new article from a rewritten one.
    named = {number for article in articles for number in _named(article)}
    is_stated = bool(named) and named <= {article.number for article in before}
    sources = list(_sources(articles, before))
    if not named:
        sources = list(_with_small_edits(articles, before, sources))
    continued = {source for was in sources for source in was}
    gone = tuple(article for article in before if article not in continued)
    may_be_rewritten = bool(gone) and not is_stated and not all(sources)
    marked = []
    for article, was in zip(articles, sources, strict=True):
        if continued:
            marked.append(_marked(article, was, may_be_rewritten=may_be_rewritten))
        else:
            marked.append(MarkedArticle(article))
    return StatuteView(
        adopted=capitalised(_adopted(village_data, edition.text)),
        note=force_note(village_data, resource),
        newer_url=village_data.resource_url(edition.replaced_by) if edition.replaced_by else "",
        former=edition_name(village_data, former.edition.resource) if former else "",
        uncompared=uncompared,
        articles=tuple(marked),
        preamble=edition.text.preamble,
        preamble_mark=_preamble_mark(edition.text, former.edition) if former else "",
        former_preamble=_preamble(former.edition) if former else "",
        gone_title=_("Articles removed") if is_stated else _("Articles rewritten or removed"),
        gone=gone,
        may_be_rewritten=may_be_rewritten,
        folds=_folds(village_data, edition.text),
    )


def _uncompared(village_data: VillageData, former: AmendedRules) -> str:
    wording = _("The articles are not compared with {former}, which was changed by {amendments}.")
    return wording.format(
        former=edition_name(village_data, former.edition.resource),
        amendments=join_clauses(map(amendment_name, former.unapplied)),
    )


def _folds(village_data: VillageData, text: Edition) -> dict[int, tuple[str, Markup]]:
    resource = text.resource
    name = next(name for name, table in resource.parts.items() if table is text.table)
    return row_folds(village_data, resource, text.table, name)


def _preamble(text: Edition) -> str:
    return " ".join(line.text for line in text.preamble)


def _preamble_mark(text: Edition, former: Edition) -> str:
    if without_spaces(_preamble(text)) == without_spaces(_preamble(former)):
        return ""
    if not text.preamble:
        return _("Rewritten or removed")
    return _("Amended") if former.preamble else _("New or rewritten")


def _named(article: ShownArticle) -> list[int]:
    return [int(number) for number in re.findall("[0-9]+", article.former)]


def _words(article: ShownArticle) -> str:
    return "".join("".join(article.texts).split())


def _sources(
    articles: Sequence[ShownArticle], before: Sequence[ShownArticle]
) -> Iterator[tuple[ShownArticle, ...]]:
    """Yield for each article the former articles that it names, or else the one with its text or title."""
    by_words: dict[str, list[ShownArticle]] = {}
    by_title: dict[str, list[ShownArticle]] = {}
    for old_article in before:
        by_words.setdefault(_words(old_article), []).append(old_article)
        by_title.setdefault(old_article.title, []).append(old_article)
    for article in articles:
        if named := _named(article):
            yield tuple(article for article in before if article.number in named)
        elif same := by_words.get(_words(article)):
            yield tuple(same)
        else:
            titled = by_title.get(article.title, [])
            yield tuple(titled) if article.title and len(titled) == 1 else ()


def _with_small_edits(
    articles: Sequence[ShownArticle],
    before: Sequence[ShownArticle],
    sources: Sequence[tuple[ShownArticle, ...]],
) -> Iterator[tuple[ShownArticle, ...]]:
    """Yield ``sources``, filling each gap with the former article of that number if its text is similar."""
    continued = {source for was in sources for source in was}
    unmatched = {article.cited: article for article in before if article not in continued}
    for article, was in zip(articles, sources, strict=True):
        former = None if was else unmatched.get(article.cited)
        yield (former,) if former and _is_similar(former, article) else was


def _is_similar(former: ShownArticle, article: ShownArticle) -> bool:
    return SequenceMatcher(None, _words(former), _words(article), autojunk=False).ratio() >= _LEAST_KEPT


def _marked(article: ShownArticle, was: tuple[ShownArticle, ...], *, may_be_rewritten: bool) -> MarkedArticle:
    if not was and may_be_rewritten:
        return MarkedArticle(article, _("New or rewritten"))
    if not was:
        return MarkedArticle(article, _("Added"), tone="ok")
    is_same = all(_words(source) == _words(article) for source in was)
    return MarkedArticle(article) if is_same else MarkedArticle(article, _("Amended"), was)


def _adopted(village_data: VillageData, text: Edition) -> str:
    """Return on which day the rules were adopted, and by whom if one meeting voted on that day."""
    resource = text.resource
    adopted = text.adopted_on
    if adopted and predates_edition(village_data, text, adopted):
        return ""
    bodies = []
    for votes in resource.parts.values():
        if body := votes.schema.name_of("body"):
            when = votes.schema.name_of("date") or ""
            bodies += [vote[body] for vote in votes.records() if vote[body] and vote.get(when) == adopted]
    # The meeting that an amended text names may be the one that first adopted the text.
    if adopted and len(bodies) == 1 and not is_dated_by_amendment(resource):
        return _("Adopted on {day} ({body})").format(day=day(adopted), body=translate_term(bodies[0]))
    return adoption_words(resource) if adopted and text.effective_from else ""
