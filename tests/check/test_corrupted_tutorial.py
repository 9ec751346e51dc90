"""Corrupts the tutorial's files, and compares the findings with a model of the manual's checks."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from datetime import date
from decimal import Decimal
from functools import partial
from pathlib import Path

import pytest

from generator.check.check_village import check_village
from generator.check.registry import REPORT_CHECKS, findings_of
from generator.core.config.county_config import load_config
from generator.core.values.finding import Finding
from generator.core.values.period import Period
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from generator.importer.recognise.table_identity import GivenIdentity
from generator.importer.staging.verdict import GivenFigure
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from tests.support.checks.promised_rules import (
    Broken,
    edition_rules,
    election_rules,
    in_english,
    ledger_rules,
    subsidy_rules,
)
from tests.support.counties import ROOT, changed, county_at, lean, written

pytestmark = pytest.mark.slow

TODAY = date(2026, 11, 5)
VILLAGE = "content/dong/xi"
DATE_OR_FIGURE = re.compile(r"(?P<date>\d{4}-\d\d-\d\d)|\d[\d.]*")


class County:
    """A county whose only village has no records."""

    def __init__(self, folder: Path) -> None:
        root = lean(county_at(folder))
        for path in (*root.glob("content*/dong/xi/*/*"), root / VILLAGE / "publications.csv"):
            path.unlink()
        changed(root, f"{VILLAGE}/village.yaml", ("溪口村", "青石村"))
        self.config = load_config(root)
        self.county = walk_county(self.config)
        self.reader = PackageReader(self.config)

    def check(self, text: str, name: str) -> list[Finding]:
        path = f"{VILLAGE}/{name}"
        written(self.config.root, path, text)
        package = self.reader.read_package(self.county.villages[-1])
        (self.config.root / path).unlink()
        checked = check_village(package, self.config, TODAY)
        findings = (*checked.findings, *findings_of(REPORT_CHECKS, checked.package))
        return [finding for finding in findings if finding.place.file == path]

    def import_list(self, text: str, total: Decimal | None) -> list[Finding]:
        village = self.county.villages[-1]
        asked = GivenIdentity(village=village, item="subsidy", period=Period.parse("2026Q3"), slug="farmland")
        figures = [GivenFigure(total)] if total else []
        options = ImportOptions(asked, figures=figures, writes=False)
        report = import_tables([("list.csv", text.encode())], self.config, options, TODAY, self.county)
        return [cell_finding.finding for _file, cell_finding in (*report.all_findings(), *report.read_back())]


@pytest.fixture(scope="module")
def county(tmp_path_factory) -> County:
    return County(tmp_path_factory.mktemp("tutorial"))


def tutorial_file(page: str, path: str) -> str:
    """Return the one file that a tutorial writes to a path that contains ``path``."""
    manual = (ROOT / "docs" / page).read_text("utf-8")
    files = re.findall(r"(?ms)^cat > (\S+) <<'END'\n(.*?)^END$", manual)
    [text] = [text for name, text in files if path in name]
    return text


def corruptions(text: str) -> Iterator[tuple[str, str]]:
    """Yield each corrupted file, with a name that is the same in both languages."""
    lines = text.splitlines(keepends=True)
    for index, line in enumerate(lines):
        is_header = line.endswith(":\n") or (index == 0 and "," in line)
        if is_header:
            continue
        key = re.match(r"\w+(?=:)", in_english(line))
        row = key[0] if key else f"row {len(lines) - index} from the end"
        for change, corrupted in corrupted_lines(line):
            yield f"{row}: {change}", "".join((*lines[:index], corrupted, *lines[index + 1 :]))


def corrupted_lines(line: str) -> Iterator[tuple[str, str]]:
    yield "doubled", line * 2
    yield "deleted", ""
    for match in DATE_OR_FIGURE.finditer(line):
        value = match[0]
        if match["date"]:
            year = int(value[:4])
            others = [f"{year - 1}{value[4:]}", f"{year + 1}{value[4:]}", f"{value[:-2]}40"]
        else:
            others = [f"-{value}", str(Decimal(value) * 10)]
        for other in ("", *others):
            yield f"{value} to {other!r}", line[: match.start()] + other + line[match.end() :]


def disagreements(
    path: str, model: Callable[[str], Iterable[Broken]], check: Callable[[str], list[Finding]]
) -> Iterator[str]:
    """Yield each corruption on which the program differs from the model, or from the other language."""
    first_codes: dict[str, set[str]] = {}
    for page in ("zh/start/tutorial.md", "start/tutorial.md"):
        original = tutorial_file(page, path)
        usual = check(original)
        assert not list(model(original))
        assert not any(finding.is_error for finding in usual)
        for name, text in corruptions(original):
            broken = list(model(text))
            findings = check(text)
            codes = {finding.code for finding in findings} - {finding.code for finding in usual}
            errors = [finding.code for finding in findings if finding.is_error]
            if not broken:
                if errors:
                    yield f"{page}, {name}: breaks no rule, but gets {errors}"
            elif not codes or (any(rule.needs_error for rule in broken) and not errors):
                yield f"{page}, {name}: breaks {broken}, but gets only {codes}"
            elif first_codes.setdefault(name, codes) != codes:
                yield f"{name}: {first_codes[name]} in Chinese, but {codes} in English"
    assert first_codes


@pytest.mark.parametrize(
    ("name", "model"),
    [
        ("finance/2026-10.csv", ledger_rules),
        ("election/2026-09-20.yaml", election_rules),
        ("village_rules/2026.yaml", edition_rules),
    ],
)
def test_a_corrupted_record_gets_the_findings_that_the_manual_promises(county: County, name: str, model):
    mismatches = list(disagreements(name, model, partial(county.check, name=name)))

    assert not mismatches, "\n".join(mismatches)


def test_a_corrupted_list_gets_the_findings_that_the_manual_promises(county: County):
    total = Decimal(850)
    model = partial(subsidy_rules, total=total)

    mismatches = list(disagreements("../", model, partial(county.import_list, total=total)))

    assert not mismatches, "\n".join(mismatches)


@pytest.mark.parametrize("day", ["2026-07-40", "7月32日"])
def test_an_impossible_date_is_reported_at_its_cell_without_a_closing_balance(county: County, day: str):
    ledger = f"日期,摘要,收入,支出\n2026-07-01,上月结转,100,\n2026-07-03,Rent,80,\n{day},Canal,,30\n"

    errors = [finding for finding in county.check(ledger, "finance/2026-07.csv") if finding.is_error]

    assert [(error.place.line, error.place.column, error.code) for error in errors] == [
        (4, "日期", "cell-type")
    ]


@pytest.mark.parametrize(("total", "is_refused"), [(400, False), (600, True)])
def test_the_total_of_a_list_is_net_of_recoveries(county: County, total: int, is_refused: bool):
    findings = county.import_list("name,amount\nZhang Jia,500\nLi Yi,-100\n", Decimal(total))

    assert any(finding.is_error for finding in findings) == is_refused


@pytest.mark.parametrize(("effective", "count"), [("2026-09-24", 1), ("2026-09-25", 0)])
def test_rules_do_not_take_effect_before_their_adoption(county: County, effective: str, count: int):
    rules = f"adopted: 2026-09-25\neffective: {effective}\narticles:\n  - Do not dump rubbish.\n"

    findings = county.check(rules, "village_rules/2026.yaml")

    assert [finding.place.line for finding in findings if finding.code != "publication-missing"] == [
        2
    ] * count
