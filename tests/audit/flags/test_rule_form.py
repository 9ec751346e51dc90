"""Rules compare fields and sums; only the linker reads an entry's words."""

from __future__ import annotations

import ast
from pathlib import Path

from generator.audit.flags import registry

RULES = sorted(Path(registry.__file__).parent.glob("*/*.py"))


def test_no_rule_has_a_pattern_or_reads_a_summary_or_remark():
    violations = [
        f"{path.name}:{node.lineno}"
        for path in RULES
        for node in ast.walk(ast.parse(path.read_bytes()))
        if (isinstance(node, ast.alias) and node.name in ("re", "lazy_regex"))
        or (isinstance(node, ast.ImportFrom) and node.module == "re")
        or (isinstance(node, ast.Attribute) and node.attr in ("summary", "remark"))
    ]

    assert RULES
    assert violations == []


def test_every_rule_has_an_example_and_three_sentences_at_most():
    assert [rule.name for rule in registry.RED_FLAGS if rule.rule.count("。") > 3 or not rule.example] == []
