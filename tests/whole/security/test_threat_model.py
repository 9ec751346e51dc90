"""threats.md and asvs.md: each row names tests, and each of them is there."""

from __future__ import annotations

import ast
import re
from functools import cache
from pathlib import Path

ROOT = Path(__file__).parents[3]
THREATS = Path(__file__).with_name("threats.md").read_text(encoding="utf-8")
ASVS = Path(__file__).with_name("asvs.md").read_text(encoding="utf-8")
ROWS = [
    [cell.strip() for cell in line.strip("|").split("|")]
    for line in (THREATS + ASVS).splitlines()
    if line.startswith("|") and not re.match(r"\|(-+\||\s*(threat|chapter) \|)", line)
]


@cache
def functions_of(path: str) -> frozenset[str]:
    tree = ast.parse((ROOT / path).read_text(encoding="utf-8"))
    return frozenset(node.name for node in tree.body if isinstance(node, ast.FunctionDef))


def test_the_threat_model_lists_threats():
    assert len(ROWS) > 40


def test_every_threat_has_a_defence_and_tests_that_exist():
    for threat, defence, named in ROWS:
        tests = re.findall(r"`(tests/[\w/]+\.py)::(test_\w+)`", named)

        assert threat, named
        assert defence, named
        assert tests, f"no test is named for {threat}"
        for path, name in tests:
            assert name in functions_of(path), f"{path}::{name}"


def test_every_test_of_an_attack_is_named_by_a_threat_s_module():
    named = set(re.findall(r"`(tests/whole/security/[\w/]+\.py)::", THREATS))
    there = {f"tests/whole/security/{path.name}" for path in Path(__file__).parent.glob("test_*.py")}

    assert there - named == {"tests/whole/security/test_threat_model.py"}
