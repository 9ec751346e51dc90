"""Decides whether a title or a note says that a record is not what its path says.

One reading serves ledgers, subsidies, elections and rules, whether they are committed or imported. A title
says what the record is, except in what it only mentions. A note counts only if it speaks of the whole record.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from generator.core.values.item import DisclosureItem
from generator.core.values.record_text import RecordText, TextRole
from generator.core.values.village import Village
from generator.read.formats.cells.meanings.matcher import MeaningWords, clauses_of
from generator.read.formats.cells.title_dates import without_times
from generator.read.grids.schema_roles import reports_accounts
from generator.read.grids.titles.text_clauses import (
    WHOLE_TABLE,
    is_named_in,
    note_clauses,
    standing_clauses,
    title_clauses,
)
from generator.read.grids.titles.unclear_notes import unclear_words

OTHER_BOOK = "sheet-other-book"
OTHER_BODY = "sheet-other-body"
OTHER_LIST = "sheet-other-list"
_NOT_FINAL = "sheet-not-final"
_UNCLEAR = "sheet-note-unclear"
# The name under which each finding's message quotes the words.
_FACTS = {OTHER_BOOK: "book", OTHER_BODY: "body", OTHER_LIST: "word", _NOT_FINAL: "word"}

_ACTUAL = MeaningWords("actual")
_BODY = MeaningWords("other_body")
_BOOK = MeaningWords("other_book")
_CASH_BOOK = MeaningWords("cash_book")
_DRAFT = MeaningWords("draft")
_NOT_RECIPIENTS = MeaningWords("not_recipients")
_NOT_RESULTS = MeaningWords("not_results")
_PLACE = MeaningWords("place")
_PLAN = MeaningWords("plan")
_REJECTED = MeaningWords("rejected")

_TITLES = (TextRole.TITLE, TextRole.SUBTITLE)
_TITLES_AND_NAMES = (*_TITLES, TextRole.NAME)
_TITLES_AND_NOTES = (*_TITLES, TextRole.NOTE)
_ANY_BUT_OWNERS = (*_TITLES, TextRole.NAME, TextRole.NOTE)
# The characters after a body's word in which the name of a Chinese place may end, as in 大庙湾镇.
_PLACE_ENDING = 2


class TitleObjection(NamedTuple):
    """The finding that a ``text`` gives rise to."""

    code: str
    facts: dict[str, str]
    text: RecordText


@dataclass(frozen=True, slots=True)
class _Meaning:
    """Words that give the finding ``code`` in texts of these ``roles``, except beside those of ``unless``."""

    words: MeaningWords
    code: str
    roles: tuple[TextRole, ...]
    unless: MeaningWords | None = None
    # Whether the words count even in a title only if they speak of the whole record, as in a note.
    is_strict: bool = False


_OF_ACCOUNTS = (
    _Meaning(_PLAN, OTHER_BOOK, _ANY_BUT_OWNERS, unless=_ACTUAL),
    _Meaning(_BOOK, OTHER_BOOK, _TITLES_AND_NAMES, unless=_CASH_BOOK),
    _Meaning(_BODY, OTHER_BODY, tuple(TextRole)),
    _Meaning(_REJECTED, _NOT_FINAL, _TITLES_AND_NOTES),
    _Meaning(_DRAFT, _NOT_FINAL, _TITLES_AND_NOTES),
)
_OF_PAYMENTS = (
    _Meaning(_PLAN, OTHER_LIST, _ANY_BUT_OWNERS, unless=_ACTUAL),
    _Meaning(_NOT_RECIPIENTS, OTHER_LIST, _ANY_BUT_OWNERS, unless=_ACTUAL),
    _Meaning(_REJECTED, OTHER_LIST, _ANY_BUT_OWNERS),
    _Meaning(_DRAFT, _NOT_FINAL, _TITLES_AND_NOTES),
)
_PAID_BY_OTHER_BODY = _Meaning(_BODY, OTHER_BODY, _TITLES)
# Another body's election or rules are published as what they are.
_OF_ELECTIONS = (
    _Meaning(_NOT_RESULTS, _NOT_FINAL, _TITLES),
    *(_Meaning(words, _NOT_FINAL, _TITLES_AND_NOTES) for words in (_REJECTED, _DRAFT, _PLAN)),
)
_OF_RULES = tuple(_Meaning(words, _NOT_FINAL, _TITLES_AND_NOTES) for words in (_REJECTED, _DRAFT))
# Other tables may well list what was cancelled, and a plan may be published as a draft.
_OF_OTHER_TABLES = tuple(
    _Meaning(words, _NOT_FINAL, _TITLES_AND_NOTES, unless=_PLAN, is_strict=True)
    for words in (_REJECTED, _DRAFT)
)


def meaning_objections(
    texts: Sequence[RecordText], item: DisclosureItem, slug: str, village: Village | None
) -> Iterator[TitleObjection]:
    """Yield an objection for each text that names a plan, another book or body, or a status."""
    own_names = _own_names(item, village)
    is_cash_book = any(_CASH_BOOK.find(text.text) for text in texts if text.role is TextRole.TITLE)
    for meaning in _meanings_of(item, slug):
        if meaning.words is _BOOK and is_cash_book:
            continue
        for text in texts:
            if text.role in meaning.roles and (words := _words_in(text, meaning, own_names)):
                yield TitleObjection(meaning.code, {_FACTS[meaning.code]: words}, text)


def unclear_objections(
    texts: Sequence[RecordText], item: DisclosureItem, slug: str, village: Village | None
) -> Iterator[TitleObjection]:
    """Yield an objection for each text that may overturn its record in unknown words.

    This applies only to accounts, payments, elections and rules. It is the last resort: ask it only about a
    record that has no other error.
    """
    meanings = _meanings_of(item, slug)
    if meanings is _OF_OTHER_TABLES:
        return
    own_names = _own_names(item, village)
    for text in texts:
        if meanings is _OF_ELECTIONS and _is_count(text):
            continue
        unnamed = text._replace(text=_without_names(text.text, own_names))
        if words := unclear_words(unnamed, is_of_rules=meanings is _OF_RULES):
            yield TitleObjection(_UNCLEAR, {"word": words}, text)


def reports_money(item: DisclosureItem) -> bool:
    """Return whether the village's figures add up the records of ``item``."""
    return not item.is_document and _meanings_of(item, "") is not _OF_OTHER_TABLES


def _is_count(text: RecordText) -> bool:
    """Return whether a note is a label and a number, as a tally's "Not returned: 9" is."""
    _label, colon, number = text.text.rpartition(":")
    return bool(colon) and number.strip().isdigit()


def _own_names(item: DisclosureItem, village: Village | None) -> list[str]:
    """Return the names of the item's schemes and of the village, whose words mean nothing by themselves."""
    return [*item.schemes.values(), *([village.name] if village else [])]


def _without_names(text: str, names: Sequence[str]) -> str:
    for name in names:
        text = text.replace(name, " ")
    return text


def _meanings_of(item: DisclosureItem, slug: str) -> Sequence[_Meaning]:
    schema = item.schema
    if item.is_document:
        return _OF_ELECTIONS if item.layout == "election" else _OF_RULES
    if reports_accounts(schema):
        return _OF_ACCOUNTS
    is_list = schema.name_of("person") and schema.name_of("amount")
    if is_list and slug not in item.schemes:
        # An association may pay a scheme that the village names itself.
        return _OF_PAYMENTS
    if is_list or item.name == "subsidy_totals":
        return (*_OF_PAYMENTS, _PAID_BY_OTHER_BODY)
    return _OF_OTHER_TABLES


def _words_in(text: RecordText, meaning: _Meaning, own_names: Sequence[str]) -> str:
    """Return the words by which ``text`` gives the whole record the ``meaning``, or ""."""
    if not meaning.words.candidates([text.text]):
        return ""
    written = _without_names(text.text, own_names)
    if meaning.unless and meaning.unless.find(meaning.words.removed_from(written)):
        return ""
    text = text._replace(text=written)
    clauses = [] if meaning.is_strict else title_clauses(text)
    if meaning.words is _BODY:
        return _body_in(text, clauses)
    in_title = (meaning.words.find(clause) for clause in clauses if is_named_in(clause, meaning.words))
    return next(filter(None, in_title), "") or _said_of_whole(text, meaning.words)


def _body_in(text: RecordText, clauses: Sequence[str]) -> str:
    """Return the kind of body that the ``clauses`` of a title name, or that a note gives the record to."""
    if text.role is TextRole.NOTE:
        clauses = [clause for clause in note_clauses(text, _BODY) if WHOLE_TABLE.find(text.text)]
    for clause in clauses:
        _before, words, after = _BODY.partition(clause)
        # Places are named after temples and farms too: 大庙镇, Temple Village.
        next_word = after.split()[0] if after.startswith(" ") and after.strip() else after[:_PLACE_ENDING]
        is_place = _PLACE.find(next_word)
        if is_named_in(clause, _BODY) and not is_place:
            return words
    return ""


def _said_of_whole(text: RecordText, words: MeaningWords) -> str:
    """Return the words if a clause says them of the whole record, or is nothing but those words.

    "These figures are estimates" and "Draft" count. "The budget is in the office" and "3 rejected" do not.
    """
    for clause in clauses_of(without_times(text.text)):
        before, matched, after = words.partition(clause)
        is_subject = WHOLE_TABLE.is_all_of(before) or WHOLE_TABLE.find_at_start(before)
        is_object = WHOLE_TABLE.is_all_of(after)
        rest = f"{WHOLE_TABLE.without_start(before)} {matched}{after}"
        if (is_subject or is_object) and is_named_in(rest, words):
            return matched
    for clause in standing_clauses(text):
        if words.is_all_of(clause):
            return words.find_clause(clause)
        if words.find(clause) and not WHOLE_TABLE.without_start(words.removed_from(clause)):
            return words.find(clause)
    return ""
