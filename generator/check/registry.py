"""Lists every check of a village's records, in running order.

A check that a schema switches on is a class in ``CHECKS``. Every other check is a function that yields
findings, and the functions of one list take the same arguments. To add a check, add one line to a list.
Do not reorder the lines: the publication log stores a digest of a record's warnings in this order.

A table is "held back" when an error keeps it off the site.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import groupby
from typing import ParamSpec, TypeAlias

from generator.check import (
    amended_rules,
    debt_doubts,
    document_doubts,
    list_checks,
    receipt_checks,
    remark_doubts,
    row_rules,
    succession,
    texts_in_force,
)
from generator.check.arithmetic import (
    balances,
    copied_entries,
    cross_table,
    doubled_books,
    ledger_transfers,
    number_rules,
    numbered_books,
    own_words,
    repeated_balances,
    repeated_totals,
    repeated_vouchers,
    row_arithmetic,
    shortened_groups,
    sides,
    stray_totals,
    totals,
    unknown_openings,
    wrong_periods,
    wrong_scale,
    year_end_rows,
)
from generator.check.arithmetic.continuity import Continuity, Nil, continuity
from generator.check.arithmetic.derived_amounts import DerivedTable, require_derivable
from generator.check.arithmetic.ledger_chain import LedgerChain
from generator.check.calendar import dates, register_checks
from generator.check.calendar.obligations import Obligation
from generator.check.check import Check, run_checks, setup_errors
from generator.check.check_context import CheckContext
from generator.check.cross_checks import (
    broken_links,
    edition_order,
    odd_figures,
    outgoing_members,
    parties,
    reminders,
    stated_balances,
)
from generator.check.cross_checks.village_books import Books
from generator.check.elections import (
    ballots,
    candidates,
    conflicting_records,
    deciders,
    majorities,
    members,
    recalls,
    terms_of_office,
)
from generator.check.elections.elected_body import statutes_for
from generator.check.legacy import newer_checks
from generator.check.options import OptionError
from generator.core.config.catalogue.schemas import Catalogue
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_list
from generator.core.values.finding import Finding, SetupError
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Package, Resource
from generator.core.values.setup_errors import collecting_errors, noting
from generator.read.tables.frictionless_adapter import unenforceable_constraints

_Arguments = ParamSpec("_Arguments")
# A list of check functions; the brackets give the types of their arguments.
Checks: TypeAlias = tuple[Callable[_Arguments, Iterable[Finding]], ...]

# These run while derived cells are filled in, on each ledger that has no rows or leaves balances empty.
# They explain why a balance cannot be computed. An error holds the ledger back.
OPENING_CHECKS: Checks[[Resource, LedgerChain]] = (unknown_openings.unknown_openings,)

# These run on each table with a derived column, before the next one is computed from it. They find rows that
# may not be real entries. An error holds the table back, unless the same file is already published: then it
# becomes a warning.
ENTRY_CHECKS: Checks[[DerivedTable]] = (
    repeated_balances.repeated_balances,
    copied_entries.copied_entries,
    ledger_transfers.transfer_doubts,
)
# After a finding of ENTRY_CHECKS in an unpublished table, later periods are not computed from that table's
# closing balance, unless the finding has one of these codes.
BALANCE_UNAFFECTED = ("transfer-doubt",)

# These run on each public ledger of money once its cells are filled in, and also get all ledgers of its item,
# oldest first. An error holds the ledger back, and no later balance is computed from it. If the same file is
# already published, the error becomes a note on its page.
LEDGER_CHECKS: Checks[[Resource, Sequence[Resource]]] = (
    wrong_periods.dated_in_another_period,
    wrong_periods.continues_a_later_period,
    wrong_scale.implausible_scale,
    shortened_groups.unproved_whole_name,
    repeated_balances.receipt_is_first_balance,
    year_end_rows.rows_without_money,
)
# These are like LEDGER_CHECKS, but run once for all ledgers of an item, and also get the published ones. They
# find a mistake between two files, and choose the file that the error stops.
LEDGER_FILES_CHECKS: Checks[[Sequence[Resource], Container[Resource]]] = (
    numbered_books.mixed_up_numbers,
    doubled_books.doubled_books,
    copied_entries.entries_in_two_periods,
)

# These run on each table once its cells are filled in, even if it is already held back and so may have
# unreadable cells. An error holds the table back.
TABLE_CHECKS: Checks[[Resource]] = (
    list_checks.unused_privacy,
    receipt_checks.form_findings,
    own_words.word_doubts,
    stray_totals.stray_total_findings,
    repeated_totals.repeated_totals,
    repeated_vouchers.repeated_vouchers,
    remark_doubts.remark_doubts,
    debt_doubts.lent_as_debt,
    debt_doubts.village_as_party,
)

# These run on each table whose schema states them under ``laws``. An error holds the table back. Continuity,
# and then the checks that set ``looks_across``, wait until every table has been checked on its own.
CHECKS: tuple[type[Check], ...] = (
    balances.RunningBalance,
    totals.Total,
    balances.PeriodBalance,
    totals.Product,
    ballots.Ballots,
    majorities.Majority,
    candidates.Contest,
    recalls.Recall,
    dates.Stages,
    row_arithmetic.Sums,
    row_arithmetic.Limits,
    row_arithmetic.Counts,
    row_arithmetic.PartTotals,
    number_rules.Ratios,
    number_rules.OfWhich,
    number_rules.InWords,
    number_rules.NotNegative,
    sides.Sides,
    sides.Reversals,
    number_rules.Budget,
    number_rules.Ceilings,
    dates.DateOrder,
    dates.InPeriod,
    dates.Gaps,
    dates.Within,
    dates.Terms,
    dates.Ageing,
    members.Shares,
    members.Sizes,
    members.Includes,
    deciders.Deciders,
    row_rules.Requires,
    row_rules.RequiredWith,
    row_rules.Forbidden,
    row_arithmetic.Distinct,
    row_rules.Repeated,
    row_rules.Continuous,
    row_rules.Ascending,
    row_rules.Overlaps,
    row_arithmetic.CreditCode,
    cross_table.Reference,
    cross_table.CrossTotal,
    cross_table.Exclusive,
    cross_table.Precedes,
    terms_of_office.Ahead,
    terms_of_office.SameTerm,
    terms_of_office.EachFor,
    Continuity,
)
CHECK_BY_NAME = {check.name: check for check in CHECKS}

# These run on each table that has no error after it was checked on its own. On other tables they would only
# report a consequence of the first error. An error holds the table back.
VALID_TABLE_CHECKS: Checks[[Resource]] = (
    odd_figures.entries_without_amounts,
    document_doubts.document_doubts,
    list_checks.commitment_findings,
)

# These run once for all texts of a village's rules, and also get the published ones. An error holds a text
# back, unless it is already published: then it becomes a note on its page.
RULES_CHECKS: Checks[[Sequence[Resource], Container[Resource]]] = (
    amended_rules.amendment_findings,
    texts_in_force.texts_not_in_force,
)
# These do the same for all records of a village's elections.
ELECTION_CHECKS: Checks[[Sequence[Resource], Container[Resource]]] = (
    conflicting_records.conflicting_records,
)

# These run once for each village, and compare its records with each other. Each finding must point at a
# record's file. It must be a warning, because which tables are held back has already been decided.
BOOKS_CHECKS: Checks[[Books]] = (
    odd_figures.overdrawn_books,
    odd_figures.half_transfers,
    odd_figures.unknown_accounts,
    reminders.ledger_reminders,
    reminders.category_reminders,
    reminders.statement_reminders,
    stated_balances.stated_balances,
    broken_links.broken_links,
    broken_links.change_findings,
    outgoing_members.unnamed_departures,
    edition_order.unordered_editions,
)

# These run once for each village, after its tables are checked. Their findings belong to the village and
# not to a table, so even an error holds no table back.
VILLAGE_CHECKS: Checks[[Package, CountyConfig]] = (
    register_checks.register_findings,
    succession.outside_findings,
    newer_checks.unused_word_findings,
    receipt_checks.line_findings,
)

# These run next, and also get what the village must disclose and by when. They hold no table back.
CALENDAR_CHECKS: Checks[[Package, Sequence[Obligation], CountyConfig]] = (
    register_checks.calendar_findings,
    list_checks.missing_lists,
    list_checks.lists_without_end_date,
)

# ``cunwu check`` runs these on each checked village, and a build does not. Their findings reach no page, so
# they may concern private files. They hold no table back.
REPORT_CHECKS: Checks[[Package]] = (
    parties.party_findings,
    list_checks.unconfirmed_schemes,
)

# ``cunwu check`` runs these on each merger or split, with the closed villages and their successors. A build
# does not, because no village's page may depend on another village's records. They hold no table back.
SUCCESSION_CHECKS: Checks[[Sequence[Package], Sequence[Package]]] = (succession.succession_findings,)


def findings_of(
    checks: Checks[_Arguments], *arguments: _Arguments.args, **keywords: _Arguments.kwargs
) -> list[Finding]:
    """Call each function in ``checks`` with the same arguments, and return all their findings in order."""
    return [finding for check in checks for finding in check(*arguments, **keywords)]


def check_resource(resource: Resource, context: CheckContext, *, across: bool) -> Iterator[Finding]:
    """Yield the findings of the checks that the item states; a table that is held back is skipped.

    ``across`` selects the checks that compare with other tables instead of those of the table alone. A check
    is skipped if the check that it ``rests_on`` found an error.
    """
    if resource.is_held_back:
        return
    if (statutes := statutes_for(resource, context.statutes)) is not context.statutes:
        context = replace(context, statutes=statutes)
    failed: set[type[Check]] = set()
    for check in _stated_checks(resource.item.check_names, across):
        if check.rests_on in failed:
            continue
        for finding in run_checks(resource.item.rules(check), resource, context):
            if finding.is_error:
                failed.add(check)
            yield finding


# The result is cached, because all tables of an item have the same checks.
@lru_cache(maxsize=256)
def _stated_checks(names: tuple[str, ...], across: bool) -> tuple[type[Check], ...]:
    """Return the checks called ``names`` whose ``looks_across`` equals ``across``, in running order."""
    return tuple(check for check in CHECKS if check.name in names and check.looks_across is across)


def check_sequence(resources: Sequence[Resource], nil: Nil) -> Iterator[Finding]:
    """Yield the findings of the checks between periods; ``resources`` are one item's, oldest first.

    The comparison restarts where a later version of the item identifies accounts by other columns.
    """
    strands = sorted(resources, key=lambda resource: resource.strand)
    for (check, _strand), same in groupby(
        strands, key=lambda resource: (resource.item.check(Continuity), resource.strand)
    ):
        if check is not None:
            yield from continuity(list(same), nil)


# The items that last passed validation, which need not be validated again. The desk reloads the configuration
# often, and an unchanged schema is loaded as the same object.
_last_valid: list[DisclosureItem] = []


def require_valid_checks(catalogue: Catalogue) -> None:
    """Raise SetupError when a schema states an unknown check or gives a check invalid options.

    Checks across items come last, so that a mistake is reported in the schema that makes it.
    """
    if catalogue.has_valid_checks:
        return
    items = [item for versions in catalogue.versions.values() for item in versions]
    # Compare schemas by identity but items by value: each load creates a new item for a financial statement,
    # although its schema object stays the same.
    if [(id(item.schema), item) for item in items] == [(id(item.schema), item) for item in _last_valid]:
        return
    with collecting_errors() as errors:
        for item in items:
            errors.extend(_constraint_errors(item))
            errors.extend(_check_errors(item, catalogue, across=False))
    with collecting_errors() as errors:
        for item in items:
            errors.extend(_check_errors(item, catalogue, across=True))
            with noting(errors):
                require_derivable(item)
    _last_valid[:] = items


def _check_errors(item: DisclosureItem, catalogue: Catalogue, *, across: bool) -> list[SetupError]:
    errors: list[SetupError] = []
    for name in item.check_names:
        with noting(errors):
            if name not in CHECK_BY_NAME:
                problem = _("There is no such rule; allowed: {names}")
                with setup_errors(item, name):
                    raise OptionError(problem.format(names=join_list(CHECK_BY_NAME)))
            if CHECK_BY_NAME[name].looks_across is across:
                CHECK_BY_NAME[name].validate(item, catalogue.versions)
    return errors


def _constraint_errors(item: DisclosureItem) -> list[SetupError]:
    problem = _("This constraint cannot be enforced. Write its value in the column's own type and format")
    return [
        SetupError(problem, file=item.source, key=f"fields.{field.name}.constraints.{name}")
        for field in item.all_fields
        for name in unenforceable_constraints(field)
    ]
