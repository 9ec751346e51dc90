"""Reads what the rows of a payment export say about their batch: the months, the kind and the number."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cache

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.batch_name import BatchKind
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.importer.recognise.batch_words import BatchWords, batch_words
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.name_dates import period_in_name
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.title_dates import find_dates
from generator.read.grids.answers import TableTime
from generator.read.grids.columns.state_words import DONE
from generator.read.grids.heading.header_rows import HeadingLabel
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.layouts.english_words import with_chinese_heading
from generator.read.grids.titles.scheme_labels import heads_schemes

Span = tuple[date, date]
_Texts = Mapping[HeadingLabel, Mapping[int, str]]
# Headings of the period that a payment is for (所属月份), the period in which it was paid (发放月份), and
# its date (发放日期).
OF_ANY_PERIOD = lazy_regex("所属(?:期间?|年?月份?|时间|季度|年[度份])")
OF_PAID_PERIOD = lazy_regex(
    "^(?:发放|补[贴助]|津贴)?(?:期[间别次]|时段|年?月份?|季度|年[度份])$|(?i:^(?:month|quarter|period|year)$)"
)
DAY_OF_PAYING = lazy_regex("^(?:发放|支付|打[款卡]|领取|到[账帐]|兑付|拨付)?(?:日期|时间|日)$")
_OF_NUMBERS = lazy_regex("批次$|(?i:^batch$)")
_OF_KINDS = lazy_regex("^(?:发放|业务)?类[型别]$|(?i:^(?:type|kind)$)")
_REGULAR = lazy_regex("(?:正常|常规|按月)?(?:发放)?|(?i:regular)")
_YEAR = lazy_regex("(20[0-9]{2})(?:年度?)?")


@dataclass(frozen=True, slots=True)
class RowBatches:
    """What the rows of one table state about their batches. Mappings are keyed by row."""

    stated: TableTime  # the time in the table's titles, names or options
    spans: Mapping[int, Span] = field(default_factory=dict)  # whole months
    words: Mapping[int, BatchWords] = field(default_factory=dict)
    columns: frozenset[int] = frozenset()  # the columns that state nothing but the batch
    time_column: int | None = None  # the column from which the spans were read
    are_paydays: bool = False  # the spans say when the money was paid, not what it was paid for
    # The texts from which the spans were read.
    times: Mapping[int, str] = field(default_factory=dict)
    years: Mapping[int, int] = field(default_factory=dict)
    # The rows that have an unknown word in a column of kinds.
    unclear: frozenset[int] = frozenset()
    # The column that says how many people each welfare payment covers, and its cells.
    persons_column: int | None = None
    persons: Mapping[int, str] = field(default_factory=dict)

    def words_of(self, row: int, amount: str) -> BatchWords:
        """Return the kind and number of a row's batch. A negative amount was taken back."""
        words = self.words.get(row, BatchWords())
        return words._replace(kind=BatchKind.RECOVERED) if amount.startswith("-") else words

    @property
    def reading_time(self) -> TableTime:
        """Return the time under which the table is read, before it is split into batches."""
        if self.stated.period is not None or not self.spans:
            return self.stated
        longest = max(self.spans.values(), key=lambda span: span[1] - span[0])
        period = period_around(longest)
        return TableTime(period, None, period.start.year)


def period_around(span: Span) -> Period:
    """Return the month, the quarter or else the year that a span begins and ends in."""
    periods = [Period.holding(span[1], kind) for kind in ("month", "quarter", "year")]
    return next((period for period in periods if period.start <= span[0]), periods[-1])


def read_row_batches(
    grid: Grid, table: SheetTable, item: DisclosureItem, vocabulary: Vocabulary, time: TableTime
) -> RowBatches:
    """Return what the rows of a list state. Columns that the clerk has mapped or left out are not read."""
    all_labels = with_chinese_heading(table, vocabulary).heading.labels
    fields = {label: vocabulary.field_of(label.upper, label.lower) for label in all_labels}
    if sum(column is not None and column.role == "person" for column in fields.values()) > 1:
        return RowBatches(time)  # in lists that stand side by side, a row has several payments
    labels = []
    for label, column in fields.items():
        if column and (column.role or column.is_required):
            continue
        if vocabulary.answer(label.text) is None and not vocabulary.personal_kind(label.upper, label.lower):
            labels.append(label)
    texts = {label: column_texts(grid, table.rows, label.column) for label in labels}
    words, columns = _read_words(texts, item)
    unmapped = [label for label in labels if fields[label] is None and not heads_schemes(label.text, item)]
    unclear = frozenset(row for label in unmapped for row in _unknown_kinds(label, texts[label]))
    return _with_times(
        RowBatches(time, words=words, columns=frozenset(columns), unclear=unclear), texts, item
    )


def _with_times(batches: RowBatches, texts: _Texts, item: DisclosureItem) -> RowBatches:
    """Add the months from the first column that states any: a period, the scheme's name, or a date."""
    periods = _period_labels(list(texts))
    years: dict[int, int] = {}
    months = []
    for label in periods:
        by_row = {
            row: int(match[1]) for row, text in texts[label].items() if (match := _YEAR.fullmatch(text))
        }
        if by_row and len(by_row) == len(texts[label]):
            years = by_row
        else:
            months.append(label)
    schemes = [label for label in texts if heads_schemes(label.text, item)]
    paydays = [label for label in texts if DAY_OF_PAYING.search(label.text)]
    for label in (*months, *schemes, *paydays):
        spans = _read_spans(texts[label], label, years, batches.stated.year)
        if not spans:
            continue
        # A year in a scheme's name does not divide a list.
        if label in schemes and all(first.month != last.month for first, last in spans.values()):
            continue
        used = (*periods, *paydays) if label in months else paydays
        return replace(
            batches,
            spans=spans,
            columns=batches.columns | {heading_label.column for heading_label in used},
            time_column=label.column,
            are_paydays=label in paydays,
            times=texts[label],
            years=years,
        )
    return _with_only_year(batches, set(years.values()), item)


def _with_only_year(batches: RowBatches, years: set[int], item: DisclosureItem) -> RowBatches:
    """Give a list the one year that its rows state, if nothing else says when it was paid."""
    stated = batches.stated
    if stated.period or stated.other or stated.year or len(years) != 1 or not item.takes("year"):
        return batches
    (year,) = years
    return replace(batches, stated=TableTime(Period.parse(str(year)), None, year))


def _unknown_kinds(label: HeadingLabel, cells: Mapping[int, str]) -> list[int]:
    """Return the rows with an unknown word, if the column gives other rows their kind."""
    parsed = {text: batch_words(text) for text in set(cells.values())}
    known = {text for text, words in parsed.items() if not words.rest or _REGULAR.fullmatch(text)}
    has_kinds = any(parsed[text].kind for text in known)
    is_headed_as_kinds = known and _OF_KINDS.search(label.text)
    if not has_kinds and not is_headed_as_kinds:
        return []
    return [row for row, text in cells.items() if text not in known and not DONE.fullmatch(text)]


def _period_labels(labels: Sequence[HeadingLabel]) -> list[HeadingLabel]:
    """Return the headings of periods, with the month paid for (所属月份) before the month paid in."""
    period_labels = [
        label for label in labels if OF_ANY_PERIOD.search(label.text) or OF_PAID_PERIOD.search(label.text)
    ]
    return sorted(
        period_labels, key=lambda label: (not OF_ANY_PERIOD.search(label.text), "月" not in label.text)
    )


def column_texts(grid: Grid, rows: Sequence[int], column: int) -> dict[int, str]:
    """Return the filled cells of a column. A merged cell counts for each of its rows."""
    merges = (merge for merge in grid.merges if merge.left == column)
    tops = {row: merge.top for merge in merges for row in range(merge.top, merge.bottom + 1)}
    cells = ((row, grid.rows[tops.get(row, row)][column]) for row in rows)
    # Some programs export the month 7 as 7.0.
    return {row: normalise_label(cell.text).removesuffix(".0") for row, cell in cells if not cell.is_blank}


def _read_words(texts: _Texts, item: DisclosureItem) -> tuple[dict[int, BatchWords], set[int]]:
    """Return the kind and number that each row states, and the columns that state nothing else."""
    words: dict[int, BatchWords] = {}
    columns = set()
    for label, cells in texts.items():
        distinct = set(cells.values())
        is_scheme = heads_schemes(label.text, item)
        parsed = {
            text: cell_words
            for text in distinct
            if (cell_words := _cell_words(text, label, is_scheme=is_scheme))
        }
        if any(words.kind for words in parsed.values()):
            parsed |= {text: BatchWords(BatchKind.REGULAR) for text in filter(_REGULAR.fullmatch, distinct)}
        for row, text in cells.items():
            if text in parsed:
                earlier = words.get(row, BatchWords())
                is_regular = parsed[text].kind is BatchKind.REGULAR
                words[row] = earlier.over(parsed[text]) if is_regular else parsed[text].over(earlier)
        others = distinct - parsed.keys()
        is_understood = all(_REGULAR.fullmatch(text) or DONE.fullmatch(text) for text in others)
        if (parsed or any(map(_REGULAR.fullmatch, others))) and is_understood and not is_scheme:
            columns.add(label.column)
    return words, columns


def _cell_words(text: str, label: HeadingLabel, *, is_scheme: bool) -> BatchWords | None:
    """Return the batch that a cell names. Only a scheme's name may share the cell: prose is not read."""
    if len(text) <= 2 and _OF_NUMBERS.search(label.text) and batch_words(f"第{text}批").number:
        text = f"第{text}批"
    words = batch_words(text)
    if words.rest == text:
        return None
    return words if is_scheme or not words.rest else None


def _read_spans(
    texts: Mapping[int, str], label: HeadingLabel, years: Mapping[int, int], year: int | None
) -> dict[int, Span]:
    span_of = cache(_span_of)
    spans = {row: span_of(text, label.text.lower(), years.get(row, year)) for row, text in texts.items()}
    return {row: span for row, span in spans.items() if span}


def _span_of(text: str, heading: str, year: int | None) -> Span | None:
    """Return the whole months that a cell states. The heading may have the unit, and ``year`` the year."""
    if len(text) <= 2 and text.isnumeric():
        if "季" in heading or "quarter" in heading:
            text += "季度"
        elif "月" in heading or "month" in heading:
            text += "月"
        else:
            return None
    dates = find_dates(text)
    if not dates.spans and not dates.years and year:
        dates = find_dates(f"{year}年{text}")
    if dates.spans:
        # 7、9月 is parsed as one span, and one month without its year.
        parts = [Period.parse(f"{dates.spans[0][0].year}{part}") for part in dates.parts]
        days = [day for span in (*dates.spans, *((part.start, part.end) for part in parts)) for day in span]
    elif period := period_in_name(text):
        days = [period.start, period.end]
    else:
        return None
    return min(days).replace(day=1), Period.holding(max(days), "month").end
