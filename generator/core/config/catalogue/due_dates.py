"""Computes when each disclosure is due, in days or in working days."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from itertools import count
from pathlib import Path
from typing import NamedTuple

from generator.core.config.config_reader import Section
from generator.core.config.rule_files import RuleFiles
from generator.core.language import _, join_list
from generator.core.values.item import CADENCES
from generator.core.values.period import Period
from generator.core.values.village import KINDS

NATIONAL = "national"
_ONE_DAY = timedelta(days=1)
_SATURDAY = 5


@dataclass(frozen=True, slots=True)
class Workdays:
    """The days off among Monday to Friday and the days worked at weekends, for the years that are known."""

    off: frozenset[date]
    work: frozenset[date]
    years: frozenset[int]

    def is_workday(self, day: date) -> bool:
        """Return whether offices are open on ``day``, a day of a known year."""
        return day in self.work or (day.weekday() < _SATURDAY and day not in self.off)

    def count(self, start: date, end: date) -> int | None:
        """Return the number of working days from ``start`` to ``end``, both included.

        None when a year that they touch is not known; 0 when ``end`` is before ``start``.
        """
        if not self.years.issuperset(range(start.year, end.year + 1)):
            return None
        days = (start + timedelta(days=offset) for offset in range((end - start).days + 1))
        return sum(map(self.is_workday, days))

    def after(self, day: date, number: int) -> date | None:
        """Return the ``number``-th working day after ``day``; None when its year is not known."""
        while number:
            day += _ONE_DAY
            if day.year not in self.years:
                return None
            number -= self.is_workday(day)
        return day

    def lacking_year(self, day: date, number: int) -> int:
        """Return the unknown year into which ``number`` working days after ``day`` reach, or 0."""
        if self.after(day, number) is not None:
            return 0
        return next(year for year in count((day + _ONE_DAY).year) if year not in self.years)


NO_WORKDAYS = Workdays(frozenset(), frozenset(), frozenset())


class DueRule(NamedTuple):
    """How long after the end of a period, or after an event, a disclosure is due."""

    days_after_end: int
    basis: str  # the key of the article that sets the rule
    applies_to: tuple[str, ...]  # kinds of village
    in_workdays: bool = False


class DueDate(NamedTuple):
    """The day by which a period is to be disclosed; without a ``basis`` it is only a suggestion."""

    day: date
    basis: str

    @property
    def is_binding(self) -> bool:
        """Return whether a verified rule sets this day; only then can a disclosure be called late."""
        return bool(self.basis)


@dataclass(frozen=True, slots=True)
class Profile:
    """A province's due-date rules."""

    name: str
    due: Mapping[str, DueRule]  # by cadence, which is how often an item is disclosed
    items: Mapping[str, DueRule]  # by item
    suggested_days: int  # the county's suggestion where no rule applies
    source: str  # the path of the profile's file
    national: Mapping[str, DueRule] = field(default_factory=dict)  # by item; ``items`` take precedence
    workdays: Workdays = NO_WORKDAYS

    def rule_for(self, item: str, cadence: str) -> DueRule | None:
        """Return the rule that sets the due date of ``item``, or None."""
        return self.items.get(item) or self.national.get(item) or self.due.get(cadence)

    def due_date(self, item: str, cadence: str, period: Period, kind: str) -> DueDate | None:
        """Return when ``period`` is due from a village of ``kind``; None for permanently displayed texts."""
        rule = self.rule_for(item, cadence)
        if rule is not None and kind in rule.applies_to:
            day = self._day_of(rule, period.end)
            if day is not None:
                return DueDate(day, rule.basis)
        if cadence == "standing":
            return None
        return DueDate(period.end + timedelta(days=self.suggested_days), "")

    def _day_of(self, rule: DueRule, end: date) -> date | None:
        """Return the day that ``rule`` sets; None when it counts working days of a year without a table."""
        if rule.in_workdays:
            return self.workdays.after(end, rule.days_after_end)
        return end + timedelta(days=rule.days_after_end)


def load_profile(root: Path, name: str, suggested_days: int, workdays: Workdays = NO_WORKDAYS) -> Profile:
    """Return the profile in ``site_config/profiles/<name>.yaml``, with the national rules as fallback.

    The empty name is a county whose province has no rules that could be verified.
    """
    files = RuleFiles(root)
    national = _read(files, NATIONAL).items if files.has(_path(NATIONAL)) else {}
    provincial = _read(files, name) if name else Profile("", {}, {}, 0, "site_config/county.yaml")
    return replace(provincial, suggested_days=suggested_days, national=national, workdays=workdays)


def _path(name: str) -> str:
    return f"site_config/profiles/{name}.yaml"


def _read(files: RuleFiles, name: str) -> Profile:
    section = files.section(_path(name))
    title = section.text("name")
    due = section.section("due")
    rules = dict(_rules(due))
    for cadence in rules:
        if cadence not in CADENCES:
            due.fail(_("Only these are allowed: {allowed}").format(allowed=join_list(CADENCES)), cadence)
    items = dict(_rules(section.section("items")))
    section.close()
    return Profile(title, rules, items, 0, section.file)


def _rules(section: Section) -> Iterator[tuple[str, DueRule]]:
    for key, entry in section.entries():
        kinds = entry.choices("applies_to", KINDS) or KINDS
        in_workdays = "workdays_after_end" in entry
        days = entry.integer("workdays_after_end" if in_workdays else "days_after_end")
        yield key, DueRule(days, entry.text("basis"), kinds, in_workdays)
        entry.close()


def load_workdays(root: Path) -> Workdays:
    """Return the table in ``schemas/codes/holidays.yaml``; without that file no year is known."""
    files = RuleFiles(root)
    name = "schemas/codes/holidays.yaml"
    if not files.has(name):
        return NO_WORKDAYS
    section = files.section(name)
    off: set[date] = set()
    work: set[date] = set()
    years: dict[str, Section] = dict(section.entries())
    for year, entry in years.items():
        if len(year) != 4 or not year.isdigit():
            section.fail(_("The year should be four digits"), year)
        entry.text("notice")
        off |= _days(entry, "off", year, at_weekend=False)
        work |= _days(entry, "work", year, at_weekend=True)
        entry.close()
    return Workdays(frozenset(off), frozenset(work), frozenset(map(int, years)))


def _days(entry: Section, key: str, year: str, *, at_weekend: bool) -> set[date]:
    days = set()
    for text in entry.texts(key):
        try:
            day = date.fromisoformat(text)
        except ValueError:
            entry.fail(_("Write dates like 2026-01-31"), key)
        if str(day.year) != year or (day.weekday() >= _SATURDAY) is not at_weekend:
            entry.fail(
                _(
                    "{day} is not in this year, or a day off is on a weekend, "
                    "or a make-up working day is on a weekday"
                ).format(day=text),
                key,
            )
        days.add(day)
    return days
