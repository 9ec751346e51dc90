"""For every institution, a clerk's mistake in the sample that its check finds, alone and in place."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

import pytest

from generator.check.check_village import check_village
from generator.check.registry import require_valid_checks
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.core.values.finding import Finding
from generator.core.values.resource import Resource
from generator.core.values.village import Village
from generator.read.folders.find_files import County, SourceFile, walk_county
from generator.read.package_reader import PackageReader
from tests.support.counties import sample_config
from tests.support.sample import AS_OF, copy_sample, since_august

FOLDER = Path(__file__).parent / "slips"


@dataclass(frozen=True)
class Slip:
    """In ``file`` of the sample, ``old`` is written ``new``: what ``code`` must find there, and no other.

    Where a ``line`` is stated, the finding must point to it and to ``column``, the cell to be mended.
    The ledgers from before August are left out, unless the slip says ``ledgers: all``.
    """

    source: str
    row: str
    file: str
    old: str
    new: str
    code: str
    line: int | None = None
    column: str | None = None
    ledgers: str = ""

    @property
    def name(self) -> str:
        """Return how the slip is told from others."""
        return f"{self.row or self.source}-{Path(self.file).parent.name}-{self.code}"


def slips() -> list[Slip]:
    """Return every slip of every file, in order."""
    results = []
    for path in sorted(FOLDER.glob("*.yaml")):
        for entry in read_yaml(path.read_text(encoding="utf-8")).value:
            texts = {key: entry[key] for key in ("file", "old", "new", "code", "ledgers") if key in entry}
            line = int(entry["line"]) if "line" in entry else None
            slip = Slip(path.stem, entry.get("row", ""), **texts, line=line, column=entry.get("column"))
            results.append(slip)
    return results


SLIPS = slips()


class ReaderOfChanges(PackageReader):
    """Parses the same bytes of a sound file once: a slip changes one file of a hundred."""

    def __init__(self, config: CountyConfig) -> None:
        super().__init__(config)
        self._sound: dict[tuple[str, bytes], Resource] = {}

    def _read_resource(self, village: Village, file: SourceFile) -> Resource | Finding:
        key = file.display_path, Path(file.path).read_bytes()
        resource = self._sound.get(key) or super()._read_resource(village, file)
        if isinstance(resource, Resource) and not resource.findings:
            self._sound[key] = resource
        return resource


@dataclass
class Sample:
    """A copy of the sample county that is edited and put back."""

    root: Path
    config: CountyConfig
    county: County
    package_reader: PackageReader
    known: dict[str, list[Finding]] = field(default_factory=dict)

    def findings(self, file: str) -> list[Finding]:
        """Return everything found in the village to which ``file`` belongs."""
        village = self._village(file)
        findings: tuple[Finding, ...] = check_village(
            self.package_reader.read_package(village), self.config, AS_OF
        ).findings
        # Any change of a sealed list breaks its seal: that is no finding about the slip.
        return [finding for finding in findings if finding.code != "seal-stale"]

    def sound(self, file: str) -> list[Finding]:
        """Return everything found there as long as no slip is made."""
        name = self._village(file).folder
        if name not in self.known:
            self.known[name] = self.findings(file)
        return self.known[name]

    def _village(self, file: str) -> Village:
        inside = Path(*Path(file).parts[1:])
        return next(v for v in self.county.villages if inside.is_relative_to(v.folder))


def tallied(findings: list[Finding]) -> Counter[tuple[str, str]]:
    """Return how often each code was found in each file."""
    return Counter((finding.place.file, finding.code) for finding in findings)


def places(findings: list[Finding], slip: Slip) -> set[tuple[int | None, str | None]]:
    """Return lines and columns of what the code of ``slip`` found in its file."""
    of_code = (f.place for f in findings if (f.place.file, f.code) == (slip.file, slip.code))
    return {(place.line, place.column) for place in of_code}


def sample_at(root: Path) -> Sample:
    config = load_config(root)
    require_valid_checks(config.catalogue)
    return Sample(root, config, walk_county(config), ReaderOfChanges(config))


@pytest.fixture(scope="module")
def whole_sample(tmp_path_factory: pytest.TempPathFactory) -> Sample:
    return sample_at(copy_sample(tmp_path_factory.mktemp("whole")))


@pytest.fixture(scope="module")
def recent_sample(tmp_path_factory: pytest.TempPathFactory) -> Sample:
    return sample_at(since_august(copy_sample(tmp_path_factory.mktemp("recent")), "2026Q1--farmland"))


@pytest.mark.parametrize("slip", SLIPS, ids=lambda slip: slip.name)
def test_a_slip_is_found_by_its_check_alone(slip: Slip, whole_sample: Sample, recent_sample: Sample):
    sample = whole_sample if slip.ledgers == "all" else recent_sample
    path = sample.root / slip.file
    text = path.read_text(encoding="utf-8")
    assert text.count(slip.old) >= 1, f"{slip.file} has no {slip.old!r}"
    before = sample.sound(slip.file)
    path.write_text(text.replace(slip.old, slip.new, 1), encoding="utf-8", newline="")
    try:
        findings = sample.findings(slip.file)
    finally:
        path.write_text(text, encoding="utf-8", newline="")

    assert tallied(findings) - tallied(before) == Counter({(slip.file, slip.code): 1})
    if slip.line is not None:
        assert (slip.line, slip.column) in places(findings, slip) - places(before, slip)


def test_every_institution_has_a_slip_that_one_of_its_checks_finds():
    institutions = sample_config().institutions
    by_row = {
        institution.row: [slip for slip in SLIPS if slip.row == str(institution.row)]
        for institution in institutions
    }

    assert [row for row, findings in by_row.items() if not findings] == []
    for institution in institutions:
        for slip in by_row[institution.row]:
            assert slip.code in institution.checks, f"{institution.row}: {slip.code}"
            items = (*institution.items, "publications.csv")
            assert Path(slip.file).parent.name in items or Path(slip.file).name in items
