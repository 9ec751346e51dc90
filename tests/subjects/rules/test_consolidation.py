"""An amendment changes exactly the articles that it names, or nothing."""

from __future__ import annotations

import json
from random import Random

import pytest

from generator.subjects.rules.consolidation import AmendedRules, Misfit, amend, amendments_to
from generator.subjects.rules.edition import read_edition
from tests.support.subjects.rules import rules_records

SWEEP = "Sweep the lane."
STRAW = "Do not burn straw."
DOGS = "Tie up dogs and feed dogs."
PLAIN = f"articles: [{SWEEP}, {STRAW}, {DOGS}]"
CHAPTERS = "articles:\n  Chapter 1 Fields: {1: Weed., 2: Sow.}\n  Chapter 2 Pets: {1: Feed., 2: Walk.}"


def amended(*amendments: str, articles: str = PLAIN) -> AmendedRules:
    """Return an edition of January after the amendments of the following months."""
    texts = {"2026-01-10": f"adopted: 2026-01-10\n{articles}\n"}
    for month, text in enumerate(amendments, 2):
        texts[f"2026-{month:02}"] = f"title: Amendment\namends: 2026-01-10\n{text}\n"
    records = list(rules_records(texts).values())
    return amend(read_edition(records[0]), amendments_to(records[0], records))


def wordings(rules: AmendedRules) -> list[str]:
    return [" ".join(line.text for line in article.lines) for article in rules.standing]


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ("replace: {1: Hoe.}", ["Hoe.", STRAW, DOGS]),
        ("repeal: [3]", [SWEEP, STRAW]),
        ("repeal: [1, 2, 3]", []),
        ("add: [Hoe.]", [SWEEP, STRAW, DOGS, "Hoe."]),
        ("add: {1a: Hoe.}", [SWEEP, "Hoe.", STRAW, DOGS]),
        ("add: [{after: 2, text: Hoe.}]", [SWEEP, STRAW, "Hoe.", DOGS]),
        ("changes: [{article: 2, from: Do not burn, to: Bale}]", [SWEEP, "Bale straw.", DOGS]),
        (f"changes: [{{article: 2, from: {STRAW.upper()}, to: Hoe.}}]", [SWEEP, "Hoe.", DOGS]),
        (f"changes: [{{article: 2, action: repeal, text: {STRAW}}}]", [SWEEP, DOGS]),
        ("articles: {2: Do not burn leaves.}", [SWEEP, "Do not burn leaves.", DOGS]),
    ],
)
def test_a_change_is_applied_to_its_article(change: str, expected: list[str]):
    rules = amended(change)

    assert (wordings(rules), rules.article_count, rules.unapplied) == (expected, len(expected), ())


@pytest.mark.parametrize(
    ("change", "misfit"),
    [
        ("repeal: [1, 4]", Misfit.NO_SUCH_ARTICLE),
        ("add: [{after: 4, text: Hoe.}]", Misfit.NO_SUCH_ARTICLE),
        ("add: {3: Hoe.}", Misfit.NUMBER_TAKEN),
        ("changes: [{article: 2, from: hay, to: grass}]", Misfit.WORDS_NOT_FOUND),
        ("changes: [{article: 3, from: dogs, to: goats}]", Misfit.WORDS_NOT_FOUND),
    ],
)
def test_an_amendment_with_one_change_that_does_not_fit_changes_nothing(change: str, misfit: Misfit):
    rules = amended(change)

    assert [reason for _amendment, _change, reason in rules.misfits] == [misfit]
    assert (wordings(rules), rules.article_count) == ([SWEEP, STRAW, DOGS], None)


@pytest.mark.parametrize(
    "change",
    [
        "text: Article 2 now allows fires.",
        "changes: [{article: 2, action: repeal, text: only in winter}]",
        "replace: {2: Change 30 to 20.}",
    ],
)
def test_prose_is_not_applied_and_leaves_the_count_unknown(change: str):
    rules = amended(change)

    assert (wordings(rules), rules.article_count) == ([SWEEP, STRAW, DOGS], None)
    assert (rules.misfits, len(rules.unapplied)) == ((), 1)


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ("{section: Pets, article: 1, action: replace, text: Hoe.}", "Weed. Sow. Hoe. Walk."),
        ("{section: Chapter 1, article: 2, action: repeal}", "Weed. Feed. Walk."),
        ("{section: Fields, article: 3, action: add, text: Hoe.}", "Weed. Sow. Hoe. Feed. Walk."),
        ("{section: Roads, action: add, text: Hoe.}", "Weed. Sow. Feed. Walk. Hoe."),
    ],
)
def test_a_section_tells_apart_articles_with_one_number(change: str, expected: str):
    assert wordings(amended(f"changes: [{change}]", articles=CHAPTERS)) == expected.split()


@pytest.mark.parametrize("change", ["repeal: [1]", "add: {3: Hoe.}"])
def test_a_number_without_its_section_does_not_fit_if_numbers_restart(change: str):
    [(_amendment, _change, reason)] = amended(change, articles=CHAPTERS).misfits

    assert reason is Misfit.SEVERAL_ARTICLES


def test_an_inserted_article_moves_no_published_anchor():
    rules = amended("add: {1a: Hoe.}", "repeal: [2]", "add: [Rake.]")

    assert [article.position for article in rules.standing] == [1, 4, 3, 5]


def test_a_repealed_article_cannot_be_replaced_and_later_amendments_still_apply():
    rules = amended("repeal: [2]", "replace: {2: Hoe.}", "replace: {3: Rake.}")

    assert wordings(rules) == [SWEEP, "Rake."]
    assert rules.unapplied == (rules.amendments[1],)


def test_an_article_keeps_its_history_through_a_repeal():
    history = amended("replace: {2: Hoe.}", "repeal: [2]", "add: {2: Rake.}").articles[1]

    assert [step.before and step.before.letters for step in history.steps] == ["donotburnstraw", "hoe", None]
    assert [step.after.letters for step in history.steps] == ["hoe", "", "rake"]


def test_random_amendments_give_the_rules_of_a_plain_dictionary():
    chance = Random(7)
    for _edition in range(12):
        model = {1: SWEEP, 2: STRAW, 3: DOGS}
        amendments = []
        for letter in "ABCDE":
            changes = []
            for number in chance.sample(range(1, 8), chance.randint(1, 3)):
                action = chance.choice(["replace", "repeal"]) if number in model else "add"
                if action == "repeal":
                    del model[number]
                    changes.append({"article": number, "action": action})
                else:
                    model[number] = f"Wording {letter} of rule {number}."
                    changes.append({"article": number, "action": action, "text": model[number]})
            amendments.append(f"changes: {json.dumps(changes)}")

        rules = amended(*amendments)

        numbers = [article.number for article in rules.standing]
        assert list(zip(numbers, wordings(rules), strict=True)) == sorted(model.items())
        assert rules.article_count == len(model)
