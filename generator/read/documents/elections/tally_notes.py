"""Reads the lines around the rows of a tally: its title, its captions and values such as 登记选民：812."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

from generator.core.config.strict_yaml.yaml_result import YamlProblem
from generator.core.values.item import TableSchema
from generator.read.documents.document_keys import (
    KeyedRow,
    add_note,
    field_for,
    in_schema_script,
    main_list,
    outer_field,
    role_for,
)
from generator.read.documents.elections.stated_seats import SeatLine, mentions_seats
from generator.read.documents.list_entries import caption_cell
from generator.read.documents.prose.frame import is_annex, organisations
from generator.read.formats.cells.compounds import cores
from generator.read.formats.cells.normalise_label import folded, without_brackets
from generator.read.formats.cells.simplified import simplified
from generator.read.tables.posts import is_post, leading_post

# These patterns split a note into labelled values. A label ends at a colon or where a number begins. The next
# label begins after a space, a comma or a semicolon.
_LABELLED = re.compile(r"([^\d:：]{2,30})(?:[:：]\s*|(?=\d+\s*[人名张票]?。?$))(.*?)。?")
_NEXT = re.compile(r"(?<![A-Za-z\s，；])[\s，；]+(?=[^\W\d]{2,8}\s*[:：\d])")
_NUMBERING = re.compile(r"^[（(]?\w[、.）)]\s*|^\W+")
# The number of seats at the end of a caption, as in 委员3名 or 委员应选3人.
_SEATS = re.compile(r"应选.*|[\d一二两三四五六七八九]{1,2}名$")
_LONGEST_CAPTION = 30


class TallyNotes:
    """Collects an election's top-level fields in ``top``, and tracks the current round and post."""

    def __init__(self, head: TableSchema, parts: Mapping[str, TableSchema]) -> None:
        self._head = head
        self._parts = parts
        self._schema = parts[main_list(parts)]
        self._post = self._schema.name_of("post") or ""
        self._round = self._schema.name_of("round") or ""
        self._inherited: dict[str, str] = {}
        # The rounds of the candidates so far, and the values stated for a round that has no candidate yet.
        self._rounds: set[str] = set()
        self._of_opening_round: dict[str, str] = {}
        self.seat_lines: list[SeatLine] = []
        self._last_text = ""
        self.top = KeyedRow({}, {}, 1)
        self.doubts: list[YamlProblem] = []

    @property
    def total_seats_key(self) -> str:
        """Return the key under which ``top`` has the total number of seats, or ""."""
        return next((key for key in self.top.cells if role_for(key, self._head) == "seats"), "")

    def read(self, cells: Sequence[str], line: int, *, may_be_title: bool) -> None:
        """Read the filled cells of a row that has no votes."""
        label, _colon, rest = cells[0].replace("：", ":", 1).partition(":")
        if role_for(label, self._head) == "outcome":
            if may_be_title and not rest and len(cells) == 1:
                # A line such as 当选名单 (list of winners) introduces the table.
                self._add_title(label, line)
                return
            named = (self.top.cells.get(label), rest, *cells[1:])
            self.top.cells[label] = "、".join(filter(None, named)).strip()
            self.top.lines[label] = line
            return
        for label, words in self._pairs(cells):
            caption = caption_cell(words, self._schema)
            text = f"{label}：{words}" if label else words
            if label and role_for(label, self._schema) in ("post", "round"):
                self._inherited |= caption
            elif role_for(label, self._head) == "seats" and _names_post(words):
                add_note(self.top, self._head, text)
            elif label and role_for(label, self._head) != "text":
                self._state(label, words, line)
            elif self._schema.name_of("round") in caption:
                self._inherited |= caption
            elif voting_round := self._round_in(words):
                self._inherited |= voting_round
                add_note(self.top, self._head, words)
            elif may_be_title and self._awaits_title() and self._is_title(words):
                self._state(self._head.name_of("lead") or "", words, line)
            else:
                self._last_text = words
                add_note(self.top, self._head, words)
            if mentions_seats(text) and _names_post(text):
                self.seat_lines.append(SeatLine(text, self._inherited.get(self._round, ""), line))

    def _add_title(self, text: str, line: int) -> None:
        if self._awaits_title():
            self._state(self._head.name_of("lead") or "", text, line)
        else:
            add_note(self.top, self._head, text)

    def in_opening_round(self, count: KeyedRow) -> KeyedRow:
        """Return a count with its round, if it appears between that round's caption and its candidates."""
        opening = self._opening_round()
        return count._replace(cells={self._round: opening} | count.cells) if opening else count

    def _opening_round(self) -> str:
        """Return the round whose caption has been read, unless one of its candidates has been too."""
        current = self._inherited.get(self._round, "")
        return "" if current in self._rounds else current

    def completed(self, candidate: KeyedRow) -> KeyedRow:
        """Return a candidate with the post and the round from above, which are often written only once."""
        if self._last_text and self._post not in candidate.cells:
            self._use_as_caption(self._last_text)
        self._last_text = ""
        shared = (self._post, self._round)
        self._inherited |= {key: candidate.cells[key] for key in shared if key in candidate.cells}
        self._rounds.add(self._inherited.get(self._round, ""))
        cells = self._inherited | self._of_opening_round | candidate.cells
        self._of_opening_round = {}
        return candidate._replace(cells=cells)

    def _use_as_caption(self, text: str) -> None:
        """Take the post of the following candidates from the line above them, if that line names one."""
        post = self._post_in(text)
        if not post:
            # The line may open another post in unknown words, so the previous post no longer applies.
            self._inherited.pop(self._post, None)
            return
        self._inherited[self._post] = post
        if not any(map(str.isnumeric, text.rpartition("、")[2])):
            notes = self._head.name_of("text") or ""
            self.top.cells[notes] = self.top.cells[notes].removesuffix(text).strip()

    def _round_in(self, text: str) -> dict[str, str]:
        """Return the round of a caption such as 二、另行选举（3月11日）, as a cell; {} for any other text."""
        cell = caption_cell(_bare_caption(text), self._schema)
        return cell if self._schema.name_of("round") in cell else {}

    def _post_in(self, text: str) -> str:
        """Return 委员 (member) for a caption such as 二、委员候选人（应选3名）, and "" for a sentence."""
        if text.isascii():
            caption = text.partition("(")[0].strip() if mentions_seats(text) else text
            post = caption_cell(caption, self._schema).get(self._post, "")
            return post if post.replace(" ", "").isalpha() else ""
        if len(text) > _LONGEST_CAPTION:
            return ""
        caption = in_schema_script(_bare_caption(text), self._schema)
        post = leading_post(caption)
        # After the word 选 (elect), a post is part of a title or a result.
        if not is_post(post) or "选" in post:
            return ""
        # A line that says anything else only mentions the post, as a count of the deputies present does.
        rest = _SEATS.sub("", caption.removeprefix(post))
        return post if self._has_only_usual_words("".join(filter(str.isalnum, rest))) else ""

    def _has_only_usual_words(self, text: str) -> bool:
        # Nothing remains once the schema's ``fillers``, the words that may surround a post, are removed.
        return "" in cores(folded(text), self._schema.field_named(self._post).fillers)

    def _awaits_title(self) -> bool:
        """Return whether nothing has been read yet, apart from a line such as 附件3 (annex 3)."""
        return all(map(is_annex, self.top.cells.values()))

    def _is_title(self, text: str) -> bool:
        """Return whether a tally's first line names the election, rather than a post or an annex."""
        names_event = any(word in text.lower() for word in ("选举", "补选", "结果", "result", "tally"))
        if names_event:
            return True
        if is_annex(text):
            return False
        post = self._post_in(text)
        return not (post and self._has_only_usual_words(post))

    def _pairs(self, cells: Sequence[str]) -> Iterator[tuple[str, str]]:
        """Yield the (label, value) pairs in a row of notes. Unlabelled text gets the label ""."""
        rest = iter(cells)
        for cell in rest:
            matches = [_LABELLED.fullmatch(part) for part in _NEXT.split(cell.lstrip("# "))]
            pairs = [(match[1].strip(), match[2]) for match in matches if match and self._is_labelled(match)]
            if len(pairs) == len(matches):
                yield from ((label, words or next(rest, "")) for label, words in pairs)
            elif len(cells) > 1 and not organisations(cell) and (words := next(rest, "")):
                yield cell, words
            else:
                yield "", cell.lstrip("# ")

    def _is_labelled(self, match: re.Match[str]) -> bool:
        return has_colon(match[0]) or outer_field(match[1], self._head, self._parts) is not None

    def _state(self, key: str, text: str, line: int) -> None:
        """Store a top-level value of the election; blank and report it if it is ambiguous.

        A value is ambiguous if it contradicts an earlier one, or if it is a count below the candidates of
        several rounds, where it could belong to any of them.
        """
        defaults = self._schema.short.defaults
        is_later = any(self._inherited.get(name, usual) != usual for name, usual in defaults.items())
        is_of_round = any(field_for(key, part) for part in self._parts.values() if part.short.in_head)
        has_several = bool(self._rounds - {self._inherited.get(self._round, "")})
        if has_several and is_of_round and self._opening_round() and not field_for(key, self._schema):
            self._of_opening_round[key] = text
            return
        if (is_later and has_several and is_of_round) or self.top.cells.setdefault(key, text) != text:
            self.top.cells[key] = ""
            self.doubts.append(YamlProblem("value-varies", line, {"key": key}))
        self.top.lines[key] = line


def _names_post(text: str) -> bool:
    """Return whether a text may name a post, as a bare number of seats such as 3名 does not."""
    return bool(leading_post(simplified(text)) or re.search("[A-Za-z]", text))


def _bare_caption(text: str) -> str:
    """Return a caption without its number and its remarks in brackets."""
    caption, _remarks = without_brackets(_NUMBERING.sub("", text))
    return caption


def has_colon(text: str) -> bool:
    """Return whether a text has a colon of either width."""
    return ":" in text or "：" in text
