"""Finds where each group's block begins in a list of persons.

A group is a villagers' group (村民小组). Its *block* is a run of rows below a *caption*, which is a line that
names the group. ``draft`` is the column mapping in progress.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.group_titles import numbered_groups
from generator.read.formats.cells.normalise_label import normalise_label, without_brackets
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.heading.footers import is_footer
from generator.read.grids.heading.header_rows import GroupStart, is_serial_heading
from generator.read.grids.heading.row_kinds import RowKind, is_end_mark, role_of, total_word
from generator.read.grids.heading.split_tables import row_texts
from generator.read.grids.rows.group_names import group_in_titles, is_group_name
from generator.read.grids.titles.sheet_texts import SheetText, Where, texts_in

# The number before a caption, such as 一、 or (2).
_OUTLINE = lazy_regex(r"^(?:[一二三四五六七八九十0-9]{1,2}[、.]|\([一二三四五六七八九十0-9]{1,2}\))")
# A numbered group that is not called 组, such as 三社, 第2生产队 or "Team No. 4".
_NUMBERED = lazy_regex(
    r"第?[一二三四五六七八九十0-9]{1,3}(?:农业|经济|生产)?[社队](?![区员长会保])|(?i:(?:group|team)(?:no\.?)?([0-9]{1,2}))"
)
# The name of a hamlet, such as 李家湾.
_HAMLET = lazy_regex(r"[\u3400-\u9fff]{1,4}(?:[庄屯寨湾坝沟坪岭坡塘冲堡营]|自然村)")
# These end like the name of a group, but are offices or stand for no group in particular.
_NO_GROUP = lazy_regex(
    "(?:合作|[经农]?联|信用|供销)社$|(?:理财|监督|领导|工作|审核|评议)小?[组队]$|^(?:[各全本]|未?分|[村居]民小?|小)组$"
)
# A seal, a count or a page number says nothing about what the rows below are.
_PLAIN_NOTE = lazy_regex(
    r"(?:加?盖|公|签)+章|章|(?i:seal(?:ed)?|stamp(?:ed)?|cont(?:inued|\.))|续.?|第?[0-9]+页"
    r"|(?:[共合小计:,、]|[0-9.]+(?:[户人名亩元]|(?i:households?|people)))+"
)
_USUAL_UNITS = lazy_regex("(?:金额|面积|计量)?单位:[元亩人户、,/]+")
_PUNCTUATION = ":-—,、·"


class _Caption(NamedTuple):
    """The ``group`` that a row names. If it ``is_understood``, the row says nothing else that matters."""

    group: str
    is_understood: bool


def mark_groups(draft: BlockDraft) -> None:
    """Give a finished plan the rows at which the group changes. ``draft`` spans the whole table."""
    blocks = draft.plan.blocks
    draft.columns = [column for block in blocks for column in block.columns]
    by_address = tuple(GroupStart(row, group) for row, group in draft.plan.address_groups.items())
    starts = _group_starts(draft) or by_address
    blocks[:] = [block._replace(groups=starts) for block in blocks]


def _group_starts(draft: BlockDraft) -> tuple[GroupStart, ...]:
    """Return the rows at which the group changes. Rows that follow a finished block have no group."""
    schema = draft.vocabulary.schema
    first = _titled_group(draft)
    starts = list(_later_starts(draft, first))
    if not starts and not draft.answers.is_record and _group_in_titles(draft, draft.table.titles):
        return ()  # the importer fills in a title's group for the whole list, and tells the clerk
    if first:
        starts.insert(0, GroupStart(draft.table.heading.row, first))
    if not any(start.group for start in starts):
        return ()
    if not draft.in_role("group"):
        draft.plan.inferred.add(str(schema.name_of("group")))
    return tuple(starts)


def _titled_group(draft: BlockDraft) -> str:
    for row in reversed(draft.table.title_rows):
        if caption := _caption_in(draft, row):
            return caption.group
    return ""


def _later_starts(draft: BlockDraft, first: str) -> list[GroupStart]:
    """Return the starts below the header. ``first`` is the group that the titles name."""
    starts: list[GroupStart] = []
    group = first
    is_new = True  # no entry has followed the latest start
    is_summed = False
    for row in sorted({*draft.table.rows, *draft.table.repeated}):
        cells = draft.grid.rows[row]
        if word := total_word(cells):
            # The total of a page (页) does not end a group.
            is_summed = "页" not in word and not is_new
        elif _is_entry(draft, row):
            # A title may speak for all sections of a list, but a caption only for the rows above its total.
            is_after_section = is_summed and (starts or row - 1 in draft.table.repeated)
            has_ended = is_after_section or _restarts(draft, row)
            if group and has_ended and not is_new:
                group = ""
                starts.append(GroupStart(row, group))
            is_new = False
            is_summed = False
        elif caption := _caption_in(draft, row):
            group = caption.group
            starts.append(GroupStart(row, group, is_caption=caption.is_understood))
            is_new = True
        elif group and not is_new and row not in draft.table.repeated and _is_unknown_line(draft, row):
            group = ""
            starts.append(GroupStart(row, group))
    return starts


def _is_entry(draft: BlockDraft, row: int) -> bool:
    filled = [cell for cell in draft.grid.rows[row] if not cell.is_blank]
    if len(filled) < 2:
        return False
    if any(figure_in(cell) is not None for cell in filled):
        return True
    person = draft.in_role("person")
    name = draft.grid.rows[row][person.column].text if person else ""
    has_label = any(":" in normalise_label(cell.text) for cell in filled)
    return bool(name.strip()) and not has_label and row not in draft.table.repeated


def _restarts(draft: BlockDraft, row: int) -> bool:
    """Return whether an entry has the row number 1."""
    serial = next(filter(is_serial_heading, draft.labels), None)
    return serial is not None and figure_in(draft.grid.rows[row][serial.column]) == 1


def _is_unknown_line(draft: BlockDraft, row: int) -> bool:
    """Return whether a row is a lone text, which may be the caption of a group in words that are unknown."""
    texts = row_texts(draft.grid, row)
    if role_of(draft.grid.rows[row], len(draft.labels), ()) is not RowKind.LONE:
        return False
    return not is_end_mark(texts) and not texts[0].strip().isdecimal()


def _caption_in(draft: BlockDraft, row: int) -> _Caption | None:
    texts = list(texts_in(draft.grid, [row], Where.LINE))
    named = [(text, caption) for text in texts if (caption := _caption_of(draft, text))]
    if len({caption.group for _text, caption in named}) != 1:
        return None
    caption_text, caption = named[0]
    is_plain = all(_says_nothing_new(draft, text) for text in texts if text is not caption_text)
    return _Caption(caption.group, caption.is_understood and is_plain)


def _says_nothing_new(draft: BlockDraft, text: SheetText) -> bool:
    """Return whether a text beside a caption is a signature, the usual units, or a repetition of a title."""
    if is_footer(text.text) or _USUAL_UNITS.fullmatch(text.text) or _is_own_place(draft, text.value):
        return True
    return text.text in normalise_label("".join(draft.table.titles))


def _caption_of(draft: BlockDraft, text: SheetText) -> _Caption | None:
    field = draft.vocabulary.field_called(text.label) if text.label else None
    is_labelled = field is not None and field.role == "group"
    if text.label and not (is_labelled or text.is_of_owner or is_group_name(text.label)):
        return None
    words, notes = without_brackets(
        _OUTLINE.sub("", text.value if is_labelled or text.is_of_owner else text.text)
    )
    meaningful = [note for note in notes if not _PLAIN_NOTE.fullmatch(note)]
    words = "".join((words, *meaningful)).strip(_PUNCTUATION)
    rest = _after_village(draft, words).strip(_PUNCTUATION)
    if is_labelled and rest and not meaningful:
        return _Caption(rest, True)
    if _is_whole_name(draft, rest, text, follows_village=rest != words):
        return _Caption(rest, True)
    group = _group_in_titles(draft, [words]) or _sole_numbered(words)
    if not group:
        return None
    # The words around the name must repeat the title. Others may state another village or subsidy.
    before, _group, after = words.partition(group)
    if english := _NUMBERED.search(words):
        before, _group, after = words.partition(english[0])
    return _Caption(group, _repeats_titles(draft, before) and _repeats_titles(draft, after))


def _is_whole_name(draft: BlockDraft, words: str, text: SheetText, *, follows_village: bool) -> bool:
    """Return whether ``words`` are only the name of a group or a hamlet."""
    if _NO_GROUP.search(words) or "村" in words.replace("村民", "").replace("自然村", ""):
        return False
    if follows_village and _HAMLET.fullmatch(words):
        return True
    person = draft.in_role("person")
    may_be_person = person is not None and text.column == person.column and words.endswith(("社", "队"))
    if may_be_person and not _NUMBERED.fullmatch(words):
        return False
    return is_group_name(words) or words in numbered_groups(words)


def _sole_numbered(words: str) -> str:
    """Return the one numbered 社, 队 or English group in ``words``, or ""."""
    matches = list(_NUMBERED.finditer(words))
    if len(matches) != 1:
        return ""
    match = matches[0]
    # Normalising removed the spaces from an English name, so "group2" becomes "Group 2" again.
    return f"{match[0][: match.start(1) - match.start()].capitalize()} {match[1]}" if match[1] else match[0]


def _group_in_titles(draft: BlockDraft, texts: Sequence[str]) -> str:
    item = draft.answers.item
    schemes = (item.title, *item.called, *item.schemes.values()) if item else ()
    return group_in_titles(texts, draft.answers.village_name, schemes)


def _after_village(draft: BlockDraft, words: str) -> str:
    """Return ``words`` without the list's own village and the places before it."""
    village = draft.answers.village_name
    return words.rpartition(village)[2] if village else words


def _is_own_place(draft: BlockDraft, words: str) -> bool:
    return not _after_village(draft, without_brackets(words)[0]).strip(_PUNCTUATION)


def _repeats_titles(draft: BlockDraft, words: str) -> bool:
    village = draft.answers.village
    if village and words.lower().strip(_PUNCTUATION).removesuffix("village") == village.slug:
        return True
    titles = without_brackets("".join(draft.table.titles))[0]
    return _is_own_place(draft, words) or words.strip(_PUNCTUATION) in titles
