"""What a build does before it draws, run as a program: it prints milliseconds of processor time a village.

Each village is read, judged and looked through for personal data, as in a build of the whole county.
"""

from __future__ import annotations

import sys
import time
from datetime import date
from pathlib import Path

from generator.check.check_village import check_village
from generator.core.config.county_config import load_config
from generator.privacy.scan.privacy_gate import PrivacyGate
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.read.village_receipts import read_with_receipts

DAY = date(2026, 10, 20)
OFFICES = ("county", "township")


def milliseconds(county: Path) -> float:
    """Return the processor time of a village on average; raises SystemExit where an error is found."""
    config = load_config(county)
    walked = walk_county(config)
    package_reader, guard = PackageReader(config), PrivacyGate(config, walked.townships, DAY)
    villages = [village for village in walked.villages if village.kind not in OFFICES]
    started = time.process_time()
    for village in villages:
        package, _stored = read_with_receipts(package_reader, village, config)
        checked_village = check_village(package, config, DAY)
        leaks = guard.leaks_of_records(village)
        if leaks or any(finding.is_error for finding in checked_village.findings):
            raise SystemExit(f"{village.slug}: the county's own records are found wrong")
    return (time.process_time() - started) * 1000 / len(villages)


if __name__ == "__main__":
    print(milliseconds(Path(sys.argv[1])))
