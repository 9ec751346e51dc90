"""One setting in the form: what the file has, what was typed, and what is wrong with that."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from itertools import zip_longest
from typing import Any

from werkzeug.datastructures import MultiDict

from generator.core.config.county_config import CountyConfig
from generator.core.config.desk_settings import Setting, SettingBox
from generator.core.language import _, in_quotes, join_list, join_texts, translate_message, translate_term
from generator.core.language.languages import ENGLISH
from generator.core.values.shown_records import aspect_digest
from generator.desk.accounts.setting_changes import SettingChange
from generator.desk.submissions.contacts import is_office_number
from generator.desk.submissions.privacy_check import validate_cell
from generator.desk.web.form_input import BadFormError
from generator.privacy.detectors.person_names import names_person
from generator.read.formats.cells.amounts import read_amount

Row = tuple[str, ...]
_LONGEST = 60
_AMOUNT = re.compile(r"[0-9]{1,12}(\.[0-9]{1,2})?")
_MOBILE = re.compile(r"1[3-9][0-9](?:[- ]?[0-9]{4}){2}")


@dataclass(frozen=True, slots=True)
class SettingEntry:
    """A setting's ``stored`` rows and those of the form; a single value is one row of one cell.

    It ``is_overtaken`` if somebody else has changed it too since the form was opened. ``default`` are
    the rows that apply if the file has none.
    """

    setting: Setting
    stored: tuple[Row, ...]
    rows: tuple[Row, ...]
    is_overtaken: bool = False
    default: tuple[Row, ...] = ()

    @property
    def seen(self) -> str:
        """Return the digest by which a form tells what was stored when it was opened."""
        return _digest(self.stored)

    @property
    def added(self) -> list[Row]:
        """Return the rows that are new."""
        return [row for row in self.rows if row not in self.stored]

    @property
    def removed(self) -> list[Row]:
        """Return the rows that go."""
        return [row for row in self.stored if row not in self.rows]

    @property
    def has_new_mobile(self) -> bool:
        """Return whether it makes a mobile number public."""
        return any(_MOBILE.fullmatch(cell) for row in self.added for cell in row)

    @property
    def named_subsidies(self) -> list[str]:
        """Return the new subsidies, whose lists will show the recipients' names."""
        return [row[0] for row in self.added] if self.setting.key == "subsidies" else []

    def worded(self, row: Row, item_titles: Mapping[str, str]) -> str:
        """Return one row in words."""
        kind = self.setting.columns[0].kind
        if kind == "item":
            return translate_term(item_titles.get(row[0], row[0]))
        if kind == "amount":
            return _("¥{amount}").format(amount=row[0])
        cells = (
            translate_term(cell) if column.kind in ("income", "expense") else cell
            for column, cell in zip(self.setting.columns, row, strict=True)
        )
        return join_texts(" · ", filter(None, cells))

    def as_change(self, item_titles: Mapping[str, str]) -> SettingChange:
        """Return the change for the history. No purge reaches the history, so it gets no mobile numbers."""

        def in_words(rows: Iterable[Row]) -> str:
            return _MOBILE.sub(_("(mobile number)"), join_list(self.worded(row, item_titles) for row in rows))

        removed = in_words(self.removed) if self.stored else translate_message(self.setting.unset)
        added = in_words(self.added) if self.rows else translate_message(self.setting.unset)
        return SettingChange(translate_message(self.setting.label), removed, added)

    @property
    def value(self) -> object:
        """Return what the file is to hold; None for nothing."""
        keys = [column.key for column in self.setting.columns]
        if set(self.rows) == set(self.default):
            return None
        values: list[str | dict[str, str]] = []
        for row in self.rows:
            # Columns with keys are stored as a mapping, and a column without a key as a plain value.
            if keys[0]:
                values.append({key: cell for key, cell in zip(keys, row, strict=True) if cell})
            else:
                values.append(row[0])
        return values if self.setting.is_list else values[0]

    def validate(self) -> None:
        """Raise BadFormError or GitRefusedError for a new cell that is unfit for a public page."""
        if self.default and not self.rows:
            raise BadFormError(_("Tick at least one item"))
        for row in self.added:
            for column, cell in zip(self.setting.columns, row, strict=True):
                is_new = cell and not any(cell in old for old in self.stored)
                if is_new or (column.is_required and not cell):
                    _validate(
                        column,
                        cell,
                        in_quotes(translate_message(column.label or self.setting.label)),
                    )


def read_entry(
    setting: Setting, values: Mapping[str, Any], form: MultiDict[str, str], items: Iterable[str]
) -> SettingEntry:
    """Return a setting among the file's ``values``, with what ``form`` has changed of it.

    ``items`` are the names of all items, which are all due unless the county chooses some.
    """
    default = tuple((name,) for name in items) if setting.key == "items" else ()
    value: Any = values
    for key in setting.key.split("."):
        value = (value or {}).get(key)
    stored_rows = []
    if value:
        for entry in value if setting.is_list else [value]:
            stored_rows.append(tuple(entry.get(box.key, "") if box.key else entry for box in setting.columns))
    stored = tuple(stored_rows) or default
    known = {cell for row in stored for cell in row}
    cells = []
    for column in setting.columns:
        posted = form.getlist(setting.key + column.key)
        cells.append([cell if cell in known else _tidy(column, cell) for cell in posted])
    typed = [row for row in dict.fromkeys(zip_longest(*cells, fillvalue="")) if any(row)]
    seen = form.get(f"seen.{setting.key}")
    # The form changes nothing if it lacks this setting, has the values that it was opened with, or has the
    # values that are stored now.
    if seen is None or _digest(typed) in (seen, _digest(stored)):
        return SettingEntry(setting, stored, stored)
    return SettingEntry(setting, stored, tuple(typed), seen != _digest(stored), default)


def categories_of(config: CountyConfig) -> Mapping[str, Mapping[str, tuple[str, ...]]]:
    """Return the words of the ledger's categories, by side."""
    for item in config.catalogue.latest():
        if item.is_ledger and item.category_rules.suggested:
            return item.category_rules.suggested
    return {}


def known_words(config: CountyConfig) -> Mapping[str, Mapping[str, tuple[str, ...]]]:
    """Return ``categories_of``, without the Chinese words if the county writes its ledgers in English."""
    categories = categories_of(config)
    if config.settings.language != ENGLISH:
        return categories
    return {
        side: {category: tuple(filter(str.isascii, words)) for category, words in of_side.items()}
        for side, of_side in categories.items()
    }


def _digest(rows: Iterable[Row]) -> str:
    return aspect_digest(sorted(set(rows)))


def _tidy(column: SettingBox, cell: str) -> str:
    text = (cell if column.kind == "text" else unicodedata.normalize("NFKC", cell)).strip()
    if column.kind != "amount" or (amount := read_amount(text)) is None:
        return text
    # 5.000 may be a mistyped 5,000, so only a multiplied number loses its zeros.
    number = amount.number if amount.unit in ("", "元") else amount.number.normalize()
    return f"{number:f}" if _AMOUNT.fullmatch(f"{number:f}") else text


def _validate(column: SettingBox, cell: str, label: str) -> None:
    if column.kind == "text" or not cell:
        validate_cell(cell, label, longest=_LONGEST)
    if set(cell) & set("<>"):
        raise BadFormError(_("{what} takes plain text only; remove the angle brackets").format(what=label))
    if column.key == "title" and names_person(cell):
        raise BadFormError(
            _("Write the office here (such as the supervisory committee), not a person's name.")
        )
    if column.kind == "amount" and not _AMOUNT.fullmatch(cell):
        raise BadFormError(_("Write the amount in figures, in yuan, such as 5000"))
    if column.kind == "phone" and not (is_office_number(cell) or _MOBILE.fullmatch(cell)):
        raise BadFormError(
            _("Write a landline with its area code, such as 0xx-xxxxxxxx, or a hotline such as 12345.")
        )
