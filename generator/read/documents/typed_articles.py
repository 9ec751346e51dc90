"""Assigns chapters and numbers to the hand-written articles of village rules.

A *passage* is a row of text that has no article number, such as a preamble. ``article_numbers`` defines an
article's *label* and its *style*.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Any

from generator.core.config.catalogue.forbidden_columns import is_person_heading, personal_heading
from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.core.values.surnames import SURNAMES
from generator.read.documents.document_keys import KeyedRow, labelled, leaves
from generator.read.documents.prose.days import DAY
from generator.read.documents.prose.frame import organisations
from generator.read.formats.cells.article_numbers import (
    CHAPTER,
    NAMED,
    UNNUMBERED,
    Label,
    article_number,
    entry_labels,
    read_label,
    usual_label,
)

Cells = dict[str, Any]
# Matches signs that a text is a sentence: a full stop, a quantity other than a date or a headcount, or more
# words than a name or label would have.
_SENTENCE = lazy_regex(
    r"[。！]|[a-z]\.$|\d ?(?![年月日号组届人户名条])(?:[一-鿿]|yuan)|(?: [a-z]+){2}"
    r"|[一-鿿]{7}|[一-鿿]{4}\W+[一-鿿]{4}"
)
# Matches what may be a phone or account number, or a value that ends in a person's name.
_PERSONAL = lazy_regex(rf"(?:\d[ -]?){{6}}|[{SURNAMES}][一-鿿]{{1,2}}\b")


def is_rule(key: str, value: object, head: TableSchema) -> bool:
    """Return whether a key that the schema lacks holds the text of a rule, rather than names or labels."""
    text = "、".join(leaves(value))
    return bool(_SENTENCE.search(text)) and not _is_withheld(key, head) and not organisations(text)


def _is_withheld(key: str, head: TableSchema) -> bool:
    return key.lower() in head.unshown or bool(personal_heading(key, of_persons=True))


def is_never_shown(key: str, head: TableSchema) -> bool:
    """Return whether a key names persons, or is one that the schema keeps off the site."""
    return _is_withheld(key, head) or is_person_heading(key) or key.endswith(("人", "员"))


def may_be_shown(key: str, value: object, head: TableSchema) -> bool:
    """Return whether an unknown key holds a rule, or a short value that is not personal."""
    if is_rule(key, value, head):
        return True
    if is_never_shown(key, head):
        return False
    text = "、".join(leaves(value))
    # A date has as many digits as a phone number.
    return bool(text) and not _PERSONAL.search(DAY.sub("", text))


def passage(key: str, value: object, line: int, schema: TableSchema, role: str = "lead") -> KeyedRow:
    """Return the row for an unnumbered passage, with ``key`` as its heading in the column of ``role``."""
    cells = {role: key, "label": UNNUMBERED, "text": "\n".join(leaves(value))}
    return KeyedRow({schema.name_of(role) or key: cell for role, cell in cells.items()}, {}, line)


def take_own_keys(top: KeyedRow, rows: list[KeyedRow], head: TableSchema, schema: TableSchema) -> None:
    """Move the text of rules from keys that the schema lacks into the articles.

    Such a key inside an article is merged into that article's text. At the top level, it becomes an
    unnumbered passage at its position in the file.
    """
    text = schema.name_of("text") or ""
    known = {field.name for field in schema.fields}
    keys = {
        key for row in rows for key in row.cells.keys() - known if may_be_shown(key, row.cells[key], head)
    }
    for cells in (row.cells for row in rows if keys & row.cells.keys()):
        text_keys = [key for key in cells if cells[key] and key in (text, *keys)]
        texts = [cells[key] if key == text else _quoted(key, cells.pop(key), head) for key in text_keys]
        cells[text] = "\n".join(leaves(texts))
    known = {*head.short.keys, *(field.name for field in head.fields)}
    for key in [key for key in top.cells if key not in known and is_rule(key, top.cells[key], head)]:
        position = sum(row.line <= top.lines[key] for row in rows)
        role = "lead" if rows[position:] else "chapter"
        rows.insert(position, passage(key, top.cells.pop(key), top.lines[key], schema, role))


def _quoted(key: str, value: object, head: TableSchema) -> object:
    """Return an article's own key with its value, joined in the punctuation of the key's script."""
    if head.has_plain_articles or not key.isascii():
        return {key: value}
    return labelled(key, "; ".join(leaves(value)))


def take_chapters(rows: Sequence[Cells], schema: TableSchema) -> None:
    """Move each chapter heading that has a row of its own into the next row's chapter cell, in place.

    The heading's row is emptied. The last row is never treated as a heading.
    """
    chapter = schema.name_of("chapter")
    text = schema.name_of("text")
    if not chapter or not text:
        return
    headings: list[str] = []
    for cells in rows:
        is_single_cell = len(cells) == 1 and cells is not rows[-1]
        cell = next(iter(cells.values())) if is_single_cell else None
        if isinstance(cell, str) and (chapter in cells or (text in cells and CHAPTER.fullmatch(cell))):
            headings.append(cell)
            cells.clear()
        elif headings and isinstance(chapter_text := cells.get(chapter, ""), str):
            cells[chapter] = "\n".join(dict.fromkeys(filter(None, (*headings, chapter_text))))
            headings = []


def mark_unnumbered(rows: Sequence[KeyedRow], schema: TableSchema) -> Iterator[YamlProblem]:
    """If the author numbered only some entries, mark the others as passages, so that we number none.

    If those numbers do not form one run, all entries are passages, and a problem is yielded.
    """
    number, text, label = (schema.name_of(role) or "" for role in ("number", "text", "label"))
    bare = [row for row in rows if not {number, label} & row.cells.keys()]
    bare = [row for row in bare if isinstance(row.cells.get(text), str)]
    labels = [read_label(row.cells[text]) for row in bare]
    clear = [written for written in filter(None, labels) if written.is_clear and written.is_set_apart]
    if len(clear) < 2 or all(entry_labels([row.cells[text] for row in bare])):
        return
    if _fills_gaps(labels):
        return
    has_one_style = len({clear_label.style for clear_label in clear}) == 1
    is_run = has_one_style and all(
        # A gap between other labels than 第一条 may be an article that was read as a chapter.
        after.style == NAMED or after.number in ((1,), (before.number[0] + 1,))
        for before, after in pairwise(clear)
    )
    for row, written_label in zip(bare, labels, strict=True):
        is_clear = written_label and written_label.is_clear and written_label.is_set_apart
        if not (is_run and is_clear):
            row.cells[label] = UNNUMBERED
    if not is_run:
        yield YamlProblem("numbering-unclear", bare[0].line)


def _fills_gaps(labels: Sequence[Label | None]) -> bool:
    """Return whether the labels such as 第三条 imply the numbers of all entries without a label."""
    named = {place: label for place, label in enumerate(labels, 1) if label and label.style == NAMED}
    return len(labels) in named and all(label.number == (place,) for place, label in named.items())


def number_articles(rows: Sequence[Cells], schema: TableSchema) -> None:
    """Give each unnumbered article the number that its text begins with, or else the next number.

    If a chapter restarts at 1, the "number" cell keeps counting, and the "label" cell preserves the numbering
    of the adopted text.
    """
    number, text, chapter, label = (
        schema.name_of(role) or "" for role in ("number", "text", "chapter", "label")
    )
    if not number or not text:
        return
    _take_numbers_from_texts(rows, number=number, text=text, label=label)
    _number_across_chapters(rows, number=number, chapter=chapter, label=label)


def _take_numbers_from_texts(rows: Sequence[Cells], *, number: str, text: str, label: str) -> None:
    """Move a number at the start of an article's ``text`` column to its ``number`` and ``label`` columns."""
    bare = [cells for cells in rows if number not in cells and isinstance(cells.get(text), str)]
    bare = [cells for cells in bare if cells.get(label) != UNNUMBERED]
    for cells, stated in zip(bare, entry_labels([cells[text] for cells in bare]), strict=True):
        if stated and label:
            cells.setdefault(label, stated.written)
        if stated:
            cells.update({number: str(stated.number[0]), text: stated.rest})


def _number_across_chapters(rows: Sequence[Cells], *, number: str, chapter: str, label: str) -> None:
    """Fill in missing article numbers, and keep counting when a chapter restarts at 1."""
    last = 0
    # How far the "number" cell is ahead of the number that the text gives an article.
    offset = 0
    heading = ""
    counted_heading = ""
    for cells in rows:
        heading = cells.get(chapter, heading)
        if number not in cells and cells.get(label) == UNNUMBERED:
            offset += 1
            cells[number] = str(offset + last)
            continue
        stated = article_number(str(cells.setdefault(number, str(last + 1))))
        if label and heading != counted_heading:
            counted_heading = heading
            offset += last if stated == "1" else 0
        if (
            stated == str(last)
            and (written_label := read_label(str(cells.get(label, ""))))
            and len(written_label.number) > 1
        ):
            # 第二条之一 (Article 2a) shares its number with the article above, but needs a row of its own.
            offset += 1
        last = int(stated or last + 1)
        if offset and stated:
            cells.setdefault(label, usual_label(last))
            cells[number] = str(offset + last)
        elif label in cells and cells[label] == usual_label(last):
            del cells[label]
