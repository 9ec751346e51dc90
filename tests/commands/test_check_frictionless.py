"""In a merge request the real Frictionless validates what changed."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.counties import AS_OF, changed, county_at
from tests.support.publish.office import commit, git

pytestmark = pytest.mark.slow

LEDGER, SCHEMA = "content/dong/xi/finance/2026-02.csv", "schemas/finance.yaml"
PROPOSED = ("--as", "clerk", "--range", "HEAD~..HEAD", "--proposed")
# The balance of line 4 is left to be computed, and then exceeds the maximum: no parser ever sees it.
COMPUTED = LEDGER, (",11800.00,", ",,")
CEILING = (
    SCHEMA,
    ("derived: true\n    constraints: {required: true", "derived: true\n    constraints: {maximum: 11799"),
)
LOWER_EXAMPLE = SCHEMA, ('"616120.38"', '"1.00"')
BAD_EXAMPLE = SCHEMA, ('example: "18000.00"', "example: 很多")
OTHER_TABLE = "content/dong/xi/finance/2026-01.csv", ("001,2026-01-01,,", "001,2026-01-01,记-000,")
TOO_HIGH = [(LEDGER, 4, "结余", "frictionless-table")]


def county_after(folder: Path, *edits: tuple[str, tuple[str, str]]) -> Path:
    root = county_at(folder)
    git(root, "init", "--quiet")
    for file, edit in (LOWER_EXAMPLE, *edits):
        commit(changed(root, file, edit))
    return root


def checked(root: Path, *options: str) -> tuple[int, list[tuple[object, ...]]]:
    done = cunwu(
        "check", "--root", root, "--as-of", str(AS_OF), "--workers", "1", "--format", "json", *options
    )
    findings = [entry for entry in json.loads(done.stdout) if entry["code"].startswith("frictionless")]
    assert "11800" not in str(findings)
    return done.returncode, [
        (finding["file"], finding["line"], finding["column"], finding["code"]) for finding in findings
    ]


@pytest.mark.parametrize("edits", [(CEILING, COMPUTED), (COMPUTED, CEILING)], ids=["table", "schema"])
def test_a_table_is_validated_when_it_or_its_schema_changes(tmp_path: Path, edits):
    assert checked(county_after(tmp_path, *edits), *PROPOSED) == (1, TOO_HIGH)


def test_an_unchanged_table_is_validated_only_on_request(tmp_path: Path):
    root = county_after(tmp_path, CEILING, COMPUTED, OTHER_TABLE)

    assert checked(root, *PROPOSED) == (0, [])
    assert checked(root, LEDGER) == (0, [])
    assert checked(root, "--frictionless") == checked(root, "--frictionless", "content/dong") == (1, TOO_HIGH)


def test_an_invalid_schema_fails_only_the_change_that_brings_it(tmp_path: Path):
    root = county_after(tmp_path, BAD_EXAMPLE, OTHER_TABLE)

    assert checked(root, "--pushed", "--range", "HEAD~2..HEAD~") == (
        1,
        [(SCHEMA, None, None, "frictionless-schema")],
    )
    assert checked(root, "--pushed", "--range", "HEAD~..HEAD") == (0, [])
