"""Every code of the catalogue has one example that shows it, and sound counties show none."""

from __future__ import annotations

import shutil
from datetime import date
from pathlib import Path

import pytest

from generator.core.config.county_config import CountyConfig, load_config
from generator.core.language import WORDING
from generator.core.language.findings.import_findings import SHEETS
from generator.core.language.findings.permission_findings import PERMISSIONS
from generator.core.language.findings.privacy_findings import PRIVACY
from generator.core.language.findings.receipt_findings import ATTACHING
from generator.core.language.findings.verification_findings import VERIFICATION
from generator.core.values.finding import Finding, Place
from tests.support.counties import (
    AS_OF,
    EXAMPLES,
    Verdict,
    county_at,
    examples,
    promise_of,
    verdict_on,
    verdict_with,
    with_examples,
)
from tests.support.makers import MAKERS

BAD, GOOD = EXAMPLES / "bad", EXAMPLES / "good"
ELSEWHERE = {"某省某办法": "测试办法", "content/qingxi/qingshi": "content/dong/xi", "清溪镇": "东山镇"} | {
    "qingshi": "xi"
}


@pytest.fixture(scope="module")
def config(tmp_path_factory: pytest.TempPathFactory) -> CountyConfig:
    return load_config(county_at(tmp_path_factory.mktemp("examples")))


def verdict_of(example: Path, config: CountyConfig, tmp_path: Path, as_of: date = AS_OF) -> Verdict:
    """Return the verdict on an example. Examples without schemas share ``config``, which is slow to load."""
    if (example / "schemas").exists():
        return verdict_on(county_at(tmp_path, example), as_of)
    for folder in ("content", "content_private"):
        shutil.rmtree(config.root / folder)
    with_examples(config.root, example)
    return verdict_with(config, as_of)


def shown_in_the_manual(code: str) -> tuple[str, str]:
    """Return message and hint as the manual shows them, which tells of another county and of no real law."""
    _place, facts = WORDING[code].example_case()
    for there, here in ELSEWHERE.items():
        facts = {name: fact.replace(there, here) for name, fact in facts.items()}
    return Finding.of(code, Place(""), **facts).translated()


def test_every_code_has_exactly_one_home():
    folders = examples("bad", ())
    # Leaks are made when tests run and never stored: tests/privacy/scan/test_kinds.py.
    # What the importer says of a sheet is shown by tests/importer/test_words.py, what is said of a receipt
    # that is being attached by tests/importer/receipts/test_attach_receipts.py, and of a published site and
    # its log by tests/publish/verify/test_verify_site.py, and of who may change what by
    # tests/publish/push/test_push_rules.py.
    others = [
        code for code in WORDING if code not in PRIVACY | SHEETS | ATTACHING | VERIFICATION | PERMISSIONS
    ]

    on_request = ["frictionless-schema", "frictionless-table"]  # tests/commands/test_check_frictionless.py
    of_links = ["link-unknown"]  # tests/check/cross_checks/test_links.py
    # tests/whole/released/test_misread_tables.py, tests/publish/test_kept_versions.py
    of_shown = ["shown-doubt", "shown-error", "shown-withdrawn"]
    of_shown += ["file-overwritten"]  # tests/read/folders/test_free_names.py
    of_shown += ["list-waiting"]  # tests/check/test_merged_lists.py
    # tests/check/test_big_mistakes.py, tests/publish/test_shown_mistakes.py
    of_mistakes = ["period-dates", "period-early", "unit-doubt", "row-no-money"]
    of_mistakes += ["account-no-money", "sub-account-cut", "sub-account-name"]  # tests/check/test_chart.py
    of_mistakes += ["book-doubt"]  # tests/check/arithmetic/test_shortened_groups.py
    of_mistakes += ["period-split"]  # tests/check/test_split_books.py
    of_mistakes += ["book-numbered"]  # tests/check/arithmetic/test_numbered_books.py
    of_mistakes += ["row-swallowed", "amount-split"]
    of_mistakes += ["candidate-or-margin"]  # tests/read/test_tallies.py
    # tests/render/village/test_amendments.py
    of_mistakes += ["edition-unknown", "edition-unclear", "amendment-misfit"]
    of_mistakes += ["articles-missing", "text-struck", "vote-lost"]  # tests/check/test_texts_in_force.py
    of_mistakes += ["election-conflict"]  # tests/check/elections/test_conflicting_records.py
    # tests/check/reports/test_named_books.py
    of_mistakes += ["book-repeated", "book-statement", "balance-negative", "amount-missing"]
    of_mistakes += ["transfer-half", "account-unknown"]
    of_mistakes += ["amount-direction", "notation-unconfirmed"]  # tests/importer/test_accepted_mappings.py
    of_mistakes += ["days-missing"]  # tests/importer/test_accepted_mappings.py
    of_mistakes += ["debt-side", "party-is-village"]  # tests/importer/test_commit_and_import.py
    of_mistakes += ["closing-includes"]  # tests/check/test_consolidated_balance.py

    assert sorted([*folders, *MAKERS, *on_request, *of_links, *of_shown, *of_mistakes]) == sorted(others)


@pytest.mark.parametrize("code", examples("bad", ()))
def test_a_bad_example_shows_what_it_promises_and_nothing_else_in_whole_words(
    code: str, config: CountyConfig, tmp_path: Path
):
    as_of, promised = promise_of(BAD / code)

    verdict = verdict_of(BAD / code, config, tmp_path, as_of)

    assert verdict.lines == promised
    assert code in {line.rpartition(":")[2] for line in verdict.lines}
    message, hint = shown_in_the_manual(code)
    hints = [finding.hint for finding in verdict.findings if finding.message == message]
    # The manual breaks off a long list of words, and omits a first sentence that depends on the file.
    assert hints
    assert "……" in hint or any(expected_hint.endswith(hint) for expected_hint in hints)
    words = "".join(finding.message + finding.hint for finding in verdict.findings)
    assert not [blank for blank in ("None", "（）", "例如 。") if blank in words]


@pytest.mark.parametrize("code", sorted(MAKERS))
def test_a_made_example_shows_what_it_promises_and_nothing_else(code: str, tmp_path: Path):
    root = county_at(tmp_path / "county")

    promised = MAKERS[code](root)

    lines = verdict_on(root).lines
    assert lines == sorted(promised)
    assert code in {line.rpartition(":")[2] for line in lines}


@pytest.mark.parametrize("name", examples("good", ()))
def test_a_good_example_shows_nothing(name: str, config: CountyConfig, tmp_path: Path):
    assert verdict_of(GOOD / name, config, tmp_path).lines == []


def test_the_base_shows_nothing(tmp_path: Path):
    verdict = verdict_on(county_at(tmp_path))

    assert verdict.lines == []
    assert [
        len(checked_village.package.resources) for checked_village in verdict.checked_villages.values()
    ] == [0, 7]
