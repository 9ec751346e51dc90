"""Finds the published rows that contain given words and amounts."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal

from generator.audit.flags.record_index import IndexedRow, searchable_text
from generator.core.values.village import Village
from generator.desk.stores.desk_flags import ListedRecord
from generator.privacy.detectors.masking import masked_cells
from generator.read.formats.cells.amounts import read_amount
from generator.read.record_path import RecordPath
from generator.render.parts.place_names import place_name, short_names

# A number that is not part of a date or of a voucher's number.
_NUMBER = re.compile(r"(?:^-|(?<![0-9.-]))([0-9]+(?:\.[0-9]+)?)(?![0-9.-])")
_EXCERPT = 60
_CURRENCY_WORDS = ("yuan", "rmb", "cny", "¥", "￥", "元")


@dataclass(frozen=True, slots=True)
class FoundCell:
    """A cell of a row that was found; a long ``text`` is cut down to the part around the match."""

    heading: str
    text: str
    is_match: bool


@dataclass(frozen=True, slots=True)
class FoundRow:
    """A row that matches every term. ``key`` is "" for a row of a document."""

    record: RecordPath
    key: str
    cells: Sequence[FoundCell]


@dataclass(frozen=True, slots=True)
class _Term:
    """A word, or an ``amount``. Every matching cell contains ``text``."""

    text: str
    amount: Decimal | None = None

    def matches(self, cell: str) -> bool:
        if self.amount is None:
            return self.text in searchable_text(cell)
        return self.amount in map(Decimal, _NUMBER.findall(cell))


def search_rows(
    query: str, records: Iterable[ListedRecord], villages: Iterable[Village]
) -> Iterator[FoundRow]:
    """Yield the rows that match all terms of ``query``, in the order of ``records``.

    Beside other terms, any form of a village's name matches every row of that village.
    """
    words = searchable_text(query).split()
    all_terms = _read_terms(words)
    terms_by_village = {village.folder: _read_terms(_without_name(words, village)) for village in villages}
    for path, record in records:
        terms = terms_by_village.get(path.village) or all_terms
        for row in record.rows_with([term.text for term in terms]):
            if cells := _matching_cells(row, terms):
                yield FoundRow(path, row.key, cells)


def _without_name(words: Sequence[str], village: Village) -> list[str]:
    """Return ``words`` without the longest form of the village's name that they have."""
    text = f" {' '.join(words)} "
    names = (village.name, place_name(village), village.slug, *short_names(village.name))
    forms = [f" {searchable_text(name)} " for name in sorted(names, key=len, reverse=True)]
    if not village.name.isascii():
        # Chinese has no spaces, so the full name may be joined to the next word.
        forms.append(f" {searchable_text(village.name)}")
    form = next((form for form in forms if form in text), " ")
    return text.replace(form, " ", 1).split()


def _read_terms(words: Sequence[str]) -> list[_Term]:
    """Return a term for each word. The currency beside an amount is not in the amount's cell."""
    terms = [_read_term(word) for word in words]
    if all(term.amount is None for term in terms):
        return terms
    return [term for term in terms if term.text not in _CURRENCY_WORDS]


def _read_term(word: str) -> _Term:
    plain = unicodedata.normalize("NFKC", word)
    # A word with a leading zero, such as the voucher number 0012, is searched for as text.
    amount = read_amount(plain) if re.search("[0-9]", plain) and not re.match("0[0-9]", plain) else None
    if amount is None:
        return _Term(word)
    number = abs(amount.number)
    return _Term(f"{number.normalize():f}", number)


def _matching_cells(row: IndexedRow, terms: Sequence[_Term]) -> list[FoundCell]:
    """Return the cells of a row as the site words them; none if they do not match every term."""
    if not _has_all(terms, [text for _heading, text in row.cells]):
        return []
    # A name that the site masks must not be found either.
    texts = masked_cells(row.cells)
    if not _has_all(terms, texts):
        return []
    return [
        _found_cell(heading, text, terms) for (heading, _text), text in zip(row.cells, texts, strict=True)
    ]


def _has_all(terms: Sequence[_Term], texts: Sequence[str]) -> bool:
    return all(any(map(term.matches, texts)) for term in terms)


def _found_cell(heading: str, text: str, terms: Sequence[_Term]) -> FoundCell:
    term = next((term for term in terms if term.matches(text)), None)
    if len(text) > _EXCERPT:
        start = max(0, searchable_text(text).find(term.text) - _EXCERPT // 2) if term else 0
        end = start + _EXCERPT
        text = ("…" if start else "") + text[start:end] + ("…" if text[end:] else "")
    return FoundCell(heading, text, term is not None)
