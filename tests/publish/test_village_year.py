"""A village's year of ordinary slips: after each publication, the site says what a small model says."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

import pytest

from tests.support.once import as_first_made
from tests.support.soak import with_soak
from tests.support.year import served
from tests.support.year.county import YearCounty, make_county
from tests.support.year.ledgers import VILLAGES
from tests.support.year.model import Model
from tests.support.year.refiling import WAYS, Refiling, plan_refilings
from tests.support.year.steps import Kind, plan_year

pytestmark = pytest.mark.slow

CI_SEED = 17
# Seeds 54 and 59 join months that are held back, and seed 67 joins months of two villages.
SEEDS = (*range(20), 54, 59, 67)


def assert_shows(site: Path, model: Model) -> None:
    pages = served.pages(site)
    assert sorted(pages) == sorted(model.pages)
    for month, page in sorted(pages.items()):
        assert page == model.pages[month], month
    assert served.downloads(site) == {(month, tuple(page.rows)) for month, page in model.pages.items()}
    for village in VILLAGES:
        village_pages = {month: page for month, page in model.pages.items() if month.village == village}
        closings = [
            (month, page.balances[-1], page.behind) for month, page in village_pages.items() if page.balances
        ]
        home = served.home_balance(site, village)
        # Where the newest month has no balance, the home page may give the last that is known, or none.
        assert home == max(closings, default=None) or not (home or village_pages[max(village_pages)].balances)


class Reader:
    """Somebody who remembers every amount that a village has published."""

    def __init__(self, site: Path) -> None:
        self._site = site
        self._seen: set[tuple[str, Decimal]] = set()

    def assert_finds_every_amount(self) -> None:
        current = served.entry_amounts(self._site)
        self._seen |= current
        assert self._seen
        assert self._seen - current - served.former_amounts(self._site) == set()


def assert_proved(county: YearCounty) -> None:
    assert "全部相符" in county.run("verify", "--all", county.site)
    assert "一个字节都不差" in county.run("reproduce", "HEAD~1", county.site, "--workers", "1")


def assert_addresses(site: Path, refiling: Refiling) -> None:
    """Assert that every month keeps its address through a renaming, split or join, even without figures."""
    for path, content in refiling.files.items():
        page = site / path.removeprefix("content/qingxi/").removesuffix(".csv")
        assert page.exists() == (content is not None or path in refiling.continued), path


@pytest.mark.parametrize("seed", with_soak(SEEDS, *set(SEEDS) - {CI_SEED}))
def test_every_publication_of_a_year_agrees_with_the_model(tmp_path_factory, seed):
    county, model = YearCounty(as_first_made(tmp_path_factory, make_county)), Model()
    files, why_moved, masked = {}, {}, set()
    reader = Reader(county.site)
    purposes = set()
    for step in plan_year(seed):
        print(step)  # a failure shows the history that led to it
        county.take(step)
        why_moved |= {
            month: step.reason for month, new in step.changes.items() if not (new and month in files)
        }
        files = {month: ledger for month, ledger in (files | step.changes).items() if ledger}
        model.given.add(step.reason)
        masked |= {step.masked} - {""}
        if step.kind != Kind.PUBLISH:
            continue
        model.publish(files, why_moved)

        assert_shows(county.site, model)
        reader.assert_finds_every_amount()
        filed = {entry.purpose for ledger in files.values() for entry in ledger.entries}
        purposes |= filed
        removed = masked | (purposes - filed)
        assert served.files_naming(county.site, removed) == []
        assert county.corrections() == sorted(model.corrections)
    assert_proved(county)

    # The model knows only months. After refiling, the site is compared with what it published before.
    for refilings in plan_refilings(seed, files):
        for refiling in refilings:
            print(refiling.name, *refiling.files)
            county.refile(refiling)
            removed |= refiling.removed
        county.take(step)

        for refiling in refilings:
            assert_addresses(county.site, refiling)
        reader.assert_finds_every_amount()
        assert served.files_naming(county.site, removed) == []
    assert_proved(county)


def test_the_seed_of_ci_takes_every_kind_of_step_and_publishes_in_two_years():
    steps = plan_year(CI_SEED)

    assert {step.kind for step in steps} == set(Kind)
    assert {step.day.year for step in steps if step.kind == Kind.PUBLISH} == {2025, 2026}


def test_the_seed_of_ci_has_enough_ledgers_for_every_way_of_refiling():
    last = {month: ledger for step in plan_year(CI_SEED) for month, ledger in step.changes.items()}
    publications = plan_refilings(CI_SEED, {month: ledger for month, ledger in last.items() if ledger})

    names = {refiling.name for refilings in publications for refiling in refilings}
    assert len(names - {"join", "correct", "delete after a correction"}) == len(WAYS)
