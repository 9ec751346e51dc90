"""The base classes of checks: frozen dataclasses whose fields are the options set in a schema."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import ClassVar, Self

from generator.check.check_context import CheckContext, CheckedRows, rows_where
from generator.check.options import (
    Option,
    OptionError,
    OtherPart,
    OtherWhere,
    Part,
    Text,
    Where,
    options_of,
    read_options,
    require_references,
    require_written,
)
from generator.core.language import _, as_aside, join_list
from generator.core.values.finding import Finding, SetupError
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Resource
from generator.core.values.table import Table


@dataclass(frozen=True)
class Check:
    """A check that a schema states once, under ``disclosure.laws``.

    A subclass annotates each field with a type from ``options``; a field without a default is required. The
    manual prints the first line of the subclass's docstring, and the options after "Example:".
    """

    # ``name`` is the check's key in a schema, and ``title`` is its title in the data dictionary. ``mistake``
    # describes the most common cause of a finding, for the clerk's guide.
    name: ClassVar[str]
    title: ClassVar[str]
    mistake: ClassVar[str]
    # ``needs`` lists options that are required although they have a default; "a|b" requires either one.
    # ``needs_with`` maps an option to the options that must be given together with it.
    needs: ClassVar[tuple[str, ...]] = ()
    needs_with: ClassVar[Mapping[str, tuple[str, ...]]] = {}
    # Another check. If that one found an error, this check is skipped, because it would repeat the error.
    rests_on: ClassVar[type[Check] | None] = None
    # Whether the check reads other tables. Such a check runs after every table was checked on its own.
    looks_across: ClassVar[bool] = False

    def check(self, rows: CheckedRows) -> Iterator[Finding]:
        """Yield a finding for each mistake in ``rows``."""
        raise NotImplementedError

    def select(self, resource: Resource) -> tuple[Table, Sequence[int]]:
        """Return the table to check and the indexes of its rows."""
        return resource.table, range(len(resource.table))

    def require_columns(self, item: DisclosureItem) -> None:
        """Raise OptionError if ``item`` lacks something that no option names, such as a column's role."""

    def builtin_articles(self, item: DisclosureItem) -> Sequence[str]:
        """Return the keys of the statute articles that the check applies even if the schema cites none."""
        return ()

    @classmethod
    def summary(cls) -> str:
        """Return the first line of the class's docstring, which describes the check in the manual."""
        return (cls.__doc__ or "").partition("\n")[0]

    @classmethod
    def example(cls) -> str:
        """Return the YAML of an example, for the manual."""
        options = " ".join((cls.__doc__ or "").partition("Example:")[2].split())
        return f"{{rules: [{options}]}}" if issubclass(cls, Rule) else options

    @classmethod
    def options(cls) -> Mapping[str, Option]:
        """Return the options by their keys in YAML."""
        kind: type = cls
        return options_of(kind)

    @classmethod
    def statements(cls, written: Mapping[str, object]) -> Sequence[Mapping[str, object]]:
        """Split the check's YAML into one mapping of options per instance. A plain check has only one."""
        return [written]

    @classmethod
    def parse(cls, item: DisclosureItem) -> tuple[Self, ...]:
        """Build this check's instances from the item's schema; raise SetupError for invalid options."""
        with setup_errors(item, cls.name):
            statements = cls.statements(item.written_checks[cls.name])
            return tuple(cls(**read_options(cls.options(), written)) for written in statements)

    @classmethod
    def validate(cls, item: DisclosureItem, items: Mapping[str, Sequence[DisclosureItem]]) -> None:
        """Raise SetupError unless the options fit ``item``, and all versions of the ``items`` they name."""
        with setup_errors(item, cls.name):
            statements = cls.statements(item.written_checks[cls.name])
            for check, written in zip(item.rules(cls), statements, strict=True):
                companions = [need for key in written for need in cls.needs_with.get(key, ())]
                for need in (*cls.needs, *companions):
                    require_written(written, need)
                if "item" in written and written["item"] not in items:
                    raise OptionError(_("There is no disclosure item “{item}”").format(item=written["item"]))
                for other in items[str(written["item"])] if "item" in written else [item]:
                    require_references(cls.options(), written, item, other)
                check.require_columns(item)


@dataclass(frozen=True, kw_only=True)
class Rule(Check):
    """A check that a schema can state several times, under ``rules``. Each instance is one rule.

    ``part`` names the table inside a YAML document to check. ``where`` limits the rule to the rows that have
    one of the given values in the given columns.
    """

    part: Part = ""
    where: Where = field(default_factory=dict)

    def select(self, resource: Resource) -> tuple[Table, Sequence[int]]:
        """Return the rule's table and the indexes of the rows that it applies to."""
        table = resource.table_of(self.part)
        return table, rows_where(table, self.where)

    def rows_title(self, default: str = "") -> str:
        """Return a name for the selected rows to use in a message, such as 名单（女）, "List (female)".

        ``default`` is the name to use if the rule checks the main table and not a part.
        """
        words = join_list(word for words in self.where.values() for word in words)
        title = self.part or default
        return title + as_aside(words) if words else title

    @classmethod
    def statements(cls, written: Mapping[str, object]) -> Sequence[Mapping[str, object]]:
        """Return the options of each rule."""
        rules = written.get("rules")
        has_only_rules = len(written) == 1 and bool(rules)
        if has_only_rules and isinstance(rules, list) and all(isinstance(rule, dict) for rule in rules):
            return rules
        raise OptionError(_("Should be written as rules: [{…}, {…}]"))


@dataclass(frozen=True, kw_only=True)
class CrossRule(Rule):
    """A rule that compares with the village's tables of another ``item``."""

    looks_across = True

    item: Text
    other_part: OtherPart = ""
    other_where: OtherWhere = field(default_factory=dict)

    def select_other(self, other: Resource) -> tuple[Table, Sequence[int]]:
        """Return the table of ``other`` to compare with, and the indexes of its selected rows."""
        table = other.table_of(self.other_part)
        return table, rows_where(table, self.other_where)

    def others(self, rows: CheckedRows) -> Iterator[CheckedRows]:
        """Yield the selected rows of each table of the other item, oldest first."""
        for other in rows.context.others.get(self.item, ()):
            yield CheckedRows(other, rows.context, *self.select_other(other), rows.shared)

    def other_title(self, rows: CheckedRows) -> str:
        """Return the other item's title. The village must have at least one table of that item."""
        return rows.context.others[self.item][0].item.title


def run_checks(checks: Sequence[Check], resource: Resource, context: CheckContext) -> Iterator[Finding]:
    """Yield the findings of one check, or of each of its rules in turn.

    A rule is skipped if the document omits the table that it applies to.
    """
    shared: dict[object, Sequence[int]] = {}
    for check in checks:
        table, indexes = check.select(resource)
        if not table.is_left_out:
            yield from check.check(CheckedRows(resource, context, table, indexes, shared))


@contextmanager
def setup_errors(item: DisclosureItem, name: str) -> Iterator[None]:
    """Turn an OptionError into a SetupError that points at the check ``name`` in the item's schema."""
    try:
        yield
    except OptionError as error:
        raise SetupError(str(error), file=item.source, key=f"disclosure.laws.{name}") from None
