"""One edition of a village's rules: its dates, its subject and its articles."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from functools import cached_property, lru_cache
from itertools import chain, dropwhile, takewhile

from generator.core.values.per_village import per_village
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.core.values.text_layout import PREAMBLE
from generator.read.documents.amendments.change_marks import KeyRole, read_link, read_mark
from generator.read.documents.amendments.text_kind import is_amending
from generator.read.documents.edition_titles import says_draft, subject_in
from generator.read.documents.prose.frame import is_annex
from generator.read.documents.prose.rules_dates import Amendment, latest_amendment, mentions_adoption
from generator.read.formats.cells.article_numbers import UNNUMBERED, is_article
from generator.subjects.rules.article import Article, ArticleLine, articles_in_table, lines_in
from generator.subjects.rules.article_status import status_notes

RULES = "village_rules"


@dataclass(frozen=True)
class Edition:
    """A public edition of rules. ``table`` has its articles. A date is None unless the record states it."""

    resource: Resource
    table: Table
    title: str
    adopted_on: date | None
    effective_from: date | None

    @cached_property
    def articles(self) -> tuple[Article, ...]:
        """Return the articles and the unnumbered passages, in their order."""
        return tuple(articles_in_table(self.table, self.resource.table.layouts))

    @property
    def preamble(self) -> tuple[ArticleLine, ...]:
        """Return the text above the first article."""
        head = self.resource.table
        cell = "".join(head.texts.get(head.schema.name_of("text") or "", ()))
        return tuple(line for line in lines_in(cell, PREAMBLE, head.layouts) if not _names_edition(line.text))

    @property
    def earliest_start(self) -> date:
        """Return the first date on which the rules can apply, which is never before their adoption."""
        start = self.effective_from or self.resource.period.start
        return max(start, self.adopted_on or start)

    @property
    def is_draft(self) -> bool:
        """Return whether the edition is titled as a draft and has no adoption date."""
        return not self.adopted_on and says_draft(self.title)

    @property
    def amendment(self) -> Amendment | None:
        """Return the latest amendment that the header or the preamble mentions."""
        return amendment_of(self.resource)

    @property
    def records_procedure(self) -> bool:
        """Return whether the edition is dated, and lists the stages of its adoption if its schema has them.

        Any other text may say in its own words that it is a proposal, a trial or a supplement.
        """
        stages = (table for table in self.resource.parts.values() if table.schema.name_of("stage"))
        return bool(self.adopted_on or self.effective_from) and all(map(len, stages))

    @cached_property
    def has_statuses(self) -> bool:
        """Return whether a note may put one of the articles out of force."""
        return any(status_notes(article.lines) for article in self.articles)

    @property
    def article_count(self) -> int | None:
        """Return the number of articles, or None if a count could mislead."""
        marks = (read_mark(line.text)[0] for article in self.articles for line in article.lines[:1])
        if self.has_statuses or KeyRole.REPEAL in marks:
            return None
        annexes = dropwhile(lambda article: not any(map(is_annex, article.opens)), self.articles[1:])
        if any(annex.is_numbered for annex in annexes) or self._has_supplement():
            # The points of an annex or a supplement may or may not count as articles.
            return None
        passages = [article for article in self.articles if not article.is_numbered]
        count = len(self.articles) - len(passages)
        has_uncounted_chapter = any(is_article(heading) for passage in passages for heading in passage.opens)
        if not count or count < len(passages) or has_uncounted_chapter:
            # A count would leave out rules that have no number.
            return None
        return count

    def _has_supplement(self) -> bool:
        """Return whether the last article is followed by a note of adoption, and that by numbered points."""
        paragraphs = [line.text for article in self.articles[-1:] for line in article.lines[1:]]
        from_adoption = dropwhile(lambda text: not mentions_adoption(text), paragraphs)
        return any(map(is_article, from_adoption))


def _names_edition(paragraph: str) -> bool:
    """Return whether a paragraph only names an edition by its date, which pages do in their own words."""
    link = read_link(paragraph)
    return link is not None and not any(map(str.isalpha, link[1]))


def read_edition(resource: Resource) -> Edition | None:
    """Return a record as an edition of rules; None if it is held back, an amendment or not rules."""
    return None if is_amendment(resource) else read_text(resource)


def read_text(resource: Resource) -> Edition | None:
    """Return the title, dates and rows of an edition or an amendment, unless it is held back."""
    return _read_standing(resource) if resource.item.cadence == "standing" else None


def is_amendment(resource: Resource) -> bool:
    """Return whether a record changes other rules, and so is not an edition. It may be held back."""
    return resource.item.name == RULES and _is_amendment(resource)


@per_village
def _is_amendment(resource: Resource) -> bool:
    title = title_of(resource) or resource.slug
    return is_amending(title, opening_paragraphs(resource), _article_texts(resource))


def opening_paragraphs(resource: Resource) -> list[str]:
    """Return the preamble of rules, and the unnumbered passages above their first article."""
    head = resource.table
    passages = takewhile(lambda row: not row[1], _article_texts(resource))
    cells = (
        *head.texts.get(head.schema.name_of("text") or "", ()),
        *(text for text, _is_numbered in passages),
    )
    return [paragraph.strip() for cell in cells for paragraph in cell.splitlines()]


def _article_texts(resource: Resource) -> list[tuple[str, bool]]:
    """Return the text of each row of articles, and whether the row is numbered."""
    table = next((table for table in resource.parts.values() if table.schema.is_rule_book), None)
    if table is None:
        return []
    texts = table.texts.get(table.schema.name_of("text") or "", ())
    labels = table.texts.get(table.schema.name_of("label") or "") or [""] * len(texts)
    return [(text, label != UNNUMBERED) for text, label in zip(texts, labels, strict=True)]


@per_village
def _read_standing(resource: Resource) -> Edition | None:
    table = article_table(resource)
    if table is None:
        return None
    return Edition(
        resource=resource,
        table=table,
        title=title_of(resource),
        adopted_on=adoption_date(resource),
        effective_from=start_date(resource),
    )


def start_date(resource: Resource) -> date | None:
    """Return the date on which rules take effect, if the record states it."""
    return next(iter(resource.table.values.get(start_field(resource), ())), None)


def title_of(resource: Resource) -> str:
    """Return the title that a record states, or ""."""
    head = resource.table
    return "".join(head.texts.get(head.schema.name_of("lead") or "", ()))


def adoption_date(resource: Resource) -> date | None:
    """Return the date of adoption that a record states, if any."""
    head = resource.table
    return next(iter(head.values.get(head.schema.name_of("date") or "", ())), None)


def amendment_of(resource: Resource) -> Amendment | None:
    """Return the latest amendment that a record's header or preamble mentions."""
    return _amendment_in(tuple(chain.from_iterable(resource.table.texts.values())))


# Cached, because ordering a village's editions compares each of them with every other.
@lru_cache(maxsize=64)
def _amendment_in(cells: tuple[str, ...]) -> Amendment | None:
    return latest_amendment(cells)


def start_field(resource: Resource) -> str:
    """Return the name of the field for the date on which rules take effect."""
    # The schemas of earlier releases have the field, but no ``in_force``.
    return resource.item.in_force.first if resource.item.in_force else "施行日期"


def article_table(resource: Resource) -> Table | None:
    """Return the articles of a public edition of rules; None for any other record."""
    if resource.item.cadence != "standing" or resource.is_held_back or resource.item.is_private:
        return None
    tables = [table for table in resource.parts.values() if table.schema.is_rule_book]
    return tables[0] if len(tables) == 1 else None


def subject_of(resource: Resource) -> str:
    """Return a title without its place and edition, as a key for comparing texts.

    The key is empty for the village's general rules, for an untitled text and for records of other items.
    """
    return _subject_of_rules(resource) if resource.item.name == RULES else ""


@per_village
def _subject_of_rules(resource: Resource) -> str:
    if article_table(resource) is None:
        return ""
    if is_amendment(resource):
        # An amendment is not a version of any other text.
        return f"amendment {resource.stem}"
    return subject_in(title_of(resource), resource.village.name)
