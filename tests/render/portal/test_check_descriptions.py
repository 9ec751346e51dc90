"""Law lines: the data dictionary tells of each check what it asks, of what, and by which law."""

from __future__ import annotations

from generator.check.registry import CHECK_BY_NAME, CHECKS
from generator.render.portal.dictionary_pages import check_descriptions
from tests.support.counties import sample_config


def test_every_law_has_a_title():
    assert len(CHECK_BY_NAME) == len(CHECKS)
    assert all(check.title for check in CHECKS)


def test_a_rule_is_reported_with_its_columns_and_its_article():
    config = sample_config()
    lines = list(check_descriptions(config.catalogue.versions["election"][-1], config.law))

    gaps = next(line for line in lines if line.startswith("两步之间隔够法定的天数"))
    assert "选民名单公布日、选举日" in gaps
    assert "《村民委员会组织法》第十七条" in gaps


def test_every_item_says_every_check_it_states():
    config = sample_config()
    for versions in config.catalogue.versions.values():
        for item in versions:
            assert len(list(check_descriptions(item, config.law))) == len(item.check_names)
