"""Random amendments give the rules that a plain dictionary of articles predicts, on every date."""

from __future__ import annotations

import json
import random
from datetime import date, timedelta
from typing import Any

import pytest

from generator.render.answers.editions import current_edition
from tests.support.pages.amendments import rules_findings
from tests.support.pages.drawing import SmallCounty

Change = tuple[str, int, str]
# The keys for the amended edition, the two dates, a list of changes, and the parts of one change.
ENGLISH = ("amends", "adopted", "effective", "changes", "article", "action", "text")
CHINESE = ("修改对象", "通过日期", "施行日期", "修改内容", "条", "操作", "内容")
CHINESE_ACTIONS = {"replace": "修改", "add": "新增", "repeal": "废止"}
FIRST_DAY = date(2026, 2, 1)


def random_changes(chance: random.Random, rules: dict[int, str], label: str) -> list[Change]:
    """Return changes that fit ``rules``. An added article may take the number of a repealed one."""
    changes = []
    for number in chance.sample(range(1, 11), chance.randint(1, 3)):
        action = chance.choice(("replace", "replace", "repeal")) if number in rules else "add"
        changes.append((action, number, f"Wording {label} of rule {number}."))
    return changes


def after(rules: dict[int, str], changes: list[Change]) -> dict[int, str]:
    changed = {number for _action, number, _text in changes}
    kept = {number: text for number, text in rules.items() if number not in changed}
    return kept | {number: text for action, number, text in changes if action != "repeal"}


def written(chance: random.Random, changes: list[Change], adopted: date, effective: date) -> str:
    """Return an amendment in either language, as a list of changes or grouped by action."""
    keys = chance.choice((ENGLISH, CHINESE))
    amends_key, adopted_key, effective_key, list_key, number_key, action_key, text_key = keys
    document: dict[str, Any] = {amends_key: "2026", adopted_key: str(adopted), effective_key: str(effective)}
    is_list = chance.random() < 0.5
    for action, number, text in changes:
        word = CHINESE_ACTIONS[action] if keys is CHINESE else action
        cited = chance.choice((str(number), f"第{number}条" if keys is CHINESE else f"Article {number}"))
        if is_list:
            wording = {} if action == "repeal" else {text_key: text}
            document.setdefault(list_key, []).append({number_key: cited, action_key: word, **wording})
        elif action == "repeal":
            document.setdefault(word, []).append(cited)
        else:
            document.setdefault(word, {})[cited] = text
    return json.dumps(document, ensure_ascii=False, indent=2)


@pytest.mark.parametrize("seed", range(2))
def test_the_rules_in_force_are_those_of_the_model(county: SmallCounty, seed: int):
    chance = random.Random(seed)
    rules = {number: f"First wording of rule {number}." for number in range(1, chance.randint(4, 8))}
    county.put("village_rules/2026.yaml", f"adopted: 2026-01-10\narticles: {list(rules.values())}\n")
    expected = {}
    # The amendments are adopted in another order than that in which they take effect.
    for order, days in enumerate(chance.sample(range(28), 4), 1):
        adopted = FIRST_DAY + timedelta(days=days)
        effective = FIRST_DAY + timedelta(days=40 * order)
        changes = random_changes(chance, rules, "ABCD"[order - 1])
        county.put(f"village_rules/{adopted}.yaml", written(chance, changes, adopted, effective))
        expected[effective - timedelta(days=1)] = rules
        rules = after(rules, changes)
    expected[effective] = rules

    for day, articles in expected.items():
        village = county.book(day)
        in_force = current_edition(village).amended
        assert rules_findings(village) == []
        assert [(article.number, article.lines[0].text) for article in in_force.standing] == sorted(
            articles.items()
        )
        assert in_force.article_count == len(articles)
