"""Python API: a county's records as typed tables, checked and built from a program or a notebook.

    import cunwu

    county = cunwu.open_county("my-county")
    for table in county.tables("finance"):
        print(table.village.name, table.period, sum(row["expense"] or 0 for row in table))

The names in ``__all__`` keep their meaning from one version to the next.
"""

from __future__ import annotations

import warnings
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from functools import cached_property
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING, Any

from generator.check.arithmetic.stray_totals import entry_rows
from generator.check.registry import require_valid_checks
from generator.check.reports.county_check import (
    CheckJob,
    CheckResult,
    CheckWorker,
    VillageRecords,
    check_county,
    checked_records,
)
from generator.check.reports.county_wording import CountyWording
from generator.check.reports.finding_store import FindingDicts
from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import item_of_folder
from generator.core.language import _, for_user, translate_term, use_language
from generator.core.language.languages import ENGLISH
from generator.core.system.shown_names import mask_digits
from generator.core.values.finding import Finding, SetupError
from generator.core.values.per_village import forget_village
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.core.values.village import Village
from generator.publish.builder.config_cache import current_config
from generator.read.folders.find_files import County, walk_county
from generator.read.tables.named_rows import named_columns, named_parts, named_rows
from generator.subjects.finance.totals import EntityTotals, added_up, with_all_money

if TYPE_CHECKING:
    from generator.audit.flags.flag_report import FlagDict
    from generator.compare.row_history.row_log import RowLog
    from generator.publish.builder.build_report import BuildReportOfDicts

__all__ = [
    "CountyRecords",
    "FlagList",
    "PeriodError",
    "RecordTable",
    "RecordsWarning",
    "SetupError",
    "Village",
    "flags",
    "open_county",
]


class RecordsWarning(UserWarning):
    """Rows that were handed out are wrong or incomplete, so a sum over them may be wrong."""


class PeriodError(ValueError, LookupError):
    """A period is malformed, or of a kind in which the item is never disclosed."""


def open_county(root: str | Path) -> CountyRecords:
    """Return the county whose repository is ``root``; raises SetupError when it is not set up.

    A plain clone will do: it has every record but the lists of persons. Names and messages are English
    if the county's ``language`` is, and otherwise Chinese.
    """
    folder = Path(root).resolve()
    with CountyWording.of(folder).applied():
        return CountyRecords(current_config(folder))


class FlagList(list["FlagDict"]):
    """Flags, most money first. ``notes`` say what was not compared, and which asked flags are gone."""

    notes: tuple[str, ...] = ()


def flags(
    root: str | Path = ".",
    as_of: date | None = None,
    *,
    village: str = "",
    period: str = "",
    workers: int = 1,
) -> FlagList:
    """Return what ``cunwu flags --format json`` prints for the county at ``root``."""
    return open_county(root).flags(as_of, village=village, period=period, workers=workers)


class CountyRecords:
    """A county's records. A village is read and checked when first asked for.

    Settings, schemas and villages are kept until ``check``, ``flags`` or ``build`` reads the files anew.
    """

    def __init__(self, config: CountyConfig) -> None:
        self._config = config
        self._wording = CountyWording.of(config.root)
        self._records: dict[str, VillageRecords] = {}

    @property
    def items(self) -> dict[str, str]:
        """The title of every item that can be disclosed, by its name."""
        with use_language(self._wording.english):
            return {item.name: translate_term(item.title) for item in self._config.catalogue.latest()}

    @cached_property
    def villages(self) -> Mapping[str, Village]:
        """Every village and office, by its slug."""
        return {village.slug: village for village in self._county.villages}

    def tables(self, item: str = "", village: str = "", period: str = "") -> Iterator[RecordTable]:
        """Yield the tables of an item (``finance`` or ``财务收支``), of one village, of one period.

        What is left out means all. Raises KeyError for an unknown item or village, and PeriodError. Gives a
        RecordsWarning for each table that is held back or lacks its rows, and for files that were not read.
        """
        for table in self._select(item, village, period):
            table._warn_if_unreliable()
            yield table

    def table(self, item: str, village: str, period: str) -> RecordTable:
        """Return one table, held back or not; raises LookupError when it is not there, or is several."""
        tables = list(self._select(item, village, period))
        if len(tables) != 1:
            with self._wording.applied():
                message = _("{village} has {count} {item} tables for {period}")
                raise LookupError(
                    message.format(village=village, period=period, item=item, count=len(tables))
                )
        tables[0]._warn_if_rows_missing(stacklevel=3)
        return tables[0]

    def check(self, as_of: date, *, workers: int = 1) -> CheckResult[FindingDicts]:
        """Return all that ``cunwu check`` finds in the records as on ``as_of``."""
        self._reopen()
        with self._wording.applied():
            result = check_county(self._config.root, as_of=as_of, workers=workers)
        return CheckResult(
            FindingDicts(result.findings, self._wording.finding_dict), result.villages, result.rows
        )

    def flags(
        self, as_of: date | None = None, *, village: str = "", period: str = "", workers: int = 1
    ) -> FlagList:
        """Return the flags of the county, or of one village and period, from the files as they are now.

        Raises KeyError for an unknown village, and PeriodError. Gives a RecordsWarning for what was left out.
        """
        from generator.audit.flags.flag_report import FlagReport
        from generator.audit.flags.read_flags import read_flags
        from generator.commands.common_options import effective_date

        self._reopen()
        config, county = self._config, self._county
        with self._wording.applied():
            require_valid_checks(config.catalogue)
            slugs = [self._slug_of(village)] if village else None
            if period:
                self._require_period("", period)
            day = effective_date(as_of, config.settings.check_as_of)
            county_flags = read_flags(config, county, day, slugs=slugs, workers=workers)
            report = FlagReport(county_flags, (Period.parse(period),) if period else ())
            for warning in report.warnings():
                _warn(warning, stacklevel=2)
            listed = FlagList(report.dicts())
            listed.notes = tuple(map(for_user, report.notes()))
        return listed

    def log(self, *names: str) -> RowLog:
        """Return the rows that ``cunwu log NAMES --format json`` prints; the list's ``notes`` are its notes.

        Raises LookupError for a village or a row that never was.
        """
        from generator.compare.row_history.row_log import RowLog, asked_row_log
        from generator.compare.row_history.row_log_json import log_as_dict
        from generator.publish.builder.config_cache import copied_histories

        config = self._config
        with self._wording.applied():
            log = asked_row_log(" ".join(names), config, self._county, copied_histories(config.root))
            values = log_as_dict(log, config)
        named = RowLog(values["rows"])
        named.changes = tuple(values["changes"])
        named.notes = tuple(values["notes"])
        return named

    def build(self, as_of: date, *, workers: int = 1) -> BuildReportOfDicts:
        """Write the sites into ``site/`` below the county's root, as ``cunwu build`` does."""
        from generator.audit.build_step.county_audit import AUDIT_STEP
        from generator.publish.builder.build_county import run_build
        from generator.publish.builder.build_paths import BuildPaths
        from generator.publish.builder.build_report import BuildReportOfDicts

        self._reopen()
        root = self._config.root
        with self._wording.applied():
            report = run_build(
                root, BuildPaths.below(root), as_of=as_of, audit_step=AUDIT_STEP, workers=workers
            )
        return BuildReportOfDicts.of(report, self._wording.finding_dict)

    def _reopen(self) -> None:
        """Discard the cached records, so that no table contradicts the run that follows."""
        self._wording = CountyWording.of(self._config.root)
        with self._wording.applied():
            self._config = current_config(self._config.root)
        self._records.clear()
        for name in ("villages", "_county", "_checker"):
            vars(self).pop(name, None)

    @cached_property
    def _county(self) -> County:
        with self._wording.applied():
            return walk_county(self._config)

    @cached_property
    def _checker(self) -> tuple[CheckJob, CheckWorker]:
        from generator.commands.common_options import effective_date

        require_valid_checks(self._config.catalogue)
        as_of = effective_date(None, self._config.settings.check_as_of)
        job = CheckJob(self._config, self._county.townships, as_of)
        return job, CheckWorker(job)

    def _select(self, item: str, village: str, period: str) -> Iterator[RecordTable]:
        """Yield the matching tables, and warn of what may match but cannot be read."""
        name = self._item_named(item) if item else ""
        with self._wording.applied():
            if period:
                self._require_period(name, period)
            config = self._config
            if name and config.settings.lists.is_missing and config.catalogue.versions[name][-1].is_private:
                # Without a warning, the missing tables would look as if nothing had been paid.
                message = _("The private repository is not available, so {item} cannot be read")
                _warn(message.format(item=self.items[name]), stacklevel=3)
            if not village:
                # If a village.yaml has an error, the village is still read with an earlier version of it.
                county = self._county
                read = {*county.stand_ins, *(file.rpartition("/")[0] for file in county.stand_ins)}
                errors = (
                    finding
                    for finding in county.findings
                    if finding.is_error and finding.place.file not in read
                )
                self._warn_of_unread(errors, name)
        for slug in [self._slug_of(village)] if village else self.villages:
            # The block ends before a table is yielded, or the wording would apply to the caller's code too.
            with self._wording.applied():
                if slug not in self._records:
                    self._records[slug] = checked_records(self._county, self.villages[slug], *self._checker)
                self._warn_of_unread(self._records[slug].unread, name)
                resources = [
                    resource for resource in self._records[slug].resources if name in ("", resource.item.name)
                ]
                if period:
                    _warn_of_shorter(resources, Period.parse(period))
            records = self._records[slug]
            yield from (
                RecordTable(resource, self._wording, records)
                for resource in resources
                if period in ("", resource.period.text)
            )

    def _item_named(self, word: str) -> str:
        """Return the name of the item that has the name or title ``word``; raises KeyError."""
        names = {title: name for name, title in self.items.items()}
        for item in self._config.catalogue.latest():
            names |= {item.name: item.name, item.title: item.name}
        return names[word]

    def _slug_of(self, village: str) -> str:
        named = self._county.village_named(village)
        if named is None:
            raise KeyError(village)
        return named.slug

    def _require_period(self, name: str, period: str) -> None:
        try:
            parsed = Period.parse(period)
        except ValueError:
            message = _(
                "Cannot read the period “{period}”; write 2026-09, 2026Q3, 2026H1, 2026 or 2026-09-15"
            )
            raise PeriodError(message.format(period=period)) from None
        versions = self._config.catalogue.versions.get(name, ())
        if versions and not any(version.takes(parsed.kind) for version in versions):
            example = Period.holding(parsed.start, versions[-1].period_kind or "day").text
            message = _("Periods for {item} use the format {example}")
            raise PeriodError(message.format(item=self.items[name], example=example))

    def _warn_of_unread(self, findings: Iterable[Finding], name: str) -> None:
        """Warn of each file that was not read, unless it is in the folder of another item than ``name``."""
        for finding in findings:
            folder = item_of_folder(Path(finding.place.file).parent.name)
            if name in ("", folder) or folder not in self._config.catalogue.versions:
                message = _("{file} was not read: {problem}")
                _warn(
                    message.format(file=mask_digits(finding.place.file), problem=finding.message),
                    stacklevel=4,
                )


def _warn_of_shorter(resources: Iterable[Resource], span: Period) -> None:
    """Warn if a table has a shorter period within ``span``, such as the date of a meeting within a year."""
    for resource in resources:
        period = resource.period
        if period != span and span.start <= period.start and period.end <= span.end:
            message = _(
                "Only tables whose period is exactly {period} are returned; "
                "omit period to get those within it, such as {file}"
            )
            _warn(message.format(period=span.text, file=mask_digits(resource.path)), stacklevel=4)
            return


def _warn(message: str, *, stacklevel: int) -> None:
    warnings.warn(for_user(message), RecordsWarning, stacklevel=stacklevel + 1)


@dataclass(frozen=True, slots=True)
class RecordTable:
    """One table of one village: its rows are mappings from column to typed cell.

    Money is ``Decimal``, a day is ``date``, and an empty cell is None. A cell that cannot be read is None
    too, and one of ``findings`` reports it. A row's keys and choices are in the county's language,
    and the names in both languages look up the same cells: ``row["expense"]`` is ``row["支出"]``.
    """

    resource: Resource
    _wording: CountyWording = field(default_factory=CountyWording)
    _village_records: VillageRecords = field(default=VillageRecords((), ()), compare=False)

    def __repr__(self) -> str:
        """Return the path and the number of rows, and no cell: a list holds names."""
        return f"<RecordTable {self.path}: {len(self)} rows>"

    @property
    def village(self) -> Village:
        """Whose table it is."""
        return self.resource.village

    @property
    def item(self) -> str:
        """The item's name, such as ``finance``."""
        return self.resource.item.name

    @property
    def period(self) -> str:
        """The period as its file is named: ``2026-09``, ``2026Q3``, ``2026``."""
        return self.resource.period.text

    @property
    def title(self) -> str:
        """What a villager calls it."""
        with use_language(self._wording.english):
            return self.resource.title

    @property
    def path(self) -> str:
        """Its file, from the county's root."""
        return self.resource.path

    @property
    def findings(self) -> tuple[Finding, ...]:
        """The errors and warnings that ``cunwu check`` reports for its file."""
        return tuple(map(self._wording.finding, self.resource.findings))

    @property
    def is_held_back(self) -> bool:
        """Whether an error keeps it off the site; its rows are then as written, mistakes included."""
        return self.resource.is_withheld

    @property
    def parts(self) -> Mapping[str, list[dict[str, Any]]]:
        """The lists of a document, such as an election's candidates, by their names; a table has none."""
        return named_parts(self.resource.parts, self._wording.language)

    @property
    def opening_balance(self) -> Decimal | None:
        """The balance with which a ledger's books open; None if its page does not give one."""
        totals = self._totals()
        return totals.opening if totals else None

    @property
    def money_in(self) -> Decimal | None:
        """All that a ledger received, including loans, but not transfers between the village's books."""
        totals = self._totals()
        return totals.income if totals else None

    @property
    def money_out(self) -> Decimal | None:
        """All that a ledger paid, including repayments, but not transfers between the village's books."""
        totals = self._totals()
        return totals.expense if totals else None

    @property
    def closing_balance(self) -> Decimal | None:
        """The balance with which a ledger's books close; None if it is unknown."""
        totals = self._totals()
        return totals.closing if totals else None

    def _totals(self) -> EntityTotals | None:
        """Return the sums that the table's page shows; None if it has no balances, or is held back."""
        from generator.render.data.ledger_summary import is_money_table, summarise

        if not is_money_table(self.resource):
            return None
        records = self._village_records
        with self._wording.applied():
            summary = summarise(self.resource, records.resources, records.words)
            forget_village()
        ledger = self.resource.item.ledger or self.resource.item
        owners, _passing = with_all_money(ledger, summary.accounts, summary.passing)
        totals = added_up("", owners)
        return replace(totals, opening=None) if summary.is_opening_assumed else totals

    def __iter__(self) -> Iterator[dict[str, Any]]:
        """Yield the rows from top to bottom."""
        return named_rows(self.resource.table, self._wording.language)

    def __len__(self) -> int:
        """Return how many rows there are."""
        return len(self.resource.table)

    def entries(self) -> Iterator[dict[str, Any]]:
        """Yield the rows that may be added up: without the item's 合计 rows and their 其中 rows."""
        rows = set(entry_rows(self.resource.item, self.resource.table))
        return (row for index, row in enumerate(self) if index in rows)

    def to_pandas(self, *, english: bool = False) -> Any:
        """Return the rows as a pandas DataFrame; money stays ``Decimal``, so that sums are exact.

        With ``english``, the columns have English names in a Chinese county too.
        """
        self._warn_if_unreliable()
        return import_module("pandas").DataFrame(self._columns(english=english))

    def to_polars(self, *, english: bool = False) -> Any:
        """Return the rows as a polars DataFrame; ``english`` is as for ``to_pandas``."""
        self._warn_if_unreliable()
        return import_module("polars").DataFrame(self._columns(english=english), strict=False)

    def _columns(self, *, english: bool) -> dict[str, list[Any]]:
        language = self._wording.language
        return named_columns(self.resource.table, ENGLISH if english else language, language)

    def _warn_if_unreliable(self) -> None:
        if self.is_held_back:
            with self._wording.applied():
                message = _(
                    "{file} has an error, so the site does not show this table, "
                    "and rows that could not be read are missing from it; see findings"
                )
                _warn(message.format(file=self.path), stacklevel=3)
        self._warn_if_rows_missing(stacklevel=4)

    def _warn_if_rows_missing(self, *, stacklevel: int) -> None:
        if self.resource.private_list.is_forgotten:
            with self._wording.applied():
                message = _("{file}: the list was deleted or is not on this machine, so it has no rows")
                _warn(message.format(file=self.path), stacklevel=stacklevel)
