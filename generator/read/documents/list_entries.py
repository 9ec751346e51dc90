"""Flattens a hand-written, nested list into rows, such as articles in chapters or candidates by post."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any

from generator.core.config.strict_yaml.yaml_result import YamlProblem, YamlText
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.core.values.text_layout import Layout, LayoutKey, keyed_layouts
from generator.read.documents.document_keys import (
    KeyedRow,
    field_for,
    in_schema_script,
    leaves,
    names_list,
    role_for,
    row_of,
)
from generator.read.documents.typed_articles import is_rule, passage
from generator.read.formats.cells.article_numbers import (
    BARE,
    CHAPTER,
    NAMED,
    article_number,
    is_article,
    style_of,
)
from generator.read.formats.cells.compounds import cores, keys_of
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.normalise_label import folded, listed_word
from generator.read.tables.posts import is_post

COUNT = lazy_regex("[0-9]{1,9}")
# Matches labels that are not a candidate's name. A label that starts with a numeral names a group or a ballot
# box, and one with a word such as 票 (votes) or 合计 (total) names a count.
_NO_NAME = r"[第一二三四五六七八九十]|[^\d（(]*(?:[票选]|[合总小]计|人数|(?i:total|ballot|valid|vote))"
# A name, its votes and a remark, as in "王明 301票 当选".
_VOTES = lazy_regex(
    rf"(?!{_NO_NAME})([^\d:：]{{2,30}}?)(?:[得获以]|[:：（( ]*)(\d[\d,]*) ?(?:票|votes|$)(\D*)"
)
_COUNTS = (MeaningWords("count"), MeaningWords("count_label"))
_Path = tuple[str | int, ...]
# YAML does not treat a full-width colon as ending a key, so it folds the list below the colon into one
# string. This sequence identifies such a string.
_FOLDED_LIST = "： - "


class ShapeError(Exception):
    """Raised when a value cannot be read as a list of rows."""


def named_votes(value: object, schema: TableSchema) -> list[tuple[str, ...]]:
    """Return the name, votes and remark of each entry, or [] unless all entries have that form.

    Examples are "王明: 301" and "王明 301票 当选" (Wang Ming, 301 votes, elected).

    The result is also [] if ``schema`` has no column for votes.
    """
    if not schema.name_of("votes"):
        return []
    named: list[tuple[str, ...]] = []
    for entry in (piece for text in leaves(value) for piece in re.split(r"[、，；](?=\D+\d)", text)):
        match = _VOTES.fullmatch(entry)
        label, _colon, count = entry.partition("：")
        if match and not field_for(match[1], schema):
            named.append(match.groups())
        elif named and COUNT.fullmatch(count.removesuffix("票")) and _may_follow_names(label, schema):
            named.append((label, count, ""))
        else:
            return []
    return named


def _bare_remark(remark: str) -> str:
    """Return a remark without the punctuation around it. Brackets that open inside the remark stay closed."""
    text = remark.strip(" ,，。").lstrip("(（) ）,，")
    return text if "(" in text or "（" in text else text.rstrip(" ,，。)）")


def _may_follow_names(label: str, schema: TableSchema) -> bool:
    """Return whether ``label`` names a count that is listed with the candidates, such as 合计 (total)."""
    field = field_for(label, schema)
    if field:
        return field.role == "abstained"
    return label.endswith("计") or any(words.find(label) for words in _COUNTS)


def holds_votes(key: str, value: object, schema: TableSchema) -> bool:
    """Return whether ``value`` contains candidates' votes, at any depth.

    Plain pairs of a name and a number count only if ``key`` suggests a tally, for example by naming a round
    or a post.
    """
    if named_votes(value, schema):
        post = schema.field_named(schema.name_of("post") or "")
        # The key names something other than a post, such as a round, or has only the usual words around one.
        return post.name not in caption_cell(key, schema) or "" in cores(folded(key), post.fillers)
    if isinstance(value, dict):
        return any(
            role_for(inner_key, schema) == "votes" or holds_votes(inner_key, inner, schema)
            for inner_key, inner in value.items()
        )
    return isinstance(value, list) and any(holds_votes(key, inner, schema) for inner in value)


def caption_cell(caption: str, schema: TableSchema) -> dict[str, str]:
    """Return the cell that a caption implies for the candidates listed under it.

    The caption may name a round, a result or a kind of nomination. Any other caption is taken as the post.
    """
    closed = (field for field in schema.fields if field.role in ("round", "outcome", "nominated"))
    label = folded(in_schema_script(caption, schema))
    words = {}
    for field in closed:
        for core in cores(label, field.fillers):
            if word := listed_word(core, field):
                words[field.name] = word
    # Strip the word for "candidates": 主任候选人 (candidates for director) gives the post 主任 (director).
    name_fields = (field for field in schema.fields if field.role == "candidate")
    keys = (re.escape(key) for field in name_fields for key in keys_of(field, schema))
    post = re.sub(f"(?i)(?<=.)[ _]*(?:{'|'.join(keys) or '$'}).*", "", caption)
    return words or {schema.name_of("post") or "": post}


def tally_keys(entry: Mapping[str, Any], head: TableSchema, schema: TableSchema) -> list[str]:
    """Return the keys that hold candidates' votes.

    A sentence or a list of winners is skipped if it only repeats counts that another key lists.
    """
    if not schema.name_of("votes"):
        return []
    if all(is_post(key) and named_votes(value, schema) for key, value in entry.items()):
        return list(entry)
    counts = {
        key: {*COUNT.findall(str(inner))} for key, inner in entry.items() if holds_votes(key, inner, schema)
    }
    lists = [key for key in counts if role_for(key, head) != "outcome" and not isinstance(entry[key], str)]
    listed_counts = {count for key in lists for count in counts[key]}
    return [key for key in counts if key in lists or counts[key] - listed_counts]


class ListEntries:
    """Reads one list of a document."""

    def __init__(self, document: YamlText, head: TableSchema, schema: TableSchema) -> None:
        self._document = document
        self._head = head
        self._schema = schema
        self._chapter = schema.name_of("chapter") or ""
        self._text = schema.name_of("text") or ""
        # The lines at which YAML had folded a list into one string, which this reader has split again.
        self.unfolded: set[int] = set()
        self.has_unnumbered_prose = False
        self.positions: tuple[int, ...] = ()
        self.layouts: dict[LayoutKey, Layout] = {}
        self.doubts: list[YamlProblem] = []
        # Values found inside the list that are handled with the top-level fields: the winners of each post,
        # and the unknown keys of a chapter.
        self.for_head: dict[str, Any] = {}

    def rows(self, path: _Path, value: Any) -> Iterator[KeyedRow]:
        """Yield a row for each article, candidate or other entry in ``value``, flattening nested groups.

        ``value`` may be a list, a mapping, the prose of village rules, or a text with names and votes.
        ``path`` is its path of keys in the document, and gives the line numbers. Raises ShapeError for any
        other text, and for an entry that cannot be read as a row.
        """
        if self._chapter and _is_running_text(value):
            yield from self._running_text(path, value)
        elif named := named_votes(value, self._schema):
            for name, votes, remark in named:
                # The keys mean name, votes and remarks.
                cells = {"姓名": name, "得票": votes, "备注": _bare_remark(remark)}
                yield row_of(cells, {}, self._document.line_of(*path, name), self._schema)
        elif isinstance(value, str):
            raise ShapeError
        elif isinstance(value, dict):
            yield from self._entry(path, value, ())
        else:
            styles = [*{style_of(element) for element in value if isinstance(element, str)} - {""}]
            for index, entry in enumerate(value):
                yield from self._entry((*path, index), entry, styles)

    def _entry(self, path: _Path, entry: Any, styles: Sequence[str]) -> Iterator[KeyedRow]:
        """Yield the rows of one list entry, which is a mapping or the text of an article."""
        schema = self._schema
        line = self._document.line_of(*path)
        if self._chapter and isinstance(entry, str) and _FOLDED_LIST in entry:
            first, _colon, rest = entry.partition(_FOLDED_LIST)
            entry = {first: rest.split(" - ")}
            self.unfolded.add(line)
        if isinstance(entry, dict):
            yield from self._mapping(path, entry, styles)
            return
        names = (field.name for field in schema.fields)
        if self._text and isinstance(entry, str) and entry.partition("：")[0].strip() not in names:
            yield row_of({self._text: entry}, {}, line, schema)
        elif entry:
            raise ShapeError

    def _mapping(self, path: _Path, entry: Mapping[str, Any], styles: Sequence[str]) -> Iterator[KeyedRow]:
        """Yield the rows of a mapping: a group of candidates, key-value pairs, a chapter or a single row."""
        schema = self._schema
        lines = {key: self._document.line_of(*path, key) for key in entry}
        has_fields = any(field_for(key, schema) for key in entry)
        is_named = any(role_for(key, schema) == "candidate" and isinstance(entry[key], str) for key in entry)
        is_candidate = is_named and any(role_for(key, schema) == "votes" for key in entry)
        if not is_candidate and tally_keys(entry, self._head, schema):
            yield from self._grouped(path, entry, lines)
        elif not has_fields and (pair := _pair(entry, schema)):
            yield from (row_of({pair[0]: key, pair[1]: entry[key]}, {}, lines[key], schema) for key in entry)
        elif self._chapter and not has_fields:
            for key, value in entry.items():
                yield from self._under_key((*path, key), key, value, styles)
        elif self._chapter and not all(isinstance(inner, str) for inner in entry.values()):
            yield from self._with_list(path, entry, lines)
        else:
            yield row_of(entry, lines, self._document.line_of(*path), schema)

    def _grouped(self, path: _Path, entry: Mapping[str, Any], lines: Mapping[str, int]) -> Iterator[KeyedRow]:
        """Yield the candidates of a post or round, copying the group's shared values into each row."""
        schema = self._schema
        name = self._schema.name_of("candidate") or ""
        groups = tally_keys(entry, self._head, schema)
        named = [key for key in entry if key not in groups and role_for(key, self._head) == "outcome"]
        for key in named:
            self.for_head.setdefault(key, []).append(entry[key])
        shared = row_of({key: entry[key] for key in entry if key not in groups + named}, lines, 0, schema)
        # The group's total votes must not be copied to a candidate.
        shared.cells.pop(schema.name_of("votes") or "", None)
        titles = [key for key in shared.cells if key == name or role_for(key, self._head) == "lead"]
        given = caption_cell(str(shared.cells.pop(titles[0])), schema) if titles else {}
        for key in groups:
            is_list = any(names_list(key, part, self._head) for part in self._head.short.keys)
            for row in self.rows((*path, key), entry[key]):
                if is_list:
                    caption = {}
                elif isinstance(entry[key], dict) and name not in row.cells:
                    caption = {name: key}
                else:
                    caption = caption_cell(key, schema)
                yield KeyedRow(caption | given | shared.cells | row.cells, shared.lines | row.lines, row.line)

    def _under_key(self, path: _Path, key: str, value: Any, styles: Sequence[str]) -> Iterator[KeyedRow]:
        """Yield the rows for a key that is the start of an article, its title, or a chapter heading.

        ``styles`` are the numbering styles of the neighbouring articles.
        """
        line = self._document.line_of(*path)
        is_text = isinstance(value, str)
        if style_of(key) in (NAMED, *styles) or (is_text and style_of(key)) or self._heads_points(key, value):
            colon = ": " if key.isascii() else "："
            text = colon + value if is_text else "\n".join((colon.strip(), *leaves(value)))
            yield KeyedRow({self._text: key + text}, {}, line)
        elif is_text and not CHAPTER.fullmatch(key):
            yield KeyedRow({self._schema.name_of("lead") or key: key, self._text: value}, {}, line)
        else:
            yield KeyedRow({self._chapter: key}, {}, line)
            yield from self.rows(path, value)

    def _heads_points(self, key: str, value: object) -> bool:
        """Return whether a key is an article: it is numbered like other articles, and its points are not."""
        return style_of(key) in self._styles and not any(map(style_of, leaves(value)))

    @cached_property
    def _styles(self) -> set[str]:
        """Return the numbering styles of the texts in all the document's lists."""
        return set(map(style_of, _listed_texts(self._document.value))) - {""}

    def _with_list(
        self, path: _Path, entry: Mapping[str, Any], lines: Mapping[str, int]
    ) -> Iterator[KeyedRow]:
        """Yield the rows for a chapter or an article of the village rules that contains a nested YAML list.

        A chapter gives a heading row, then the rows of its articles. An article gives a single row, with its
        points joined into its text.
        """
        schema = self._schema
        line = self._document.line_of(*path)
        roles = {key: role_for(key, schema) for key in entry}
        lists = [key for key, value in entry.items() if not isinstance(value, str)]
        texts = [key for key in entry if roles[key] == "text"]
        titles = [key for key in entry if key not in lists and roles[key] in ("chapter", "lead", "number")]
        inner = [key for key in lists if key in texts or names_list(key, "条款", self._head)]
        has_article_list = bool({*inner} - {*texts})
        is_chapter = not texts or has_article_list or ("chapter" in roles.values() and texts == inner)
        if not is_chapter:
            yield row_of(self._with_joined_text(entry, texts), lines, line, schema)
            return
        yield KeyedRow({self._chapter: " ".join(entry[key] for key in titles)}, {}, line)
        for key, value in entry.items():
            if key in titles:
                continue
            if key in inner:
                yield from self.rows((*path, key), value)
            elif key in lists and not inner:
                yield from self.rows((*path, key), {key: value})
            elif key in texts or is_rule(key, value, self._head):
                yield passage(key, value, lines[key], schema)
            else:
                self.for_head.setdefault(key, value)

    def _with_joined_text(self, entry: Mapping[str, Any], text_keys: Sequence[str]) -> dict[str, Any]:
        """Return an article with the values under ``text_keys`` flattened into its one text field."""
        text = "\n".join(leaves([entry[key] for key in text_keys]))
        return dict((self._text, text) if key in text_keys else (key, entry[key]) for key in entry)

    def _running_text(self, path: _Path, value: str | list[str]) -> Iterator[KeyedRow]:
        from generator.read.documents.prose.rules_text import articles_in

        def line_of(number: int) -> int:
            line = self._document.line_of(*path, number - 1)
            return line + number if isinstance(value, str) and "\n" in value else line

        text = articles_in(value, self._schema)
        if text.broken_at is not None:
            self.doubts.append(YamlProblem("numbering-unclear", line_of(text.broken_at)))
        self.has_unnumbered_prose |= text.was_numbered
        self.positions = text.positions
        for (number, cells), layouts in zip(text.rows, text.layouts, strict=True):
            self.layouts |= keyed_layouts(line_of(number), cells.get(self._text, ""), layouts)
            yield KeyedRow(cells, {}, line_of(number))


def _listed_texts(value: object) -> Iterator[str]:
    """Yield the texts that are entries of a list, at any depth."""
    if isinstance(value, dict):
        for content in value.values():
            yield from _listed_texts(content)
    elif isinstance(value, list):
        for entry in value:
            if isinstance(entry, str):
                yield entry
            else:
                yield from _listed_texts(entry)


def _is_running_text(value: object) -> bool:
    """Return whether ``value`` should be parsed as prose rather than as one article per entry.

    Prose is a string, or a list of lines that mixes numbered articles with sub-points or headings.
    """
    if not isinstance(value, list):
        return isinstance(value, str)
    if not all(isinstance(element, str) and _FOLDED_LIST not in element for element in value):
        return False
    texts = [element for element in value if not CHAPTER.fullmatch(element)]
    is_laid_out = all(is_article(text) or BARE.fullmatch(text) for text in texts)
    return is_laid_out and len(set(map(style_of, texts))) > 1 and is_article(texts[-1])


def _pair(entry: Mapping[str, Any], schema: TableSchema) -> tuple[str, ...] | None:
    """Return the two fields that the entry's keys and values fill, or None.

    "主任: 1" (director: 1) gives a post and its seats. "第一条: …" (Article 1: …) gives a number and a text.
    """
    number = schema.name_of("number")
    text = schema.name_of("text")
    if number and text:
        are_articles = all(article_number(key) and isinstance(entry[key], str) for key in entry)
        if are_articles:
            return number, text
    names = tuple(field.name for field in schema.fields if field.name not in schema.short.defaults)
    return names if len(names) == 2 and names[0] in schema.primary_key else None
