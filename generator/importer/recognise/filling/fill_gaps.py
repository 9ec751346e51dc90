"""Fills the cells that a sheet leaves empty from its titles, its summaries or the previous period.

``reading`` holds the parsed rows of a table. A series is one running balance: an entity (whose money it is)
and an account (cash or bank). The role ``lead`` is a transaction's summary.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from generator.check.arithmetic.balances import RunningBalance
from generator.core.language import _
from generator.core.language.translate import translate_term, translated_as
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.book_kinds import OwnerKind, owner_kind
from generator.core.values.item import DisclosureItem, Field
from generator.importer.recognise.filling.compute_amounts import compute_amounts
from generator.importer.recognise.filling.fill_categories import CategorySources, fill_categories
from generator.importer.recognise.last_balances import series_columns
from generator.importer.recognise.meanings.debt_sides import (
    kind_by_side,
    leaves_side_open,
    side_of_debt,
)
from generator.read.formats.cells.cell_parser import ParseOptions, read_cell
from generator.read.formats.cells.grid import Grid, text_cell
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import Role
from generator.read.formats.cells.title_dates import longest_names
from generator.read.grids.answers import Series
from generator.read.grids.cell_findings import FindingFactory
from generator.read.grids.columns.column_plan import ColumnPlan
from generator.read.grids.heading.header_rows import TableBlock
from generator.read.grids.layouts.ledger_order import put_in_order
from generator.read.grids.omitted_names import Evidence, FoundName, fitting_books, omitted_names
from generator.read.grids.row_data.book_balances import by_account
from generator.read.grids.row_data.row_records import Record, TableRows
from generator.read.grids.rows.group_names import group_in_titles
from generator.read.grids.schema_roles import opening_words
from generator.read.grids.titles.sheet_book import Spellings, titled_name, values_by_spelling

# The prefix of the topic under which answers about titles are saved; see ``saved_answers``.
_TITLES = "标题:"
_COLUMN_QUESTIONS = ("sheet-heading-unknown", "sheet-amount-meaning")
_CASH = "现金"
_PAID_IN_CASH = lazy_regex(r"\(现金\)|现金(?:支付|付|购|发放)")


@dataclass(frozen=True, slots=True)
class Surroundings:
    """The sources from which a table's empty cells can be filled."""

    texts: tuple[str, ...] = ()  # its titles and the names of its sheet and file, nearest first
    closings: Mapping[Series, Decimal] = field(default_factory=dict)  # of the previous period
    opening: Decimal | None = None  # the balance brought forward in a title
    earlier: Sequence[Mapping[str, str]] = ()  # the item's existing rows
    sources: CategorySources = field(default_factory=CategorySources)
    # What the clerk answered for whole columns of earlier sheets.
    usual: Mapping[str, str] = field(default_factory=dict)
    given: Container[str] = ()  # the columns for which the clerk has supplied a value in this import
    names_books: bool = True  # if False, a ledger of this village need not name its entity and account
    village_name: str = ""
    likely_owner: str = ""  # that of the table's ``SheetBook``


def fill_gaps(
    reading: TableRows,
    plan: ColumnPlan,
    item: DisclosureItem,
    around: Surroundings,
    spellings: Spellings,
    heading: int,
    reporter: FindingFactory,
) -> None:
    """Fill the empty cells that can be inferred; report each column that stays empty once."""
    if not reading.records:
        return
    missing = {column.name: column for column in plan.added.values()}
    positions = {column.name: index for index, column in reversed(plan.added.items())}
    records = reading.records
    gaps = _Gaps(reading, missing, item, around, spellings, reporter)
    if item.has_check(RunningBalance):
        put_in_order(reading, plan, item.schema, reporter)
    gaps.fill_entity_and_account(plan)
    for column in missing.values():
        if column.role in ("entity", "category") and not item.has_check(RunningBalance):
            gaps.fill_constant(column)
    gaps.fill_group()
    fill_categories(reading, plan.blocks, item, around.sources, spellings, reporter)
    on_sheet = {column.field.name for block in plan.blocks for column in block.columns} - set(missing)
    reading.findings += [
        reporter.finding("sheet-amount-reckoned", None, positions.get(name), under=name, column=name)
        for name in compute_amounts(records, item, on_sheet)
    ]
    if item.is_private and any(finding.finding.code in _COLUMN_QUESTIONS for finding in plan.findings):
        return  # the answer may supply what is missing
    reading.findings += [
        reporter.finding("sheet-column-missing", heading, positions[name], under=name, column=name)
        for name in gaps.still_missing()
    ]


@dataclass(frozen=True, slots=True)
class _Gaps:
    """The ``missing`` columns of one table, and what they can be filled from."""

    reading: TableRows
    missing: Mapping[str, Field]
    item: DisclosureItem
    around: Surroundings
    spellings: Spellings
    reporter: FindingFactory

    def fill_entity_and_account(self, plan: ColumnPlan) -> None:
        """Fill in whose money and which account a table is about, along with the clerk's saved defaults."""
        item = self.item
        account = None
        if item.has_check(RunningBalance):
            account = self.missing.get(item.schema.name_of("account") or "")
        is_assumed = account is not None and self._is_empty(account.name)
        # An opening balance that identifies the account takes precedence over saved defaults.
        if not self.opening_matches_one_account():
            self.fill_saved_defaults()
        self.fill_series()
        self.fill_saved_defaults()
        if account is not None and is_assumed and not is_one_book(self.reading):
            self.apply_named_accounts(account, plan)
        # A group need not name its accounts just because the village does.
        is_of_groups = all(_groups_in(record.book) for record in self.reading.records)
        if not self.around.names_books or is_of_groups:
            self.fill_unnamed_book()

    def fill_group(self) -> None:
        """Fill the empty group column of a list of persons with the villagers' group in the titles."""
        schema = self.item.schema
        group = schema.name_of("group") if schema.name_of("person") else None
        if not group or not self._is_empty(group):
            return
        schemes = (self.item.title, *self.item.called, *self.item.schemes.values())
        if word := group_in_titles(self.around.texts, self.around.village_name, schemes):
            self.fill(self.reading.records, group, word, _("Title"))

    def still_missing(self) -> list[str]:
        """Return the columns that are still empty, and that the clerk must supply."""
        item = self.item
        computed = item.schema.name_of("balance") if item.has_check(RunningBalance) else None
        errors = (finding.finding.place for finding in self.reading.findings if finding.finding.is_error)
        error_cells = {(place.line, place.column) for place in errors}
        # Once it is fixed, an unreadable opening balance may show whose account this is.
        is_opening_unreadable = computed and (self.reading.records[0].row + 1, computed) in error_cells
        undecided = series_columns(item) if is_opening_unreadable else ()
        return [name for name in self.missing if name not in (computed, *undecided) and self._is_empty(name)]

    def fill_unnamed_book(self) -> None:
        """Fill in the schema's default for the entity or the account that nothing names."""
        names = series_columns(self.item)
        books = {record.book for record in self.reading.records}
        if _count_openings(self.reading.records, self.item) > len(books):
            return
        for position, name in enumerate(names):
            column = self.item.schema.field_named(name)
            is_named = (
                any(series[position] != column.default for series in self._possible_books())
                or not self._is_empty(name)
                or accounts_in_titles(self.around.texts, values_by_spelling(column, self.spellings))
            )
            if not is_named:
                for record in self.reading.records:
                    record.cells[name] = column.default

    def _possible_books(self) -> list[Series]:
        """Return the earlier books that the table may continue. A group's book names its group."""
        names = series_columns(self.item)
        groups = _groups_in({record.cells[name] for record in self.reading.records for name in names})
        return [series for series in self.around.closings if _groups_in(series) == groups or len(groups) > 1]

    def opening_matches_one_account(self) -> bool:
        """Return whether the opening balance is the closing balance of exactly one account."""
        opening = _opening_amount(self.reading.records, self.item) or self.around.opening
        return bool(opening) and sum(closing == opening for closing in self.around.closings.values()) == 1

    def apply_named_accounts(self, column: Field, plan: ColumnPlan) -> None:
        """Replace an account assumed from earlier months by those that the rows name; in doubt, by none."""
        name = column.name
        words = values_by_spelling(column, self.spellings)
        grid = self.around.sources.grid
        assumed = self.reading.records[0].cells[name]
        in_rows = accounts_in_rows(self.reading.records, grid, plan.blocks, words) if grid else []
        rows = list(zip(self.reading.records, in_rows, strict=False))
        named = [word for record, word in rows if word or not record.is_opening]
        opening_matches = self.opening_matches_one_account()
        from_titles = set() if opening_matches else accounts_in_titles(self.around.texts, words)
        if {*named, *from_titles} <= {"", assumed} or not (assumed or all(named)):
            return
        # Where only the exceptions are marked, the other rows are of the usual account.
        fallback = assumed if any(named) and assumed not in named else ""
        if not (fallback and not all(named)):
            self.reading.findings[:] = [
                finding
                for finding in self.reading.findings
                if (finding.finding.code, finding.finding.place.column) != ("sheet-column-filled", name)
            ]
        for record in self.reading.records:
            record.cells[name] = assumed if record.is_opening and opening_matches and any(named) else fallback
        for word in sorted(set(named) - {""}):
            matching = [record for record, stated in rows if stated == word]
            self.fill(matching, name, word, _("what the rows say"))

    def fill_saved_defaults(self) -> None:
        """Fill the columns that the clerk answered for earlier sheets, unless this one's titles say more."""
        answers = self.around.sources.answers
        for name, column in self.missing.items():
            from_titles = self._titled(column)
            topic = f"{_TITLES}{name}"
            stated = {record.cells[name] for record in self.reading.records}
            if (
                from_titles
                and len(stated) == 1
                and name in self.around.given
                and stated.isdisjoint(("", from_titles))
            ):
                # A title may name the committee that posts the collective's ledger, and will again.
                answers.learn(topic, from_titles, *stated)
            if name not in self.around.usual or "" not in stated:
                continue
            default = read_cell(
                text_cell(self.around.usual[name]), column, ParseOptions(spellings=self.spellings)
            )
            word = from_titles if from_titles and answers.answer(topic, from_titles) != default else default
            if isinstance(word, str):
                empty = [record for record in self.reading.records if not record.cells[name]]
                self.fill(empty, name, word, _("Title") if word == from_titles else _("your earlier answer"))

    def fill_series(self) -> None:
        """Fill in the entity and the account, from the balance brought forward or from the titles."""
        names = series_columns(self.item)
        empty = [name for name in names if name in self.missing and self._is_empty(name)]
        books = by_account(self.reading.records)
        if not empty or _count_openings(self.reading.records, self.item) > len(books):
            return  # several accounts in one table: only a column or a label can tell them apart
        titled = tuple(self._titled(self.missing[name]) if name in empty else "" for name in names)
        by_book = {}
        for book, records in books.items():
            opening = _opening_amount(records, self.item)
            if opening is None and len(books) == 1:
                opening = self.around.opening
            by_book[book] = omitted_names(book, opening, titled, self.around.closings)

        for name in empty:
            position = names.index(name)
            if not all(
                self._is_certain(book, position, book_names, len(books))
                for book, book_names in by_book.items()
            ):
                continue
            by_word: dict[FoundName, list[Record]] = {}
            for book, records in books.items():
                by_word.setdefault(by_book[book][position], []).extend(records)
            for word, records in by_word.items():
                self._fill_found(records, name, word)

    def _is_certain(
        self, book: Series, position: int, names: Mapping[int, FoundName], book_count: int
    ) -> bool:
        """Return whether the name at ``position`` of ``book`` can be filled in without asking."""
        if position not in names:
            return False
        if names[position].evidence is not Evidence.EARLIER_BOOKS:
            return True
        if all(earlier[position] != names[position].name for earlier in self._possible_books()):
            return False
        # A sheet that fits an earlier book but opens with another balance is probably a book of its own.
        return book_count > 1 or not fitting_books(book, list(self.around.closings))

    def fill_constant(self, column: Field) -> None:
        """Fill a missing column with one value, taken from the titles or from the earlier tables."""
        name = column.name
        if not self._is_empty(name):
            return
        before = {row.get(name, "") for row in self.around.earlier}
        if word := self._titled(column) or kind_by_side(column, self.around.texts):
            if not leaves_side_open(word, self.around.texts):
                self.fill(self.reading.records, name, word, _("Title"))
        elif len(before) == 1 and (word := before.pop()) and not side_of_debt(word):
            self.fill(self.reading.records, name, word, _("last period's table"))
        elif not before:
            for record in self.reading.records:
                record.cells[name] = column.default

    def fill(self, records: Sequence[Record], name: str, word: str, source: str) -> None:
        for record in records:
            record.cells[name] = word
        index = next((index for index, added in records[0].added.items() if added == name), None)
        facts = {"column": name, "source": source, "value": translated_as(word, translate_term(word))}
        self.reading.findings.append(
            self.reporter.finding("sheet-column-filled", None, index, under=name, **facts)
        )

    def _fill_found(self, records: Sequence[Record], name: str, found_name: FoundName) -> None:
        """Fill in an omitted name of a book, and report that unless the name is the default."""
        if found_name.evidence is Evidence.TITLE:
            self.fill(records, name, found_name.name, _("Title"))
        elif found_name.name != self.missing[name].default:
            self.fill(records, name, found_name.name, _("the previous period's balance"))
        else:
            for record in records:
                record.cells[name] = found_name.name

    def _is_empty(self, name: str) -> bool:
        return not any(record.cells[name] for record in self.reading.records)

    def _titled(self, column: Field) -> str:
        if column.role == "entity" and self.item.is_ledger:
            return self.around.likely_owner
        return titled_name(column, self.around.texts, self.spellings, self.around.village_name)


def _groups_in(names: Iterable[str]) -> set[str]:
    return {name for name in names if owner_kind(name) is OwnerKind.GROUP}


def _count_openings(records: Sequence[Record], item: DisclosureItem) -> int:
    return sum(record.category in opening_words(item.schema) for record in records)


def _opening_amount(records: Sequence[Record], item: DisclosureItem) -> Decimal | None:
    """Return the opening balance of a table, or None where the table states none."""
    openings = [record for record in records if record.category in opening_words(item.schema)]
    if not openings:
        return records[0].balance_before
    if openings[0].balance is None:
        return openings[0].income or None
    return openings[0].balance_before


def is_one_book(reading: TableRows) -> bool:
    """Return whether balances tie all entries to one account, whatever the means of payment."""
    if any(record.balance is not None for record in reading.records if not record.is_opening):
        return True
    return any(claim.role is Role.CLOSING for claim in reading.claims)


def accounts_in_rows(
    records: Sequence[Record], grid: Grid, blocks: Sequence[TableBlock], words: Mapping[str, str]
) -> list[str]:
    """Return the account that each record names in a note or in a column without a role; "" for none."""
    accounts = []
    for record in records:
        block = blocks[record.block]
        roles = {column.index: column.field.role for column in block.columns if column.field.role}
        named = set()
        for index, cell in enumerate(grid.rows[record.row][block.first : block.last + 1], block.first):
            text = normalise_label(cell.text)
            if (
                index not in roles
                and text in words
                and not _is_counter_account_column(grid, records[0].row, index)
            ):
                named.add(words[text])
            elif roles.get(index, "lead") == "lead" and _CASH in words and _PAID_IN_CASH.search(text):
                named.add(_CASH)
        accounts.append(named.pop() if len(named) == 1 else "")
    return accounts


def _is_counter_account_column(grid: Grid, first: int, index: int) -> bool:
    """Return whether a column is headed 对方科目 or the like: it names where the money went."""
    return any(word in row[index].text for row in grid.rows[:first] for word in ("对方", "对应", "科目"))


def accounts_in_titles(texts: Sequence[str], words: Mapping[str, str]) -> set[str]:
    """Return every account that the titles mention."""
    known = {**words, "备用金": _CASH} if _CASH in words else words
    return {known[name] for text in texts for name in longest_names(text, known)}
