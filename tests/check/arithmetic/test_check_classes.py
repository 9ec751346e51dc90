"""A check is a class: its annotations type and validate its options, and its docstring fills the manual."""

from __future__ import annotations

import pickle
import re
from dataclasses import replace

import pytest

from generator.check.arithmetic.balances import RunningBalance
from generator.check.arithmetic.row_arithmetic import Sums
from generator.check.arithmetic.totals import Total
from generator.check.check import Check
from generator.check.options import require_written
from generator.check.registry import CHECKS
from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.values.finding import SetupError
from generator.core.values.item import DisclosureItem
from tests.support.checks.small import read, resource_of
from tests.support.counties import ROOT


def item_with(checks: str) -> DisclosureItem:
    return resource_of(read("名称", "甲"), laws=read_yaml(checks).value).item


def test_an_item_returns_its_checks_with_typed_options():
    item = item_with("running_balance: {by: [账户]}\nsums: {rules: [{is: 合计, of: [甲, 乙]}]}")

    assert item.check(RunningBalance) == RunningBalance(by=("账户",))
    assert item.rules(Sums) == (Sums(is_="合计", of=("甲", "乙")),)
    assert (item.check(Total), item.has_check(Total)) == (None, False)


def test_an_option_of_the_wrong_shape_is_a_setup_error_for_whoever_asks_first():
    with pytest.raises(SetupError, match="「by」应当是一组值") as caught:
        item_with("running_balance: {by: 账户}").check(RunningBalance)

    assert caught.value.key == "disclosure.laws.running_balance"


def test_a_changed_item_does_not_keep_the_checks_of_the_original():
    item = item_with("running_balance: {by: [账户]}")
    assert item.check(RunningBalance)

    assert replace(item, written_checks={"running_balance": {}}).check(RunningBalance) == RunningBalance()


def test_a_pickled_item_keeps_its_checks_without_naming_their_modules():
    item = item_with("running_balance: {by: [账户]}")
    check = item.check(RunningBalance)

    pickled = pickle.dumps(item)

    assert b"generator.check" not in pickled
    assert pickle.loads(pickled).check(RunningBalance) == check


@pytest.mark.parametrize("check", CHECKS, ids=lambda check: check.name)
def test_a_check_has_a_summary_and_an_example_with_all_that_it_needs(check: type[Check]):
    item = item_with(f"{check.name}: {check.example()}")

    assert check.summary().endswith(".")
    assert len(item.rules(check)) == 1
    for need in check.needs:
        require_written(check.statements(item.written_checks[check.name])[0], need)


def test_only_a_few_modules_read_checks_as_they_are_written():
    package = ROOT / "generator"

    readers = {
        path.relative_to(package).as_posix()
        for path in package.rglob("*.py")
        if re.search(r"\.written_checks\b", path.read_text("utf-8"))
    }

    assert readers == {
        "core/values/item.py",
        "check/check.py",
        "check/legacy/newer_checks.py",  # compares them with what 0.1 made of them
        "core/config/catalogue/row_rules.py",  # tells the reader, below the checks, of totals and accounts
        "core/config/county_config.py",  # lies below the checks; looks up articles and thresholds
        "read/record_path.py",  # only compares them, to see whether a schema was edited
        "subjects/finance/balances.py",  # is below the checks, and reads how a table keeps its balances
        "render/village/shown_aspects.py",  # the publication log holds a digest of the YAML
        "compare/corrections/site_or_record.py",  # only compares them, to see whether figures may change
        "admin/county/po_export.py",  # offers the text of each rule's basis for translation
        "render/portal/dictionary_pages.py",  # lists a rule's columns in the written order
    }
