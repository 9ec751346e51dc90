"""A township's year of subsidies: after each publication, totals, names and flags agree with the truth."""

from __future__ import annotations

import os
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from datetime import UTC, date, datetime, time
from decimal import Decimal
from pathlib import Path
from unittest.mock import patch

import pytest

from generator.commands import common_options
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.publish.machines import ssh_server
from tests.support.soak import with_soak
from tests.support.subsidy_year.county import SubsidyCounty, make_county
from tests.support.subsidy_year.observed import SchemePage, batch_totals, files_in, names_by_file, names_in
from tests.support.subsidy_year.truth import Batch, Step, export_text, plan_short_year, plan_year

YEARS = {
    "short": list(plan_short_year(0)),
    "seed 1": list(plan_year(1)),
    "seed 2": list(plan_year(2)),
}


class HostedCounty(SubsidyCounty):
    """The county with a code host, whose pipeline publishes to a folder and updates a copy over SSH."""

    def __init__(self, folder: Path, villages: Iterable[str], machine: str, ssh: str) -> None:
        make_county(folder, villages)
        super().__init__(folder)
        self.host = Repo(folder / "host/county.git", bare=True)
        self.site = folder / "www/current"
        self.runner = folder / "runner/county"
        self.copy = folder / "copy"
        self.copy.mkdir()
        self._lists = Repo(folder / "host/county-private.git", bare=True)
        self.public.git("remote", "add", "origin", self.host.root)
        self.run("build", "--workers", "1")
        # Later publications remember the copy.
        self.run("publish", self.site.parent, "--rsync", f"{machine}:{self.copy}", "--ssh", ssh)
        self.public.commit()
        self.run("sync")
        self.public.git("clone", self.host.root, self.runner)

    def take(self, step: Step) -> None:
        self.set_day(step.day)
        if step.deletes_expired:
            self.expire()
        if step.is_unmerged:
            self.public.git("switch", "--create", "waiting")
        for batches in step.exports:
            self.hand_in(export_text(batches), "--replace", "--until", str(step.last_day))
        if step.is_unmerged:
            self.run("sync")
            self.public.git("switch", "main")
        self.run("sync")

    def publish(self) -> None:
        Repo(self.runner).git("pull", "--quiet")
        with patch.dict(os.environ, CI="true", CUNWU_PRIVATE=str(self._lists.root)):
            done = cunwu("deploy", self.site.parent, cwd=self.runner)
        assert done.returncode == 0, done.stdout + done.stderr
        self.public.git("pull", "--quiet", "origin", "main")


def set_clock(monkeypatch: pytest.MonkeyPatch, day: date) -> None:
    """Date the publication log, which the county's ``as_of`` cannot do."""

    class StoppedClock(datetime):
        @classmethod
        def now(cls, tz=None):
            return datetime.combine(day, time(4), UTC).astimezone(tz)

    monkeypatch.setattr(common_options, "datetime", StoppedClock)


@pytest.fixture
def county(tmp_path, system_tools, monkeypatch, year) -> Iterator[HostedCounty]:
    villages = dict.fromkeys(batch.village for batch in YEARS[year][0].exports[0])
    set_clock(monkeypatch, date(2026, 1, 1))
    with ssh_server(tmp_path / "ssh") as (machine, ssh):
        yield HostedCounty(tmp_path, villages, machine, ssh)


def sums_of(batches: Collection[Batch]) -> list[Decimal]:
    """Return what was paid, and after a recovery also what was recovered and what remains."""
    paid = sum(batch.total for batch in batches if not batch.is_recovery)
    recovered = sum(batch.total for batch in batches if batch.is_recovery)
    return [paid, recovered, paid - recovered] if recovered else [paid]


def assert_totals(site: Path, merged: Collection[Batch]) -> None:
    assert batch_totals(site) == {batch.address: batch.total for batch in merged}
    schemes = defaultdict(list)
    for batch in merged:
        schemes[batch.village, batch.scheme].append(batch)
    for (village, scheme), batches in schemes.items():
        page = SchemePage(site, village, scheme)
        quarters = [[batch for batch in batches if last - 3 < batch.month <= last] for last in (12, 9, 6, 3)]
        assert page.batches == {batch.address: batch.total for batch in batches}
        # A sum that would only repeat another figure on the page is left out.
        assert page.year == (sums_of(batches) if len(batches) > 1 else [])
        assert page.quarters == [sums_of(quarter) for quarter in quarters if 1 < len(quarter) < len(batches)]


def assert_names_only_on(on_display: Iterable[Batch], files: Mapping[str, bytes]) -> None:
    """Assert that every name is in a file at the address of an open list that has this name."""
    for path, names in names_by_file(files).items():
        public_names = (batch.public_names for batch in on_display if f"{batch.address}/" in path)
        assert names <= next(public_names, set()), path


@pytest.mark.parametrize("year", with_soak(YEARS, "seed 1", "seed 2"))
def test_every_publication_of_a_year_agrees_with_the_truth(county, monkeypatch, year):
    merged: dict[str, Batch] = {}
    last_days: dict[str, date] = {}
    corrected: list[str] = []
    for step in YEARS[year]:
        print(step.day)  # A failure shows how far the year got.
        set_clock(monkeypatch, step.day)
        county.take(step)
        county.publish()
        if not step.is_unmerged:
            new = {batch.address: batch for export in step.exports for batch in export}
            corrected += new.keys() & merged.keys()
            merged |= new
            last_days |= dict.fromkeys(new, step.last_day)
        on_display = [batch for batch in merged.values() if step.day <= last_days[batch.address]]

        assert_totals(county.site, merged.values())
        for batch in on_display:
            page = f"{batch.address}/index.html"
            assert names_in((county.site / page).read_bytes()) == batch.public_names, page
            assert names_in((county.copy / "current" / page).read_bytes()) == batch.public_names, page
        # These folders have the kept releases, the built sites, and the pipeline's and the clerk's caches.
        for folder in (county.site.parent, county.copy, county.runner, county.root):
            assert_names_only_on(on_display, files_in(folder))
        assert names_in(county.host.stored()) == set()
        # No payment is flagged. A list's correction is, because totals hide what moved between households.
        flagged = [
            (flag["flag"], flag["file"].partition("qingxi/")[2].partition(".")[0]) for flag in county.flags()
        ]
        assert flagged == [("large-correction", address) for address in corrected]

    assert cunwu("verify", "--all", county.site, cwd=county.root).returncode == 0
