"""Small counties for tests: a sound base, an example laid over it, and what is found there."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import date
from functools import cache
from pathlib import Path

from generator.check.check_village import CheckedVillage, check_village
from generator.check.cross_checks.parties import party_findings
from generator.check.registry import require_valid_checks
from generator.check.succession import succession_findings, successions
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.config.engine_version import LOCK
from generator.core.config.rule_files import BUILT_IN_KEY, RULE_FOLDERS
from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.values.finding import Finding
from generator.core.values.resource import Package
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.read.village_receipts import read_with_receipts
from tests.support.chinese_sample import chinese_sample
from tests.support.copies import lay
from tests.support.reused_config import config_of

ROOT = Path(__file__).parents[2]
EXAMPLES = ROOT / "tests" / "examples"
BASE = EXAMPLES / "base"
AS_OF = date(2026, 3, 10)
PROMISE = "promise.txt"
GONE = ".gone"


@dataclass(frozen=True)
class Verdict:
    """What is found in a county: about its folders, and village by village."""

    findings: tuple[Finding, ...]
    checked_villages: dict[str, CheckedVillage]

    @property
    def lines(self) -> list[str]:
        """Return each finding as file:line:column:code, in reading order."""
        return sorted(map(line_of, self.findings))

    @property
    def held_back(self) -> list[str]:
        """Return the paths of the tables that are held back."""
        packages = [checked_village.package for checked_village in self.checked_villages.values()]
        return [r.path for package in packages for r in package.resources if r.is_held_back]


def line_of(finding: Finding) -> str:
    """Return a finding as promise.txt writes it; what is unknown is left empty."""
    place = finding.place
    return f"{place.file}:{place.line or ''}:{place.column or ''}:{finding.code}"


def county_at(folder: Path, *overlays: Path) -> Path:
    """Return ``folder`` as a county root: the repository's promises, the base, the overlays over it."""
    return with_examples(with_copied_schemas(folder), *overlays)


def light_county_at(folder: Path, *overlays: Path) -> Path:
    """Do what ``county_at`` does without copying the built-in schemas, for a test that edits none of them."""
    return with_examples(with_built_in_schemas(folder), *overlays)


def with_built_in_schemas(root: Path) -> Path:
    """Return ``root`` as a county that takes the schemas and profiles that it lacks from the program."""
    return written(root, LOCK, json.dumps({BUILT_IN_KEY: True}))


def with_copied_schemas(root: Path) -> Path:
    """Return ``root`` as a county with a copy of every built-in schema and profile, to edit or delete."""
    (root / LOCK).unlink(missing_ok=True)
    for part in RULE_FOLDERS:
        lay(chinese_sample() / part, root / part)
    return root


def with_examples(folder: Path, *overlays: Path) -> Path:
    """Return ``folder`` after writing the base and then the overlays into it."""
    for overlay in (BASE, *overlays):
        lay(overlay, folder, without=PROMISE)
    for mark in folder.rglob(f"*{GONE}"):
        mark.with_suffix("").unlink()
        mark.unlink()
    return folder


def lean(root: Path) -> Path:
    """Return the county at ``root`` without the items that it has no records of.

    Their pages of the dictionary, and the look through their schemas, are most of what its build would take.
    """
    used = {path.parent.name for path in root.glob("content*/*/*/*/*")} | {"publications"}
    for schema in (root / "schemas").glob("*.yaml"):
        if schema.stem not in used:
            schema.unlink()
    for listed in ("disclosure_items_2011", "institutions"):
        (root / "schemas" / "codes" / f"{listed}.yaml").unlink()
    # What the base sets for items that tests bring is no item's any more.
    settings = root / "site_config" / "county.yaml"
    text = settings.read_text(encoding="utf-8")
    rules = "".join(schema.read_text(encoding="utf-8") for schema in (root / "schemas").glob("*.yaml"))
    unused = {
        name for name in read_yaml(text).value.get("thresholds", ()) if f"threshold: {name}" not in rules
    }
    lines = [
        line for line in text.splitlines(keepends=True) if not line.startswith("items: [finance, subsidy, e")
    ]
    settings.write_text(
        "".join(line for line in lines if not any(f"{name}:" in line for name in unused)), "utf-8"
    )
    return root


def with_holidays_to_come(root: Path) -> Path:
    """Return ``root`` with every year up to the next in its calendar: ``doctor`` asks by the real clock."""
    calendar = root / "schemas/codes/holidays.yaml"
    text = calendar.read_text(encoding="utf-8")
    last = max(map(int, read_yaml(text).value))
    years = range(last + 1, date.today().year + 2)
    more = "".join(f'"{year}": {{notice: 虚构的通知, off: [], work: []}}\n' for year in years)
    calendar.write_text(text + more, encoding="utf-8")
    return root


def changed(root: Path, file: str, *edits: tuple[str, str]) -> Path:
    """Return ``root`` with text replaced in one of its files; each old text must be there."""
    path = root / file
    text = path.read_text(encoding="utf-8")
    for old, new in edits:
        assert old in text, old
        text = text.replace(old, new)
    path.write_text(text, encoding="utf-8")
    return root


def written(root: Path, file: str, text: str) -> Path:
    """Return ``root`` with a file more."""
    path = root / file
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8", newline="")
    return root


def verdict_on(root: Path, as_of: date = AS_OF) -> Verdict:
    """Return what ``check`` finds in the county at ``root``; raises SetupError."""
    return verdict_with(config_of(root), as_of)


def verdict_with(config: CountyConfig, as_of: date) -> Verdict:
    """Return what ``check`` finds in the county whose configuration is loaded."""
    require_valid_checks(config.catalogue)
    county = walk_county(config)
    package_reader = PackageReader(config)
    checked_villages = {
        village.slug: check_village(read_with_receipts(package_reader, village, config)[0], config, as_of)
        for village in county.villages
    }
    findings = [
        finding for checked_village in checked_villages.values() for finding in checked_village.findings
    ]
    findings += [
        finding for village in checked_villages.values() for finding in party_findings(village.package)
    ]
    for group in successions(county.villages):
        findings += succession_findings(*([checked_villages[v.slug].package for v in side] for side in group))
    return Verdict((*county.findings, *findings), checked_villages)


@cache
def sample_config() -> CountyConfig:
    """Return the sample county's configuration, which is loaded once: it has about a hundred schemas."""
    return load_config(chinese_sample())


@cache
def sample_packages() -> tuple[CountyConfig, tuple[Package, ...]]:
    """Return the sample county's promises and packages, read and not yet judged."""
    config = sample_config()
    package_reader = PackageReader(config)
    return config, tuple(package_reader.read_package(village) for village in walk_county(config).villages)


def examples(kind: str, makers: Iterable[str]) -> list[str]:
    """Return the names of the examples of a kind, be they folders or made by a function."""
    return sorted({path.name for path in (EXAMPLES / kind).iterdir() if path.is_dir()} | set(makers))


def promise_of(folder: Path) -> tuple[date, list[str]]:
    """Return the day on which an example is judged, and the findings it promises."""
    lines = (folder / PROMISE).read_text(encoding="utf-8").split("\n")
    as_of = AS_OF
    if lines[0].startswith("as of "):
        as_of = date.fromisoformat(lines.pop(0).removeprefix("as of "))
    return as_of, sorted(line for line in lines if line)


Maker = Callable[[Path], None]
