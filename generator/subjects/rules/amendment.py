"""An amendment to village rules: the articles that it changes, and the edition that it belongs to."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import NamedTuple

from generator.core.values.per_village import per_village
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.read.documents.amendments.change_marks import (
    ACTIONS,
    ArticleNumber,
    KeyRole,
    has_mark,
    key_role,
    linked_text,
    read_mark,
    read_number,
)
from generator.read.folders.stored_files import format_of
from generator.read.formats.cells.article_numbers import NAMED, style_of
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.subjects.rules.article import Article
from generator.subjects.rules.edition import Edition, is_amendment, opening_paragraphs, read_text

_DESCRIBED = MeaningWords("change_described")


class ArticleChange(NamedTuple):
    """The replacement, addition or repeal of one article, which the amendment's row ``source`` states."""

    action: KeyRole
    # This is empty for an added article to which the amendment gives no number.
    number: ArticleNumber
    paragraphs: tuple[str, ...]
    source: Article
    line: int
    section: str = ""
    # The words that are replaced, if the amendment quotes them.
    was: str = ""
    # The article behind which a new one is inserted, as the amendment cites it.
    after: str = ""
    # Whether the row names its action. Otherwise it only has an article's number and a text.
    is_marked: bool = True


@dataclass(frozen=True)
class AmendingText:
    """A public amendment. ``text`` has its title, its dates and its rows as they were filed."""

    text: Edition

    @property
    def resource(self) -> Resource:
        """Return the amendment's record."""
        return self.text.resource

    @property
    def order(self) -> tuple[date, date, str]:
        """Return the key that sorts amendments in the order in which they apply."""
        start = self.text.earliest_start
        return start, self.text.adopted_on or start, self.resource.stem

    @cached_property
    def changes(self) -> tuple[ArticleChange, ...]:
        """Return the changes that the rows state in full. The other rows are prose."""
        table = self.text.table
        sections = table.texts.get(table.schema.name_of("chapter") or "") or [""] * len(table)
        rows = zip(self.text.articles, table.lines, sections, strict=True)
        changes = [change for row in rows if (change := _change_in(*row))]
        if format_of(self.resource.path) != "yaml":
            # Running text is never interpreted: its numbers may be its own, and its sentences anything.
            return tuple(change for change in changes if has_mark(change.source.lines[0].text))
        return tuple(changes)


def read_amendment(resource: Resource) -> AmendingText | None:
    """Return a record as an amendment; None for a held-back amendment and for any other record."""
    return _read_amendment(resource) if is_amendment(resource) else None


@per_village
def _read_amendment(resource: Resource) -> AmendingText | None:
    text = read_text(resource)
    return AmendingText(text) if text else None


def in_order(records: Iterable[Resource]) -> Sequence[AmendingText]:
    """Return the public amendments among ``records``, in the order in which they apply."""
    return sorted(filter(None, map(read_amendment, records)), key=lambda amendment: amendment.order)


def amended_words(resource: Resource) -> str:
    """Return the words by which an amendment names its edition, or ""."""
    return linked_text(opening_paragraphs(resource), KeyRole.AMENDS)


def amendment_period(amendment: AmendingText) -> Period:
    """Return the date on which an amendment was adopted or takes effect, or else the period of its file."""
    day = amendment.text.adopted_on or amendment.text.effective_from
    return Period.holding(day, "day") if day else amendment.resource.period


def number_of(article: Article) -> ArticleNumber:
    """Return the number that an article is printed with; () for an unnumbered passage."""
    if not article.is_numbered:
        return ()
    return read_number(article.written_label) if article.written_label else (article.number,)


def _change_in(row: Article, line: int, section: str) -> ArticleChange | None:
    """Return the change that a row of an amendment states; None if the row is prose."""
    marks = [read_mark(paragraph.text) for paragraph in row.lines]
    action = marks[0][0] if marks else KeyRole.UNKNOWN
    is_marked = action in ACTIONS
    details = {role: text for role, text in marks if role in (KeyRole.WAS, KeyRole.AFTER)}
    paragraphs = tuple(text for role, text in marks if text and role not in details)
    number = number_of(row)
    if not number and action is not KeyRole.ADD:
        return None
    if not is_marked and style_of(row.written_label) not in ("", NAMED):
        return None
    if action is not KeyRole.REPEAL and (not paragraphs or _describes_change(paragraphs[0])):
        return None
    return ArticleChange(
        action if is_marked else KeyRole.REPLACE,
        number,
        paragraphs,
        row,
        line,
        section,
        was=details.get(KeyRole.WAS, ""),
        after=details.get(KeyRole.AFTER, ""),
        is_marked=is_marked,
    )


def _describes_change(paragraph: str) -> bool:
    """Return whether a paragraph is an instruction, such as "Change 30 to 20", and not a new wording."""
    if _DESCRIBED.find(paragraph):
        return True
    verb, _space, rest = paragraph.partition(" ")
    is_command = key_role(verb) in (*ACTIONS, KeyRole.CHANGES)
    quotes_words = any(sign in rest for sign in '"“‘') or rest[:1] == "'" or rest[:1].isdigit()
    return is_command and quotes_words
