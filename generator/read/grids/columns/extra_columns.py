"""Checks the columns of a table, or the keys of a document, that are not in the schema.

Their values are never read into a record. This module only decides whether the remaining data is correct and
safe to publish without them.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Sequence
from typing import NamedTuple

from generator.core.config.catalogue.chart import read_title
from generator.core.config.catalogue.forbidden_columns import personal_heading
from generator.core.language import _, join_list, pgettext
from generator.core.values.finding import Finding, Place
from generator.core.values.item import Field, TableSchema
from generator.read.formats.cells.amounts import is_nothing
from generator.read.formats.cells.cell_parser import ParseOptions, read_cell
from generator.read.formats.cells.grid import text_cell
from generator.read.formats.cells.header_names import is_unshown_heading
from generator.read.formats.cells.normalise_label import (
    folded,
    listed_word,
    normalise_label,
    without_brackets,
)
from generator.read.formats.cells.party_headings import (
    names_private_party,
    party_headed,
)
from generator.read.formats.cells.units import measure_in, money_factor
from generator.read.formats.money.currencies import is_foreign_currency
from generator.read.grids.account_words import spelt_category
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.heading_hints import COUNTER_ACCOUNT, holds_money
from generator.read.grids.columns.single_amount import mark_of
from generator.read.grids.columns.state_words import questions_payment
from generator.read.grids.heading.header_rows import HeadingLabel
from generator.read.grids.schema_roles import is_free_text

_MOST_NAMED = 5
# Only English names of at least this length are checked for typos. Shorter words often differ by just one
# letter: date and rate, note and vote.
_FEWEST_LETTERS = 5


class Extra(NamedTuple):
    """A column or key that is not in the schema. ``shown`` is its name as a message may quote it."""

    name: str
    shown: str
    place: Place
    texts: Sequence[str]


def extra_findings(
    extras: Iterable[Extra], schema: TableSchema, present: Container[str], *, of_persons: bool = False
) -> Iterator[Finding]:
    """Yield an error for each extra column that cannot safely be ignored, and one warning for the rest.

    ``present`` are the names of the fields that the file has. Empty columns are not reported. Filing
    references, signatures and the columns that the schema lists as ``unshown`` get no warning.
    """
    hushed = set(map(folded, schema.unshown))
    left_off = []
    absent = [field for field in schema.filled_in if field.name not in present]
    for extra in extras:
        name = normalise_label(extra.name)
        word = folded(without_brackets(extra.name)[0])
        written = [text for text in extra.texts if text.strip() and not is_nothing(text)]
        texts = list(map(normalise_label, written))
        if not texts:
            continue
        if personal_heading(name, of_persons=of_persons):
            yield Finding.of("header-personal", extra.place, column=extra.shown)
        elif not of_persons and names_private_party(name):
            # Payees may be firms. The privacy scan reads the values, and refuses a column of people.
            left_off.append(extra)
        elif word in hushed or folded(name) in hushed or _holds_accounts(name, texts, schema):
            continue
        elif meant := next((field for field in absent if _is_typo_of(word, texts, field)), None):
            yield Finding.of("key-unknown", extra.place, key=extra.shown, known=meant.name)
        elif COUNTER_ACCOUNT.fullmatch(name) and any(field.role == "category" for field in absent):
            yield Finding.of("counter-account-unused", extra.place, column=extra.shown)
        elif holds := _bearing(name, written, schema):
            columns = join_list(field.name for field in schema.columns_of(present))
            yield Finding.of("header-unknown", extra.place, column=extra.shown, holds=holds, columns=columns)
        elif is_of_officers(name) or not is_for_filing(name):
            left_off.append(extra)
    if left_off:
        names = list(dict.fromkeys(extra.shown for extra in left_off))
        listed = join_list(names[:_MOST_NAMED]) + ("…" if names[_MOST_NAMED:] else "")
        yield Finding.of("extra-unshown", left_off[0].place, names=listed)


def unmapped_findings(draft: BlockDraft) -> list[Finding]:
    """Return the ``extra_findings`` about the columns of a table that are still undecided."""
    extras = [_extra(draft, label) for label in draft.unplaced]
    present = {column.field.name for column in draft.columns} | draft.supplied
    return list(extra_findings(extras, draft.vocabulary.schema, present, of_persons=draft.reporter.hides_all))


def _extra(draft: BlockDraft, label: HeadingLabel) -> Extra:
    # In a list of persons an unknown heading may be somebody's name, so refer to the column by position.
    name = None if draft.reporter.hides_all else draft.heading(label)
    shown = name or _("column {position}").format(position=label.column + 1)
    place = Place(draft.reporter.file, draft.table.heading.row + 1, name)
    return Extra(label.text, shown, place, list(draft.cells.written(label).values()))


def _holds_accounts(name: str, texts: Sequence[str], schema: TableSchema) -> bool:
    """Return whether a column names accounts that the reader takes for a ledger's categories."""
    field = schema.chart_field
    if field is None or not COUNTER_ACCOUNT.fullmatch(name):
        return False
    return any(read_title(text) or spelt_category(text, field) for text in texts)


def is_about_persons(name: str) -> bool:
    """Return whether a heading suggests that its column names or describes persons."""
    return bool(personal_heading(name, of_persons=False) or names_private_party(name) or is_for_filing(name))


def is_for_filing(name: str) -> bool:
    """Return whether a column is only for office use, such as a filing reference or who signed."""
    # A heading that ends like a job title or a signature may have any prefix, so try each of its endings.
    starts = range(len(name)) if name.endswith(("人", "员", "主任", "书记", "会计", "签字")) else [0]
    return any(is_unshown_heading(name[start:]) or party_headed(name[start:]) for start in starts)


def is_of_officers(name: str) -> bool:
    """Return whether a column says who handled or approved each row."""
    # The recipients sign a list too, so a column of signatures is not enough.
    is_person = party_headed(name) is not None or name.endswith("人")
    return is_person and is_for_filing(name) and not names_private_party(name)


def _is_typo_of(word: str, texts: Sequence[str], field: Field) -> bool:
    """Return whether the heading ``word`` is probably a typo of ``field``, judging also by its cells."""
    english = (folded(alias) for alias in field.aliases if alias.isascii() and len(alias) >= _FEWEST_LETTERS)
    if is_for_filing(word) or not any(is_one_off(word, name) for name in (field.name, *english)):
        return False
    if is_free_text(field):
        # A free-text field accepts any cells, so only the heading is evidence. Two-character words that share
        # one character are often unrelated: 关系 (kinship) is not a typo of 关联 (link).
        return len(word) > 2 or not (field.is_optional or field.default)
    if "enum" in field.constraints:
        return len(word) > 2 or any(listed_word(text, field) for text in set(texts))
    if field.type == "string":
        return field.is_required and not field.constraints.get("unique")
    return any(isinstance(read_cell(text_cell(text), field, ParseOptions()), str) for text in set(texts))


def is_one_off(word: str, name: str) -> bool:
    """Return whether two words differ by one wrong, missing or extra character, or one transposition.

    Unless ``word`` is ASCII, a character that is added or missing at the very end does not count.
    """
    pairs = enumerate(zip(word, name, strict=False))
    first_difference = next((index for index, (letter, expected) in pairs if letter != expected), None)
    if first_difference is None:
        return word.isascii() and abs(len(word) - len(name)) == 1
    if min(len(word), len(name)) < 2:
        return False
    rest = word[first_difference:]
    other = name[first_difference:]
    # In this order: an extra character, a transposition, a missing character and a wrong one.
    return other in (rest[1:], rest[1::-1] + rest[2:]) or other[1:] in (rest, rest[1:])


def is_about_status(finding: Finding) -> bool:
    """Return whether a finding is about an unknown column that says whether each row was paid."""
    return finding.code == "header-unknown" and finding.facts.get("holds") == _("Status")


def _bearing(name: str, written: Sequence[str], schema: TableSchema) -> str:
    """Return why an extra column may affect the table's amounts, or "" if it cannot.

    The result is the word for what the column holds: amounts, a status, income or expense, or units.
    """
    if not schema.currency and not any(money_factor(field.unit) for field in schema.fields):
        return ""
    texts = list(map(normalise_label, written))
    words = set(texts)
    figures = {row: figure for row, text in enumerate(texts) if (figure := figure_in(text_cell(text)))}
    if holds_money(HeadingLabel(0, "", name), figures, {}):
        return pgettext("what a column holds", "Amounts of money")
    if questions_payment(name, set(written), schema):
        return _("Status")
    if schema.name_of("income") and 2 * sum(bool(mark_of(text)) for text in texts) > len(texts):
        return _("Income or expense")
    # Units of quantity matter only if the schema has a quantity field. A ledger holds only money, so 台
    # (machines) beside an amount changes nothing.
    counted = {field.unit for field in schema.fields if field.is_numeric and field.unit != "元"}
    for word in words:
        is_other_measure = counted and word not in counted and measure_in(f"1{word}")
        if is_other_measure or money_factor(word) not in (None, 1) or is_foreign_currency(word):
            return pgettext("what a column holds", "Units")
    return ""
