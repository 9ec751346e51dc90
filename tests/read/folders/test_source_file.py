"""A village is listed once and each record is opened once; the privacy scan still sees every file."""

from __future__ import annotations

import subprocess
import sys
from collections import Counter
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.privacy.scan.privacy_gate import PrivacyGate
from generator.read.folders.find_files import list_files, walk_county
from generator.read.package_reader import PackageReader
from tests.support.sample import AS_OF, ROOT, copy_sample

pytestmark = pytest.mark.slow

VILLAGE = "qingxi/qingshi"
# An audit hook cannot be removed, so it gets a process of its own.
PRINT_OPENS = f"""
import datetime, os, sys
from generator.api import open_county
from generator.core.system import file_stats

# The copies are seconds old, and a build stops listing at the first file too young for its stat to count.
file_stats.RACY_NS = 0

def report(event, arguments):
    if event in ("open", "os.scandir", "os.listdir"):
        os.write(1, f"{{arguments[0]}}\\n".encode())

sys.addaudithook(report)
getattr(open_county(sys.argv[1]), sys.argv[2])({AS_OF!r})
"""


@pytest.fixture
def root(tmp_path: Path) -> Path:
    return copy_sample(tmp_path / "county", VILLAGE, items=("finance", "notice", "subsidy"))


def opened_village(root: Path):
    config = load_config(root)
    county = walk_county(config)
    village = next(village for village in county.villages if village.folder == VILLAGE)
    return (
        village,
        list_files(village, config),
        PrivacyGate(config, county.townships, AS_OF),
        PackageReader(config),
    )


# A build lists the folders again afterwards, to notice files that were edited meanwhile.
@pytest.mark.soak
@pytest.mark.parametrize(("verb", "listings"), [("check", 1), ("build", 2)])
def test_each_record_of_a_village_is_opened_once(root: Path, verb: str, listings: int):
    # Without git, a build also lists the folders to learn what changed.
    for command in ("init -q", "add .", "-c user.name=a -c user.email=a@example.org commit -qm records"):
        subprocess.run(["git", *command.split()], cwd=root, check=True)
    folders = list(root.glob(f"content*/{VILLAGE}"))
    # village.yaml is no record: it is also read to find out which villages there are.
    paths = [*folders, *(path for top in folders for path in top.rglob("*") if path.name != "village.yaml")]

    output = subprocess.check_output([sys.executable, "-c", PRINT_OPENS, root, verb], text=True, cwd=ROOT)

    opens = Counter(output.splitlines())
    assert {path.suffix for path in paths} == {"", ".csv", ".yaml", ".salt"}
    expected = {path: listings if path.is_dir() else 1 for path in paths}
    if verb == "build":
        # The first salt in the folders of lists is also the key of the cached flags.
        salts = [path for path in paths if path.suffix == ".salt"]
        # A list's commitment is also read for the publication log, where it stands for the list.
        commitments = [path for path in paths if path.name.endswith(".sealed.yaml")]
        for path in {min(salts), *(salt.parent for salt in salts), *commitments}:
            expected[path] += 1
    assert {path: opens[str(path)] for path in paths} == expected


def test_a_document_that_the_privacy_scan_parsed_is_not_parsed_again(root: Path):
    notice = min(root.glob(f"content/{VILLAGE}/notice/*.yaml"))
    text = f"{notice.read_text(encoding='utf-8')}# 联系电话\n"
    notice.write_text(text, encoding="utf-8")
    village, listing, gate, reader = opened_village(root)
    parsed = []

    def record(frame, event, _argument):
        if event == "call" and frame.f_code.co_name == "read_yaml":
            parsed.append(frame.f_locals["text"])

    sys.setprofile(record)
    try:
        gate.leaks_of_records(village, listing)
        after_scan = parsed.count(text)
        reader.read_package(village, listing)
    finally:
        sys.setprofile(None)

    assert (after_scan, parsed.count(text)) == (1, 1)


def test_files_that_are_no_records_are_scanned_beside_the_listed_ones(root: Path):
    names = [
        ".hidden",
        "finance/.old/a.txt",
        "finance/a.txt",
        "finance/old/a.txt",
        "stray.txt",
        "unknown/a.csv",
    ]
    for name in names:
        path = root / "content" / VILLAGE / name
        path.parent.mkdir(exist_ok=True)
        path.write_bytes(bytes(range(256)))
    village, listing, gate, _reader = opened_village(root)

    leaks = gate.leaks_of_records(village, listing)

    assert leaks == gate.leaks_of_records(village)
    assert {leak.file for leak in leaks if leak.is_error} == {f"content/{VILLAGE}/{name}" for name in names}


@pytest.mark.soak
def test_checking_one_valid_record_loads_no_picture_or_spreadsheet_reader(root: Path):
    code = f"""
import datetime, pathlib, sys
from generator.check.reports.county_check import check_county
check_county(pathlib.Path(sys.argv[1]), as_of={AS_OF!r}, workers=1, below=["content/{VILLAGE}/finance"])
print(*sys.modules)
"""
    modules = subprocess.check_output([sys.executable, "-c", code, root], text=True, cwd=ROOT).split()

    assert {"PIL", "frictionless", "generator.read.formats.cells.cell_parser"}.isdisjoint(modules)
