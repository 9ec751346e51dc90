"""The comparison alone agrees with the independent model. It needs no build, so many mixtures are cheap."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from generator.compare.changes.compare_village import compare_village
from generator.compare.changes.snapshot_states import SnapshotStates
from generator.compare.changes.snapshots import Snapshot
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.config.engine_version import LOCK
from generator.core.config.rule_files import BUILT_IN_KEY
from generator.core.values.village import Village
from tests.support.edits import facts
from tests.support.edits.county import SETTINGS
from tests.support.edits.edits import commits_of, mixture
from tests.support.edits.files import public_files
from tests.support.edits.prediction import predict

pytestmark = pytest.mark.slow

VILLAGE = Village("qingshi", "Qingshi", "999901201000", "village", "qingxi", "qingxi/qingshi")
SEEDS = range(60, 80)


@pytest.fixture(scope="module")
def config(tmp_path_factory: pytest.TempPathFactory) -> CountyConfig:
    root = tmp_path_factory.mktemp("county")
    files = public_files(facts.first_village())
    files["site_config/county.yaml"] = SETTINGS
    files[LOCK] = json.dumps({BUILT_IN_KEY: True})
    for name, text in files.items():
        Path(root, name).parent.mkdir(parents=True, exist_ok=True)
        Path(root, name).write_text(text, "utf-8")
    return load_config(root)


def test_mixed_edits_have_the_predicted_amount(config: CountyConfig):
    problems = []
    for seed in SEEDS:
        village = facts.carrying_village() if seed % 3 else facts.first_village()
        problems += disagreements(config, village, mixture(seed), seed)

    assert not problems, "\n".join(problems)


@pytest.mark.parametrize(
    ("seed", "groups"),
    [
        (98, [["change_description"], ["move_to_other_account"], ["call_spending_a_loan"]]),
        (410, [["rename_account"], ["change_description"], ["move_to_other_account"]]),
        (6283, [["move_to_other_owner"], ["change_description"]]),
    ],
)
def test_a_reworded_row_that_moves_to_another_book_counts_once(config: CountyConfig, seed: int, groups):
    assert list(disagreements(config, facts.first_village(), groups, seed)) == []


@pytest.mark.parametrize(
    ("seed", "groups"),
    [
        (103, [["restate_idle_book", "omit_idle_book"]]),
        (374, [["restate_idle_book", "split_by_date"]]),
        (458, [["map_other_description"], ["move_to_other_owner"], ["change_description"]]),
    ],
    ids=["another idle book", "another date", "a part loses a book"],
)
def test_a_restated_balance_that_comes_or_goes_adds_nothing(config: CountyConfig, seed: int, groups):
    assert list(disagreements(config, facts.carrying_village(), groups, seed)) == []


@pytest.mark.parametrize(
    ("seed", "groups"),
    [
        (10550, [["change_description", "add_row", "split_by_date"]]),
        (10771, [["change_opening_balance", "move_to_other_owner"]]),
    ],
    ids=["added to a second part", "moved from a part with a new opening balance"],
)
def test_an_entry_does_not_count_again_in_its_book_s_other_file(config: CountyConfig, seed: int, groups):
    assert list(disagreements(config, facts.carrying_village(), groups, seed)) == []


def test_a_group_s_new_file_does_not_continue_the_deleted_file_of_another_group(config: CountyConfig):
    before = facts.first_village()
    [commit] = commits_of([["withdraw_ledger", "split_by_owner"]])

    states = SnapshotStates(snapshot(before), snapshot(commit.village), config).of_villages([VILLAGE])
    changes = [change for pair in states for change in compare_village(*pair).records]

    counted = [(Path(change.key).name, change.kind, change.amount) for change in changes if change.amount]
    assert counted == [("2025-10 group 2.csv", "removed", 1115 + 2385)]


def disagreements(config: CountyConfig, before: facts.Village, groups, seed: int) -> Iterator[str]:
    after = commits_of(groups, seed, before)[-1].village
    # These snapshots have no private list and no schemas.
    after.batches["list"] = before.batches["list"]
    after.shows_fee_notes = before.shows_fee_notes
    expected = predict(before, after)
    states = SnapshotStates(snapshot(before), snapshot(after), config).of_villages([VILLAGE])
    changes = [change for pair in states for change in compare_village(*pair).records]
    amount = sum(change.amount for change in changes)
    if amount not in expected.amounts:
        yield f"{seed} {groups}: the amount is {amount}, not one of {sorted(expected.amounts)}"
    has_corrections = any(change.needs_reason or change.amount for change in changes)
    if has_corrections != bool(expected.corrections):
        yield f"{seed} {groups}: the model has {len(expected.corrections)} corrections"


def snapshot(village: facts.Village) -> Snapshot:
    texts = {path: text for path, text in public_files(village).items() if path.startswith("content/")}
    return Snapshot("", texts, {path: text.encode() for path, text in texts.items()}.get)
