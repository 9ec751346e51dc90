"""Recognises a document, and finds its item and village by its first lines and file name."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from pathlib import PurePath

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.period import Period
from generator.core.values.village import Village
from generator.importer.documents.reading.text_source import SourceError, read_source
from generator.importer.documents.statements.read_statement import (
    INTERIM,
    statement_period,
    statement_titled,
)
from generator.importer.documents.statements.statement_rows import sides_of
from generator.importer.recognise.identity.recognise_item import item_of_tally
from generator.importer.recognise.table_identity import (
    CountyIndex,
    UnidentifiedTableError,
    item_of,
    villages_in,
)
from generator.read.documents.prose.frame import NOTICE_KINDS, Lines, read_masthead, read_sign_off
from generator.read.formats.cells.grid import Workbook
from generator.read.formats.cells.normalise_label import without_brackets
from generator.read.formats.office.text_blocks import Block, DocumentTable, Paragraph

# Title words that identify a document besides its item's title, the most specific first.
_TITLE_WORDS: Mapping[str, tuple[str, ...]] = {
    "village_rules": ("村规民约", "居民公约", "村民公约", "village rules"),
    "election": ("选举结果", "当选", "补选", "罢免", "换届"),
    "meeting": ("会议记录", "会议纪要", "会议决议", "会议决定", "大会决议"),
    "notice": ("通知", "公告", "通告", "启事", "提醒", "告知书", "倡议书"),
}
_FIRST_LINES = 6
_WORD = (".docx", ".docm", ".doc", ".wps")
_PLAIN = (".txt", ".md")
# Words that report an election's result, such as 得票 (votes received).
_RESULT = lazy_regex(r"得票|赞成票|当选为|当选(?:人员?)?(?:名单|如下)|有效票|收回选票|\d\s*票")
# The first line of a letter, such as 各位村民： (Dear villagers).
_SALUTATION = lazy_regex("[^：:。]{2,40}(?:[：:]|好[！!])")
_OF_TABLES = lazy_regex("金额|收入|支出|元|姓名|户主|数量")
# A separator of cells, but not the comma in 1,200.
_DELIMITED = lazy_regex(r"(?<!\d)[,;|]|[,;|](?!\d{3}\D)")


def identify_document(
    name: str, blocks: Sequence[Block], county_index: CountyIndex
) -> tuple[str, Village | None]:
    """Return the name of a text's item ("" if unknown) and its village, or None."""
    lines = [block.text for block in blocks if isinstance(block, Paragraph)]
    texts = [*_titles(blocks), PurePath(name).stem]
    village = _only_village([*texts, *lines[-3:]], county_index)
    documents = {name: versions for name, versions in county_index.items.items() if versions[-1].is_document}
    titled = [text for text in texts if statement_titled(text) and text not in lines][:1]
    paragraphs = [(position, block) for position, block in enumerate(blocks) if isinstance(block, Paragraph)]
    title = read_masthead(paragraphs).text
    index = CountyIndex(documents, county_index.villages)
    item = _item([title], index)
    if not item and "notice" in documents and _is_notice(title, blocks, paragraphs):
        item = "notice"
    item = item or _item([*lines[:_FIRST_LINES], *titled, PurePath(name).stem], index)
    rows = [row for block in blocks if isinstance(block, DocumentTable) for row in block.rows]
    item = item or item_of_tally(index, rows)
    full_text = "\n".join([*lines, *map(" ".join, rows)])
    if item == "notice" and "election" in documents and _is_election_result(texts, full_text):
        item = "election"
    elif item == "election" and "notice" in documents and _only_announces_election(lines, full_text):
        item = "notice"
    return item_for_period(item, period_named(name, blocks), county_index), village


def _only_village(texts: Sequence[str], county_index: CountyIndex) -> Village | None:
    """Return the one village that the texts name, or else the one office; None for none or several."""
    named = {village.slug: village for text in texts for village in villages_in(county_index, text)}
    # A village's document may mention its township, for example as the place where it is filed.
    villages = [village for village in named.values() if village.kind in ("village", "community")]
    if not villages:
        villages = list(named.values())
    return villages[0] if len(villages) == 1 else None


def _is_election_result(titles: Sequence[str], full_text: str) -> bool:
    return "选举" in "".join(titles) and _RESULT.search(full_text) is not None


def _only_announces_election(lines: Sequence[str], full_text: str) -> bool:
    """Return whether a text about an election is titled as a notice, and reports no result."""
    if not lines or _RESULT.search(full_text) or re.search("当选|选举日[:：]", full_text):
        return False
    return lines[0].endswith(_TITLE_WORDS["notice"]) and "结果" not in lines[0]


def period_named(name: str, blocks: Sequence[Block]) -> Period | None:
    """Return the period that the titles of a text name, or else the name of its file.

    Only a statement is for part of a year: the dates in a plan are those of its meetings.
    """
    titles = _titles(blocks)
    stem = PurePath(name).stem
    tables = (block for block in blocks if isinstance(block, DocumentTable))
    has_heading = any(sides_of(row) for table in tables for row in table.rows[:10])
    in_name = statement_period([stem])
    if has_heading and any(map(statement_titled, (*titles, stem))):
        if in_titles := statement_period(titles):
            return in_titles
        return in_name if in_name and in_name.kind != "day" else None
    named = (statement_period(titles[:1]), in_name)
    return next((period for period in named if period and period.kind == "year"), None)


def item_for_period(item: str, period: Period | None, county_index: CountyIndex) -> str:
    """Return the item of a statement for part of a year where ``period`` is one, else ``item``."""
    if period is None or INTERIM.get(item) not in county_index.items:
        return item
    # A balance on the last day of the year is the year's, whatever its title says.
    is_year_end = item == "balance_sheet" and (period.end.month, period.end.day) == (12, 31)
    return item if period.kind == "year" or is_year_end else INTERIM[item]


def title_texts(blocks: Sequence[Block]) -> tuple[str, ...]:
    """Return the titles and the last paragraphs, where a text names its village and its date."""
    return (*_titles(blocks), *[block.text for block in blocks if isinstance(block, Paragraph)][-3:])


def _titles(blocks: Sequence[Block]) -> list[str]:
    """Return the first paragraphs, and the cells that appear above a statement's heading."""
    texts = [block.text for block in blocks if isinstance(block, Paragraph)][:_FIRST_LINES]
    for index, block in enumerate(blocks[:_FIRST_LINES]):
        rows = block.rows[:_FIRST_LINES] if isinstance(block, DocumentTable) else ()
        heading = next((number for number, row in enumerate(rows) if sides_of(row)), None)
        if heading is not None:
            above = [text for row in rows[:heading] for text in row if text]
            return [*(block.text for block in blocks[:index] if isinstance(block, Paragraph)), *above]
    return texts


def _item(texts: Sequence[str], documents: CountyIndex) -> str:
    for text in texts:
        if "notice" in documents.items and re.search("关于.*通知$|[民公]约.*[公通]告$", text):
            return "notice"
        for item, words in _TITLE_WORDS.items():
            if item in documents.items and any(word in text.lower() for word in words):
                return item
        if statement_titled(text) in documents.items:
            return statement_titled(text)
        try:
            return item_of(documents, [text])[0]
        except UnidentifiedTableError:
            continue
    return ""


def may_be_document(name: str) -> bool:
    """Return whether a file is a Word or text file, going by its name."""
    return PurePath(name).suffix.lower() in (*_WORD, *_PLAIN)


def is_document_text(name: str, content: bytes, county_index: CountyIndex, item: str = "") -> bool:
    """Return whether a Word or text file is a document, and not a ledger or list; ``item`` may be ""."""
    if not may_be_document(name):
        return False
    suffix = PurePath(name).suffix.lower()
    try:
        blocks = read_source(name, content)
    except SourceError:
        return suffix in _WORD
    lines = [block.text for block in blocks if isinstance(block, Paragraph)]
    delimited = [line for line in lines if _DELIMITED.search(line) and "。" not in line]
    is_delimited = suffix in _PLAIN and len(delimited) > 1
    if not is_delimited and not any(isinstance(block, DocumentTable) for block in blocks):
        return bool(blocks) or suffix in _WORD
    if item in county_index.items:
        return county_index.items[item][-1].is_document and not is_delimited
    item_name = identify_document(name, blocks, county_index)[0]
    if is_delimited:
        return False
    if not item_name:
        return _is_letter(blocks) and not _names_table(lines[:2], county_index)
    if any(re.search("通[知告]$", line) for line in lines[:2]):
        return True
    has_prose = any(line.endswith(("。", "：")) for line in lines)
    return not _names_table(lines[:2], county_index) and (item_name != "notice" or has_prose)


def _is_notice(title: str, blocks: Sequence[Block], paragraphs: Lines) -> bool:
    """Return whether a text without a ledger or list is titled as a notice, or addressed and signed."""
    if any(isinstance(block, DocumentTable) for block in blocks) and not _is_letter(blocks):
        return False
    first = next((line.text for _n, line in paragraphs if re.search("[：:。，,！!]", line.text)), "")
    is_addressed = _SALUTATION.fullmatch(first) and read_sign_off(paragraphs)
    return bool(is_addressed) or without_brackets(title)[0].endswith((*NOTICE_KINDS, "信"))


def _is_letter(blocks: Sequence[Block]) -> bool:
    """Return whether sentences lead up to the first table, and that is about neither money nor persons."""
    first, table = next(
        (index, block) for index, block in enumerate(blocks) if isinstance(block, DocumentTable)
    )
    above = (block.text for block in blocks[:first] if isinstance(block, Paragraph))
    has_prose = any(text.endswith(("。", "：")) for text in above)
    return has_prose and not any(_OF_TABLES.search(text) for row in table.rows[:2] for text in row)


def _names_table(titles: Sequence[str], county_index: CountyIndex) -> bool:
    """Return whether the longest name of an item in the titles is that of a table."""
    named = [
        (len(word), not item.is_document)
        for *_earlier, item in county_index.items.values()
        for word in (item.title, *item.called, *item.schemes.values())
        if any(word in title for title in titles)
    ]
    return max(named, default=(0, False))[1]


def statement_sheets(workbook: Workbook) -> list[str]:
    """Return the visible sheets of a workbook that are statements, by their titles and headings."""
    names = []
    for grid in workbook.grids:
        top = [[cell.text for cell in row] for row in grid.rows[:_FIRST_LINES]]
        is_titled = any(
            statement_titled(text) for text in (grid.name, *(cell_text for row in top for cell_text in row))
        )
        if is_titled and not grid.is_hidden and any(map(sides_of, top)):
            names.append(grid.name)
    return names
