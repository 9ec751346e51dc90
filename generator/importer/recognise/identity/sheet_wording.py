"""Finds the words in a table's titles and names that are not recognised, and asks the clerk about them.


The rows cannot distinguish a list of payments from a list of applicants, so every word around them must be
known. A word missing here only causes a question. A *draft* is a parsed table that is not written yet.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.resource import RegisterKind
from generator.importer.recognise.identity.batch_address import stored_slug
from generator.importer.recognise.identity.misfiled_sheets import is_accepted
from generator.importer.recognise.identity.path_parts import read_part
from generator.importer.recognise.identity.recognise_item import headings_identify
from generator.importer.recognise.import_context import SheetContext
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.recognise.table_identity import CountyIndex
from generator.privacy.detectors.person_names import names_person
from generator.read.formats.cells.filing_words import OF_ANY_TABLE, OF_SPLIT_TABLES
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.quoting import is_long_number, share_words
from generator.read.grids.cell_findings import HIDDEN, CellFinding
from generator.read.grids.titles.sheet_texts import SheetText, Where
from generator.read.grids.titles.title_answers import ACCEPT, TOPIC

UNREAD = "sheet-words-unread"
# A clerk answers with --map 标题:words=照收.
CONFIRMATION = (TOPIC, ACCEPT)
_OF_PAYMENTS = lazy_regex(
    "补[贴助]|津贴|资金|惠[农民]|一卡通|到户|分户|农户|人员|对象|老年?人|享受|领取|[兑实]付|实发"
)
_OF_STATES = lazy_regex("截[至止]|[年月季][末底]|(?<= )[末底]")
_OF_BOOKS = lazy_regex("收[入支]|[支付]出|开支|存款|[上中下]旬|[上下]半月")
_COPY = lazy_regex(r"\([0-9]+\)")
# These labels introduce a signature, or a value that has its own check.
_USUAL_LABEL = lazy_regex(
    r"(?:[人长员任]|书记|会计|出纳|[制填]表|填报|编制|[审复]核|审批|经[办手]|监督|单位|名称|电话|日期?|时间|公[示开]期.?"
    r"|标准|依据|号|[村组镇乡]别?|村名|[合总]计|[人户]数|金?额|结[余转存]|账户|章)(?:\(.*\))?$"
)
_REGION = lazy_regex(r"[\u4e00-\u9fff]{2,}(?<![各全本到分])(?:乡|(?<!乡)镇|街道|苏木|县|旗)(?![^\W\d_])")
_CITY = lazy_regex(r"[\u4e00-\u9fff]{2,}(?<![社片小])[市区](?= )")


def with_checked_wording(
    draft: ParsedTable, texts: Sequence[SheetText], grid: Grid, sheet: SheetContext
) -> ParsedTable:
    """Return ``draft`` with its ``subject``, and a finding for each text that is not wholly understood."""
    index = sheet.context.directory
    first = next((text for text in texts if text.where is Where.TITLE), None)
    describing = [text for text in texts if _may_describe_table(text, is_first=text is first)]
    describing = [text for text in describing if not _is_in_upper_header(text, grid)]
    outer = [SheetText(Where.FOLDER, normalise_label(name)) for name in sheet.asked.outer_folders or ()]
    is_picked = sheet.asked.outer_folders is None
    subject: set[str] = set()
    doubts: dict[str, SheetText] = {}
    for number, text in enumerate((*describing, *outer)):
        is_outer = number >= len(describing)
        rest = read_part(without_county(text.value, index), index).rest
        unknown = [word for word in _unknown(rest, draft) if not _announces_correction(word, draft, sheet)]
        if is_outer or is_picked:
            # A file picked by hand, or an outer folder, may have any ASCII name, such as "Downloads".
            unknown = [word for word in unknown if not word.isascii()]
        if not is_outer:
            subject.update(_subject_words(text, rest, unknown, draft, is_picked=is_picked))
        is_mere_name = is_outer or (is_picked and text.where is Where.FILE and _is_full_title(first, draft))
        if unknown and is_picked and text is first and draft.item.layout == "register":
            is_mere_name = headings_identify(index, grid, draft.village, draft.item.name)
        if not _is_of_persons(draft) and (is_mere_name or _has_date_column(draft)):
            # The rows, columns or title already say what the table is.
            unknown = _years_and_regions(text, rest, unknown, index)
        if unknown and not is_accepted(text.text, draft.item, draft.village, sheet):
            doubts.setdefault("、".join(unknown), text)
    findings = (*draft.findings, *_questions(doubts, draft, sheet))
    return replace(draft, findings=findings, subject=frozenset(subject))


def _announces_correction(word: str, draft: ParsedTable, sheet: SheetContext) -> bool:
    """Return whether a word only says what the register will say: that a stored list is corrected."""
    return (
        word == RegisterKind.CORRECTED
        and draft.item.pays_in_batches
        and stored_slug(draft, sheet) is not None
    )


def _is_of_persons(draft: ParsedTable) -> bool:
    return draft.item.schema.name_of("person") is not None


def _has_date_column(draft: ParsedTable) -> bool:
    """Return whether the item has a date column that the importer did not have to add to the sheet."""
    day = draft.item.schema.name_of("date")
    added = {column.name for columns in draft.added for column in columns.columns.values()}
    return day is not None and day not in added


def _is_full_title(text: SheetText | None, draft: ParsedTable) -> bool:
    """Return whether a title names both the table's village and its item."""
    title = text.value if text else ""
    item_names = (draft.item.title, *draft.item.called)
    return draft.village.name in title and any(name in title for name in item_names)


def _subject_words(
    text: SheetText, rest: str, unknown: Sequence[str], draft: ParsedTable, *, is_picked: bool
) -> Sequence[str]:
    """Return the words of a text that may distinguish this table from another of its item and period.

    ``rest`` is the text without places and times, and ``unknown`` are its unrecognised words.
    """
    if _is_lone_name(text):
        return ()
    if not _is_of_persons(draft):
        return () if is_picked else unknown
    words = _uncovered(rest, [OF_SPLIT_TABLES.finditer(rest), *_found(_names(draft), rest)])
    if not is_picked and text.where in (Where.FILE, Where.TAB):
        words += _COPY.findall(text.value)
    return words


def _years_and_regions(text: SheetText, rest: str, unknown: Sequence[str], index: CountyIndex) -> list[str]:
    """Return only the words that may put a table in another year or another place."""
    years = [word for word in unknown if text.where is Where.TAB and "年" in word]
    return [*years, *_regions(text.value, rest, index)]


def without_county(text: str, index: CountyIndex) -> str:
    """Return ``text`` without the county's name, and the province and city before it."""
    name = re.escape(normalise_label(index.name))
    return re.sub(f"(?:^.{{2,3}}省)?(?:(?:^|(?<=省)).{{2,3}}[市州])?{name}", "-", text) if name else text


def _may_describe_table(text: SheetText, *, is_first: bool) -> bool:
    """Return whether a text may say what the table is; notes and signatures have their own checks."""
    if text.where is not Where.TITLE:
        return text.where is Where.TAB or text.is_name
    if text.label:
        return not text.is_note and (text.is_of_scheme or not _USUAL_LABEL.search(text.label))
    return is_first or not text.is_note


def _is_in_upper_header(text: SheetText, grid: Grid) -> bool:
    """Return whether a title is in a row whose cells mostly reword the headings below them."""
    if text.where is not Where.TITLE or text.row is None or text.row + 1 >= len(grid.rows):
        return False
    pairs = zip(grid.rows[text.row], grid.rows[text.row + 1], strict=False)
    reworded = [share_words(upper.text, lower.text) for upper, lower in pairs if not upper.is_blank]
    return sum(reworded) > 1 and 2 * sum(reworded) > len(reworded)


def _is_lone_name(text: SheetText) -> bool:
    return text.where is Where.TITLE and names_person(text.value)


def _names(draft: ParsedTable) -> set[str]:
    """Return the names of a table's item and scheme, and of the groups in its rows."""
    item = draft.item
    group = draft.item.schema.name_of("group")
    groups = {normalise_label(record.cells[group]) for record in draft.records} if group else set()
    groups |= {name.removesuffix("组") for name in groups}
    # " 组" is what remains of a group such as 竹园组 once the name of the village 竹园 has been removed.
    scheme = normalise_label(item.scheme_named(draft.slug))
    return {item.name, item.title, draft.slug, scheme, *groups, " 组"}


def _unknown(rest: str, draft: ParsedTable) -> list[str]:
    item = draft.item
    roles = ("account", "entity", "category") if item.layout == "statement" else ("account", "entity")
    values = (
        value
        for field in item.schema.fields
        if field.role in roles
        for value in field.constraints.get("enum", ())
    )
    # Names get shortened: 耕地补贴.
    names = (item.title, item.scheme_named(draft.slug))
    bigrams = (name[start : start + 2] for name in names for start in range(len(name) - 1))
    of_kind = _OF_PAYMENTS if item.schema.name_of("person") else _OF_STATES
    patterns = (OF_SPLIT_TABLES, OF_ANY_TABLE, _OF_BOOKS if item.layout == "ledger" else of_kind)
    general = item.open_schemes.general if item.open_schemes else ()
    words = (*_names(draft), *general, *item.called, *item.schemes.values(), *values, *bigrams)
    return _uncovered(rest, [*(pattern.finditer(rest) for pattern in patterns), *_found(words, rest)])


def _found(words: Iterable[str], text: str) -> list[Iterator[re.Match[str]]]:
    return [re.finditer(re.escape(word), text) for word in words if word and word in text]


def _uncovered(text: str, matches: Iterable[Iterable[re.Match[str]]]) -> list[str]:
    known = {
        position
        for pattern_matches in matches
        for match in pattern_matches
        for position in range(*match.span())
    }
    return re.findall(
        r"[^\W_]+", "".join(" " if position in known else letter for position, letter in enumerate(text))
    )


def _regions(text: str, rest: str, index: CountyIndex) -> list[str]:
    """Return the townships and counties in ``rest``, from which this county's own are gone."""
    offices = (office.name for office in index.villages if office.kind in ("county", "township"))
    is_ours = any(name and name in text for name in (index.name, *offices))
    return [*_REGION.findall(rest), *([] if is_ours else _CITY.findall(rest))]


def _questions(
    doubts: dict[str, SheetText], draft: ParsedTable, sheet: SheetContext
) -> Iterator[CellFinding]:
    answers = sheet.context.answers(draft.village, draft.item.name)
    person = draft.item.schema.name_of("person")
    code = UNREAD if sheet.asked.outer_folders is None else "sheet-words-unknown"
    for words, text in doubts.items():
        listed_names = (record.cells[person] for record in draft.records) if person else ()
        is_personal = (
            is_long_number(words)
            or sheet.context.hides(words)
            or _is_lone_name(text)
            or any(name in words for name in filter(None, listed_names))
        )
        if answers.given.get((TOPIC, words)) == ACCEPT:
            answers.learn(TOPIC, words, ACCEPT)
        elif answers.answer(TOPIC, words) != ACCEPT:
            item = draft.item.scheme_named(draft.slug) or draft.item.title
            message_args = {
                "words": HIDDEN if is_personal else words,
                "village": draft.village.name,
                "item": item,
            }
            yield sheet.reporter.finding(code, text.row, text.column, under=None, **message_args)
