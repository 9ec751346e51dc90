"""A released program reads ``item.laws``, and calls the checks with mappings of options."""

from __future__ import annotations

from dataclasses import replace

import pytest

from generator._internal.model.finding import SetupError
from tests.support.checks.small import context_of, read, resource_of
from tests.support.counties import sample_packages

LIMITS = {"rules": [{"less": "党员", "more": "人数"}]}
RESOURCE = resource_of(read("党员:integer 人数:integer", "3,5", "7,5"))


def test_a_released_function_checks_a_table_by_a_mapping_of_options():
    from generator.checks.relations import limits
    from generator.checks.row_arithmetic import LIMITS_CHECK

    for check in (limits, LIMITS_CHECK.check):
        assert [(f.code, f.place.line) for f in check(RESOURCE, LIMITS, context_of())] == [("limits", 3)]


def test_a_released_definition_describes_its_options_by_the_released_kinds():
    from generator.checks.check_options import NUMBER
    from generator.checks.row_arithmetic import LIMITS_CHECK

    assert LIMITS_CHECK.rule_options == {"less": NUMBER, "more": NUMBER}
    assert LIMITS_CHECK.rule_needs == ("less", "more")


def test_an_item_has_its_laws_as_written_and_the_released_functions_take_them():
    from generator.checks.balances import flows_of, ledger_flows

    ledger = next(r for package in sample_packages()[1] for r in package.of_item("finance"))

    assert ledger.item.laws["running_balance"]["by"] == ["主体", "账户"]
    assert ledger_flows(ledger.table, ledger.item.laws["running_balance"]) == flows_of(ledger)
    assert "发包收入" in ledger.item.categories_of("income")
    assert replace(ledger.item, laws={}).laws == {}


def test_a_definition_of_the_programs_own_is_validated_by_its_kinds():
    from generator.checks.check_options import NUMBER, CheckDefinition, require_statement
    from generator.checks.rule_options import require_rules

    once = CheckDefinition("mine", lambda *_: iter(()), options={"is": NUMBER}, needs=("is",))
    by_rules = CheckDefinition("mine", once.check, rule_options={"is": NUMBER}, rule_needs=("is",))

    require_statement(RESOURCE.item, once, {"is": "人数"})
    with pytest.raises(SetupError, match="没有「户数」这一列"):
        require_statement(RESOURCE.item, once, {"is": "户数"})
    with pytest.raises(SetupError, match="缺少「is」"):
        require_rules(RESOURCE.item, by_rules, {"rules": [{}]}, sample_packages()[0].catalogue)
