"""Describes the rows of a ledger of money, so that styles and bill.js can show them as a list of entries.

The table keeps the order of its file, in which the balances run. A row's classes say the rest: money "came"
or "went", is a "reversal", is "apart" from the two sums, was "moved" between accounts, or belongs to a bar
("k" and its key). An opening balance is "kept", and is "away" until a reader asks for it.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence

from generator.core.language import _, translate_term
from generator.core.values.book_names import book_name
from generator.core.values.resource import Resource
from generator.read.village_receipts import receipts_of
from generator.render.answers.ledger_payments import payments_of
from generator.render.answers.named_persons import names_somebody
from generator.render.data.money_sums import MoneySums
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import day, short_day
from generator.render.templating.escaping import escape_html
from generator.render.village.year.bill_bars import BillBars
from generator.render.village.year.ledger_icons import icon_of
from generator.subjects.finance.ledger_file import LedgerFile
from generator.subjects.finance.rows import EntryKind

# A longer list does not fit on a phone's screen, so it gets filters.
_FEW_ENTRIES = 6


class BillRows:
    """The rows of a period's files, with the ``bars`` of all books and the ``owner_bars`` by anchor."""

    def __init__(
        self,
        sums: MoneySums,
        files: Sequence[LedgerFile],
        kind_url: Callable[[str, str], str],
        anchors: Mapping[str, Collection[str]],
    ) -> None:
        """``sums`` add up ``files``. ``kind_url`` returns the link for a side and a category, or "".

        ``anchors`` has the owners' names for each choice of an owner. A row gets its choices as classes.
        """
        apart = (EntryKind.TRANSFER,) if sums.is_neutral else (EntryKind.TRANSFER, EntryKind.PASSING)
        [self._summary] = sums.summaries
        self._files = files
        self._owner_names = {
            name: escape_html(book_name(name)) for names in anchors.values() for name in names
        }
        self._classes = {file.resource.path: _row_classes(file, apart, anchors) for file in files}
        counted = (entry for file in files for entry in file.counted(with_passing=sums.is_neutral))
        bars = BillBars(self._summary, counted, kind_url)
        for entry, key in bars.keyed_entries():
            self._classes[entry.row.resource.path][entry.row.index] += f" k{key}"
        self.bars = bars.of_all
        self.has_chart = bars.are_useful
        self.owner_bars = {anchor: bars.of_owners(names) for anchor, names in anchors.items()}
        # Without entries, the opening balances are all that there is to list.
        self._openings = list(_openings(files)) if self.bars else []
        for file, row in self._openings:
            self._classes[file.resource.path][row] += " kept away"
        self._days = [booked for file in files for booked in file.days]
        self._is_ordered = sorted(filter(None, self._days)) == self._days

    @property
    def is_long(self) -> bool:
        """Return whether readers need help to find an entry."""
        return len(self._days) - len(self._openings) > _FEW_ENTRIES

    @property
    def has_others(self) -> bool:
        """Return whether some rows count in neither of the two sums."""
        return bool(self._openings) or any("apart" in row for rows in self._classes.values() for row in rows)

    @property
    def has_running_balance(self) -> bool:
        """Return whether each row's balance follows from that of the row listed above it."""
        [file, *others] = self._files
        if others or len(file.books) != 1 or not self.bars:
            return False
        return self._is_ordered and all(balance is not None for balance in file.series.balance)

    @property
    def headings(self) -> dict[str, str]:
        """Return the translated name of each column that has a role, by that role."""
        return {
            field.role: translate_term(field.name)
            for field in self._summary.resource.item.schema.fields
            if field.role
        }

    def marks(
        self, village_data: VillageData, resource: Resource, replied: Iterable[int]
    ) -> Iterator[tuple[int, str]]:
        """Yield rows of one file with the HTML of a mark beside their name."""
        classes = self._classes[resource.path]
        marks = [(row, "ok", _("Receipt")) for row in receipts_of(resource.table)]
        marks += ((row, "due", _("Reply")) for row in replied)
        marks += ((row, "", _("Not in the totals")) for row, names in enumerate(classes) if "apart" in names)
        marks += (
            (payment.row, "due", payment.caution)
            for payment in payments_of(village_data, [resource])
            if payment.refunded
        )
        for row, tone, text in marks:
            yield row, f'<span class="chip {tone}" data-mark="{escape_html(text)}"></span>'

    def attributes(self) -> Iterator[str]:
        """Yield the attributes of each row; "data-at" ranks the days if the rows are out of order."""
        year = self._summary.resource.period.end.year
        days = sorted(filter(None, set(self._days)))
        ranks = {} if self._is_ordered else {booked: f' data-at="{rank}"' for rank, booked in enumerate(days)}
        texts = {
            booked: escape_html(short_day(booked) if booked.year == year else day(booked)) for booked in days
        }
        for file in self._files:
            rows = zip(self._classes[file.resource.path], file.days, file.descriptions, strict=True)
            for row, (classes, when, label) in enumerate(rows):
                note = texts[when] if when else ""
                if self._owner_names:
                    note = " · ".join(filter(None, (note, self._owner_names[file.row_books[row].owner.name])))
                rank = ranks.get(when, "") if when else ""
                names = " data-names" if not label or names_somebody(label) else ""
                yield f' class="{classes}" data-day="{note}"{rank}{names}'


def _openings(files: Sequence[LedgerFile]) -> Iterator[tuple[LedgerFile, int]]:
    """Yield the file and index of each book's first row, if that row moves no money."""
    for file in files:
        series = file.series
        for rows in series.rows.values():
            if not (series.income[rows[0]] or series.expense[rows[0]]):
                yield file, rows[0]


def _row_classes(
    file: LedgerFile, apart: Sequence[EntryKind], anchors: Mapping[str, Collection[str]]
) -> list[str]:
    series = file.series
    classes = []
    for category, kind, came, went in zip(
        file.filed_as, file.kinds, series.income, series.expense, strict=True
    ):
        row_class = "i-swap moved" if kind is EntryKind.TRANSFER else f"i-{icon_of(category)}"
        if came:
            row_class += " came"
        if went:
            row_class += " went"
        if kind in apart:
            row_class += " apart"
        if came < 0 or went < 0:
            row_class += " reversal"
        classes.append(row_class)
    if anchors:
        by_name: dict[str, str] = {}
        for anchor, names in anchors.items():
            for name in names:
                by_name[name] = f"{by_name.get(name, '')} {anchor}"
        for row, book in enumerate(file.row_books):
            classes[row] += by_name[book.owner.name]
    return classes
