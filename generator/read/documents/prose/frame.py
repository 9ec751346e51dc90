"""Reads the title and reference number above a document's body, and the sign-off below it.

The *masthead* is the lines before the first sentence, article or table. The *sign-off* is a date on a line of
its own, with the signers directly above it.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from datetime import date
from itertools import takewhile
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.read.documents.prose.days import DAY, day_in, is_signers
from generator.read.formats.cells.article_numbers import is_article
from generator.read.formats.cells.normalise_label import normalise_label, without_brackets
from generator.read.formats.office.text_blocks import Paragraph

Lines = Sequence[tuple[int, Paragraph]]
# The name of the field for the body that issued a document.
ISSUER = "发布"
_MOST_LINES = 8
_LINE_LENGTH = 80
# A Chinese title ends with the kind of document, such as 通知 (notice) or 公告 (announcement).
NOTICE_KINDS = ("通知", "公告", "通告", "启事", "提醒", "告知书", "倡议书", "公示", "告示", "提示", "通报")
_KINDS = (*NOTICE_KINDS, *"书信函约表令", "章程", "办法", "制度", "规定", "细则", "须知", "方案", "报告")
_KINDS += ("决议", "决定", "纪要", "记录", "结果")
# An official reference number, such as 青村发〔2026〕3号.
_FILE_NUMBER = lazy_regex(r"\(?[^,。:]{0,16}(?:[〔\[【(]\d{4}[〕\]】)]|\d{4}年第)第?\w{1,5}号\)?")
_AFTER_TITLE = lazy_regex(r"\([^()]{1,10}\)|第\w{1,4}号")
_ANNEX = lazy_regex(r"附件?\d*:?")
_NAME = r"(?!特此|[报送到经可应并再])[^,。;:!的报找由请]{0,40}"
_ORGANISATION = lazy_regex(
    rf"{_NAME}(?:[委事协工]会|委员会|[两党村居工]委|总支|政府|经济组织|中心|小组|公司|社区|[部局厅处所站办室社院校队])"
)
# The words around a signer's name: a note such as (盖章) (seal), or a label such as 发布单位: (issued by).
_SEAL = lazy_regex(r"\(?(?:盖章|公章|签章|代章|章)\)?$|\(?宣\)?$|^\w{0,4}(?:单位|机关|机构)(?:\(\w{1,2}\))?:")
_DAY_LABEL = lazy_regex(r"(?:落款|发布|发文|成文|公告)?(?:日期|时间)[:：]\s*$")


class Masthead(NamedTuple):
    """The lines of a document's title, reference number and letterhead.

    ``is_sure`` means that the title's formatting or its last word confirms that it is a title.
    """

    title: Lines
    is_sure: bool
    number: Lines = ()
    letterhead: Lines = ()

    @property
    def text(self) -> str:
        """Return the title as one line, without decorative letter spacing (as in "N O T I C E")."""
        return "".join(
            line.text if re.search(r"\S\S", line.text) else "".join(line.text.split())
            for _index, line in self.title
        )


class SignOff(NamedTuple):
    """The end of a document: its signers by paragraph index, and its date with that paragraph's index."""

    signers: dict[int, list[str]]
    day_index: int
    day: date | None


def read_masthead(lines: Iterable[tuple[int, Paragraph]]) -> Masthead:
    """Find the title, reference number and letterhead in a document's first lines.

    If a clear title follows the reference number, the lines above the number are not taken as the title.
    """
    head = list(takewhile(lambda numbered_line: _is_display(numbered_line[1]), lines))[:_MOST_LINES]
    head = [(index, line) for index, line in head if not _ANNEX.fullmatch(normalise_label(line.text))]
    texts = [normalise_label(line.text) for _index, line in head]
    number_position = next(
        (position for position, text in enumerate(texts) if _FILE_NUMBER.fullmatch(text)), -1
    )
    first_texts = texts[: max(number_position, 1)]
    # A letterhead is the issuer's name followed by 文件 (document).
    letterhead = [head[position] for position, text in enumerate(first_texts) if text.endswith("文件")]
    # ``above`` ends with the reference number, and is empty if there is none.
    above = [entry for entry in head[: number_position + 1] if entry not in letterhead]
    below = [entry for entry in head[number_position + 1 :] if entry not in letterhead]
    first = _title_in(above[:-1])
    second = _title_in(below)
    is_below = not first.title or (second.is_sure and ends_title(second.text))
    return (second if is_below else first)._replace(number=above[-1:], letterhead=letterhead)


def is_annex(text: str) -> bool:
    """Return whether a line is the heading of an annex, such as 附件1 or 附：红白事办法."""
    is_short = len(text) <= _LINE_LENGTH and not any(sign in text for sign in "，。；")
    return is_short and text.replace("：", ":").startswith(("附件", "附录", "附錄", "附:"))


def _is_display(line: Paragraph) -> bool:
    """Return whether a line may belong to the masthead, because it is short and is not a sentence."""
    if line.cells or line.is_numbered or line.is_section:
        return False
    if is_article(line.text) or len(line.text) > _LINE_LENGTH:
        return False
    words = normalise_label(line.text)
    sentence_signs = "[。;]|:$" if line.is_heading else "[。;:!]|,$"
    return bool(_ANNEX.fullmatch(words)) or not re.search(sentence_signs, words)


def ends_title(text: str) -> bool:
    """Return whether ``text`` ends with a kind of document, as a title does."""
    return without_brackets(text)[0].endswith(_KINDS)


def _title_in(lines: Lines) -> Masthead:
    ends = [position + 1 for position, (_index, line) in enumerate(lines) if ends_title(line.text)]
    about = next(
        (position for position, (_index, line) in enumerate(lines) if "关于" in line.text), len(lines)
    )
    if ends:
        # A title with 关于 (concerning) may span several lines that each look like the end of a title, as in
        # 关于印发用水办法 / 的通知 (notice concerning the water rules). Take the last of them.
        title = lines[: ends[-1] if about < ends[0] else ends[0]]
        is_laid_out = title[-1][1].is_heading
        is_sure = is_laid_out or all(organisations(line.text) for _index, line in title[:-1][:about])
        title = [numbered_line for numbered_line in title if numbered_line[1].is_heading or not is_laid_out]
    else:
        title = list(takewhile(lambda numbered_line: numbered_line[1].is_heading, lines))
        is_sure = len(title) == 1
        # If the first line is only the name of a village, the title continues on the second line.
        length = 2 if lines and lines[0][1].text.endswith(("村", "社区")) else 1
        title = title or [line for line in lines[:length] if not DAY.fullmatch(line[1].text)]
    rest = lines[lines.index(title[-1]) + 1 :] if title else ()
    notes = takewhile(
        lambda numbered_line: _AFTER_TITLE.fullmatch(normalise_label(numbered_line[1].text)), rest
    )
    return Masthead([*title, *notes], is_sure)


def organisations(text: str) -> list[str]:
    """Return the names of the organisations in a line; [] if the line contains anything else."""
    for parts in (re.split(r"[\s、]+", text), [text]):
        names = list(filter(None, (_SEAL.sub("", normalise_label(part)) for part in parts)))
        if all(len(name) > 2 and _ORGANISATION.fullmatch(name) for name in names):
            return names
    return []


def _signers(line: Paragraph, text: str) -> list[str] | None:
    """Return the organisations that sign in ``text``; [] if only persons sign, and None for body text."""
    if is_signers(text) or not _SEAL.sub("", normalise_label(text)):
        return []
    if line.is_numbered or is_article(text):
        return None
    return organisations(text) or None


def read_sign_off(lines: Lines) -> SignOff | None:
    """Return the signers and the date of a document, or None.

    The first sign-off after the start of the body is used, so that an annex below it remains text. Failing
    that, a date near the title or the signers at the very end are used.
    """
    lines = [numbered_line for numbered_line in lines if numbered_line[1].text]
    start = next((offset for offset, (_index, line) in enumerate(lines) if not _is_display(line)), len(lines))
    sign_off = None
    for position, (index, line) in enumerate(lines):
        words = DAY.search(line.text)
        if not position or line.cells:
            continue
        if words is None or line.text[words.end() :].strip():
            continue
        line_signers = _signers(line, _DAY_LABEL.sub("", line.text[: words.start()]))
        day = day_in(words[0], None)
        if line_signers is None or (day is None and position + 1 < len(lines)):
            continue
        signers = _signers_in(lines[offset] for offset in range(position - 1, 0, -1))
        # A date without a year is left in the body text, and the clerk is asked for the full date.
        signers |= {index: line_signers} if day else {}
        below = _signers_in(lines[position + 1 : position + _MOST_LINES])
        if is_last := position + len(below) + 1 == len(lines):
            signers |= below
        if is_last or (position > start and any(signers.values())):
            return SignOff(signers, index, day)
        if position < start or (position == start and line.text.startswith(ISSUER)):
            sign_off = SignOff(signers, index, day)
    signers = _signers_in(reversed(lines[1:]))
    if sign_off:
        return sign_off._replace(signers=sign_off.signers | signers)
    return SignOff(signers, max(signers), None) if signers else None


def _signers_in(lines: Iterable[tuple[int, Paragraph]]) -> dict[int, list[str]]:
    by_line = {}
    for index, line in lines:
        if line.cells or (names := _signers(line, line.text)) is None:
            break
        by_line[index] = names
    return by_line
