"""Lists the checks that a schema can state, and runs them in order."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import groupby
from typing import Any

from generator._internal.checks import cross_table, row_rules
from generator._internal.checks.arithmetic import ledger_arithmetic, number_rules, row_arithmetic, sides
from generator._internal.checks.arithmetic.continuity import CONTINUITY, CONTINUITY_CHECK, Nil, continuity
from generator._internal.checks.arithmetic.derived_cells import require_derivable
from generator._internal.checks.calendar import dates
from generator._internal.checks.check_context import CheckContext
from generator._internal.checks.check_options import CheckDefinition, refuse, require_statement
from generator._internal.checks.elections import (
    ballots,
    candidates,
    majorities,
    members,
    recalls,
    terms_of_office,
)
from generator._internal.checks.rule_options import require_rules
from generator._internal.config.catalogue.schemas import Catalogue
from generator._internal.messages import _
from generator._internal.model.finding import Finding
from generator._internal.model.item import DisclosureItem
from generator._internal.model.resource import Resource

_BALANCES = ("running_balance", "period_balance")
# The checks that a schema states as a list of ``rules``.
RULE_CHECKS: tuple[CheckDefinition, ...] = (
    row_arithmetic.SUMS_CHECK,
    row_arithmetic.LIMITS_CHECK,
    row_arithmetic.COUNTS_CHECK,
    row_arithmetic.PART_TOTALS_CHECK,
    number_rules.RATIOS_CHECK,
    number_rules.OF_WHICH_CHECK,
    number_rules.IN_WORDS_CHECK,
    number_rules.NOT_NEGATIVE_CHECK,
    sides.SIDES_CHECK,
    sides.REVERSALS_CHECK,
    number_rules.BUDGET_CHECK,
    number_rules.CEILINGS_CHECK,
    dates.DATE_ORDER_CHECK,
    dates.IN_PERIOD_CHECK,
    dates.GAPS_CHECK,
    dates.WITHIN_CHECK,
    dates.TERMS_CHECK,
    dates.AGEING_CHECK,
    members.SHARES_CHECK,
    members.SIZES_CHECK,
    members.INCLUDES_CHECK,
    row_rules.REQUIRES_CHECK,
    row_rules.FORBIDDEN_CHECK,
    row_arithmetic.DISTINCT_CHECK,
    row_rules.REPEATED_CHECK,
    row_rules.CONTINUOUS_CHECK,
    row_rules.ASCENDING_CHECK,
    row_rules.OVERLAPS_CHECK,
    row_arithmetic.CREDIT_CODE_CHECK,
    cross_table.REFERENCE_CHECK,
    cross_table.CROSS_TOTAL_CHECK,
    cross_table.EXCLUSIVE_CHECK,
    cross_table.PRECEDES_CHECK,
    terms_of_office.AHEAD_CHECK,
    terms_of_office.SAME_TERM_CHECK,
    terms_of_office.EACH_FOR_CHECK,
)
# The checks of a single table, in the order in which they run.
ALL_CHECKS: tuple[CheckDefinition, ...] = (
    ledger_arithmetic.RUNNING_BALANCE_CHECK,
    ledger_arithmetic.TOTAL_CHECK,
    ledger_arithmetic.PERIOD_BALANCE_CHECK,
    ledger_arithmetic.PRODUCT_CHECK,
    ballots.BALLOTS_CHECK,
    majorities.MAJORITY_CHECK,
    candidates.CONTEST_CHECK,
    recalls.RECALL_CHECK,
    dates.STAGES_CHECK,
    *RULE_CHECKS,
)
_BY_NAME = {check.name: check for check in (*ALL_CHECKS, CONTINUITY_CHECK)}
CHECK_TITLES = {name: check.title for name, check in _BY_NAME.items()}
CHECK_MISTAKES = {name: check.mistake for name, check in _BY_NAME.items()}


def check_resource(resource: Resource, context: CheckContext, *, across: bool) -> Iterator[Finding]:
    """Yield the findings of the checks that the item states; a table that is held back is skipped.

    ``across`` selects the checks that compare with other tables instead of those of the table alone.
    """
    if resource.is_held_back:
        return
    broken: set[str] = set()
    for definition in _stated_checks(tuple(resource.item.laws), across):
        if definition.rests_on in broken:
            continue
        for finding in definition.check(resource, resource.item.laws[definition.name], context):
            if finding.is_error:
                broken.add(definition.name)
            yield finding


# All tables of an item have the same checks.
@lru_cache(maxsize=256)
def _stated_checks(names: tuple[str, ...], across: bool) -> tuple[CheckDefinition, ...]:
    """Return the checks called ``names`` whose ``looks_across`` equals ``across``, in running order."""
    return tuple(check for check in ALL_CHECKS if check.name in names and check.looks_across is across)


def check_sequence(resources: Sequence[Resource], nil: Nil) -> Iterator[Finding]:
    """Yield the findings of the checks between periods; ``resources`` are one item's, oldest first.

    The comparison restarts where a later version of the item identifies accounts by other columns.
    """
    for _by, same in groupby(resources, key=lambda resource: resource.item.laws.get(CONTINUITY)):
        if _by is not None:
            yield from continuity(list(same), nil)


def require_valid_checks(catalogue: Catalogue) -> None:
    """Raise SetupError when a schema states an unknown check or gives a check invalid options.

    Checks across items come last, so that a mistake is reported in the schema that makes it.
    """
    for across in (False, True):
        for versions in catalogue.versions.values():
            for item in versions:
                for name, options in item.laws.items():
                    if across is (name in _BY_NAME and _BY_NAME[name].looks_across):
                        _require_check(item, _BY_NAME.get(name), name, options, catalogue)
    for versions in catalogue.versions.values():
        for item in versions:
            require_derivable(item)


def _require_check(
    item: DisclosureItem,
    definition: CheckDefinition | None,
    name: str,
    options: Mapping[str, Any],
    catalogue: Catalogue,
) -> None:
    if name == CONTINUITY:
        _require_continuity(item, options)
    elif definition is None:
        names = "、".join(_BY_NAME)
        refuse(item, name, _("没有这条规则，可以写的有：{names}").format(names=names))
    elif definition.rule_options:
        require_rules(item, definition, options, catalogue)
    else:
        require_statement(item, definition, options)


def _require_continuity(item: DisclosureItem, options: Mapping[str, Any]) -> None:
    """Require either opening and closing columns, or the same ``by`` as the item's balance check."""
    if "opening" in options or "closing" in options:
        require_statement(item, CONTINUITY_CHECK, options)
        return
    balance = next((item.laws[name] for name in _BALANCES if name in item.laws), None)
    if balance is None:
        names = "、".join(_BALANCES)
        refuse(item, CONTINUITY, _("要和 {names} 之一同写").format(names=names))
    if set(options) - {"by"} or options.get("by", []) != balance.get("by", []):
        refuse(item, CONTINUITY, _("只写 by，并与结余那条规则的 by 相同"))
