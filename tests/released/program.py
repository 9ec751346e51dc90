"""A county's own program, written for the first release and never brought up to date."""

import sys
from datetime import date
from pathlib import Path

from generator.checks.judgement import judge
from generator.checks.laws import require_laws
from generator.checks.receipts import read_with_receipts
from generator.intake import walk
from generator.intake.package import Intake
from generator.model.finding import Severity
from generator.pipeline.build import Places, Report, run_build
from generator.promises.promises import Promises, load_promises
from generator.rows.difference import Difference, compare_tables
from generator.rows.text_table import table_of
from generator.wording import said

DAY = date(2026, 10, 20)


def check(promises: Promises) -> None:
    """Say what the records come to."""
    require_laws(promises.catalogue)
    county, intake = walk.walk_county(promises), Intake(promises)
    found, due = list(county.findings), 0
    for village in county.villages:
        judgement = judge(read_with_receipts(intake, village, promises)[0], promises=promises, as_of=DAY)
        found += judgement.findings
        due += len(judgement.duties)
    errors = sum(finding.severity is Severity.ERROR for finding in found)
    print(f"{len(county.villages)} villages and offices, {due} duties, {errors} errors")


def compare(promises: Promises) -> None:
    """Say which cell of a table was changed."""
    item = promises.catalogue.version("finance", DAY)
    assert item is not None
    before = table_of(("凭证号", "支出"), [("1", "30"), ("2", "40")])
    after = table_of(("凭证号", "支出"), [("1", "30"), ("2", "45")])
    difference = compare_tables(before, after, item.schema, key=("凭证号",))
    assert isinstance(difference, Difference)
    print([(cell.column, cell.before, cell.after) for row in difference.changed for cell in row.cells])


def build(root: Path, out: Path) -> None:
    """Build all sites."""
    report: Report = run_build(
        root, Places(out / "site", out / "audit", out / "build" / "state"), as_of=DAY, crew=None
    )
    print(f"{report.built} sites built, {len(report.failures)} failed")


if __name__ == "__main__":
    root, out = map(Path, sys.argv[1:])
    promises = load_promises(root)
    check(promises)
    compare(promises)
    build(root, out)
    print(said("支出"))
