"""What a command wants a stored table to become, and the error if the file cannot become that."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from generator.core.language import with_hint
from generator.core.values.finding import Finding, Place, SetupError
from generator.core.values.item import TableSchema


@dataclass(frozen=True, slots=True)
class NextVersion:
    """The canonical ``rows`` that a file must read as, under the columns ``header``."""

    header: Sequence[str]
    rows: Sequence[Mapping[str, str]]
    # The same rows, with the derived cells that ``rows`` leave empty. Such a cell is written only where the
    # file has one.
    computed: Sequence[Mapping[str, str]] = ()
    # Whether the file's stated closing balance must still hold. Otherwise it is updated to match the rows.
    keeps_closing: bool = False
    # Whether the edit must also remove the errors that the file had before.
    must_be_valid: bool = False

    def full_rows(self, schema: TableSchema) -> Sequence[Mapping[str, str]]:
        """Return the rows with all the derived cells that are known."""
        if not self.computed:
            return self.rows
        names = [field.name for field in schema.fields if field.is_derived]
        full_rows = []
        for row, computed in zip(self.rows, self.computed, strict=True):
            derived = {name: row.get(name) or computed.get(name, "") for name in names}
            full_rows.append({**row, **derived})
        return full_rows


class EditError(SetupError):
    """A file cannot be changed without losing something that it contains. ``finding`` says why."""

    def __init__(self, file: str, why: str, hint: str = "") -> None:
        own_hint = {"own_hint": hint} if hint else {}
        self.finding = Finding.of("file-not-edited", Place(file), why=why, **own_hint)
        super().__init__(with_hint(self.finding.message, self.finding.hint), file=file)
