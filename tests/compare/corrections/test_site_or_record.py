"""Which logged changes of a page are changes of the site, and which stay corrections of the record."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from generator.compare.corrections.correction_kinds import Correction, CorrectionKind, ShownChange
from generator.compare.corrections.site_or_record import (
    SetupTransition,
    altering_templates,
    split_site_changes,
)
from generator.compare.versions.logged_lines import LoggedLine
from generator.compare.versions.public_versions import PublicVersion
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.values.shown_records import read_aspects
from generator.read.record_path import parse_record_path
from tests.support.chinese_sample import chinese_sample

DAY = date(2026, 10, 1)
LEDGER = "finance/2026-08.csv"
ELECTION = "election/2026-03-01.yaml"
THRESHOLD = "thresholds.tender"


@pytest.fixture(scope="module")
def config() -> CountyConfig:
    return load_config(chinese_sample())


def changed_page(config: CountyConfig, record: str, names: str, before: str, after: str) -> Correction:
    path = f"content/qingxi/qingshi/{record}"
    subject = parse_record_path(path, config)
    assert subject.item is not None
    correction = Correction(path, subject, DAY, CorrectionKind.RULES, DAY)
    shown = ShownChange(tuple(names.split()), read_aspects(before), read_aspects(after))
    return replace(correction, after=PublicVersion(2, DAY, DAY, "", path), shown=shown)


def changed_setting(config: CountyConfig, key: str, schemas: tuple[str, str] = ("s", "s")) -> SetupTransition:
    old = {"setup": "a", "values": f"{key}:1", "schemas": schemas[0]}
    new = {"setup": "b", "values": f"{key}:2", "schemas": schemas[1]}
    return SetupTransition(
        LoggedLine(2, DAY, DAY, by={"publications.csv": "account:clerk"}), old, new, config
    )


@pytest.mark.parametrize(
    ("key", "record", "names", "before", "after"),
    [
        pytest.param(THRESHOLD, LEDGER, "cells", "order=a", "order=a", id="a warning"),
        pytest.param(THRESHOLD, LEDGER, "cells", "", "", id="a warning on a single row"),
        pytest.param("contacts", LEDGER, "cells", "order=a", "order=a", id="a table without masks"),
        pytest.param(THRESHOLD, ELECTION, "cells", "order=a", "order=a", id="an election's warning"),
        pytest.param("profile", LEDGER, "rules cells", "order=a", "order=a", id="legal basis and deadline"),
        pytest.param("theme", LEDGER, "look", "", "look=a", id="layout"),
    ],
)
def test_a_page_whose_record_reads_the_same_is_part_of_the_site_s_change(
    config, key, record, names, before, after
):
    page = changed_page(config, record, names, before, after)

    corrections, (change,) = split_site_changes([page], [changed_setting(config, key)])

    assert corrections == []
    assert (change.files, change.corrected) == ((page.path,), 0)


@pytest.mark.parametrize(
    ("key", "record", "names", "before", "after"),
    [
        pytest.param("privacy_allow", LEDGER, "cells", "", "order=a", id="the last mask is removed"),
        pytest.param("privacy_allow", LEDGER, "cells", "", "", id="one of several masks is removed"),
        pytest.param("expense_words", LEDGER, "cells", "order=a", "order=a", id="another category"),
        pytest.param("profile", ELECTION, "cells", "order=a", "order=a", id="another quorum"),
        pytest.param(THRESHOLD, LEDGER, "cells", "unsealed=yes", "unsealed=yes", id="a list's own cells"),
        pytest.param("schemas", LEDGER, "rules", "carries=1", "carries=2", id="another derived balance"),
        pytest.param("schemas", LEDGER, "money rules", "", "", id="other totals"),
        pytest.param("theme", LEDGER, "state look", "", "state=cut", id="rows are hidden"),
        pytest.param("theme", LEDGER, "look", "state=cut", "state=cut", id="rows are hidden differently"),
        pytest.param("theme", LEDGER, "look", "", "altered=yes", id="a figure is changed"),
        pytest.param("theme", LEDGER, "look", "altered=yes", "", id="a figure is changed back"),
    ],
)
def test_a_page_whose_record_may_read_differently_stays_a_correction(
    config, key, record, names, before, after
):
    page = changed_page(config, record, names, before, after)

    corrections, (change,) = split_site_changes([page], [changed_setting(config, key)])

    assert corrections == [page]
    assert (change.files, change.corrected) == ((), 1)


def test_a_template_later_found_to_alter_figures_is_a_correction(config):
    page = changed_page(config, LEDGER, "look", "", "look=abc")
    later = LoggedLine(3, DAY, DAY, shown={LEDGER: "look=abc,altered=yes"})
    older = SetupTransition(LoggedLine(2, DAY, DAY), {"setup": "a"}, {"setup": "b"}, config)

    assert split_site_changes([page], [older])[0] == []
    assert split_site_changes([page], [replace(older, altering=altering_templates([later]))])[0] == [page]


def test_a_change_with_an_amount_stays_a_correction(config):
    page = changed_page(config, LEDGER, "rules", "", "")
    page = replace(page, shown=page.shown._replace(money=Decimal(900)))

    assert split_site_changes([page], [changed_setting(config, "schemas")])[0] == [page]


def test_a_change_of_schemas_that_git_lacks_stays_a_correction(config):
    page = changed_page(config, LEDGER, "rules", "", "")
    transition = changed_setting(config, "schemas", ("lost", config.catalogue.digest))

    assert split_site_changes([page], [transition])[0] == [page]


def test_a_posting_that_changes_with_a_threshold_stays_the_village_s_correction(config):
    page = changed_page(config, LEDGER, "cells register", "order=a", "order=a")

    (correction,), (change,) = split_site_changes([page], [changed_setting(config, THRESHOLD)])

    assert (correction.kind, correction.author) == (CorrectionKind.REGISTER, "account:clerk")
    assert correction.shown.names == ("register",)
    assert change.pages == 1
