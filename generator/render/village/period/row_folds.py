"""Folds into each corrected row of a page what it said before, when, why, and which roles changed it.

A "fold" is a ``<details>`` element, and a "mark" is the badge beside the row's name. A row's "life" is the
series of its versions.
"""

from __future__ import annotations

from markupsafe import Markup

from generator.compare.changes.rows.manual_changes import MONEY_ROLES
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.changes.rows.row_updates import are_progress, are_updates, is_kept_by_row
from generator.compare.changes.rows.table_diff import CellChange
from generator.compare.corrections.cell_values import value_text
from generator.compare.corrections.correction_phrases import reason_line, row_reason_text
from generator.compare.corrections.row_lives import RowLife, RowVersion
from generator.core.language import (
    _,
    join_clauses,
    join_list,
    join_statements,
    ngettext,
    pgettext,
    translate_term,
)
from generator.core.values.resource import UNREGISTERED, UNSTATED, Resource
from generator.core.values.table import Table
from generator.privacy.detectors.masking import without_any_name
from generator.render.data.village_data import VillageData
from generator.render.feeds.correction_reasons import ACCOUNT, first_public, offices_of
from generator.render.parts.number_text import capitalised, day
from generator.render.parts.roles import DESK_ROLES, canonical_role, role_text
from generator.render.village.corrected_rows import corrected_rows

_FOLD = Markup('<details class="life"><summary>{}</summary>{}</details>')
_STEPS = Markup('<ol class="stages">{}</ol>')
_STEP = Markup("<li><b>{}</b>{}</li>")
_LINE = Markup("<p>{}</p>")
_CELL = Markup('<p class="fix">{} <del>{}</del> → <b>{}</b></p>')
_FORMER = Markup('<div class="life">{}</div>')


def row_folds(
    village_data: VillageData, resource: Resource, table: Table, part: str = ""
) -> dict[int, tuple[str, Markup]]:
    """Return, by index, the mark and the fold of each row that was changed or added after publication."""
    return {
        index: _Fold(village_data, resource, life).html()
        for index, life in corrected_rows(village_data, resource, table, part).items()
        if _is_marked(life)
    }


def entry_folds(village_data: VillageData, resource: Resource, table: Table) -> dict[int, tuple[str, Markup]]:
    """Return ``row_folds`` for a ledger, whose entries show their whole history as soon as they are open."""
    return {
        index: _Fold(village_data, resource, life).entry_html()
        for index, life in corrected_rows(village_data, resource, table).items()
        if _is_marked(life)
    }


def _is_marked(life: RowLife) -> bool:
    return _is_addition(life.versions[0]) or any(version.kind == "changed" for version in life.versions)


def _is_addition(version: RowVersion) -> bool:
    """Return whether a row joined a published table. The rows of a table that replaced another did not."""
    return version.kind == "added" and not version.made.is_replaced


class _Fold:
    def __init__(self, village_data: VillageData, resource: Resource, life: RowLife) -> None:
        self._village_data = village_data
        self._resource = resource
        self._life = life
        self._fields = {field.name: field for field in life.schema.fields}
        self._versions = [version for version in life.versions if version.kind != "renumbered"]
        self._changes = [version for version in life.versions if version.kind == "changed"]
        self._corrections = [version for version in self._changes if not self._is_update(version)]

    def html(self) -> tuple[str, Markup]:
        fold = _FOLD.format(_("History of this entry"), self._steps())
        mark = self._mark(self._count())
        # An article is always open, and its former wording must not read as a rule in force.
        if self._life.schema.name_of("text"):
            return mark, fold
        return mark, self._former_values() + fold

    def entry_html(self) -> tuple[str, Markup]:
        return self._mark(self._former_amount() or self._count()), _FORMER.format(self._steps())

    def _mark(self, of_changes: str) -> str:
        """Return the row's mark: whether it was added, and the text ``of_changes`` if it was edited."""
        marks = [_("Added after publication")] if _is_addition(self._life.versions[0]) else []
        if self._changes:
            marks.append(of_changes)
        return join_statements(marks)

    def _count(self) -> str:
        if count := len(self._corrections):
            return ngettext("{count} correction", "{count} corrections", count).format(count=count)
        count = len(self._changes)
        return ngettext("{count} update", "{count} updates", count).format(count=count)

    def _former_amount(self) -> str:
        """Return the mark of an entry whose only correction replaced its amount; otherwise ""."""
        cells = [cell for version in self._corrections for cell in version.cells]
        if len(cells) != 1:
            return ""
        [cell] = cells
        field = self._fields.get(cell.column)
        if field is None or field.role not in ("income", "expense") or not (cell.before and cell.after):
            return ""
        return _("Corrected from {amount}").format(amount=self._value(cell.column, cell.before))

    def _steps(self) -> Markup:
        first = [] if self._versions[0].kind == "added" else [self._first_step()]
        return _STEPS.format(Markup("").join((*first, *map(self._step, self._versions))))

    def _former_values(self) -> Markup:
        """Return the newest correction of each cell, which shows without opening the fold."""
        newest = {cell.column: cell for correction in self._corrections for cell in correction.cells}
        return _FORMER.format(Markup("").join(map(self._cell, newest.values()))) if newest else Markup()

    def _is_update(self, version: RowVersion) -> bool:
        item = self._resource.item
        if is_kept_by_row(item):
            return are_updates(item, version.cells)
        return version.kind == "changed" and are_progress(item, version.cells)

    def _first_step(self) -> Markup:
        when, _is_logged = first_public(self._village_data, self._resource.path)
        obligation = self._village_data.obligations.get(self._resource.path)
        roles = [
            self._roles(publication.prepared_by, publication.reviewed_by)
            for publication in (obligation.lines if obligation else ())[:1]
        ]
        event = capitalised(_("published {day}").format(day=day(when)).strip())
        return _STEP.format(self._heading(event), _lines(*roles))

    def _heading(self, event: str) -> str:
        """Return the heading of a row's first version, with its amounts."""
        amounts = (
            f"{translate_term(name)} {self._value(name, cell)}"
            for name, cell in self._life.first.items()
            if name in self._fields and self._fields[name].role in MONEY_ROLES
        )
        return join_clauses((event, *amounts))

    def _step(self, version: RowVersion) -> Markup:
        correction = version.made
        offices = offices_of(self._village_data)
        event = self._event_wording(version).format(day=day(correction.day))
        is_first = version is self._life.versions[0] and version.kind == "added"
        heading = self._heading(event) if is_first else event
        reason = row_reason_text(version.reason, correction, offices)
        roles = self._roles(correction.role, correction.reviewed)
        commit = correction.commit and f"{_('Version')} {correction.commit}"
        details = _lines(reason_line(reason), roles, commit)
        cells = version.cells if version.kind == "changed" else ()
        return _STEP.format(heading, Markup("").join(map(self._cell, cells)) + details)

    def _event_wording(self, version: RowVersion) -> str:
        if version.kind == "added":
            return _("Added {day}")
        if version.kind == "removed":
            return _("Deleted {day}")
        return pgettext("a row", "Updated {day}") if self._is_update(version) else _("Corrected {day}")

    def _cell(self, cell: CellChange) -> Markup:
        if cell.column in self._fields and self._fields[cell.column].role == "receipts":
            return _lines(_("The receipts changed"))
        values = (self._value(cell.column, text) for text in (cell.before, cell.after))
        return _CELL.format(translate_term(cell.column), *values)

    def _value(self, column: str, text: str) -> str:
        return value_text(text, column, self._fields, offices_of(self._village_data))

    def _roles(self, prepared: str, reviewed: str) -> str:
        """Return only roles that the desk or the register knows: a commit may name a person or an account."""
        lines = self._village_data.checked_village.package.publications
        known = {
            *DESK_ROLES,
            *(canonical_role(role) for line in lines for role in (line.prepared_by, line.reviewed_by)),
        }
        known -= {"", UNSTATED, UNREGISTERED}
        phrases = []
        for text, stated in ((_("Prepared by {role}"), prepared), (_("reviewed by {role}"), reviewed)):
            signers = ACCOUNT.sub("", stated).replace("；", "、").split("、")
            roles = dict.fromkeys(canonical_role(signer.partition("（")[0]) for signer in signers)
            shown = [role_text(role) for role in roles if role in known and without_any_name(role) == role]
            if shown:
                phrases.append(text.format(role=join_list(shown)))
        return redact_text(join_clauses(phrases), "", offices_of(self._village_data))


def _lines(*texts: str) -> Markup:
    return Markup("").join(_LINE.format(text) for text in texts if text)
