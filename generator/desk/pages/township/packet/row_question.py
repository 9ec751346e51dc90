"""The one question of a packet's row, and the buttons that several questions share."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from generator.core.language import _
from generator.core.values.period import Period
from generator.desk.pages.board.entries import Button
from generator.desk.pages.township.packet.village_month import VillageMonth
from generator.read.folders.find_files import LEDGER


@dataclass(frozen=True, slots=True)
class RowQuestion:
    """A question and its answers. The ``village_picker`` is a form that also offers a list of villages."""

    heading: str
    text: str = ""
    buttons: Sequence[Button] = ()
    village_picker: Button | None = None


def files_button(label: str, source: VillageMonth, **fields: str) -> Button:
    """Return the button that opens the file chooser for one row."""
    line = {"line.village": source.village.slug, "line.item": LEDGER, "line.period": source.month.text}
    # With the village in its address, the form is refused once the row's drafts have changed.
    return Button(label, f"/packet?village={source.village.slug}", line | fields, takes_files=True)


def row_button(label: str, source: VillageMonth, act: str, **fields: str) -> Button:
    """Return the button that posts an answer about a row's ledger."""
    return Button(label, f"/packet/villages/{source.village.slug}", {"act": act, **fields})


def month_button(source: VillageMonth, period: Period) -> Button:
    """Return the link to the packet of another month."""
    month = Period.holding(period.end, "month")
    return Button(_("Go to that month"), f"/?month={month.text}&township={source.village.township}")
