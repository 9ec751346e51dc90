"""Every check is listed in the registry, and is run from its list."""

from __future__ import annotations

import ast
import re
from functools import cache

import pytest

from generator.check import registry
from tests.support.counties import ROOT

pytestmark = pytest.mark.slow

PACKAGE = ROOT / "generator"
# These functions return findings, but are not checks of their own.
NOT_CHECKS = {
    # They run other checks.
    "check.run_checks",
    "registry.check_resource",
    "registry.check_sequence",
    "registry.findings_of",
    # They only mark the finding of another check.
    "contradictions.as_contradiction",
    "contradictions.unexplained",
    # They are steps of the listed checks Ballots, Contest, Continuity, copied_entries and unknown_openings.
    "ballots.seat_findings",
    "candidates.committee_findings",
    "candidates.procedure_findings",
    "continuity.continuity",
    "repeated_balances.possible_openings",
    "repeated_files.repeated_files",
    # It is a step of unconfirmed_schemes, which an upgrade also runs on lists alone.
    "list_checks.unconfirmed_lists",
    # They select among the findings that a table already has.
    "continuity.left_behind",
    "meetings.shortfalls",
    "stated_balances.disagreement",
}


def listed_functions() -> list[str]:
    """Return ``module.function`` for each line of the registry's lists of functions."""
    lists = [checks for name, checks in vars(registry).items() if name.endswith("_CHECKS")]
    return [f"{check.__module__.rpartition('.')[2]}.{check.__name__}" for checks in lists for check in checks]


@cache
def functions_with_findings() -> set[str]:
    """Return ``module.function`` for each public function of the checks that returns or yields findings."""
    return {
        f"{path.stem}.{node.name}"
        for path in (PACKAGE / "check").rglob("*.py")
        if path.parent.name != "reports"
        for node in ast.parse(path.read_text("utf-8")).body
        if isinstance(node, ast.FunctionDef)
        and not node.name.startswith("_")
        and "Finding" in ast.unparse(node.returns)
    }


def test_every_function_that_makes_findings_is_listed_once():
    unlisted = functions_with_findings() - {*listed_functions(), *NOT_CHECKS}

    assert not unlisted, f"Add {', '.join(sorted(unlisted))} to a list in check/registry.py"
    assert sorted([*listed_functions(), *NOT_CHECKS]) == sorted(functions_with_findings())


def test_no_check_is_called_by_hand():
    names = "|".join(name.partition(".")[2] for name in functions_with_findings() - NOT_CHECKS)
    call = re.compile(rf"(?<!def )\b({names})\(")
    sources = {path: path.read_text("utf-8") for path in PACKAGE.rglob("*.py")}

    calls = [
        f"{path.relative_to(PACKAGE)} calls {name}"
        for path, source in sources.items()
        if "generator.check" in source
        for name in call.findall(source)
    ]

    assert calls == []


def test_the_runner_makes_no_finding_of_its_own():
    source = (PACKAGE / "check" / "check_village.py").read_text("utf-8")

    assert re.findall(r"\bFinding(?:\.of)?\(.*", source) == []
